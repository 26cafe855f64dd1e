/**
 * The failover benchmark. All clusters run at the same time. In each trial, one cluster loses its leader.
 *
 * Just after an election, a cluster waits longer before it starts another one (backoff), which would distort the
 * result. So each cluster rests before its next trial, while the others are measured. All clusters stay up for the
 * whole run, so the machine's load is the same for each.
 */

import type { RealRuntime } from '../../services/lab/runner/runtimes.ts';
import { type Etcd, startEtcd } from './etcd.ts';
import { startLockstep, type timingSettings } from './lockstep.ts';
import type { BenchObserver, BenchSubject, FailoverTrial, LeaderFault } from './subject.ts';
import { type ComparedCase, compareWithEtcd, type FailoverCase } from './summary.ts';

export interface FailoverPlan {
  /** The runtime of the Lockstep clusters. etcd always runs as processes. */
  readonly on: RealRuntime;
  readonly faults: readonly LeaderFault[];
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
/**
 * Containers run only the default settings, because each extra cluster adds six containers to the load of the machine.
 */
const settingsByRuntime: Readonly<Record<RealRuntime, readonly (keyof typeof timingSettings)[]>> = {
  processes: ['default', 'fast'],
  docker: ['default'],
};

export async function runFailoverBench(
  plan: FailoverPlan,
  observer: BenchObserver<FailoverResult>,
): Promise<FailoverResult> {
  observer.show('starting the clusters');
  const subjects: BenchSubject[] = [];
  try {
    for (const settings of settingsByRuntime[plan.on]) {
      for (const mode of modes)
        subjects.push(await startLockstep({ on: plan.on, mode, settings, seed: plan.seed, restMs: plan.restMs }));
    }
    const etcdCluster: Etcd | undefined = plan.etcd === undefined ? undefined : await startEtcd();
    if (etcdCluster !== undefined) subjects.push(etcdCluster);
    const summarise = (cases: readonly FailoverCase[]): FailoverResult => ({
      cases: compareWithEtcd(cases),
      resolutionMs: etcdCluster?.resolutionMs() ?? null,
    });
    return summarise(
      await runRounds(subjects, plan, { show: observer.show, update: (cases) => observer.update(summarise(cases)) }),
    );
  } finally {
    await Promise.all(subjects.map((subject) => subject.stop()));
  }
}

async function runRounds(
  subjects: readonly BenchSubject[],
  { faults, trials: rounds }: FailoverPlan,
  observer: BenchObserver<readonly FailoverCase[]>,
): Promise<readonly FailoverCase[]> {
  const cases = subjects.flatMap((subject) =>
    faults.map((fault) => ({ subject, fault, trials: [] as FailoverTrial[] })),
  );
  const measuredCases = (): readonly FailoverCase[] =>
    cases
      .filter(({ trials }) => trials.length > 0)
      .map(({ subject: { system, mode, settings }, fault, trials }) => ({
        system,
        mode,
        settings,
        fault,
        trials: [...trials],
      }));
  let finished = 0;
  for (let round = 1; round <= rounds; round += 1) {
    for (const fault of faults) {
      for (const { subject, trials } of cases.filter((benchCase) => benchCase.fault === fault)) {
        const name = [subject.system, subject.mode, subject.settings].filter(Boolean).join(' ');
        observer.show(`trial ${round} of ${rounds}: ${name}, ${fault}`, finished / (rounds * cases.length));
        trials.push(await subject.trial(fault));
        finished += 1;
        observer.update(measuredCases());
      }
    }
  }
  return measuredCases();
}
