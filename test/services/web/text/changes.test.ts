import { expect, it } from 'vitest';
import { changesBetween } from '../../../../services/web/text/changes.ts';
import { nodeView, stateView } from '../../../helpers/unit/frames.ts';

it('dates a pause and the loss of the leader by their beginning, so that they come before the election', () => {
  const before = stateView({ leader: 'kmc', nodes: [nodeView('kmc')] });
  const paused = nodeView('kmc', {}, { up: false, state: 'paused', stateSinceUs: 700 });
  expect(changesBetween(before, stateView({ leader: null, nodes: [paused] }))).toMatchObject([
    { label: 'kmc paused', atUs: 700 },
    { label: 'no leader', atUs: 700 },
  ]);
});
