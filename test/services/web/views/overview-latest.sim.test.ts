/** What the Overview's lower panel shows, and when. */

import { expect, it } from 'vitest';
import { findLatestConvergence } from '../../../../services/web/views/overview/latest.ts';
import { convergenceUpTo, describeConvergence } from '../../../../shared/monitor/steps/clocks/explainer.ts';
import { labelNodes } from '../../../../shared/monitor/steps/node-labels.ts';
import { storeAfterFile } from '../../../helpers/browser/simulated-store.ts';

const { store } = storeAfterFile(`
lockstep: 7
name: latest
span: 70s
election: bully
tuning: {drifts: large}
nodes: [{name: kmc, offset: 480ms}, {name: mit, offset: -500ms}, {name: master}]
timeline: [15s kill kmc, 17s restart kmc, 25s step mit 900ms, 45s kill master, 50s step kmc -700ms]
`);
const nodeLabels = labelNodes(store.hello.value.cluster);

it('is the start, a jump or an election, whichever came last', () => {
  const origins = [10, 16, 24, 26, 44, 48, 51].map((atS) => findLatestConvergence(store.journal, atS * 1e6)?.origin);
  expect(origins).toEqual(['start', 'start', 'start', 'jump', 'jump', undefined, 'jump']);
});

it('has nothing of a simulated run that is after the playhead', () => {
  const jump = findLatestConvergence(store.journal, 26e6);
  const early = convergenceUpTo(jump, jump.fromUs + 1_000);
  expect([early.samples.length, early.corrections]).toEqual([1, []]);
  expect(describeConvergence(early, nodeLabels).ending).toMatch(/do not agree yet/);
  const late = convergenceUpTo(jump, 44e6);
  expect(late.corrections.map(({ kind }) => kind)).toEqual(['round']);
  expect(describeConvergence(late, nodeLabels).ending).toMatch(/^They were within 200.ms after \d rounds?/);
});
