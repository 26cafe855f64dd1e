/**
 * Austin Appleby's MurmurHash3, in its variant x86_128 and with the seed 0. The platform's hashes do not suit, because a
 * browser has only asynchronous ones.
 */

/** Four signed 32-bit words. */
export type Hash = readonly [number, number, number, number];

const c1 = 0x239b961b;
const c2 = 0xab0e9789;
const c3 = 0x38b34ae5;
const c4 = 0xa1e38b93;

/** Hashes these 32-bit words from the index `start` up to, but without, `end`. */
export function murmurHash(words: readonly number[], start: number, end: number): Hash {
  const wordAt = (index: number): number => (index < end ? (words[index] as number) : 0);
  let h1 = 0;
  let h2 = 0;
  let h3 = 0;
  let h4 = 0;
  let at = start;
  for (; at + 4 <= end; at += 4) {
    h1 = stir(h1 ^ scramble(wordAt(at), c1, 15, c2), 19, h2, 0x561ccd1b);
    h2 = stir(h2 ^ scramble(wordAt(at + 1), c2, 16, c3), 17, h3, 0x0bcaa747);
    h3 = stir(h3 ^ scramble(wordAt(at + 2), c3, 17, c4), 15, h4, 0x96cd1c35);
    h4 = stir(h4 ^ scramble(wordAt(at + 3), c4, 18, c1), 13, h1, 0x32ac3b17);
  }
  const bytes = 4 * (end - start);
  const [a, b, c, d] = combine(
    h1 ^ scramble(wordAt(at), c1, 15, c2) ^ bytes,
    h2 ^ scramble(wordAt(at + 1), c2, 16, c3) ^ bytes,
    h3 ^ scramble(wordAt(at + 2), c3, 17, c4) ^ bytes,
    h4 ^ bytes,
  );
  return combine(avalanche(a), avalanche(b), avalanche(c), avalanche(d));
}

const rotate = (word: number, bits: number): number => (word << bits) | (word >>> (32 - bits));

const scramble = (word: number, before: number, bits: number, after: number): number =>
  Math.imul(rotate(Math.imul(word, before), bits), after);

const stir = (word: number, bits: number, neighbour: number, constant: number): number =>
  (Math.imul(rotate(word, bits) + neighbour, 5) + constant) | 0;

function combine(a: number, b: number, c: number, d: number): Hash {
  const sum = (a + b + c + d) | 0;
  return [sum, (b + sum) | 0, (c + sum) | 0, (d + sum) | 0];
}

function avalanche(word: number): number {
  const first = Math.imul(word ^ (word >>> 16), 0x85ebca6b);
  const second = Math.imul(first ^ (first >>> 13), 0xc2b2ae35);
  return second ^ (second >>> 16);
}
