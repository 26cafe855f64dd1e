/**
 * Measures the clocks of the default cluster in the simulator: their spread without faults and after restarts, and the time
 * that they take to come together after a jump. The argument is the checkout to measure; by default it is this one.
 *
 *     npm run bench:clocks -- [CHECKOUT]
 */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { milliseconds } from '../../shared/core/time.ts';
import type { HistoryEvent } from '../../shared/runtime/history.ts';
import { type ClockSegment, errorAt } from '../../shared/runtime/oracle.ts';
import { defaultNodes } from '../../shared/scenarios/default-cluster.ts';
import type * as Reader from '../../shared/scenarios/file/reader.ts';
import type * as Runner from '../../shared/simulation/simulator/run-scenario.ts';

const checkout = process.argv[2] ?? resolve(import.meta.dirname, '../..');
/** Releases before 0.5.0 have other folders. */
const olderPath = (path: string): string => path.replace('simulation/', '').replace('simulator/', 'sim/');
const load = <T>(path: string): Promise<T> =>
  import(pathToFileURL(resolve(checkout, existsSync(resolve(checkout, path)) ? path : olderPath(path))).href);
const { readScenario } = await load<typeof Reader>('shared/scenarios/file/reader.ts');
const { createScenarioSimulator } = await load<typeof Runner>('shared/simulation/simulator/run-scenario.ts');

const nodes = defaultNodes
  .filter(({ role }) => role !== 'ledger')
  .map(({ name, role, offsetMs, driftPpm }) => ({ name, role, offset: `${offsetMs}ms`, drift: `${driftPpm.real}ppm` }));
const seeds = Array.from({ length: 20 }, (_, i) => i + 1);
const samplesPerSecond = 10;
const togetherUs = 5_000;
const restarts = ['20s kill master', '30s kill mit', '40s restart mit', '56s restart master'];

/** The spread of all clocks in microseconds, at equal intervals from the start of the run. */
function sampleSpreads(clock: string, seed: number, seconds: number, timeline: readonly string[]): readonly number[] {
  const cluster = { lockstep: 2, name: 'bench', election: 'bully', delay: 'uniform:2ms:8ms', nodes };
  const read = readScenario({ ...cluster, clock, span: `${seconds}s`, timeline });
  if (!read.ok) throw new Error(read.errors.join('\n'));
  const segments = new Map<number, ClockSegment>();
  const observe = (event: HistoryEvent): void => {
    if (event.kind === 'clock.line') segments.set(event.node, event);
  };
  const simulator = createScenarioSimulator(read.scenario, { seed, vectors: false, observe });
  return Array.from({ length: seconds * samplesPerSecond }, () => {
    simulator.run(milliseconds(1_000 / samplesPerSecond));
    const errors = [...segments.values()].map((segment) => errorAt(segment, simulator.now()));
    return Math.max(...errors) - Math.min(...errors);
  });
}

/** The seconds from the fault until the clocks stay together. Each seed has another phase of the round. */
function measureRecovery(clock: string, seed: number, fault: string): number {
  const at = 20 + (2 * seed) / seeds.length;
  const spreads = sampleSpreads(clock, seed, 60, [`${at}s ${fault}`]);
  const lastApart = spreads.findLastIndex((spread) => spread >= togetherUs);
  return lastApart === spreads.length - 1 ? Number.POSITIVE_INFINITY : (lastApart + 2) / samplesPerSecond - at;
}

for (const clock of ['berkeley', 'cristian']) {
  for (const [name, timeline] of Object.entries({ 'no fault': [], 'after restarts': restarts })) {
    const spreads = seeds.flatMap((seed) => sampleSpreads(clock, seed, 180, timeline).slice(60 * samplesPerSecond));
    const mean = spreads.reduce((sum, spread) => sum + spread, 0) / spreads.length;
    console.log(`${clock}, ${name}: mean spread ${mean.toFixed(0)} µs`);
  }
  for (const fault of ['step kmc 500ms', 'step master 500ms', 'step master -500ms', 'leap master']) {
    const worst = Math.max(...seeds.map((seed) => measureRecovery(clock, seed, fault)));
    console.log(`${clock}, ${fault}: ${Number.isFinite(worst) ? `at most ${worst.toFixed(1)} s` : 'apart at the end'}`);
  }
}
