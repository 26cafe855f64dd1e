/**
 * Measures the clocks of the default cluster in a checkout's simulator: their spread without faults and after restarts,
 * and the time that they take to come together after a jump.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { usageFailure } from '../../services/common/cli/failure.ts';
import { milliseconds } from '../../shared/core/time.ts';
import type { HistoryEvent } from '../../shared/runtime/history.ts';
import { type ClockSegment, errorAt } from '../../shared/runtime/oracle.ts';
import { defaultNodes } from '../../shared/scenarios/default-cluster.ts';
import type * as Reader from '../../shared/scenarios/file/reader.ts';
import type * as Runner from '../../shared/simulation/simulator/run-scenario.ts';
import type { BenchObserver } from './subject.ts';

/** `longestSeconds` is `null` if the clocks of a run were still apart at its end. */
export type RecoveryFigure = { readonly clock: string; readonly name: string } & (
  | { readonly meanSpreadUs: number }
  | { readonly longestSeconds: number | null }
);

/** Returns the spread of all clocks in microseconds, at equal intervals from the start of the run. */
type SampleSpreads = (clock: string, seed: number, seconds: number, timeline: readonly string[]) => readonly number[];

/** The paths of two modules in this release, and in older ones. */
const readerPaths = ['scenarios/file/reader.ts', 'simulation/scenario/file/reader.ts', 'scenario/file/reader.ts'];
const runnerPaths = ['simulation/simulator/run-scenario.ts', 'sim/run-scenario.ts'];

const nodes = defaultNodes
  .filter(({ role }) => role !== 'ledger')
  .map(({ name, role, offsetMs, driftPpm }) => ({ name, role, offset: `${offsetMs}ms`, drift: `${driftPpm.real}ppm` }));
const samplesPerSecond = 10;
const togetherUs = 5_000;
const timelines = {
  'no fault': [],
  'after restarts': ['20s kill master', '30s kill mit', '40s restart mit', '56s restart master'],
};
const jumps = ['step kmc 500ms', 'step master 500ms', 'step master -500ms', 'leap master'];

function loadShared<T>(folder: string, paths: readonly string[]): Promise<T> {
  const file = paths.map((path) => join(folder, 'shared', path)).find((path) => existsSync(path));
  if (file === undefined) throw usageFailure(`${folder} has no shared/${paths[0]}`);
  return import(pathToFileURL(file).href);
}

async function loadSampler(folder: string): Promise<SampleSpreads> {
  const { readScenario } = await loadShared<typeof Reader>(folder, readerPaths);
  const { createScenarioSimulator } = await loadShared<typeof Runner>(folder, runnerPaths);
  return (clock, seed, seconds, timeline) => {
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
  };
}

/** The seconds from `jumpS` until the clocks stay together. */
function findRecoverySeconds(spreads: readonly number[], jumpS: number): number {
  const lastApart = spreads.findLastIndex((spread) => spread >= togetherUs);
  return lastApart === spreads.length - 1 ? Number.POSITIVE_INFINITY : (lastApart + 2) / samplesPerSecond - jumpS;
}

export async function runRecoveryBench(
  folder: string,
  runs: number,
  observer: BenchObserver<readonly RecoveryFigure[]>,
): Promise<readonly RecoveryFigure[]> {
  const sampleSpreads = await loadSampler(folder);
  const figures: RecoveryFigure[] = [];

  async function runSeeds<T>(title: string, run: (seed: number) => T): Promise<readonly T[]> {
    observer.show(title);
    observer.update([...figures]);
    const results: T[] = [];
    for (let seed = 1; seed <= runs; seed++) {
      // Lets Node handle Ctrl-C.
      await setImmediate();
      results.push(run(seed));
    }
    return results;
  }

  for (const clock of ['berkeley', 'cristian']) {
    for (const [name, timeline] of Object.entries(timelines)) {
      const afterFirstMinute = (seed: number): readonly number[] =>
        sampleSpreads(clock, seed, 180, timeline).slice(60 * samplesPerSecond);
      const spreads = (await runSeeds(`${clock}, ${name}`, afterFirstMinute)).flat();
      figures.push({ clock, name, meanSpreadUs: spreads.reduce((sum, spread) => sum + spread, 0) / spreads.length });
    }
    for (const name of jumps) {
      const times = await runSeeds(`${clock}, ${name}`, (seed) => {
        // Each seed has another phase of the round.
        const jumpS = 20 + Math.round((2_000 * seed) / runs) / 1_000;
        return findRecoverySeconds(sampleSpreads(clock, seed, 60, [`${jumpS}s ${name}`]), jumpS);
      });
      const longest = Math.max(...times);
      figures.push({ clock, name, longestSeconds: Number.isFinite(longest) ? longest : null });
    }
  }
  return figures;
}
