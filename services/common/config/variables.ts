/** The environment variables of a node, with their allowed values and defaults. */

import { z } from 'zod';
import { type NodeId, nodeId } from '../../../shared/core/protocol.ts';
import { listChoices, matchName } from '../../../shared/core/text/names.ts';
import { type Duration, milliseconds, type Ppm, ppm } from '../../../shared/core/time.ts';
import { driftChoices } from '../../../shared/runtime/clock-limits.ts';
import { type Delay, delayExamples, parseDelaySetting } from '../../../shared/runtime/faults/delay.ts';
import { runnable } from '../../../shared/runtime/node/switch-arguments.ts';
import { electionStarts, mutexConfigOf } from '../../../shared/runtime/tuning.ts';
import { choices } from '../../../shared/runtime/wire/wire.ts';
import { membersOf, parseCluster } from '../cluster.ts';
import type { TrueTimeSource } from '../host-clock.ts';
import { tuning } from './tuning.ts';

/** Without this setting, Zod tests whether it can use `eval`, which the Node options of the Docker image may forbid. */
z.config({ jitless: true });

/** A schema for one of these names. It ignores letter case and accepts `_` for `-`. */
export const choice = <const T extends string>(names: readonly T[]) =>
  z.preprocess((text) => (typeof text === 'string' ? matchName(text, names) : text), z.enum(names));

const decimal = (min: number, max: number) =>
  z
    .string()
    .regex(/^[+-]?\d{1,12}(\.\d{1,9})?$/)
    .transform(Number)
    .pipe(z.number().min(min).max(max));
const integer = (min: number, max: number) => decimal(min, max).pipe(z.int());
const duration = (min: number, max: number) => decimal(min, max).transform((ms): Duration => milliseconds(ms));
const rate = (min: number, max: number) => decimal(min, max).transform((rate): Ppm => ppm(rate));

const driftRate = rate(-100_000, 100_000);
/** A clock's drift for each value of DRIFTS. A single number applies to both. */
const drift = z
  .string()
  .transform((text) => /^large:(?<large>[^,]+),\s*real:(?<real>.+)$/i.exec(text)?.groups ?? { large: text, real: text })
  .pipe(z.object({ large: driftRate, real: driftRate }));

/** A link delay; `null` means no added delay. */
const delay = z.string().transform((text, context): Delay | null => {
  const parsed = text.toLowerCase() === 'none' ? null : parseDelaySetting(text);
  if (parsed === undefined) context.addIssue('invalid delay');
  return parsed ?? null;
});

/** The values of MUTEX. The default is the same as in scenarios. */
export const mutexChoices = [...runnable.mutex, 'off'] as const;
export const defaultMutex = mutexConfigOf({}).algorithm;

const onOrOff = choice(['on', 'off', 'true', 'false', 'yes', 'no']).transform((word) =>
  ['on', 'true', 'yes'].includes(word),
);
const text = z.string().min(1).max(4_096);

/** A range in milliseconds, such as `50:200`. */
const durationRange = z
  .string()
  .regex(/^\d{1,7}(\.\d{1,3})?:\d{1,7}(\.\d{1,3})?$/)
  .transform((text) => text.split(':').map((ms) => milliseconds(Number(ms))) as [shortest: Duration, longest: Duration])
  .refine(([shortest, longest]) => shortest <= longest && longest <= milliseconds(3_600_000));

/** The NTP port; `null` disables NTP. */
const port = z.union([choice(['off']).transform(() => null), integer(1, 65_535)]);

/**
 * A simulated host's clock offset and error bound must be below one second, so that the console can still monitor nodes
 * of several hosts together.
 */
const trueTime = z.union([
  choice(['counter', 'hosts']),
  z
    .string()
    .regex(/^[a-z][a-z0-9-]{0,30}:[+-]?\d{1,3}(\.\d{1,3})?:\d{1,3}(\.\d{1,3})?$/)
    .transform((text): TrueTimeSource => {
      const [host = '', offset, within] = text.split(':');
      return { host, offsetUs: Number(offset) * 1_000, withinUs: Number(within) * 1_000 };
    }),
]);

/** Enough for thousands of nodes. */
const maxClusterLength = 65_536;

/** Comma-separated node ids. */
const idList = z
  .string()
  .regex(/^\s*\d{1,4}\s*(?:,\s*\d{1,4}\s*)*$/)
  .transform((ids): readonly NodeId[] => ids.split(',').map((id) => nodeId(Number(id))));

/** The name of a quorum system, or lists of ids separated by slashes. */
const quorums = z.union([
  choice(['grid', 'plane']),
  z
    .string()
    .transform((sets) => sets.split('/'))
    .pipe(z.array(idList).min(2)),
]);

export const variables = {
  CLUSTER: {
    type: z.string().max(maxClusterLength),
    allowed: `the nodes of the cluster, in at most ${maxClusterLength} characters`,
  },
  NODE_ID: { type: integer(0, 9_999), allowed: 'a whole number, the id of one of the nodes in CLUSTER' },
  NODE_NAME: { type: text.toLowerCase().optional(), allowed: 'the name of this node in CLUSTER' },
  LISTEN_HOST: { type: text.default('0.0.0.0'), allowed: 'a name or an address of this machine' },
  KUBERNETES_NAMESPACE: {
    type: z
      .string()
      .regex(/^[a-z0-9][a-z0-9-]{0,62}$/)
      .optional(),
    allowed: 'the name of a namespace',
  },
  KEY_FILE: { type: text.default('/run/lockstep/cluster.key'), allowed: 'the path of a file of 32 random bytes' },
  STATE_DIR: {
    type: text.default('/var/lib/lockstep'),
    allowed: 'the path of a directory that this program may write to',
  },
  OFFSET_MS: { type: duration(-3_600_000, 3_600_000).prefault('0'), allowed: 'milliseconds, -3600000 to 3600000' },
  DRIFTS: { type: choice(driftChoices).default('real'), allowed: listChoices(driftChoices) },
  DRIFT_PPM: {
    type: drift.prefault('0'),
    allowed: 'parts per million, -100000 to 100000, or one for each value of DRIFTS, such as large:8000,real:80',
  },
  WANDER_PPM: { type: rate(0, 100).prefault('0'), allowed: 'parts per million, 0 to 100' },
  RHO_PPM: { type: rate(0, 100_000).optional(), allowed: 'parts per million, 0 to 100000' },
  CLOCK: { type: choice(runnable.clock).default('berkeley'), allowed: listChoices(runnable.clock) },
  ELECTION: { type: choice(runnable.election).default('bully'), allowed: listChoices(runnable.election) },
  ELECTION_BEGINS: { type: choice(electionStarts).default('auto'), allowed: listChoices(electionStarts) },
  ELECTION_RING: {
    type: idList.optional(),
    allowed: 'the ring order: the id of each member once, separated by commas',
  },
  MODE: { type: choice(['classic', 'safe']).default('classic'), allowed: 'classic or safe' },
  HEARTBEAT_MS: { type: duration(20, 60_000).optional(), allowed: 'milliseconds, 20 to 60000' },
  ELECTION_OK_MS: { type: duration(5, 60_000).optional(), allowed: 'milliseconds, 5 to 60000' },
  ELECTION_OK_MIN_MS: { type: duration(5, 60_000).optional(), allowed: 'milliseconds, 5 to 60000' },
  CLOCK_PERIOD_MS: { type: duration(100, 3_600_000).optional(), allowed: 'milliseconds, 100 to 3600000' },
  BERKELEY_PROBES: { type: integer(1, 50).optional(), allowed: 'a whole number, 1 to 50' },
  BERKELEY_GATHER_MS: { type: duration(10, 60_000).optional(), allowed: 'milliseconds, 10 to 60000' },
  BERKELEY_GAMMA_MS: { type: duration(0, 3_600_000).optional(), allowed: 'milliseconds, 0 to 3600000' },
  SETTLE_MS: { type: duration(0, 60_000).optional(), allowed: 'milliseconds, 0 to 60000' },
  WAIT_FOR_MEMBERS: { type: onOrOff.prefault('on'), allowed: 'on or off' },
  SERVERS: { type: choice(['leader', 'all']).optional(), allowed: 'leader or all' },
  AVERAGE: {
    type: choice(['mean', 'gamma', 'median', 'trimmed', 'historical']).optional(),
    allowed: 'mean, gamma, median, trimmed or historical',
  },
  DISCIPLINE: {
    type: choice(choices.discipline).optional(),
    allowed: `${choices.discipline.slice(0, -1).join(', ')} or ${choices.discipline.at(-1)}`,
  },
  CRISTIAN_SAMPLES: { type: integer(1, 64).optional(), allowed: 'a whole number, 1 to 64' },
  ESTIMATOR: {
    type: choice(['single', 'min-rtt', 'intersection']).optional(),
    allowed: 'single, min-rtt or intersection',
  },
  MUTEX: { type: choice(mutexChoices).default(defaultMutex), allowed: `one of ${mutexChoices.join(', ')}` },
  MUTEX_THINK_MS: {
    type: z.union([choice(['saturated', 'off']), duration(0, 3_600_000)]).optional(),
    allowed: 'saturated, off, or a mean in milliseconds, 0 to 3600000',
  },
  MUTEX_HOLD_MS: {
    type: durationRange.optional(),
    allowed: 'a minimum and a maximum in milliseconds, 0 to 3600000, such as 50:200',
  },
  MUTEX_LEASE_MS: { type: duration(50, 600_000).optional(), allowed: 'milliseconds, 50 to 600000' },
  MUTEX_ON_CRASH: { type: choice(['block', 'suspect']).optional(), allowed: 'block or suspect' },
  MUTEX_QUORUMS: {
    type: quorums.optional(),
    allowed: 'grid, plane, or one quorum for each member, such as 1,2/2,3/3,1',
  },
  MUTEX_YIELDS: { type: onOrOff.optional(), allowed: 'on or off' },
  MUTEX_TREE: { type: choice(['star', 'binary', 'line']).optional(), allowed: 'star, binary or line' },
  FENCING: { type: onOrOff.prefault('on'), allowed: 'on or off' },
  PROGRAM_COMMAND: {
    type: text.optional(),
    allowed: 'the shell command that starts your own program, such as python3 bully.py',
  },
  PROGRAM_FOLDER: { type: text.optional(), allowed: 'the path of a folder' },
  PROGRAM_TIMEOUT_MS: { type: integer(10, 600_000).optional(), allowed: 'milliseconds, 10 to 600000' },
  PING_MS: { type: integer(10, 60_000).prefault('500'), allowed: 'milliseconds, 10 to 60000' },
  LINK_DELAY: {
    type: delay.prefault('uniform:2ms:8ms'),
    allowed: `10ms (a constant delay), none, ${delayExamples}, with any durations`,
  },
  LINK_LOSS: { type: decimal(0, 1).prefault('0'), allowed: 'a probability, 0 to 1' },
  LINKS: {
    type: text.optional(),
    allowed: 'faults of individual links, such as delay master:all uniform:25ms:45ms; lose kmc/mit 0.1',
  },
  TUNING: {
    type: tuning.optional(),
    allowed: 'JSON such as {"cristian":{"leastDelay":5000},"berkeley":{"probes":1}}, times in microseconds',
  },
  SEED: { type: integer(0, 2 ** 32 - 1).optional(), allowed: 'a whole number, 0 to 4294967295' },
  TRUE_TIME: {
    type: trueTime.prefault('counter'),
    allowed:
      'counter, hosts, or a simulated host as name:offset:error (its clock offset and error bound in milliseconds), such as b:3:5',
  },
  NTP_PORT: { type: port.prefault('off'), allowed: 'off, or a port, 1 to 65535' },
  LOG_LEVEL: {
    type: choice(['trace', 'debug', 'info', 'warn', 'error', 'fatal', 'silent']).default('info'),
    allowed: 'trace, debug, info, warn, error, fatal or silent',
  },
  LOG_FORMAT: { type: choice(['text', 'json']).default('json'), allowed: 'text or json' },
} as const;

export type VariableName = keyof typeof variables;
/** The parsed variables. A variable with an invalid value is missing. */
export type VariableValues = { readonly [N in VariableName]?: z.output<(typeof variables)[N]['type']> };

/**
 * Returns the trimmed value of a variable. An empty value counts as unset, because Compose passes unset variables as
 * empty strings. Trimming also removes the carriage return that a file from Windows has on each line.
 */
export const settingOf = (env: NodeJS.ProcessEnv, name: string): string | undefined => env[name]?.trim() || undefined;

/** Parses every variable, and calls `onInvalid` for each invalid one. */
export function readVariables(
  env: NodeJS.ProcessEnv,
  onInvalid: (name: VariableName, allowed: string) => void,
): VariableValues {
  const entries = (Object.keys(variables) as VariableName[]).map((name) => {
    const { data, success } = variables[name].type.safeParse(settingOf(env, name));
    if (!success) onInvalid(name, variables[name].allowed);
    return [name, data] as const;
  });
  const values: VariableValues = Object.fromEntries(entries);
  if (!isRingOfCluster(values)) onInvalid('ELECTION_RING', variables.ELECTION_RING.allowed);
  return values;
}

function isRingOfCluster({ ELECTION_RING, CLUSTER = '' }: VariableValues): boolean {
  if (ELECTION_RING === undefined) return true;
  const parsed = parseCluster(CLUSTER);
  return !parsed.ok || ELECTION_RING.toSorted((a, b) => a - b).join() === membersOf(parsed.cluster).join();
}
