/**
 * A search recognises a state by its fingerprint, a hash of 128 bits. Among ten million states, the chance that any two
 * have the same fingerprint is about 1 in 10^25.
 */
import { type Hash, murmurHash } from './murmur-hash.ts';

export type Fingerprint = Hash;

/** Each value begins with its tag, so different states never have the same words. A character is not negative. */
const tags = { integer: -1, string: -2, other: -3, list: -4, object: -5, end: -6, part: -7 } as const;

/** The state that is being hashed. The array is reused, because allocating it takes longer than hashing it. */
const words: number[] = [];
let count = 0;

/**
 * The objects this deep in a state are its parts, such as the state of one node or the messages on one link. A step
 * replaces few of them and changes none, so each is hashed only once.
 */
const partDepth = 2;
const hashesOfParts = new WeakMap<object, Hash>();

/** The order within a set or a map does not matter. A property that is `undefined` counts as absent. */
export function fingerprintOf(state: unknown): Fingerprint {
  count = 0;
  writeValue(state, 0);
  return murmurHash(words, 0, count);
}

function writeValue(value: unknown, depth: number): void {
  if (typeof value === 'number' && (value | 0) === value) {
    writeWord(tags.integer);
    writeWord(value | 0);
  } else if (typeof value === 'string') writeText(tags.string, value);
  else if (typeof value !== 'object' || value === null) writeText(tags.other, String(value));
  else if (depth === partDepth) writePart(value);
  else writeContents(value, depth + 1);
}

function writePart(part: object): void {
  let hash = hashesOfParts.get(part);
  if (hash === undefined) {
    const start = count;
    writeContents(part, partDepth + 1);
    hash = murmurHash(words, start, count);
    hashesOfParts.set(part, hash);
    count = start;
  }
  writeWord(tags.part);
  for (const word of hash) writeWord(word);
}

/** `depth` is that of the values in `container`. */
function writeContents(container: object, depth: number): void {
  if (Array.isArray(container)) writeList(container, depth);
  else if (container instanceof Set) writeList([...container].sort(), depth);
  else if (container instanceof Map)
    writeList(
      [...container].sort(([a], [b]) => (a < b ? -1 : 1)),
      depth,
    );
  else writeObject(container as Readonly<Record<string, unknown>>, depth);
}

function writeText(tag: number, text: string): void {
  writeWord(tag);
  for (let i = 0; i < text.length; i++) writeWord(text.charCodeAt(i));
}

function writeList(items: readonly unknown[], depth: number): void {
  writeWord(tags.list);
  for (const item of items) writeValue(item, depth);
  writeWord(tags.end);
}

function writeObject(object: Readonly<Record<string, unknown>>, depth: number): void {
  writeWord(tags.object);
  for (const key in object) {
    const value = object[key];
    if (value === undefined) continue;
    writeText(tags.string, key);
    writeValue(value, depth);
  }
  writeWord(tags.end);
}

function writeWord(word: number): void {
  words[count++] = word;
}
