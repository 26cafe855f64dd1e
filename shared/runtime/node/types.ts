/** The types of a whole node: its configuration, messages and events, and its state in each role. */
import type { Berkeley, Config as BerkeleyConfig } from '../../algorithms/clocks/berkeley/berkeley.ts';
import type { Cristian, Config as CristianConfig } from '../../algorithms/clocks/cristian/cristian.ts';
import type { Marzullo, Config as MarzulloConfig } from '../../algorithms/clocks/marzullo/marzullo.ts';
import type { ProgramClock } from '../../algorithms/clocks/program.ts';
import type { ElectionConfig } from '../../algorithms/elections/config.ts';
import type { Election, ElectionProtocol } from '../../algorithms/elections/election.ts';
import type { Discovery } from '../../algorithms/failure-detector/discovery.ts';
import type { Detector } from '../../algorithms/failure-detector/heartbeat.ts';
import type { LedgerConfig, LedgerTypes } from '../../algorithms/ledger/ledger.ts';
import type { MutexConfig } from '../../algorithms/locks/config.ts';
import type { Lock } from '../../algorithms/locks/lock.ts';
import type { MutexTypes } from '../../algorithms/locks/mutex-protocol.ts';
import type { NodeId, Protocol } from '../../core/protocol.ts';
import type { MonoTime } from '../../core/time.ts';
import type { ClockAlgorithmName, Setup, SetupTags, Switching, SwitchProgress, SyncMethod } from './setup.ts';

export type Role = 'member' | 'device' | 'ledger';

export interface NodeConfig {
  readonly role: Role;
  /** If absent, there are no elections and the highest member leads for ever. */
  readonly election?: ElectionConfig;
  /** The members' clock algorithm. */
  readonly clock: ClockAlgorithmName;
  /** Whether the clock algorithm `program` is a logical clock. */
  readonly isLogical?: true;
  /** The time servers of a device: the leader (Cristian's algorithm) or all members (Marzullo's algorithm). */
  readonly servers?: 'leader' | 'all';
  /** Absent if the clocks drift like real quartz. */
  readonly drifts?: 'large';
  readonly cristian: CristianConfig;
  readonly berkeley: BerkeleyConfig;
  readonly marzullo?: MarzulloConfig;
  /** If absent, the node runs no lock. */
  readonly mutex?: MutexConfig;
  /** Set if the node starts without a lock, and a switch is known to turn one on: the settings of that lock. */
  readonly laterMutex?: MutexConfig;
  readonly ledger?: LedgerConfig;
}

/** The implementation of the part whose algorithm is `program` (`shared/runtime/program/`). */
export interface ProgramParts {
  readonly clock?: Protocol<ProgramClock>;
  readonly election?: ElectionProtocol;
  readonly lock?: Lock<unknown, { readonly kind: string }>;
}

type Part = Detector | Election | Discovery | Cristian | Berkeley | Marzullo | ProgramClock | MutexTypes | LedgerTypes;

export interface Node {
  readonly state: State;
  readonly message: (Part['message'] | Switching['message']) & SetupTags;
  readonly timer: Part['timer'] | Switching['timer'];
  readonly command: Election['command'] | MutexTypes['command'] | ProgramClock['command'] | Switching['command'];
  readonly event: Part['event'] | Switching['event'] | Ignored;
}

/** This node ignored a message for a part that it does not run. */
export interface Ignored {
  readonly kind: 'node.ignored';
  readonly message: string;
  readonly from: NodeId;
}

/** The state of a member: failure detector, election, clock algorithm, and the lock if one is configured. */
export interface MemberState {
  readonly role: 'member';
  readonly setup: Setup;
  readonly switchProgress: SwitchProgress;
  readonly detector: Detector['state'];
  readonly election: Election['state'];
  readonly clock: Clock;
  readonly mutex: MutexTypes['state'] | undefined;
  readonly wait: Wait | undefined;
}

/** What a member waits for after its start (`shared/runtime/node/startup-waits.ts`). */
export type Wait = StartWait | ReturnWait;

/** The whole cluster starts, as far as this member knows. */
export interface StartWait {
  readonly kind: 'start';
  /** The members that have sent no heartbeat yet. */
  readonly missing: ReadonlySet<NodeId>;
  /** The ledger, until this member has reached it. */
  readonly ledger: NodeId | undefined;
  readonly deadline: MonoTime;
  /** When all members were there, the time was up, or a leader was elected. */
  readonly endedAt: MonoTime | undefined;
}

/** This member returns to a running cluster. */
export interface ReturnWait {
  readonly kind: 'return';
  /** The members that may be running, and are not known to hear this one. Empty once the deadline has passed. */
  readonly awaited: ReadonlySet<NodeId>;
  readonly deadline: MonoTime;
  /** Until this time, the leader whose claim was deferred is expected to repeat it. */
  readonly listensUntil: MonoTime;
}

/** The state of a device: a clock client that asks the members for the leader. */
export interface DeviceState {
  readonly role: 'device';
  /** The number of the switch that last changed the leader's clock algorithm, as far as this device knows. */
  readonly clockSince: number;
  /** The cluster's discipline and period, which this device also uses. */
  readonly method: SyncMethod;
  readonly discovery: Discovery['state'];
  readonly clock: Clock;
}

export interface LedgerNodeState {
  readonly role: 'ledger';
  readonly ledger: LedgerTypes['state'];
}

export type State = MemberState | DeviceState | LedgerNodeState;

export type Clock =
  | { readonly rule: 'cristian'; readonly state: Cristian['state'] }
  | { readonly rule: 'berkeley'; readonly state: Berkeley['state'] }
  | { readonly rule: 'marzullo'; readonly state: Marzullo['state'] }
  | { readonly rule: 'program'; readonly state: ProgramClock['state'] };
