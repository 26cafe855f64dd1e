/**
 * A setup is the set of algorithms that a cluster runs, one for each part: election, clock and lock. This file has the
 * types for switching the setup at run time.
 *
 * Each switch has a number, which the messages of the changed parts carry from then on. A message with another number
 * was meant for another algorithm and is ignored.
 *
 * During a partition, two leaders may each make a switch with the same number. So switches are ordered by number and
 * then by the leader's term. No leader uses a number twice, so the order is total. A later switch replaces the whole of
 * an earlier one, including parts that only the earlier one changed: a cluster never runs a mixture of two leaders'
 * setups.
 */
import type { Discipline } from '../../algorithms/clocks/disciplines/index.ts';
import type { Algorithm, Mode } from '../../algorithms/elections/config.ts';
import type { MutexAlgorithm } from '../../algorithms/locks/config.ts';
import { type ProgramPart, replaceableParts } from '../../core/program.ts';
import { compareTerms, type FencingToken, type NodeId, type Term } from '../../core/protocol.ts';
import type { Duration } from '../../core/time.ts';

export type BuiltInClock = 'cristian' | 'berkeley';
export type ClockAlgorithmName = BuiltInClock | 'program';

/**
 * The built-in algorithm whose settings apply, such as the drift limit rho and the period. If the members run a user's
 * program, devices still run Cristian's algorithm.
 */
export const settingsOf = (clock: ClockAlgorithmName): BuiltInClock => (clock === 'program' ? 'cristian' : clock);

/** The algorithms that a cluster runs. */
export interface Choice {
  readonly election: Algorithm;
  readonly mode: Mode;
  readonly clock: ClockAlgorithmName;
  /** The method by which a clock follows the time and rate of another. */
  readonly discipline: Discipline;
  /** `null` if the cluster runs no lock. */
  readonly mutex: MutexAlgorithm | null;
  /** The time between two rounds or readings. Absent until a switch has replaced the configured one. */
  readonly period?: Duration;
  /** Whether the clocks are being synchronised. They are if this is absent. */
  readonly sync?: 'on' | 'off';
}

/** The choices that apply to whichever clock algorithm a member or a device runs. */
export type SyncMethod = Pick<Choice, 'discipline' | 'period' | 'sync'>;

export const isStopped = ({ sync }: Pick<Choice, 'sync'>): boolean => sync === 'off';

/**
 * A device learns of a switch when it reads the leader's clock. After these switches that may be late or never, so its
 * queries for the leader carry the number of its setup too.
 */
export const mayNotRead = ({ period, sync }: SyncMethod): boolean => period !== undefined || sync !== undefined;

export const syncMethodOf = ({ discipline, period, sync }: SyncMethod): SyncMethod => ({
  discipline,
  ...(period !== undefined && { period }),
  ...(sync !== undefined && { sync }),
});

export const isSameSyncMethod = (a: SyncMethod, b: SyncMethod): boolean =>
  a.discipline === b.discipline && a.period === b.period && isStopped(a) === isStopped(b);

/** For each part, the number of the switch that last changed it. */
export interface Since {
  readonly election: number;
  readonly clock: number;
  readonly mutex: number;
}

/** Identifies a switch, and orders it among all others. */
export interface SetupVersion {
  /** Increases with each switch. Zero is the configured setup. */
  readonly number: number;
  /** The term of the leader that made the switch, or `null` for the configured setup. */
  readonly term: Term | null;
}

export interface Setup extends Choice, SetupVersion {
  /**
   * The number of the switch that last changed each part. The lock's number is also its generation: fencing tokens of a
   * later generation rank higher.
   */
  readonly since: Since;
}

/** The fields of a message that identify the sender's setup. A field whose value is zero or `null` is omitted. */
export interface SetupTags {
  /**
   * The number of the switch that last changed the sending part. In a heartbeat: the newest switch that the sender
   * knows.
   */
  readonly setup?: number;
  /** Heartbeats only: the term of the newest switch that the sender knows. */
  readonly ordered?: Term;
}

/** Sent by the leader, or by any member that sees that another node has missed the switch. */
export interface Switch extends Setup {
  readonly kind: 'node.switch';
  /** Whether all members have left the old lock, so that the new one may be used. */
  readonly opens: boolean;
}

/** Reports to the leader that this member has switched and has left the old critical section. */
export interface Switched extends SetupVersion {
  readonly kind: 'node.switched';
  /** Whether the member already knows that the new lock may be used. */
  readonly open: boolean;
}

/**
 * Asks the leader to restart the lock, because the ledger has seen a newer fencing token than the lock issues. No real
 * token has the count zero. That count means that the sender can open no generation below `generation`, and the term is
 * then that of the sender's switch.
 */
export interface Outrun {
  readonly kind: 'node.outrun';
  readonly generation: number;
  readonly highest: FencingToken;
}

export interface Switching {
  readonly message: Switch | Switched | Outrun;
  readonly timer: 'node.switch';
  /** Parts that are not named stay unchanged. */
  readonly command: { readonly kind: 'node.switch' } & Partial<Choice>;
  readonly event: SwitchEvent;
}

export type SwitchEvent =
  | ({ readonly kind: 'node.switched'; readonly number: number; readonly generation: number } & Choice)
  /** All members have left the old lock. */
  | { readonly kind: 'node.opened'; readonly number: number }
  | { readonly kind: 'node.unswitched'; readonly why: string };

/** A member's progress in the newest switch. */
export interface SwitchProgress {
  /** The setup to adopt when this member leaves the critical section. */
  readonly due: Setup | undefined;
  /** Whether the lock may be used. */
  readonly open: boolean;
  /** Whether a command `enter` has not been granted yet. A workload needs no such record, because it asks again. */
  readonly hasRequest: boolean;
  /** The lowest generation of a lock that this member may still open. */
  readonly nextGeneration: number;
  /** On the leader: the members that have reported their switch. */
  readonly ready: ReadonlySet<NodeId>;
}

/** Positive if `a` is the later switch. */
export const compareSetupVersions = (a: SetupVersion, b: SetupVersion): number =>
  a.number - b.number ||
  (a.term === null || b.term === null
    ? Number(a.term !== null) - Number(b.term !== null)
    : compareTerms(a.term, b.term));

export const choiceOf = ({ election, mode, clock, discipline, mutex, period, sync }: Choice): Choice => ({
  election,
  mode,
  clock,
  discipline,
  mutex,
  ...(period !== undefined && { period }),
  ...(sync !== undefined && { sync }),
});

export const isSameChoice = (a: Choice, b: Choice): boolean =>
  a.election === b.election && a.mode === b.mode && isSameClock(a, b) && a.mutex === b.mutex;

/** Whether a switch changes no algorithm, but begins a new generation of the lock. The leader makes it by itself. */
export const isLockRestart = (
  applied: Choice & { readonly number: number; readonly generation: number },
  before: Choice | undefined,
): boolean => applied.generation === applied.number && before !== undefined && isSameChoice(applied, before);

/**
 * The number alone is not enough: during a partition, two leaders may have chosen different locks under the same
 * number.
 */
export const isSameLock = (a: Setup, b: Setup): boolean => a.mutex === b.mutex && a.since.mutex === b.since.mutex;

export const isSameClock = (a: Choice, b: Choice): boolean => a.clock === b.clock && isSameSyncMethod(a, b);

/** The switch that last changed each part, after switch `number` has changed `from` to `to`. */
export const updateSince = (from: Setup, to: Choice, number: number): Since => ({
  election: to.election === from.election && to.mode === from.mode ? from.since.election : number,
  clock: isSameClock(to, from) ? from.since.clock : number,
  mutex: to.mutex === from.mutex ? from.since.mutex : number,
});

/**
 * Finds a part that is a user's program in one choice but not in the other. No switch can make that change, because a
 * node is given its program when it starts.
 */
export const findProgramChange = (a: Choice, b: Choice): ProgramPart | undefined =>
  replaceableParts.find((part) => (a[part] === 'program') !== (b[part] === 'program'));
