/** The Overview's line about the verdicts follows the present, and never takes back a claim about the past. */
import { expect, it } from 'vitest';
import { prepareExperiment } from '../../../../services/web/data/simulation/experiment/experiment.ts';
import { homeScenario } from '../../../../services/web/data/simulation/experiment/home.ts';
import { SimulatedCluster } from '../../../../services/web/data/simulation/worker/cluster.ts';
import { createStore } from '../../../../services/web/data/state/store.ts';
import { verdictLineOf } from '../../../../services/web/views/overview/summary-lines.ts';

/** The line after each step of the run. */
function linesOf(edits, untilS) {
  const cluster = new SimulatedCluster(prepareExperiment({ scenario: homeScenario.name, edits }, [homeScenario]));
  const store = createStore();
  store.apply(cluster.hello(1, 0), 0);
  const lines = [];
  while (cluster.uptoUs < untilS * 1e6) {
    for (const frame of cluster.tick()) store.apply(frame, 0);
    lines.push(verdictLineOf(store.snapshots.last.state));
  }
  return lines;
}

it('says that all is well again after the clocks have jumped, and keeps the violations apart', () => {
  const lines = linesOf(['6s step kmc 400ms', '6s step mit -300ms'], 20);
  const claimsPast = lines.map(({ text }) => text.includes('Earlier'));
  expect(claimsPast.lastIndexOf(false)).toBeLessThan(lines.length - 10);
  expect(lines.some(({ tone }) => tone === 'bad')).toBe(true);
  expect(lines.at(-1)).toEqual({
    tone: 'good',
    text: expect.stringMatching(/^All \d+ invariants hold now\. Earlier, .* as expected after a fault\.$/),
  });
});

it('claims no past violation while a crashed leader is replaced', () => {
  const texts = linesOf(['6s kill master'], 10).map(({ text }) => text);
  expect(texts.filter((text) => /violated/.test(text))).toEqual([]);
  expect(texts.at(-1)).toMatch(/^All \d+ invariants hold now\.$/);
});
