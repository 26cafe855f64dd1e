/** The Overview's line about the verdicts follows the present. */
import { expect, it } from 'vitest';
import { verdictLineOf } from '../../../../services/web/data/analysis/summary-lines.ts';
import { stateAt } from '../../../../services/web/data/history/state-at.ts';
import { prepareExperiment } from '../../../../services/web/data/simulation/experiment/experiment.ts';
import { homeScenario } from '../../../../services/web/data/simulation/experiment/home.ts';
import { SimulatedCluster } from '../../../../services/web/data/simulation/worker/cluster.ts';
import { Store } from '../../../../services/web/data/state/store.ts';

/** The line after each step of the run. */
function linesOf(edits, untilS) {
  const cluster = new SimulatedCluster(prepareExperiment({ scenario: homeScenario.name, edits }, [homeScenario]));
  const store = new Store();
  store.apply(cluster.hello(1, 0), 0);
  const lines = [];
  while (cluster.uptoUs < untilS * 1e6) {
    for (const frame of cluster.tick()) store.apply(frame, 0);
    const state = stateAt(store, store.snapshots.last, store.snapshots.last.atUs);
    lines.push({ ...verdictLineOf(state), leader: state.leader });
  }
  return lines;
}

it('is orange after the clocks have jumped, and then names that violation first', () => {
  const lines = linesOf(['6s step kmc 400ms', '6s step mit -300ms'], 20);
  expect(lines.map(({ tone }) => tone)).toContain('warn');
  expect(lines.map(({ tone }) => tone)).not.toContain('bad');
  expect(lines.at(-1)).toMatchObject({
    tone: 'warn',
    text: expect.stringMatching(/^Earlier, .* All \d+ invariants hold now\.$/),
  });
});

it('claims no past violation while a crashed leader is replaced', () => {
  const texts = linesOf(['6s kill master'], 10).map(({ text }) => text);
  expect(texts.filter((text) => /violated/.test(text))).toEqual([]);
  expect(texts.at(-1)).toMatch(/^All \d+ invariants hold\.$/);
});

it('reports no disagreement while the election after a crash runs', () =>
  expect(linesOf(['5.7s kill master'], 8).filter(({ text }) => text.includes('no agreement'))).toEqual([]));
