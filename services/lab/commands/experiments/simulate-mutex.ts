/**
 * `lockstep simulate --mutex`: simulates a given number of critical sections, and compares the message cost per entry
 * with the theory.
 */

import type { MutexAlgorithm, MutexConfig } from '../../../../shared/algorithms/locks/config.ts';
import { describeDuration } from '../../../../shared/core/text/duration.ts';
import { type Duration, milliseconds } from '../../../../shared/core/time.ts';
import { type Delay, uniformDelay } from '../../../../shared/runtime/faults/delay.ts';
import { locksWithTopology } from '../../../../shared/runtime/node/catalogue.ts';
import { estimateMutexSteps } from '../../../../shared/simulation/simulator/experiment-size.ts';
import {
  combineMutexBatches,
  type MeasuredMutex,
  type TimeSummary,
} from '../../../../shared/simulation/simulator/measure-mutex.ts';
import { usageFailure } from '../../../common/cli/failure.ts';
import { type RunFlags, simulateRuns } from './simulate-runs.ts';

export interface MutexFlags extends RunFlags {
  readonly mutex?: MutexAlgorithm;
  readonly nodes?: number;
  readonly down?: readonly number[];
  readonly delay?: Delay;
  readonly loss: number;
  readonly entries: number;
  readonly think?: Duration;
  readonly section: Duration;
  readonly tree: MutexConfig['tree'];
  readonly quorums: 'grid' | 'plane';
  readonly yields: boolean;
  readonly onCrash: MutexConfig['onCrash'];
  readonly links: MutexConfig['links'];
}

export async function simulateMutex(flags: MutexFlags): Promise<void> {
  const {
    mutex: algorithm = 'central-lease',
    nodes = 5,
    down = [],
    delay = uniformDelay(milliseconds(5), milliseconds(25)),
    section,
  } = flags;
  const { loss, entries, tree, quorums, yields, onCrash, links, runs, seed } = flags;
  const unknownId = down.find((id) => id < 1 || id > nodes);
  if (unknownId !== undefined) throw usageFailure(`there is no member ${unknownId}: the ids are 1 to ${nodes}`);
  if (new Set(down).size === nodes)
    throw usageFailure('--down: at least one member must be running to enter the critical section');
  if (quorums === 'plane' && locksWithTopology('quorums').includes(algorithm) && nodes !== 7 && nodes !== 13)
    throw usageFailure('--quorums plane: a projective plane needs 7 or 13 members');
  const workload = { think: flags.think ?? 'saturated', shortest: section, longest: section } as const;
  const lock = { algorithm, workload, tree, quorums, yields, onCrash, links };
  const experiment = { lock, nodes, down, entries, delay, loss, runs, seed };
  await simulateRuns(
    { kind: 'mutex', experiment, steps: estimateMutexSteps(experiment, section, flags.think) },
    flags,
    {
      sizeOptions: '--runs, --nodes, --entries, --section or --think',
      combine: (batches) => combineMutexBatches(experiment, batches),
      format: (measured) => formatResult(measured, algorithm),
    },
  );
}

function formatResult(
  { seed, leader, messages, delivered, mutex, verdicts }: MeasuredMutex,
  algorithm: MutexAlgorithm,
): readonly string[] {
  const { entries, overlaps, messagesPerEntry, expected, waits, holds, bypass } = mutex;
  const { least, most, exactly, light, saturated } = expected;
  const limits =
    exactly?.map(formatRounded).join(' or ') ??
    (Number.isFinite(most) ? `${formatRounded(least)} to ${formatRounded(most)}` : 'any number');
  const means = [
    light === undefined ? [] : [`${formatRounded(light)} at light load`],
    saturated === undefined ? [] : [`${formatRounded(saturated)} at heavy load`],
  ].flat();
  const formatTimes = ({ meanMs, p50Ms, p95Ms }: TimeSummary): string =>
    `mean ${describeDuration(1_000 * meanMs)}, median ${describeDuration(1_000 * p50Ms)}, 95 % within ${describeDuration(1_000 * p95Ms)}`;
  return [
    `seed ${seed}, ${algorithm}, leader ${leader ?? 'none'}, ${delivered} messages delivered`,
    ...Object.entries(messages).map(
      ([kind, m]) =>
        `  ${kind.padEnd(26)} ${m.attempted} attempted, ${m.delivered} delivered, ${m.dropped} dropped, ${m.unanswered} unanswered`,
    ),
    `entries   ${entries}, overlaps ${overlaps}`,
    `messages  ${formatRounded(messagesPerEntry)} per entry; theory: ${[limits, ...means].join(', ')}`,
    `waited    ${formatTimes(waits)}${waits.pending === 0 ? '' : `; ${waits.pending} still waiting at the end`}`,
    `held      ${formatTimes(holds)}`,
    `overtaken at most ${bypass.largest} times, ${formatRounded(bypass.mean)} on average`,
    ...verdicts.map((v) => `${v.verdict.padEnd(9)} ${v.rule}: ${v.detail}`),
  ];
}

const formatRounded = (n: number): string => `${Math.round(n * 100) / 100}`;
