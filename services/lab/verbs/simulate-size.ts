/** Estimates the steps (timers and deliveries) of a `simulate` experiment, so that one that would run for hours is refused before it starts. */
import { defaults as berkeleyDefaults } from '../../../shared/clocks/berkeley/berkeley.ts';
import { electionDefaults } from '../../../shared/elections/config.ts';
import { usualOf } from '../../../shared/faults/delay.ts';
import { type Experiment, periodOf, spanOf } from '../../../shared/sim/measure.ts';
import type { ElectionExperiment } from '../../../shared/sim/measure-election.ts';
import type { MutexExperiment } from '../../../shared/sim/measure-mutex.ts';
import { type Duration, seconds } from '../../../shared/time.ts';
import { misused } from '../failure.ts';
import { maxSteps } from '../stage/simulated.ts';

/** A request, a grant and a release, and the timers between them. Large clusters spend most steps on heartbeats. */
const stepsPerEntry = 10;

export function checkClockSize(experiment: Experiment): void {
  const { clock, nodes, samples, attempts, runs } = experiment;
  const exchanges = clock === 'berkeley' ? berkeleyDefaults.probes : Math.min(samples, attempts);
  const rounds = Math.ceil(spanOf(experiment) / periodOf(experiment));
  checkSize(runs, nodes + 2 * (nodes - 1) * exchanges * rounds, '--runs, --nodes or --for');
}

export function checkElectionSize({ nodes, down, span, runs }: ElectionExperiment): void {
  const running = nodes - down.length;
  checkSize(runs, nodes + running * running * (1 + (span ?? 0) / electionDefaults.detector.every), '--runs, --nodes or --for');
}

export function checkMutexSize(
  { nodes, down, entries, delay, loss, runs }: Omit<MutexExperiment, 'lock' | 'seed'>,
  section: Duration,
  think: Duration | undefined,
): void {
  const running = nodes - down.length;
  const span = seconds(3) + entries * Math.max(section + usualOf(delay) / 2, (think ?? 0) / running);
  const heartbeat = loss > 0 || down.length > 0 ? electionDefaults.detector.every : seconds(1);
  checkSize(runs, nodes + stepsPerEntry * entries + (running * running * span) / heartbeat, '--runs, --nodes, --entries, --section or --think');
}

function checkSize(runs: number, stepsPerRun: number, flags: string): void {
  const millions = (steps: number): string => `${Math.ceil(steps / 1e6).toLocaleString('en')} million`;
  const steps = runs * stepsPerRun;
  if (steps > maxSteps)
    throw misused(`this experiment is too large: it takes about ${millions(steps)} steps, and the limit is ${millions(maxSteps)}; lower ${flags}`);
}
