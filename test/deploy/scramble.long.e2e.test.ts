/** After each scramble, the leader moves too, and all clocks meet at the average that the command prints. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { StateView } from '../../shared/monitor/frames/live-frames.ts';
import { clockNodes, eventually, inStep, named, type Running, report, start } from '../helpers/e2e/cluster.ts';

let running: Running;
beforeAll(async () => {
  // Only with real drifts do the clocks stay where they have met.
  running = await start({ DRIFTS: 'real' });
  await eventually(
    'the clocks agree',
    60_000,
    running.observed.latest,
    (state) => inStep(state) && state.leader === 'master',
  );
});
afterAll(() => running?.end());

const errorMsOf = (state: StateView, name: string): number => (named(state, name).clock.errorUs ?? Number.NaN) / 1_000;

test.each([1, 2])('scramble %d', async () => {
  const { here, observed } = running;
  const before = observed.latest();
  const apartAt = eventually(
    'the clocks jump',
    60_000,
    observed.latest,
    ({ spreadUs }) => Number(spreadUs) > 100_000,
  ).then(() => performance.now());
  const output = await here.compose('run', '--rm', '--no-deps', '-T', 'lockstep', 'scramble');
  const stepMs = Number(/master: clock stepped by ([-+\d.]+)/.exec(output)?.[1]);
  const meanMs = Number(/ \/ 5 = ([-\d.]+) ms/.exec(output)?.[1]);
  // The printed mean is relative to the leader's clock, so it is the leader's own adjustment.
  expect(Math.abs(meanMs), output).toBeGreaterThan(100);
  const expectedMs = errorMsOf(before, 'master') + stepMs + meanMs;
  const haveMet = (state: StateView): boolean =>
    Number(state.spreadUs) < 3_000 &&
    clockNodes(state).every(({ name }) => Math.abs(errorMsOf(state, name) - expectedMs) < 10);
  await eventually(`all clocks are at ${expectedMs} ms`, 60_000, observed.latest, haveMet);
  const seconds = (performance.now() - (await apartAt)) / 1_000;
  report(`the clocks met at ${expectedMs.toFixed(1)} ms after ${seconds.toFixed(1)} s`);
  // Two rounds and the slew rate set this time, and not the speed of the machine.
  expect(seconds).toBeLessThan(25);
});
