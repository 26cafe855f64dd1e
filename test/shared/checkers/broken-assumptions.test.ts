/** The records of broken assumptions, which can arrive out of order. */
import { expect, it } from 'vitest';
import { BrokenAssumptions, forever } from '../../../shared/checkers/broken-assumptions.ts';

it('ends a silence although an earlier stall of the node was reported after it began', () => {
  const records = new BrokenAssumptions(0);
  const add = (description, from, until) =>
    records.add({ assumption: 'no-long-pause', of: [1], from, until, description, proof: [] });
  add('silent', 10e6, forever);
  add('stalled', 1e6, 2e6);
  records.end('no-long-pause', [1], 12e6);
  const causeAt = (at) => records.findExplanation(['no-long-pause'], { since: at, at })?.description;
  expect([2e6, 11e6, 13e6].map(causeAt)).toEqual(['stalled', 'silent', undefined]);
});
