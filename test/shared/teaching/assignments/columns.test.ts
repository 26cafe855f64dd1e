/** The columns of a failing run. */
import { expect, it } from 'vitest';
import { columnsOf } from '../../../../shared/teaching/assignments/columns.ts';

const ping = { type: 'ping' };
/** The id of a message is its receiver's, unless a test gives another. */
const send = (at, node, to, id = to) => ({
  at,
  node,
  input: { type: 'elect' },
  actions: [{ type: 'send', to, message: ping }],
  sent: [id],
});
const receive = (at, node, peer, actions = []) => ({
  at,
  node,
  input: { type: 'message', peer, message: ping },
  actions,
  received: node,
});
const layoutOf = (at, steps, history = [], more = {}) => columnsOf({ at, steps, run: { history }, ...more });
const arrivalsOf = ({ arrows }) => arrows.map(({ arrival }) => arrival);

it('tells equal messages apart by their ids', () => {
  expect(arrivalsOf(layoutOf(5e6, [send(100, 1, 2), send(200, 1, 2, 7), receive(300, 2, 1)]))).toEqual([2, 'lost']);
});

it('ends at the failure, and tells a message on its way from a lost one', () => {
  const history = [{ kind: 'message.dropped', node: 1, to: 4, trueUs: 100 }];
  const layout = layoutOf(200, [send(100, 1, 2), send(100, 1, 3), send(100, 1, 4), receive(300, 2, 1)], history);
  expect(arrivalsOf(layout)).toEqual(['late', 'late', 'lost']);
  expect(layout.marks).toHaveLength(3);
});

it('shows the step in which the program failed', () => {
  const steps = [send(100, 1, 2)];
  const layout = layoutOf(300, steps, [], { unanswered: receive(300, 2, 1) });
  expect(layout.marks.at(-1)).toMatchObject({ node: 2, column: 1, effect: 'fails here' });
  expect(arrivalsOf(layout)).toEqual([1]);
});

it('ends the leader’s bar at its crash', () => {
  const steps = [
    receive(100, 2, 1, [{ type: 'leader', id: 2 }]),
    { at: 300, node: 2, input: { type: 'init' }, actions: [] },
  ];
  expect(layoutOf(400, steps, [{ kind: 'node.stopped', node: 2, trueUs: 200 }]).bars).toEqual([
    { kind: 'leads', node: 2, from: 0, to: 1 },
    { kind: 'down', node: 2, from: 1, to: 2 },
  ]);
});

it('names the node that a step learns about', () => {
  const step = (at, input) => ({ ...send(at, 1, 2), input });
  const { marks } = layoutOf(300, [step(100, { type: 'suspect', peer: 3 }), step(200, { type: 'leader', id: 2 })]);
  expect(marks.map(({ cause }) => cause)).toEqual(['suspect n3', 'leader n2']);
});
