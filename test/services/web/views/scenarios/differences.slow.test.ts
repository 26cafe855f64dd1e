/** The table of a comparison, for two simulated runs. */
import { expect, it } from 'vitest';
import { prepareExperiment } from '../../../../../services/web/data/simulation/experiment/experiment.ts';
import { resultOf } from '../../../../../services/web/data/simulation/experiment/result.ts';
import { SimulatedCluster } from '../../../../../services/web/data/simulation/worker/cluster.ts';
import { listDifferences } from '../../../../../services/web/views/scenarios/differences.ts';

function play(instead = {}, edits: readonly string[] = []) {
  const cluster = new SimulatedCluster(prepareExperiment({ scenario: { nodes: 3, spanS: 20 }, instead, edits }, []));
  while (!cluster.isOver) cluster.tick();
  return resultOf(cluster);
}

it('begins with the clock errors if the clock algorithms differ, and names each row in words', () => {
  const rows = listDifferences(play({ clock: 'berkeley' }), play({ clock: 'cristian' }));
  for (const { title, cells } of rows.slice(0, 2)) {
    expect(title).toMatch(/^largest /);
    for (const cell of cells) expect(cell).toMatch(/^[\d.]+\s[mµ]?s$/);
  }
  expect(rows.find(({ title }) => title.startsWith('POLL')).cells).toEqual([expect.stringMatching(/^[1-9]/), '0']);
  expect(rows.find(({ title }) => title.startsWith('REPLY')).title).toContain('Cristian');
  expect(rows.filter(({ title }) => /\w\.\w/.test(title))).toEqual([]);
});

it('finds no difference between equal runs', () => {
  expect(listDifferences(play(), play())).toEqual([]);
});

it.each([
  ['a jump in the second half', ['15s step kmc 5s'], 5],
  ['no clock that is down by then', ['2s step kmc 5s', '2.001s kill kmc'], 0],
])('the clock errors include %s', (_, edits, seconds) => {
  const { spreadUs, errorUs } = play({ clock: 'cristian' }, edits).clockErrors;
  const undisturbed = play({ clock: 'cristian' }).clockErrors;
  expect(spreadUs / 1e6).toBeCloseTo(seconds, 0);
  expect(Math.abs(errorUs - seconds * 1e6)).toBeLessThan(undisturbed.errorUs + 100_000);
});
