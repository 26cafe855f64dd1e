/**
 * The schema of the run record: the configuration and other data that a history file of version 3 stores in addition to
 * its events. Stored files have these keys, so renaming a configuration field needs a migration or a new version. The
 * compiler compares the schema with the type and reports such a rename.
 */

import { z } from 'zod';
import { averages } from '../../algorithms/clocks/berkeley/averaging-rules.ts';
import { electionStarts } from '../../algorithms/elections/options.ts';
import { verdictKinds } from '../../checkers/verdict.ts';
import { nodeId } from '../../core/protocol.ts';
import { anyNodeId, count, integer, offset } from '../../core/schema.ts';
import { type Ppm, ppm, type TrueTime } from '../../core/time.ts';
import { parseDelay } from '../../runtime/faults/delay.ts';
import { isVariant, runnable, whichIsSafe } from '../../runtime/node/switch-arguments.ts';
import { setup } from '../../runtime/wire/node.ts';
import { readElectionStart } from '../../scenarios/file/election-start.ts';
import type { RunRecord } from './run-record.ts';

/**
 * Negative durations are valid here, because a scenario file accepts them, and the history of that scenario's run must
 * be readable.
 */
const duration = offset;
const rho = z.number().transform((value): Ppm => ppm(value));
const clockSettings = { period: duration, settle: duration, discipline: setup.discipline, rho, voidAfter: duration };

const cristian = z.object({
  ...clockSettings,
  samples: count,
  attempts: count,
  estimator: z.enum(['single', 'min-rtt', 'intersection']),
  answerWithin: duration,
  acceptWithin: duration,
  leastDelay: duration,
});

const berkeley = z.object({
  ...clockSettings,
  probes: count,
  gather: duration,
  repeatAbove: duration.exactOptional(),
  average: z.enum(averages),
  gamma: duration,
});

const election = z
  .object({
    algorithm: setup.election,
    mode: setup.mode,
    begins: z.string().transform(readElectionStart).pipe(z.enum(electionStarts)),
    detector: z.object({ every: duration, missed: count }),
    listen: duration,
    answerWithin: duration,
    hopWithin: duration.exactOptional(),
    coordinatorWithin: duration,
    backoffUnit: duration.exactOptional(),
    waitsForMembers: z.boolean().exactOptional(),
    lease: duration,
    leaseMargin: duration,
    leaseRho: rho,
    ring: z.array(anyNodeId).exactOptional(),
  })
  .refine(({ algorithm, mode }) => isVariant(algorithm, mode), whichIsSafe);

const mutex = z.object({
  algorithm: z.enum(runnable.mutex),
  generation: count,
  workload: z.object({
    think: z.union([duration, z.enum(['saturated', 'off'])]),
    shortest: duration,
    longest: duration,
  }),
  onCrash: z.enum(['block', 'suspect']),
  links: z.enum(['perfect', 'fair-loss']),
  ledger: anyNodeId.exactOptional(),
  lease: duration,
  leaseMargin: duration,
  leaseRho: rho,
  grace: duration,
  resend: duration,
  idlePause: duration,
  quorums: z.union([z.enum(['grid', 'plane']), z.array(z.array(z.int().transform(nodeId)))]),
  yields: z.boolean(),
  tree: z.enum(['star', 'binary', 'line']),
});

const config = z.object({
  nodes: z.array(z.object({ id: anyNodeId, name: z.string(), role: z.enum(['member', 'device', 'ledger']) })).min(1),
  clock: setup.clock,
  servers: z.enum(['leader', 'all']),
  drifts: z.literal('large').exactOptional(),
  cristian,
  berkeley,
  election: election.nullable(),
  mutex: mutex.nullable(),
  fencing: z.boolean(),
  delay: z
    .string()
    .refine((text) => parseDelay(text) !== undefined, 'expected a delay such as uniform:2ms:8ms')
    .nullable(),
  loss: z.number().min(0).max(1),
  links: z.array(z.string()).exactOptional(),
  prometheusWait: duration.exactOptional(),
});

const scenario = z.object({
  name: z.string(),
  title: z.string(),
  seed: count,
  jitterUs: count,
  links: z.array(z.string()).exactOptional(),
  timeline: z.array(z.string()).exactOptional(),
  verdicts: z.record(z.string(), z.enum(verdictKinds)),
  expectations: z.array(z.object({ says: z.string(), met: z.boolean(), instead: z.string().optional() })),
});

export const runRecord: z.ZodType<RunRecord> = z.object({
  release: z.string(),
  runtime: z.string(),
  config,
  switches: z.array(
    z.object({ trueUs: count.transform((us) => us as TrueTime), number: count, generation: count, ...setup }),
  ),
  caveats: z.array(z.string()),
  fromUs: count,
  untilUs: integer,
  checkedUntilUs: integer.optional(),
  scenario: scenario.exactOptional(),
});
