/** The records of broken assumptions, which can arrive out of order. */
import { expect, it } from 'vitest';
import { BrokenAssumptions, forever } from '../../../shared/checkers/broken-assumptions.ts';

it('ends a silence although an earlier stall of the node was reported after it began', () => {
  const records = new BrokenAssumptions({ aftermath: 0 });
  const add = (description, from, until) =>
    records.add({ assumption: 'no-long-pause', of: [1], from, until, description, proof: [] });
  add('silent', 10e6, forever);
  add('stalled', 1e6, 2e6);
  records.end('no-long-pause', [1], 12e6);
  const causeAt = (at) => records.findExplanation(['no-long-pause'], { since: at, at })?.description;
  expect([2e6, 11e6, 13e6].map(causeAt)).toEqual(['stalled', 'silent', undefined]);
});

const drift = {
  assumption: 'bounded-drift',
  of: [1],
  from: 1e6,
  until: forever,
  proof: [],
  fault: 'drift',
  size: { ppm: 100 },
};

it.each([
  [{ size: { ppm: 200 } }, ['first']],
  [{ size: { ppm: 201 } }, ['second']],
  [{ fault: 'freeze' }, ['second']],
  [{ of: [2] }, ['first', 'second']],
])('after a second fault with %j, names %j', (change, descriptions) => {
  const records = new BrokenAssumptions({ aftermath: 0 });
  records.add({ ...drift, description: 'first' });
  records.add({ ...drift, description: 'second', from: 2e6, ...change });
  const causesAt = (at) =>
    records.listExplanations(['no-loss', drift.assumption], { since: at, at }).map((one) => one.description);
  expect([causesAt(1.5e6), causesAt(3e6)]).toEqual([['first'], descriptions]);
});

it.each([
  [{ at: 10, since: 0 }, 1],
  [{ at: 9, since: 0 }, 0],
  [{ since: 26 }, 0],
  [{ of: [1, 3] }, 0],
  [{ of: [1, 2, 3] }, 1],
  [{ about: [2] }, 1],
  [{ about: [3] }, 0],
  [{ canDependOn: () => false }, 0],
])('a lost message explains a violation with %j: %i', (cause, count) => {
  const records = new BrokenAssumptions({ aftermath: 5 });
  records.add({ assumption: 'no-loss', of: [1, 2], from: 10, until: 20, proof: [] });
  expect(records.listExplanations(['no-loss'], { since: 25, at: 30, ...cause })).toHaveLength(count);
});
