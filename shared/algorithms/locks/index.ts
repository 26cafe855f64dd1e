/** The registry of locks. All other code takes their names, messages and costs from here. */
import { type KindOf, kindFor } from '../../core/descriptor.ts';
import type { MessageOf } from '../../core/schema.ts';
import { central } from './central/descriptor.ts';
import { centralLease } from './central-lease/descriptor.ts';
import type { LockDescriptor } from './descriptor.ts';
import { lamport } from './lamport/descriptor.ts';
import { maekawa } from './maekawa/descriptor.ts';
import type { lockMessages } from './messages.ts';
import { program } from './program.ts';
import { raymond } from './raymond/descriptor.ts';
import { ricartAgrawala } from './ricart-agrawala/descriptor.ts';
import { roucairolCarvalho } from './roucairol-carvalho/descriptor.ts';
import { suzukiKasami } from './suzuki-kasami/descriptor.ts';
import type { Upkeep } from './token/messages.ts';
import { tokenRing } from './token-ring/descriptor.ts';

/** The message kinds that sessions send. Their schemas are in `shared/algorithms/retransmission/messages.ts`. */
const sessionKinds: readonly string[] = ['session.hello', 'session.ack', 'session.resent'];

const builtIn = [
  central,
  centralLease,
  tokenRing,
  lamport,
  ricartAgrawala,
  roucairolCarvalho,
  maekawa,
  suzukiKasami,
  raymond,
] as const;
const all = [...builtIn, program] as const;

type Locks = (typeof all)[number];

export type MutexAlgorithm = Locks['name'];
/** A compiler error here names a message kind that has no schema in `shared/algorithms/locks/messages.ts`. */
export type LockMessage = MessageOf<Pick<typeof lockMessages, KindOf<Locks> | Upkeep['kind']>>;
export type LockTimer = Locks['timers'][number];

export type BuiltInLock = (typeof builtIn)[number]['name'];
/**
 * The built-in locks, which need no user's program. These are the choices that Lockstep offers wherever it lists locks.
 */
export const lockNames: readonly BuiltInLock[] = builtIn.map(({ name }) => name);
export const locks = Object.fromEntries<LockDescriptor>(
  all.map((descriptor) => [descriptor.name, descriptor]),
) as Readonly<Record<MutexAlgorithm, LockDescriptor>>;

/** The message kinds that count towards a lock's message cost. */
export const kindsOf = (name: MutexAlgorithm): readonly string[] => Object.keys(locks[name].purposes);

/** The locks that use this communication structure. */
export const locksWithTopology = (topology: LockDescriptor['topology']): readonly MutexAlgorithm[] =>
  lockNames.filter((name) => locks[name].topology === topology);

const leaseKinds = new Set(all.map((descriptor) => kindFor(descriptor, 'lease')));
/** Whether this message kind grants a lease, in any lock. */
export const isLease = (kind: string): boolean => leaseKinds.has(kind);

/**
 * The message kinds that find and replace a lost token, or that make links reliable (sessions). They are not part of
 * the published algorithms.
 */
export const upkeepKinds: readonly string[] = [
  ...all.flatMap((descriptor) => ('upkeep' in descriptor ? descriptor.upkeep : [])),
  ...sessionKinds,
];

const kindsByLock = new Map(all.map(({ name }) => [name, new Set([...kindsOf(name), ...(locks[name].upkeep ?? [])])]));
/** Timers that every lock has. */
const commonTimers: readonly string[] = [
  'mutex.want',
  'mutex.hold',
  'mutex.write',
  'session.resend',
  'session.acknowledge',
];
export const lockTimersOf = (name: MutexAlgorithm): readonly string[] => [...commonTimers, ...locks[name].timers];
export const isTimerOf = (name: MutexAlgorithm, timer: string): boolean =>
  commonTimers.includes(timer) || locks[name].timers.includes(timer);

/** Whether this lock uses the message kind. The kinds in `upkeepKinds` count too, if the lock sends them. */
export const isKindOfLock = (name: MutexAlgorithm, kind: string): boolean =>
  kindsByLock.get(name)?.has(kind) === true || sessionKinds.includes(kind);
