/** A summary has the link faults that still last, with the time that they have left. */
import { expect, it } from 'vitest';
import { summariseHistory } from '../../../../shared/histories/replay/history-summary.ts';

const shaped = (trueUs, verb, lasts, node = 1) => ({ kind: 'link.shaped', node, trueUs, verb, to: [], how: '', lasts });
const faultsAt = (at, ...events) =>
  summariseHistory(events, at).flatMap(({ verb, lasts }) => (verb === 'heal' ? [] : [[verb, lasts]]));

it('shortens a fault, and leaves it out once it has expired', () => {
  expect(faultsAt(30, shaped(10, 'partition', 50), shaped(10, 'lose', 20))).toEqual([['partition', 30]]);
});

it('ends the faults of a node that heals its links, and of no other', () => {
  const faults = [shaped(10, 'partition', null), shaped(10, 'lose', null, 2)];
  expect(faultsAt(30, ...faults, shaped(20, 'heal', null))).toEqual([['lose', null]]);
});
