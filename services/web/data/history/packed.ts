/**
 * Lossless delta encoding of similar records. Each field is encoded relative to the same field of the previous record:
 * as unchanged, as a difference, or as a dictionary entry.
 *
 * The browser's own compression is not used, because it is asynchronous and drawing needs the data at once.
 */

type Fields = Record<string, unknown>;

/**
 * Each value is encoded as a token, which is the integer `4 * argument + tag`. These are the tags. Token 0 means that
 * the value is unchanged.
 */
const difference = 0;
const entry = 1;
const array = 2;
const object = 3;
const tags = 4;
/**
 * Strings that differ only in their numbers share a dictionary entry. The entry has a 1 in place of each number, and
 * the numbers follow the token.
 */
const numbers = /[1-9]\d{0,11}/g;

/**
 * With this limit, the token for a difference is still an exact integer. Negative zero is excluded, because adding a
 * difference cannot produce it.
 */
const isSmallInteger = (value: unknown): value is number =>
  Number.isInteger(value) && Math.abs(value as number) < 2 ** 48 && !Object.is(value, -0);
const fieldsOf = (value: unknown): Fields => (typeof value === 'object' && value !== null ? (value as Fields) : {});

/**
 * Packs plain data, and returns a function that unpacks an equal value. The unpacked value is cached until the next
 * full garbage collection. Parts of it may be shared, so it must not be changed.
 */
export const packed = <T extends object>(value: T): (() => T) => createUnpacker(...encode(value));

/** This is a separate function so that the closure does not retain the original value. */
function createUnpacker<T extends object>(bytes: Uint8Array, dictionary: readonly unknown[]): () => T {
  let last: WeakRef<T> | undefined;
  return () => {
    if (last?.deref() === undefined) last = new WeakRef(decode(bytes, dictionary) as T);
    return last.deref() as T;
  };
}

function encode(root: unknown): [Uint8Array, unknown[]] {
  const bytes: number[] = [];
  const dictionary: unknown[] = [];
  const indexes = new Map<unknown, number>();
  function indexOf(value: unknown): number {
    // A Map treats 0 and -0 as the same key.
    if (!indexes.has(value) || !Object.is(dictionary[indexes.get(value) as number], value))
      indexes.set(value, dictionary.push(value) - 1);
    return indexes.get(value) as number;
  }
  /** Seven bits per byte, lowest first (LEB128). */
  function writeVarint(number: number): void {
    bytes.push(number < 128 ? number : 128 + (number % 128));
    if (number >= 128) writeVarint(Math.floor(number / 128));
  }
  const writeToken = (tag: number, argument: number): void => writeVarint(tags * argument + tag);
  function write(value: unknown, before: unknown): void {
    if (Object.is(value, before)) return void bytes.push(0);
    const by = isSmallInteger(value) ? value - (isSmallInteger(before) ? before : 0) : 0;
    const earlier = fieldsOf(before);
    if (by !== 0) writeToken(difference, by > 0 ? 2 * by : -2 * by - 1);
    else if (typeof value === 'string') {
      writeToken(entry, indexOf(value.replace(numbers, '1')));
      for (const digits of value.match(numbers) ?? []) writeVarint(Number(digits));
    } else if (typeof value !== 'object' || value === null) writeToken(entry, indexOf(value));
    else if (Array.isArray(value)) {
      writeToken(array, value.length);
      for (let i = 0; i < value.length; i += 1) write(value[i], earlier[i] ?? (i > 0 ? value[i - 1] : undefined));
    } else {
      const keys = Object.keys(value);
      writeToken(object, indexOf(JSON.stringify(keys)));
      for (const key of keys) write((value as Fields)[key], earlier[key]);
    }
  }
  write(root, undefined);
  return [new Uint8Array(bytes), dictionary];
}

function decode(bytes: Uint8Array, dictionary: readonly unknown[]): unknown {
  /** One template object for each list of keys. Each decoded object starts as a copy of its template. */
  const templates: Fields[] = [];
  let at = 0;
  function readVarint(): number {
    const byte = bytes[at++] as number;
    return byte < 128 ? byte : byte - 128 + 128 * readVarint();
  }
  const fillNumbers = (value: unknown): unknown =>
    typeof value === 'string' ? value.replaceAll('1', () => `${readVarint()}`) : value;
  function read(before: unknown): unknown {
    const token = readVarint();
    if (token === 0) return before;
    const tag = token % tags;
    const argument = (token - tag) / tags;
    if (tag === difference)
      return (isSmallInteger(before) ? before : 0) + (argument % 2 === 0 ? argument / 2 : -(argument + 1) / 2);
    if (tag === entry) return fillNumbers(dictionary[argument]);
    const earlier = fieldsOf(before);
    if (tag === array) {
      const items: unknown[] = [];
      while (items.length < argument) items.push(read(earlier[items.length] ?? items.at(-1)));
      return items;
    }
    templates[argument] ??= Object.fromEntries(
      JSON.parse(dictionary[argument] as string).map((key: string) => [key, null]),
    );
    const fields = { ...templates[argument] };
    for (const key in fields) fields[key] = read(earlier[key]);
    return fields;
  }
  return read(undefined);
}
