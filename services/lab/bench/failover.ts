/**
 * The failover benchmark. All clusters run at the same time. In each trial, one cluster loses its leader.
 *
 * Just after an election, a cluster waits longer before it starts another one (backoff), which would distort the result. So each cluster rests before
 * its next trial, while the others are measured. All clusters stay up for the whole run, so the machine's load is the same for each.
 */

import type { RealRuntime } from '../runner/runtimes.ts';
import { type Etcd, startEtcd } from './etcd.ts';
import { startLockstep, type timingSettings } from './lockstep.ts';
import { type BenchSubject, type FailoverTrial, leaderFaults } from './subject.ts';
import { type ComparedCase, compareWithEtcd, type FailoverCase } from './summary.ts';

export interface FailoverPlan {
  /** The runtime of the Lockstep clusters. etcd always runs as processes. */
  readonly on: RealRuntime;
  readonly trials: number;
  readonly seed: number;
  readonly restMs: number;
  /** The version of etcd to compare with, or `undefined` to measure only Lockstep. */
  readonly etcd: string | undefined;
}

export interface FailoverResult {
  readonly cases: readonly ComparedCase[];
  readonly resolutionMs: number | null;
}

const modes = ['classic', 'safe'] as const;
/** Containers run only the default settings, because each extra cluster adds six containers to the load of the machine. */
const settingsByRuntime: Readonly<Record<RealRuntime, readonly (keyof typeof timingSettings)[]>> = {
  processes: ['default', 'fast'],
  docker: ['default'],
};

export async function runFailoverBench(plan: FailoverPlan, log: (line: string) => void): Promise<FailoverResult> {
  const subjects: BenchSubject[] = [];
  try {
    for (const settings of settingsByRuntime[plan.on]) {
      for (const mode of modes) subjects.push(await startLockstep({ on: plan.on, mode, settings, seed: plan.seed, restMs: plan.restMs }));
    }
    const etcdCluster: Etcd | undefined = plan.etcd === undefined ? undefined : await startEtcd(plan.etcd);
    if (etcdCluster !== undefined) subjects.push(etcdCluster);
    const cases = await runRounds(subjects, plan.trials, log);
    return { cases: compareWithEtcd(cases), resolutionMs: etcdCluster?.resolutionMs() ?? null };
  } finally {
    await Promise.all(subjects.map((subject) => subject.stop()));
  }
}

async function runRounds(subjects: readonly BenchSubject[], trials: number, log: (line: string) => void): Promise<readonly FailoverCase[]> {
  const cases = subjects.flatMap((subject) => leaderFaults.map((fault) => ({ subject, fault, trials: [] as FailoverTrial[] })));
  for (let round = 1; round <= trials; round += 1) {
    for (const fault of leaderFaults) {
      for (const benchCase of cases.filter((c) => c.fault === fault)) {
        const { system, mode, settings } = benchCase.subject;
        const trial = await benchCase.subject.trial(fault);
        benchCase.trials.push(trial);
        log(
          `${round} of ${trials}: ${[system, mode, settings].filter(Boolean).join(' ')}, ${fault} the leader ${trial.before}: ${trial.after} took over after ${Math.round(trial.ms)} ms`,
        );
      }
    }
  }
  return cases.map(({ subject: { system, mode, settings }, fault, trials: results }) => ({ system, mode, settings, fault, trials: results }));
}
