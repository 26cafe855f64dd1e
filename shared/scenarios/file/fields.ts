/** The schema of a scenario file. docs/reference/scenario.schema.json is generated from it, descriptions included. */

import { z } from 'zod';
import { electionStarts } from '../../algorithms/elections/options.ts';
import { verdictKinds } from '../../checkers/verdict.ts';
import { didYouMean, listChoices, matchName } from '../../core/text/names.ts';
import { scenarioFormat } from '../../formats/version.ts';
import { driftChoices } from '../../runtime/clock-limits.ts';
import type { Tuning } from '../../runtime/tuning.ts';
import { choices, runnable } from '../../runtime/wire/wire.ts';
import { readElectionStart } from './election-start.ts';
import { nodesField } from './nodes.ts';
import {
  anyForm,
  choice,
  countRange,
  delay,
  duration,
  durationRange,
  integer,
  isOff,
  line,
  list,
  mapping,
  mismatch,
  nodeReference,
  onOrOff,
  positiveDuration,
  probability,
  rate,
  scalar,
  signedDuration,
  thinkTime,
} from './values.ts';

/** A section that may be shortened to the name of its algorithm, or be `off`, which reads as `null`. */
const algorithmSection = <T>(names: readonly string[], section: z.ZodType<T>): z.ZodType<T | null> =>
  anyForm<T | null>({
    scalar: scalar(
      `${listChoices([...names, 'off'])}, or a mapping with the key algorithm`,
      { enum: [...names, 'off'] },
      (text) =>
        (isOff(text) ? null : matchName(text, names) && section.parse({ algorithm: text })) as T | null | undefined,
      (text) => didYouMean(text, names),
    ),
    mapping: section,
  });

const splitNodes = (text: string): readonly string[] => text.split(',').map((name) => name.trim());
const nodeList = anyForm({
  scalar: scalar('a list of nodes, such as [c, b, a]', { type: 'string' }, splitNodes),
  list: list(nodeReference, 'a list of nodes'),
});

const election = mapping({
  algorithm: choice(runnable.election).prefault('bully'),
  mode: choice(choices.mode)
    .prefault('classic')
    .describe('safe: a leader needs the votes of a majority. Only for bully.'),
  begins: scalar('auto or manual', { enum: electionStarts }, readElectionStart, (text) =>
    didYouMean(text, electionStarts),
  )
    .prefault('auto')
    .describe('manual: the highest member leads, and only `elect` starts an election.'),
  waitsForMembers: onOrOff
    .optional()
    .describe('Whether a member that starts waits for the others, as in a live cluster. Default: off.'),
  ring: nodeList.optional().describe('Every member once, in the direction of the ring. Default: ascending ids.'),
  detector: mapping({
    every: positiveDuration
      .optional()
      .describe('The time between heartbeats. Default: 250ms, or longer on very slow links.'),
    missed: integer(1).prefault(3).describe('A node is suspected after this many missed heartbeats.'),
  }).optional(),
  listen: positiveDuration.optional().describe('How long a starting node listens for a leader. Default: 500ms.'),
  answerWithin: positiveDuration.optional().describe('The timeout for an answer. Default: 100ms.'),
  minAnswerWithin: positiveDuration
    .optional()
    .describe(
      'Raises the default of answerWithin, as a live cluster does for a busy machine: 400ms with five members.',
    ),
  coordinatorWithin: positiveDuration
    .optional()
    .describe('The timeout for the announcement of the winner. Default: 300ms.'),
  lease: positiveDuration.optional().describe('The lease of a leader in safe mode. Default: 1s.'),
});

const shapes = ['grid', 'plane'] as const;
const quorums = anyForm<(typeof shapes)[number] | readonly (readonly string[])[]>({
  scalar: scalar(
    'grid, plane, or one quorum for each member, such as [[1, 2], [2, 3], [3, 1]]',
    { anyOf: [{ enum: shapes }, { type: 'string', pattern: '/' }] },
    (text) => (text.includes('/') ? text.split('/').map(splitNodes) : matchName(text, shapes)),
    (text) => didYouMean(text, shapes),
  ),
  list: list(list(nodeReference, 'a quorum: a list of nodes'), 'a list of quorums'),
});

const mutex = mapping({
  algorithm: choice(runnable.mutex),
  think: thinkTime
    .optional()
    .describe(
      'The mean time from leaving to the next request, saturated or off. Default: 2s, or off if the timeline has an `enter`.',
    ),
  hold: durationRange
    .prefault('50ms:200ms')
    .describe('The time inside the critical section: one duration, or a range.'),
  lease: signedDuration.optional().describe('How long a grant of central-lease lasts. Default: 1s.'),
  idlePause: positiveDuration
    .optional()
    .describe('How long an unused token of token-ring stays at a node. Default: 20ms.'),
  onCrash: choice(['block', 'suspect'])
    .optional()
    .describe('Whether to wait for a suspected node or to continue without it. Default: block.'),
  quorums: quorums
    .optional()
    .describe(
      'The quorums of maekawa. A plane needs 7 or 13 members. A list has one quorum for each member, and any two share a member. Default: grid.',
    ),
  yields: onOrOff.optional().describe('Whether maekawa revokes grants to avoid deadlock. Default: on.'),
  tree: choice(['star', 'binary', 'line']).optional().describe('The tree of raymond. Default: binary.'),
  links: choice(['perfect', 'fair-loss'])
    .optional()
    .describe('On perfect links, lock messages are resent and delivered in order. Default: perfect.'),
});

const count = integer(1, 10_000);
const rho = rate(0, 100_000);
const average = choice(['mean', 'gamma', 'median', 'trimmed', 'historical']);
const firstRound = choice(['usual', 'mean', 'median']);
const discipline = choice(choices.discipline);
const estimator = choice(['single', 'min-rtt', 'intersection']);

type Fields<C> = Partial<Record<keyof NonNullable<C>, z.ZodType>>;
const clockSettingDescriptions: Readonly<Record<string, string>> = {
  period: 'The time between rounds. Default: 2s, or 5s with large drifts.',
  settle: 'The wait before the first round. Default: 500ms.',
  voidAfter: 'An error bound is withdrawn after this long without a correction. Default: 1000s.',
  rho: 'The assumed drift, in ppm. Default: 200, or 10000 with large drifts.',
  discipline: 'How measured offsets become corrections. Default: strip, or offset with large drifts.',
  answerWithin: 'The timeout for a reply. Default: 200ms.',
  acceptWithin: 'The longest accepted round trip. Default: 200ms.',
  leastDelay: 'The assumed shortest delay. Default: 0ms.',
  samples: 'The round trips of one reading. Default: 8.',
  attempts: 'The most requests for one reading. Default: 8.',
  estimator: 'How the round trips give one offset. Default: min-rtt.',
  gather: 'The wait for reports; at most three quarters of a period is used. Default: 250ms.',
  gamma: 'Clocks that are further apart are not averaged together. Default: 20ms, plus 2ρT with large drifts.',
  repeatAbove:
    'If this is set, the discipline offset polls each member once, and again after a longer round trip than this. Default: none, or 25ms with large drifts.',
  probes: 'The polls of each clock in a round. Default: 5.',
  average: 'How the clocks are averaged. Default: gamma.',
  firstRound: 'What the first round takes if no majority of the clocks agrees. Default: usual.',
};
function optionalFields(shape: Readonly<Record<string, z.ZodType>>): z.ZodType<object | undefined> {
  const described = Object.entries(shape).map(([key, type]) => [
    key,
    type.optional().describe(clockSettingDescriptions[key] ?? ''),
  ]);
  return mapping(Object.fromEntries(described)).optional();
}

/**
 * The settings of the clock algorithms. `time` is the schema of a duration, which is not the same in a scenario file as
 * in the environment variable TUNING.
 */
export function clockSettingsSchemas(time: z.ZodType<number>, period: z.ZodType<number> = time.refine((us) => us > 0)) {
  const cristian = {
    ...{ period, settle: time, answerWithin: time, acceptWithin: time, leastDelay: time, voidAfter: time },
    ...{ samples: count, attempts: count, rho, estimator, discipline },
  } satisfies Fields<Tuning['cristian']>;
  const berkeley = {
    ...{ period, settle: time, gather: time, repeatAbove: time, gamma: time, voidAfter: time },
    ...{ probes: count, rho, average, firstRound, discipline },
  } satisfies Fields<Tuning['berkeley']>;
  return { cristian: optionalFields(cristian), berkeley: optionalFields(berkeley) };
}

const clockSettings = clockSettingsSchemas(signedDuration, positiveDuration);
export const sectionSchemas = { election, mutex, ...clockSettings };
const record = <T>(value: z.ZodType<T>, example: string): z.ZodRecord<z.ZodString, z.ZodType<T>> =>
  z.record(z.string(), value, { error: ({ input }) => mismatch(input, `a mapping such as { ${example} }`) });
const expectations = mapping({
  leader: nodeReference.optional().describe('The node that every running member follows at the end, or nobody.'),
  leaders: integer(0).optional().describe('The maximum number of simultaneous leaders.'),
  entries: integer(0).optional().describe('The minimum number of entries into the critical section.'),
  messages: record(countRange, 'bully.ok: 10, election: 28')
    .optional()
    .describe(
      'The number of delivered messages of a kind, of an algorithm, or of clock, election or mutex, such as { bully.ok: 10, election: 20:30 }.',
    ),
  clocks: record(signedDuration, 'kmc: 5min')
    .optional()
    .describe(
      'For a node, or for all: how far its clock is ahead of true time at the end, such as { all: 5min }. An unfinished slew counts as done.',
    ),
  within: duration
    .prefault('10ms')
    .describe('The tolerance of `clocks`. On real nodes, it grows by the delay that the machine added.'),
  verdicts: record(choice(verdictKinds), 'election.one-leader: expected-violation')
    .default({})
    .describe('For each invariant, the expected verdict if it is not holds.'),
});

const namePattern = /^[A-Za-z0-9][\w-]{0,63}$/;
const lines = list(line, 'a list of lines, each after a dash and a space').default([]);

const fields = {
  lockstep: scalar(
    `a format version from 1 to ${scenarioFormat.version}`,
    { type: 'integer', minimum: 1, maximum: scenarioFormat.version },
    (text) => (/^-?\d+$/.test(text) ? Number(text) : undefined),
  ).describe('The version of the format.'),
  name: scalar(
    'a name of up to 64 ASCII letters, digits, - and _, such as my-split',
    { type: 'string', pattern: namePattern.source },
    (text) => (namePattern.test(text) ? text : undefined),
  ).describe('Up to 64 ASCII letters, digits, - and _.'),
  title: scalar('text of up to 256 characters', { type: 'string', maxLength: 256 }, (text) =>
    text.length <= 256 ? text : undefined,
  ).optional(),
  seed: integer(0, 0xffff_ffff).prefault(1).describe('The same seed gives the same run in the simulator.'),
  nodes: nodesField.prefault(5).describe('A number of members, a list of nodes, or a mapping from names to settings.'),
  clock: choice(runnable.clock).prefault('berkeley').describe('The clock synchronisation algorithm.'),
  logical: choice(['program'])
    .optional()
    .describe('Your own logical clock, in place of `clock`. It runs only in the simulator.'),
  tuning: mapping({
    drifts: choice(driftChoices)
      .optional()
      .describe('With large, the defaults suit drifts of up to 10,000 ppm, as in a live cluster. Default: real.'),
    ...clockSettings,
    servers: choice(['leader', 'all']).optional().describe('The time servers of devices. Default: leader.'),
  })
    .optional()
    .describe('Settings of the clock algorithms.'),
  election: algorithmSection(runnable.election, election)
    .optional()
    .describe('Without an election, the highest member leads for the whole run.'),
  mutex: algorithmSection(runnable.mutex, mutex).optional().describe('The mutual exclusion algorithm. Default: off.'),
  fencing: onOrOff.optional().describe('Whether the ledger rejects writes with a stale fencing token. Default: on.'),
  delay: delay
    .prefault('uniform:2ms:8ms')
    .describe('The one-way delay of every link: none, a duration, or a distribution as in the fault `delay`.'),
  loss: probability.prefault(0).describe('The fraction of messages that every link loses.'),
  links: lines.describe('Link faults that last for the whole run, such as: delay kmc:mit constant:50ms'),
  span: duration.prefault('30s').describe('The length of the run.'),
  timeline: lines.describe('A time and a command on each line, such as: 3s kill master'),
  expect: expectations.prefault({}).describe('What must be true for the run to pass.'),
};

export const scenarioFileSchema = mapping(fields);
export type ScenarioFile = z.output<typeof scenarioFileSchema>;

/**
 * Reads the valid fields of a file that has mistakes, so that they can still be checked against each other. Invalid
 * fields are `undefined`.
 */
export function validFields(value: Readonly<Record<string, unknown>>): Partial<ScenarioFile> {
  const known = Object.entries(fields).map(([key, type]: [string, z.ZodType]) => {
    const typed = matchName(key, Object.keys(value));
    return [key, type.safeParse((typed && value[typed]) ?? undefined).data];
  });
  return Object.fromEntries(known);
}
