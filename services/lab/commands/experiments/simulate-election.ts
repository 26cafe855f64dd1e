/**
 * `lockstep simulate --election`: counts the messages of an election, and compares the counts with the theory. The user
 * chooses which members have crashed and which members start the election.
 */
import type { Algorithm, Mode } from '../../../../shared/algorithms/elections/config.ts';
import { type Duration, milliseconds } from '../../../../shared/core/time.ts';
import { constantDelay, type Delay } from '../../../../shared/runtime/faults/delay.ts';
import { isVariant, whichIsSafe } from '../../../../shared/runtime/wire/wire.ts';
import { estimateElectionSteps } from '../../../../shared/simulation/simulator/experiment-size.ts';
import {
  combineElectionBatches,
  type MeasuredElection,
} from '../../../../shared/simulation/simulator/measure-election.ts';
import { usageFailure } from '../../../common/cli/failure.ts';
import { type RunFlags, simulateRuns } from './simulate-runs.ts';

export interface ElectionFlags extends RunFlags {
  readonly election?: Algorithm;
  readonly mode: Mode;
  readonly nodes?: number;
  readonly down?: readonly number[];
  readonly initiators?: readonly number[];
  readonly delay?: Delay;
  readonly loss: number;
  readonly for?: Duration;
}

export async function simulateElection(flags: ElectionFlags): Promise<void> {
  const {
    election = 'bully',
    mode,
    nodes = 10,
    down = [],
    delay = constantDelay(milliseconds(10)),
    loss,
    runs,
    seed,
  } = flags;
  if (!isVariant(election, mode)) throw usageFailure(`--mode safe: ${whichIsSafe}; ${election} has no safe mode`);
  const alive = Array.from({ length: nodes }, (_, i) => i + 1).filter((id) => !down.includes(id));
  const initiators = flags.initiators ?? alive.slice(0, 1);
  const unknownId = [...down, ...initiators].find((id) => id < 1 || id > nodes);
  if (unknownId !== undefined) throw usageFailure(`there is no member ${unknownId}: the ids are 1 to ${nodes}`);
  const downInitiator = initiators.find((id) => down.includes(id));
  if (downInitiator !== undefined)
    throw usageFailure(`--initiators: ${downInitiator} is down, so it cannot start an election`);
  if (initiators.length === 0) throw usageFailure('--down: at least one member must be running to start the election');
  const experiment = { algorithm: election, mode, nodes, down, initiators, delay, loss, span: flags.for, runs, seed };
  await simulateRuns({ kind: 'election', experiment, steps: estimateElectionSteps(experiment) }, flags, {
    sizeOptions: '--runs, --nodes or --for',
    combine: (batches) => combineElectionBatches(experiment, batches),
    format: (measured) => formatResult(measured, runs),
  });
}

function describeEarlyEnd({ runs, neededUs }: NonNullable<MeasuredElection['endedEarly']>, allRuns: number): string {
  const which = allRuns === 1 ? 'The run' : `${runs} of ${allRuns} runs`;
  return `${which} ended too early: the election was not over. Use --for ${Math.ceil(neededUs / 1_000)}ms or more.`;
}

function formatResult(measured: MeasuredElection, runs: number): readonly string[] {
  const { seed, leader, messages, delivered, expected, endedEarly, verdicts } = measured;
  const formatRange = ({ least, most }: { readonly least: number; readonly most: number }): string =>
    least === most ? `${least}` : Number.isFinite(most) ? `${least} to ${most}` : `at least ${least}`;
  const theory = new Map(Object.entries(expected));
  return [
    `seed ${seed}, leader ${leader ?? 'none'}, ${delivered} messages delivered`,
    ...(endedEarly === undefined ? [] : [describeEarlyEnd(endedEarly, runs)]),
    ...Object.entries(messages).map(([kind, m]) => {
      const predicted = theory.get(kind);
      const expectation =
        predicted === undefined
          ? ''
          : `; theory per run: ${formatRange(predicted.attempted)} attempted, ${formatRange(predicted.delivered)} delivered`;
      return `  ${kind.padEnd(26)} ${m.attempted} attempted, ${m.delivered} delivered, ${m.dropped} dropped, ${m.unanswered} unanswered${expectation}`;
    }),
    ...verdicts.map((v) => `${v.verdict.padEnd(9)} ${v.rule}: ${v.detail}`),
  ];
}
