/** What may stand in a scenario's file, field by field, in the words in which people write it. */
import { z } from 'zod';
import type { Finding } from './checkers/verdict.ts';
import { type Delay, delayExamples, parseDelay } from './faults/delay.ts';
import { nodeId } from './protocol.ts';
import { type Duration, parseDuration, ppm } from './time.ts';
import type { Tuning } from './tuning.ts';
import { choices } from './wire.ts';

const read = <T>(parse: (text: string) => T | undefined, wanted: string) =>
  z.string({ error: `give ${wanted}` }).transform((text, context): T => {
    const value = parse(text);
    if (value === undefined) context.addIssue(`${text} is none: give ${wanted}`);
    return value as T;
  });
const duration = read(parseDuration, 'a duration such as 250us, 20ms or 10s');
const wait = read((text) => {
  const time = parseDuration(text);
  return time !== undefined && time > 0 ? time : undefined;
}, 'a duration above nought, such as 250us, 20ms or 10s');
const delay = read<Delay>(parseDelay, delayExamples);
const span = read<readonly [Duration, Duration]>((text) => {
  const [shortest, longest = shortest] = text.split(':').map(parseDuration);
  return shortest === undefined || longest === undefined || shortest > longest ? undefined : [shortest, longest];
}, 'the shortest and the longest stay, such as 20ms:100ms');
const rate = read((text) => (/^-?\d+(?:\.\d+)?ppm$/.test(text) ? ppm(Number.parseFloat(text)) : undefined), 'a rate such as 80ppm');
const node = z.strictObject({
  id: z.int().min(1).max(9_999).optional(),
  role: z.enum(['member', 'device', 'ledger']).default('member'),
  offset: duration.prefault('0ms'),
  drift: rate.prefault('0ppm'),
});
const findings = ['holds', 'at-risk', 'expected-violation', 'inconclusive', 'bug'] as const satisfies readonly Finding[];

const election = z.strictObject({
  algorithm: z.enum(choices.election).default('bully'),
  mode: z.enum(choices.mode).default('classic'),
  begins: z.enum(['by-itself', 'when-told']).default('by-itself'),
  detector: z.strictObject({ every: wait, missed: z.int().min(1).default(3) }).optional(),
  listen: wait.optional(),
  answerWithin: wait.optional(),
  coordinatorWithin: wait.optional(),
  lease: wait.optional(),
});
export type ElectionFields = z.output<typeof election>;

const mutex = z.strictObject({
  algorithm: z.enum(choices.mutex),
  think: z.union([z.enum(['saturated', 'off']), duration]).optional(),
  hold: span.prefault('50ms:200ms'),
  lease: duration.optional(),
  idlePause: wait.optional(),
  onCrash: z.enum(['block', 'suspect']).optional(),
  quorums: z.union([z.enum(['grid', 'plane']), z.array(z.array(z.int().transform(nodeId)))]).optional(),
  yields: z.boolean().optional(),
  tree: z.enum(['star', 'binary', 'line']).optional(),
  links: z.enum(['perfect', 'fair-loss']).optional(),
});

const count = z.int().min(1).max(10_000);
const rho = z.number().min(0).max(100_000);
const average = z.enum(['mean', 'gamma', 'median', 'trimmed', 'historical']);
const discipline = z.enum(choices.discipline);
const estimator = z.enum(['single', 'min-rtt', 'intersection']);

/** What can be changed about the clock rules, by `time` as it is written there. */
export function clockRules<T extends z.ZodType>(time: T) {
  const cristian = {
    ...{ period: time, settle: time, answerWithin: time, acceptWithin: time, leastDelay: time, voidAfter: time },
    ...{ samples: count, attempts: count, rho, estimator, discipline },
  } satisfies Fields<Tuning['cristian']>;
  const berkeley = {
    ...{ period: time, settle: time, gather: time, gamma: time, voidAfter: time },
    ...{ probes: count, rho, average, discipline },
  } satisfies Fields<Tuning['berkeley']>;
  return { cristian: z.strictObject(cristian).partial().optional(), berkeley: z.strictObject(berkeley).partial().optional() };
}
type Fields<C> = Partial<Record<keyof NonNullable<C>, z.ZodType>>;

export const file = z.strictObject({
  lockstep: z.int(),
  name: z.string().regex(/^[a-z0-9][\w-]{0,63}$/, 'give a name of letters, digits and dashes'),
  title: z.string().max(256).default(''),
  seed: z.int().min(0).max(0xffff_ffff).default(1),
  nodes: z.union([z.int().min(1).max(20), z.record(z.string().regex(/^[a-z][\w-]{0,31}$/), node.nullable())]).default(5),
  clock: z.enum(choices.clock).default('berkeley'),
  tuning: z.strictObject({ ...clockRules(duration), servers: z.enum(['leader', 'all']).optional() }).optional(),
  election: z.union([z.enum(choices.election).transform((algorithm) => ({ algorithm })), election]).optional(),
  mutex: z.union([z.enum(choices.mutex).transform((algorithm) => mutex.parse({ algorithm })), mutex]).optional(),
  fencing: z.boolean().optional(),
  delay: delay.optional(),
  loss: z.number().min(0).max(1).default(0),
  links: z.array(z.string()).default([]),
  span: duration.prefault('30s'),
  timeline: z.array(z.string()).default([]),
  expect: z
    .strictObject({
      leader: z.string().optional(),
      leaders: z.int().min(0).optional(),
      entries: z.int().min(0).optional(),
      verdicts: z.record(z.string(), z.enum(findings)).default({}),
    })
    .prefault({}),
});
export type File = z.output<typeof file>;

/** What the words of a timeline rest on: where this much can be read, they are judged also where something else is wrong. */
export const course = z.object(file.pick({ nodes: true, seed: true, links: true, timeline: true }).shape);
/** Of a node of which nothing is said. */
export const anyNode = node.parse({});
