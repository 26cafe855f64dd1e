/**
 * Many random clusters at the lab's own pace, on every core. This file is also what each thread runs: it takes the next seed from a counter that
 * all share, so that a thread that gets less of the processor plays fewer clusters.
 */
import { once } from 'node:events';
import { availableParallelism } from 'node:os';
import { parentPort, Worker, workerData } from 'node:worker_threads';
import { Checkers, type Scenario } from '../../shared/scenario/scenario.ts';
import { randomCluster } from '../../shared/sim/random-cluster.ts';
import { createScenarioSimulator } from '../../shared/sim/run-scenario.ts';
import type { Reached } from './marks.ts';

/** The bugs that checkers find in a run, by their rules. */
export function bugsIn(scenario: Scenario, reached?: Reached): ReadonlyMap<string, string> {
  const judges = new Checkers(scenario);
  reached?.anew();
  const sim = createScenarioSimulator(scenario, {
    seed: scenario.seed,
    vectors: false,
    observe(event) {
      judges.observe(event);
      reached?.observe(event);
    },
  });
  sim.run(scenario.span);
  return new Map(judges.verdicts(sim.now()).flatMap(({ rule, verdict, detail }) => (verdict === 'bug' ? [[rule, detail] as const] : [])));
}

interface Work {
  readonly seeds: number;
  /** One number: how many seeds have been taken. */
  readonly taken: Int32Array;
}

interface Played {
  readonly hours: number;
  /** The seeds of the runs in which a bug was found or something was thrown, in rising order. */
  readonly failed: readonly number[];
}

const hourUs = 3_600e6;

/** Plays seed 1 and so on, until the clusters have lived so many hours together. */
export async function playHours(hours: number): Promise<Played> {
  const work: Work = { seeds: Math.ceil((hours * hourUs) / randomCluster(1).span), taken: new Int32Array(new SharedArrayBuffer(4)) };
  const threads = Array.from({ length: availableParallelism() }, () => new Worker(new URL(import.meta.url), { workerData: { work }, execArgv: [] }));
  const shares = (await Promise.all(threads.map((thread) => once(thread, 'message')))).flat() as ReturnType<typeof playShare>[];
  return {
    hours: shares.reduce((sum, { livedUs }) => sum + livedUs, 0) / hourUs,
    failed: shares.flatMap(({ failed }) => failed).toSorted((a, b) => a - b),
  };
}

function playShare({ seeds, taken }: Work) {
  const next = (): number => Atomics.add(taken, 0, 1) + 1;
  const failed: number[] = [];
  let livedUs = 0;
  for (let seed = next(); seed <= seeds; seed = next()) {
    const scenario = randomCluster(seed);
    livedUs += scenario.span;
    try {
      if (bugsIn(scenario).size > 0) failed.push(seed);
    } catch {
      failed.push(seed);
    }
  }
  return { livedUs, failed };
}

if (workerData?.work !== undefined) parentPort?.postMessage(playShare(workerData.work));
