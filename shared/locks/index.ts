/** The locks, one a line. Whatever else knows their names, messages and costs has them from here. */
import { sessionKinds } from '../links/kinds.ts';
import { type KindOf, kindFor } from '../model/descriptor.ts';
import type { MessageOf } from '../model/schema.ts';
import { central } from './central/about.ts';
import { centralLease } from './central-lease/about.ts';
import type { About } from './descriptor.ts';
import { lamport } from './lamport/about.ts';
import { maekawa } from './maekawa/about.ts';
import type { lockMessages } from './messages.ts';
import { raymond } from './raymond/about.ts';
import { ricartAgrawala } from './ricart-agrawala/about.ts';
import { roucairolCarvalho } from './roucairol-carvalho/about.ts';
import { suzukiKasami } from './suzuki-kasami/about.ts';
import type { Upkeep } from './token/messages.ts';
import { tokenRing } from './token-ring/about.ts';

const all = [central, centralLease, tokenRing, lamport, ricartAgrawala, roucairolCarvalho, maekawa, suzukiKasami, raymond] as const;

type Locks = (typeof all)[number];

export type MutexAlgorithm = Locks['name'];
/** A compiler error here names a message kind that has no schema in `messages.ts`. */
export type LockMessage = MessageOf<Pick<typeof lockMessages, KindOf<Locks> | Upkeep['kind']>>;
export type LockTimer = Locks['timers'][number];

export const lockNames: readonly MutexAlgorithm[] = all.map(({ name }) => name);
export const locks = Object.fromEntries<About>(all.map((about) => [about.name, about])) as Readonly<Record<MutexAlgorithm, About>>;

/** What a lock is counted by. */
export const kindsOf = (name: MutexAlgorithm): readonly string[] => Object.keys(locks[name].purposes);

/** The locks whose processes talk to each other in this way. */
export const locksOn = (topology: About['topology']): readonly MutexAlgorithm[] => lockNames.filter((name) => locks[name].topology === topology);

/** The locks that are safe only over links that keep the order of messages. */
export const fifoLocks: readonly MutexAlgorithm[] = lockNames.filter((name) => locks[name].safety.includes('fifo'));

const leases = new Set(all.map((about) => kindFor(about, 'lease')));
/** Whether a message grants a lease, under any lock. */
export const isLease = (kind: string): boolean => leases.has(kind);

/** What is said beside the papers, to look after a token or a session. */
export const upkeepKinds: readonly string[] = [...all.flatMap((about) => ('upkeep' in about ? about.upkeep : [])), ...sessionKinds];

const spoken = new Map(lockNames.map((name) => [name, new Set([...kindsOf(name), ...(locks[name].upkeep ?? [])])]));
/** Timers that every lock has. */
const common: readonly string[] = ['mutex.want', 'mutex.hold', 'mutex.write', 'session.resend', 'session.acknowledge'];
export const lockTimersOf = (name: MutexAlgorithm): readonly string[] => [...common, ...locks[name].timers];
export const isTimerOf = (name: MutexAlgorithm, timer: string): boolean => common.includes(timer) || locks[name].timers.includes(timer);

/** Whether a message is of this lock, one that looks after its token or its sessions among them. */
export const isSpokenBy = (name: MutexAlgorithm, kind: string): boolean => spoken.get(name)?.has(kind) === true || sessionKinds.includes(kind);
