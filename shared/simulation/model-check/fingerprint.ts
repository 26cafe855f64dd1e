/**
 * A search recognises a state by its fingerprint, a hash of 128 bits. Among ten million states, the chance that any two
 * have the same fingerprint is about 1 in 10^25.
 */
import { type Hash, murmurHash } from './murmur-hash.ts';

export type Fingerprint = Hash;

/** Each value begins with its tag, so different states never have the same words. A character is not negative. */
const tags = { integer: -1, string: -2, other: -3, list: -4, object: -5, end: -6 } as const;

/** The state that is being hashed. The array is reused, because allocating it takes longer than hashing it. */
const words: number[] = [];
let count = 0;

/** The order within a set or a map does not matter. A property that is `undefined` counts as absent. */
export function fingerprintOf(state: unknown): Fingerprint {
  count = 0;
  writeValue(state);
  return murmurHash(words, count);
}

function writeValue(value: unknown): void {
  if (typeof value === 'number' && (value | 0) === value) {
    writeWord(tags.integer);
    writeWord(value | 0);
  } else if (typeof value === 'string') writeText(tags.string, value);
  else if (typeof value !== 'object' || value === null) writeText(tags.other, String(value));
  else if (Array.isArray(value)) writeList(value);
  else if (value instanceof Set) writeList([...value].sort());
  else if (value instanceof Map) writeList([...value].sort(([a], [b]) => (a < b ? -1 : 1)));
  else writeObject(value as Readonly<Record<string, unknown>>);
}

function writeText(tag: number, text: string): void {
  writeWord(tag);
  for (let i = 0; i < text.length; i++) writeWord(text.charCodeAt(i));
}

function writeList(items: readonly unknown[]): void {
  writeWord(tags.list);
  for (const item of items) writeValue(item);
  writeWord(tags.end);
}

function writeObject(object: Readonly<Record<string, unknown>>): void {
  writeWord(tags.object);
  for (const key in object) {
    const value = object[key];
    if (value === undefined) continue;
    writeText(tags.string, key);
    writeValue(value);
  }
  writeWord(tags.end);
}

function writeWord(word: number): void {
  words[count++] = word;
}
