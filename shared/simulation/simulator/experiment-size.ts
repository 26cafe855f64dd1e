/**
 * Estimates the steps (timers and deliveries) of a `simulate` experiment, so that one that would run for hours is
 * rejected before it starts.
 */
import { defaults as berkeleyDefaults } from '../../algorithms/clocks/berkeley/berkeley.ts';
import { electionDefaults } from '../../algorithms/elections/config.ts';
import { type Duration, seconds } from '../../core/time.ts';
import { p90DelayOf } from '../../runtime/faults/delay.ts';
import { type ClockExperiment, periodOf, spanOf } from './measure-clocks.ts';
import type { ElectionExperiment } from './measure-election.ts';
import type { MutexExperiment } from './measure-mutex.ts';

/** A request, a grant and a release, and the timers between them. Large clusters spend most steps on heartbeats. */
const stepsPerEntry = 10;

export function estimateClockSteps(experiment: ClockExperiment): number {
  const { clock, nodes, samples, attempts, runs } = experiment;
  const exchanges = clock === 'berkeley' ? berkeleyDefaults.probes : Math.min(samples, attempts);
  const rounds = Math.ceil(spanOf(experiment) / periodOf(experiment));
  return runs * (nodes + 2 * (nodes - 1) * exchanges * rounds);
}

export function estimateElectionSteps({ nodes, down, span, runs }: ElectionExperiment): number {
  const running = nodes - down.length;
  return runs * (nodes + running * running * (1 + (span ?? 0) / electionDefaults.detector.every));
}

export function estimateMutexSteps(
  { nodes, down, entries, delay, loss, runs }: Omit<MutexExperiment, 'lock' | 'seed'>,
  section: Duration,
  think: Duration | undefined,
): number {
  const running = nodes - down.length;
  const span = seconds(3) + entries * Math.max(section + p90DelayOf(delay) / 2, (think ?? 0) / running);
  const heartbeat = loss > 0 || down.length > 0 ? electionDefaults.detector.every : seconds(1);
  return runs * (nodes + stepsPerEntry * entries + (running * running * span) / heartbeat);
}
