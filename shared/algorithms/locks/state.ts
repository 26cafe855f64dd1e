/** The state of mutual exclusion on one node. */

import type { NodeId } from '../../core/protocol.ts';
import type { MonoTime } from '../../core/time.ts';
import type { Sessions } from '../retransmission/types.ts';
import type { Contender } from './contender.ts';
import type { Section } from './critical-section.ts';
import type { LockMessage } from './index.ts';

export interface MutexState {
  readonly contender: Contender;
  /** The algorithm's own state. */
  readonly lock: unknown;
  readonly sessions: Sessions<LockMessage>;
  /** When the current phase began. */
  readonly since: MonoTime;
  /** Set while the node is in the critical section. */
  readonly section: Section | undefined;
  /** The suspected peers that this node is waiting for. */
  readonly blockedOn: readonly NodeId[];
}

// Every input makes several of the following updates, and an object literal takes half the time of a spread.

export function withLock(state: MutexState, lock: unknown): MutexState {
  const { contender, sessions, since, section, blockedOn } = state;
  return lock === state.lock ? state : { contender, lock, sessions, since, section, blockedOn };
}

export function withSessions(state: MutexState, sessions: MutexState['sessions']): MutexState {
  const { contender, lock, since, section, blockedOn } = state;
  return sessions === state.sessions ? state : { contender, lock, sessions, since, section, blockedOn };
}

export function withSection(
  { contender, lock, sessions, since, blockedOn }: MutexState,
  section: Section | undefined,
): MutexState {
  return { contender, lock, sessions, since, section, blockedOn };
}

/** The state in a phase that begins at `since`. A new request begins with the phase `wanted`. */
export function inPhase(state: MutexState, phase: Contender['phase'], since: MonoTime, section?: Section): MutexState {
  const { lock, sessions, blockedOn } = state;
  const { member, request, leader, suspects } = state.contender;
  const contender = { member, phase, request: phase === 'wanted' ? request + 1 : request, leader, suspects };
  return { contender, lock, sessions, since, section, blockedOn };
}
