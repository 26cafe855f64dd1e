/**
 * The failover benchmark. All clusters run at the same time, and one at a time loses its leader.
 *
 * A cluster backs off from further elections just after it has held one, which would distort the result. So each cluster rests before its next trial,
 * while the others are measured. All clusters stay up for the whole run, so each sees the same machine load.
 */

import type { StageName } from '../runner/places.ts';
import { type Etcd, etcd } from './etcd.ts';
import { type Case, type Compared, compared } from './figures.ts';
import { lockstep, type settings } from './lockstep.ts';
import { faults, type Subject, type Trial } from './subject.ts';

export interface Plan {
  /** The runtime of the Lockstep clusters. etcd always runs as processes. */
  readonly on: StageName;
  readonly trials: number;
  readonly seed: number;
  readonly restMs: number;
  /** The version of etcd to compare with, or `undefined` to measure only Lockstep. */
  readonly etcd: string | undefined;
}

export interface Measured {
  readonly cases: readonly Compared[];
  readonly resolutionMs: number | null;
}

const modes = ['classic', 'safe'] as const;
/** Containers run only the default settings: each further cluster is six more containers on the machine that is being timed. */
const settingsByRuntime: Readonly<Record<StageName, readonly (keyof typeof settings)[]>> = { processes: ['default', 'fast'], docker: ['default'] };

export async function failover(plan: Plan, log: (line: string) => void): Promise<Measured> {
  const subjects: Subject[] = [];
  try {
    for (const settings of settingsByRuntime[plan.on]) {
      for (const mode of modes) subjects.push(await lockstep({ on: plan.on, mode, settings, seed: plan.seed, restMs: plan.restMs }));
    }
    const etcdCluster: Etcd | undefined = plan.etcd === undefined ? undefined : await etcd(plan.etcd);
    if (etcdCluster !== undefined) subjects.push(etcdCluster);
    const cases = await runRounds(subjects, plan.trials, log);
    return { cases: compared(cases), resolutionMs: etcdCluster?.resolutionMs() ?? null };
  } finally {
    await Promise.all(subjects.map((subject) => subject.stop()));
  }
}

async function runRounds(subjects: readonly Subject[], trials: number, log: (line: string) => void): Promise<readonly Case[]> {
  const cases = subjects.flatMap((subject) => faults.map((fault) => ({ subject, fault, trials: [] as Trial[] })));
  for (let round = 1; round <= trials; round += 1) {
    for (const fault of faults) {
      for (const benchCase of cases.filter((c) => c.fault === fault)) {
        const { system, mode, settings } = benchCase.subject;
        const trial = await benchCase.subject.trial(fault);
        benchCase.trials.push(trial);
        log(
          `${round} of ${trials}: ${[system, mode, settings].filter(Boolean).join(' ')}, ${fault} ${trial.before}: ${trial.after} after ${Math.round(trial.ms)} ms`,
        );
      }
    }
  }
  return cases.map(({ subject: { system, mode, settings }, fault, trials: results }) => ({ system, mode, settings, fault, trials: results }));
}
