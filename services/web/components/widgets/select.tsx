import type { ComponentProps } from 'preact';

/** A value with its text, or a value that is its own text. */
type Option<T> = T | readonly [value: T, text: string];

interface Props<T> extends Pick<ComponentProps<'select'>, 'id' | 'disabled' | 'required'> {
  readonly options: readonly Option<T>[];
  readonly value: T;
  readonly onChange: (value: T) => void;
}

export function Select<T extends string | number>({ options, onChange, ...attributes }: Props<T>) {
  const pairs = options.map((option) => (typeof option === 'object' ? option : ([option, option] as const)));
  return (
    <select {...attributes} onChange={({ currentTarget }) => onChange(pairs[currentTarget.selectedIndex]?.[0] as T)}>
      {pairs.map(([value, text]) => (
        <option key={value} value={value}>
          {text}
        </option>
      ))}
    </select>
  );
}
