import { expect, it } from 'vitest';
import { transitionsBetween } from '../../../../shared/monitor/frames/transitions.ts';
import { nodeView, stateView } from '../../../helpers/unit/frames.ts';

it('dates a pause and the loss of the leader by their beginning, so that they come before the election', () => {
  const before = stateView({ leader: 'kmc', nodes: [nodeView('kmc')] });
  const paused = nodeView('kmc', {}, { up: false, state: 'paused', stateSinceUs: 700 });
  expect(transitionsBetween(before, stateView({ leader: null, nodes: [paused] }))).toMatchObject([
    { name: 'kmc', state: 'paused', atUs: 700 },
    { kind: 'no-leader', atUs: 700 },
  ]);
});

it('reports no time without a leader if the old one follows a node that the console has not heard yet', () => {
  const mit = nodeView('mit', {}, { up: false, state: 'down' });
  const before = stateView({ leader: 'kmc', nodes: [nodeView('kmc', {}, { leader: 'kmc' }), mit] });
  const after = stateView({ leader: null, nodes: [nodeView('kmc', {}, { leader: 'mit' }), mit] });
  expect(transitionsBetween(before, after)).toEqual([]);
});

it.each([
  ['running', 5],
  ['starting', undefined],
])('a node that was %s and is down gets the time %s', (earlier, atUs) => {
  const [before, after] = [earlier, 'down'].map((state) =>
    stateView({ nodes: [nodeView('kmc', {}, { state, stateSinceUs: 5 })] }),
  );
  expect(transitionsBetween(before, after)[0]).toEqual({ kind: 'node-state', name: 'kmc', state: 'down', atUs });
});
