/** A reason is stored as the text that every release has stored, and is read back as data. */
import { expect, it } from 'vitest';
import { decodeReason, encodeReason, type Reason } from '../../../shared/core/reasons.ts';

it.each([
  ['it knows no leader', { kind: 'no-leader' }],
  ['it was paused', { kind: 'stalled' }],
  ['0 is suspected', { kind: 'leader-suspected', peer: 0 }],
  ['its grant to 12 still runs', { kind: 'already-voted', peer: 12 }],
  ['10 passed on 2', { kind: 'lower-candidate', peer: 10, candidate: 2 }],
])('reads and writes "%s"', (why, reason) => {
  expect(decodeReason(why)).toStrictEqual(reason);
  expect(encodeReason(reason as Reason)).toBe(why);
});

it.each([
  ['no leader was heard of', 'no-leader'],
  ['it was told to', 'commanded'],
  ['it stood still', 'stalled'],
])('reads "%s" of release 0.1.0', (why, kind) => expect(decodeReason(why)).toEqual({ kind }));

it.each(['', '# asked', '5 asked twice', 'constructor'])('keeps the unknown text "%s"', (text) => {
  expect(decodeReason(text)).toEqual({ kind: 'other', text });
  expect(encodeReason(decodeReason(text))).toBe(text);
});
