/** A group of buttons of which exactly one is selected. */
interface ChoiceProps {
  readonly label: string;
  /** Set this if the buttons alone do not say what they choose. */
  readonly showsLabel?: boolean;
  readonly options: readonly { readonly value: number; readonly text: string }[];
  readonly chosen: number;
  readonly choose: (value: number) => void;
}

export const Choice = ({ label, showsLabel = false, options, chosen, choose }: ChoiceProps) => (
  <fieldset class="choice">
    <legend class="unseen">{label}</legend>
    {/* WebKit puts a visible legend on a line of its own. */}
    {showsLabel && (
      <span class="soft" aria-hidden="true">
        {label.toLowerCase()}
      </span>
    )}
    {options.map(({ value, text }) => (
      <button key={value} type="button" aria-pressed={chosen === value} onClick={() => choose(value)}>
        {text}
      </button>
    ))}
  </fieldset>
);
