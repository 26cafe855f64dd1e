/** On a busy machine, a node's events reach the console after the note that it is silent. */
import { expect, it } from 'vitest';
import { overlapsOf } from '../../../../../services/web/data/analysis/overlaps.ts';
import { Lanes } from '../../../../../services/web/data/history/lanes.ts';

const [sols, master] = [4, 5];
const at = (s, node, kind, fields) => ({ node, incarnation: 1, trueUs: s * 1e6, kind, ...fields });
const elected = (s, node, leader, number) =>
  at(s, node, 'election.elected', { leader, term: { number, node: leader, incarnation: 1 } });

/** sols leads, and falls silent at 5 s. master wins at 5.4 s. Returns the spans with two leaders by 25 s. */
function findTwoLeaders(state, ...later) {
  const lanes = new Lanes();
  const start = [at(0, sols, 'node.started'), at(0, master, 'node.started'), elected(1, sols, sols, 1)];
  for (const event of [...start, at(5, sols, 'node.silent', { state }), elected(5.4, master, master, 2), ...later])
    lanes.addEvent(event);
  const bars = [sols, master].flatMap((id) => lanes.claimsBetween(id, 'leads', 0, 25e6));
  return bars.filter(({ node }) => node === master).flatMap((bar) => overlapsOf(bar, bars));
}

it.each([
  ['unreachable', elected(6, sols, master, 2)],
  ['unreachable', at(6, sols, 'election.stepped-down')],
  ['paused', elected(5.5, sols, master, 2)],
])('draws no two leaders if the one that was %s has stepped down meanwhile (%#)', (state, event) => {
  expect(findTwoLeaders(state, event)).toEqual([]);
  expect(findTwoLeaders(state, event, at(7, sols, 'node.heard'))).toEqual([]);
});

it('draws two leaders until a paused one has resumed and stepped down', () =>
  expect(findTwoLeaders('paused', at(7, sols, 'node.heard'), elected(8, sols, master, 2))).toEqual([
    { fromUs: 7e6, toUs: 8e6 },
    { fromUs: 5.4e6, toUs: 7e6 },
  ]));
