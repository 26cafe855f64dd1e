/** The locks, one a line. Whatever else knows their names, messages and costs has them from here. */
import { sessionKinds } from '../links/messages.ts';
import { kindFor } from '../model/descriptor.ts';
import type { MessageOf, Shapes } from '../model/schema.ts';
import { central } from './central/about.ts';
import { centralLease } from './central-lease/about.ts';
import type { About } from './descriptor.ts';
import { lamport } from './lamport/about.ts';
import { maekawa } from './maekawa/about.ts';
import { raymond } from './raymond/about.ts';
import { ricartAgrawala } from './ricart-agrawala/about.ts';
import { roucairolCarvalho } from './roucairol-carvalho/about.ts';
import { suzukiKasami } from './suzuki-kasami/about.ts';
import { tokenRing } from './token-ring/about.ts';

const all = [central, centralLease, tokenRing, lamport, ricartAgrawala, roucairolCarvalho, maekawa, suzukiKasami, raymond] as const;

type Locks = (typeof all)[number];
type Messages<A> = A extends { readonly messages: infer S extends Shapes } ? MessageOf<S> : never;
type Upkeep<A> = A extends { readonly upkeep: infer S extends Shapes } ? MessageOf<S> : never;

export type MutexAlgorithm = Locks['name'];
export type LockMessage = Messages<Locks> | Upkeep<Locks>;
export type LockTimer = Locks['timers'][number];

export const lockNames: readonly MutexAlgorithm[] = all.map(({ name }) => name);
export const locks = Object.fromEntries(all.map((about) => [about.name, about])) as unknown as Readonly<Record<MutexAlgorithm, About>>;

/** What a lock is counted by. */
export const kindsOf = (name: MutexAlgorithm): readonly string[] => Object.keys(locks[name].messages);

/** The locks whose processes talk to each other in this way. */
export const locksOn = (topology: About['topology']): readonly MutexAlgorithm[] => lockNames.filter((name) => locks[name].topology === topology);

/** The locks that are safe only over links that keep the order of messages. */
export const fifoLocks: readonly MutexAlgorithm[] = lockNames.filter((name) => locks[name].safety.includes('fifo'));

const leases = new Set(all.map((about) => kindFor(about, 'lease')));
/** Whether a message grants a lease, under any lock. */
export const isLease = (kind: string): boolean => leases.has(kind);

/** What is said beside the papers, to look after a token or a session. */
export const upkeepKinds: readonly string[] = [...all.flatMap((about) => ('upkeep' in about ? Object.keys(about.upkeep) : [])), ...sessionKinds];

const spoken = new Map(
  all.map(({ name, ...about }) => [name, new Set([...Object.keys(about.messages), ...('upkeep' in about ? Object.keys(about.upkeep) : [])])]),
);
/** Timers that every lock has. */
const common: readonly string[] = ['mutex.want', 'mutex.hold', 'mutex.write', 'session.resend', 'session.acknowledge'];
export const lockTimersOf = (name: MutexAlgorithm): readonly string[] => [...common, ...locks[name].timers];
export const isTimerOf = (name: MutexAlgorithm, timer: string): boolean => common.includes(timer) || locks[name].timers.includes(timer);

/** Whether a message is of this lock, one that looks after its token or its sessions among them. */
export const isSpokenBy = (name: MutexAlgorithm, kind: string): boolean => spoken.get(name)?.has(kind) === true || sessionKinds.includes(kind);

type Union<S> = (S extends unknown ? (shapes: S) => void : never) extends (shapes: infer I) => void ? I : never;
/** The schemas of all that is said under any of them. */
export const lockMessages = Object.assign({}, ...all.map((about) => ({ ...about.messages, ...('upkeep' in about ? about.upkeep : {}) }))) as Union<
  Locks['messages']
> &
  Union<Extract<Locks, { readonly upkeep: unknown }>['upkeep']>;
