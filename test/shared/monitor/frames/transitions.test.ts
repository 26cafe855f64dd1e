import { expect, it } from 'vitest';
import { transitionsBetween } from '../../../../shared/monitor/frames/transitions.ts';
import { nodeView, stateView } from '../../../helpers/unit/frames.ts';

it('reports no time without a leader if the old one follows a node that the console has not heard yet', () => {
  const mit = nodeView('mit', {}, { up: false, state: 'down' });
  const before = stateView({ leader: 'kmc', nodes: [nodeView('kmc', {}, { leader: 'kmc' }), mit] });
  const after = stateView({ leader: null, nodes: [nodeView('kmc', {}, { leader: 'mit' }), mit] });
  expect(transitionsBetween(before, after)).toEqual([]);
});
