/**
 * Delta encoding of records that resemble each other, without loss. Each field is written as what it is to the same field of the record before:
 * the same, so much more, or an entry of a dictionary.
 *
 * The browser's own compression is asynchronous, and a frame has to be drawn from what is unpacked at once.
 */

type Fields = Record<string, unknown>;

/** A token is a whole number: `4 * argument + tag`. Nought says that the value is the same as before. */
const [difference, entry, array, object] = [0, 1, 2, 3];
const tags = 4;
/** Texts that differ in their numbers share an entry: it has a 1 in the place of each, and the numbers follow its token. */
const numbers = /[1-9]\d{0,11}/g;

/** Small enough for the token of a difference to be exact. Minus nought is no sum of others. */
const isWhole = (value: unknown): value is number => Number.isInteger(value) && Math.abs(value as number) < 2 ** 48 && !Object.is(value, -0);
const fieldsOf = (value: unknown): Fields => (typeof value === 'object' && value !== null ? (value as Fields) : {});

/**
 * Packs plain data, and answers a function that gives an equal value back. What it has unpacked stays until the next full garbage collection;
 * parts of it may be shared, so it must not be changed.
 */
export const packed = <T extends object>(value: T): (() => T) => unpacker(...encode(value));

/** Apart from `packed`, so that the closure does not hold the original. */
function unpacker<T extends object>(bytes: Uint8Array, dictionary: readonly unknown[]): () => T {
  let last: WeakRef<T> | undefined;
  return () => {
    if (last?.deref() === undefined) last = new WeakRef(decode(bytes, dictionary) as T);
    return last.deref() as T;
  };
}

function encode(whole: unknown): [Uint8Array, unknown[]] {
  const bytes: number[] = [];
  const dictionary: unknown[] = [];
  const places = new Map<unknown, number>();
  function placeOf(value: unknown): number {
    // A map takes both noughts for one key.
    if (!places.has(value) || !Object.is(dictionary[places.get(value) as number], value)) places.set(value, dictionary.push(value) - 1);
    return places.get(value) as number;
  }
  /** Seven bits a byte, the lowest first (LEB128). */
  function give(number: number): void {
    bytes.push(number < 128 ? number : 128 + (number % 128));
    if (number >= 128) give(Math.floor(number / 128));
  }
  const put = (tag: number, argument: number): void => give(tags * argument + tag);
  function write(value: unknown, before: unknown): void {
    if (Object.is(value, before)) return void bytes.push(0);
    const by = isWhole(value) ? value - (isWhole(before) ? before : 0) : 0;
    const earlier = fieldsOf(before);
    if (by !== 0) put(difference, by > 0 ? 2 * by : -2 * by - 1);
    else if (typeof value === 'string') {
      put(entry, placeOf(value.replace(numbers, '1')));
      for (const digits of value.match(numbers) ?? []) give(Number(digits));
    } else if (typeof value !== 'object' || value === null) put(entry, placeOf(value));
    else if (Array.isArray(value)) {
      put(array, value.length);
      for (let i = 0; i < value.length; i += 1) write(value[i], earlier[i] ?? (i > 0 ? value[i - 1] : undefined));
    } else {
      const keys = Object.keys(value);
      put(object, placeOf(JSON.stringify(keys)));
      for (const key of keys) write((value as Fields)[key], earlier[key]);
    }
  }
  write(whole, undefined);
  return [new Uint8Array(bytes), dictionary];
}

function decode(bytes: Uint8Array, dictionary: readonly unknown[]): unknown {
  /** For each list of keys an object that has them, to be copied. */
  const blanks: Fields[] = [];
  let at = 0;
  function take(): number {
    const byte = bytes[at++] as number;
    return byte < 128 ? byte : byte - 128 + 128 * take();
  }
  const filled = (value: unknown): unknown => (typeof value === 'string' ? value.replaceAll('1', () => `${take()}`) : value);
  function read(before: unknown): unknown {
    const token = take();
    if (token === 0) return before;
    const tag = token % tags;
    const argument = (token - tag) / tags;
    if (tag === difference) return (isWhole(before) ? before : 0) + (argument % 2 === 0 ? argument / 2 : -(argument + 1) / 2);
    if (tag === entry) return filled(dictionary[argument]);
    const earlier = fieldsOf(before);
    if (tag === array) {
      const items: unknown[] = [];
      while (items.length < argument) items.push(read(earlier[items.length] ?? items.at(-1)));
      return items;
    }
    blanks[argument] ??= Object.fromEntries(JSON.parse(dictionary[argument] as string).map((key: string) => [key, null]));
    const fields = { ...blanks[argument] };
    for (const key in fields) fields[key] = read(earlier[key]);
    return fields;
  }
  return read(undefined);
}
