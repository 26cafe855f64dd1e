import { expect, it } from 'vitest';
import { errorAt } from '../../../../shared/runtime/oracle.ts';
import { drawCloseUps, drawOffsets } from '../../../../shared/teaching/report/figures.ts';
import { writeRunReport } from '../../../../shared/teaching/report/report.ts';
import { captureRun } from '../../../../shared/teaching/report/run.ts';
import { plain } from '../../../helpers/sim/stories.ts';
import { clusterOf, journalRun } from '../../../helpers/swarm/journal-run.ts';

function report(edits, spanS, { clock = 'berkeley', drifts = 'large' } = {}) {
  const scenario = { ...clusterOf(5, drifts), span: spanS * 1e6 };
  const { journal, nodeLabels, history } = journalRun(edits, { scenario, instead: { clock, mutex: null }, spanS });
  return { ...captureRun(journal, { nodes: nodeLabels.nodes, setup: null }), history };
}
const ticksOf = (svg) => [...svg.matchAll(/>([+−][^<]+)<\/text>/g)].map(([, text]) => plain(text));

it.each(['berkeley', 'cristian'])('has the true clocks of %s and their spread, for each period', (clock) => {
  const run = report(['30s switch period=10s'], 90, { clock });
  const figures = drawCloseUps(run);
  expect(figures.map(({ working }) => plain(working[1]))).toEqual([
    '2ρT = 2 × 0.01 × 5 s = 100 ms',
    '2ρT = 2 × 0.01 × 10 s = 200 ms',
  ]);
  const segments = Map.groupBy(
    run.history.filter(({ kind }) => kind === 'clock.line'),
    ({ node }) => node,
  );
  const trueErrorAt = (node, atUs) =>
    errorAt(
      segments.get(node).findLast(({ trueUs }) => trueUs <= atUs),
      atUs,
    );
  for (const [i, { fromUs, toUs, lines, limits }] of run.curve.closeUps.entries()) {
    const timesUs = Array.from({ length: (toUs - fromUs) / 1e4 }, (_, step) => fromUs + step * 1e4);
    const missesUs = lines.flatMap(({ node, corners }) =>
      timesUs.map((atUs) => {
        const next = corners.findIndex(([cornerUs]) => cornerUs > atUs);
        const [[aUs, a], [bUs, b]] = corners.slice(next - 1);
        return Math.abs(a + ((b - a) * (atUs - aUs)) / (bUs - aUs) - trueErrorAt(node, atUs));
      }),
    );
    expect([lines.length, Math.max(...missesUs) < 10]).toEqual([7, true]);
    const spreadsUs = timesUs
      .map((atUs) => [1, 2, 3, 4, 5].map((node) => trueErrorAt(node, atUs)))
      .map((errorsUs) => Math.max(...errorsUs) - Math.min(...errorsUs));
    const shownUs = 1e3 * /at most (\S+) ms apart/.exec(plain(figures[i].text))[1];
    expect(Math.abs(shownUs - Math.max(...spreadsUs))).toBeLessThan(300);
    expect(shownUs).toBeGreaterThan(limits.driftUs / 2);
  }
});

it.each([
  ['with real drifts', [], 'real'],
  ['while the synchronisation is stopped', ['6s switch sync=off'], 'large'],
  ['in a partition', ['6s partition kmc/mit,tapmi,sols,master'], 'large'],
])('has no close-up %s', (_, edits, drifts) => {
  expect(writeRunReport(report(edits, 40, { drifts })).sections.join()).not.toContain('close-up');
});

it('tells the ticks apart late in a run, when the clocks are far from true time', () => {
  const run = report([], 40, { clock: 'cristian' });
  const [closeUp] = run.curve.closeUps;
  const lines = closeUp.lines.map((line) => ({
    ...line,
    corners: line.corners.map(([atUs, us]) => [atUs, us + 18e6]),
  }));
  const [{ svg }] = drawCloseUps({ ...run, curve: { ...run.curve, closeUps: [{ ...closeUp, lines }] } });
  expect(ticksOf(svg).length).toBeGreaterThan(2);
  expect(ticksOf(svg)).toEqual([...new Set(ticksOf(svg))]);
});

it('keeps the scale of the whole run if a clock comes back seconds off, and says so', () => {
  const { svg, note } = drawOffsets(report(['150s kill tapmi 2s'], 165));
  expect(plain(note)).toMatch(/outside the chart: tapmi at \+1\.5\d s/);
  expect(ticksOf(svg).filter((text) => !text.endsWith(' ms'))).toEqual([]);
});
