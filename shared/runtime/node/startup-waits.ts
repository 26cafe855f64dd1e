/**
 * The waits of a member that has just started, if `waitsForMembers` is set. They postpone timers, and keep a lower
 * leader's claim from the election. All other inputs are handled as usual.
 *
 * When the whole cluster starts, a slow container engine starts the members many seconds apart:
 *
 * 1. A member suspects no silent peer and starts no election until it has heard from all members, or until no further
 *    member has started for `startupWaitOf`.
 * 2. The highest member that is there then starts the election. The others start one only if it does not. On a busy
 *    machine an answer can miss its timeout, and a lower member would then lead for a moment.
 * 3. The automatic requests for the lock also wait for the ledger.
 *
 * If a peer's first heartbeat has a term, the cluster is already running, and this member returns to it. Its connections
 * can open seconds apart. If it won at once, a member that missed COORDINATOR would start a second election. So:
 *
 * 4. It starts no election until the running members hear it, or until no further member has answered for
 *    `maxDetectorTimeout`. A heartbeat lists the members that its sender suspects. So it tells whether the sender hears
 *    this member, and which members are down and need not be awaited.
 * 5. After that, the leader's next claim starts the election, which records the true reason: the leader is lower.
 */
import type { ElectionConfig } from '../../algorithms/elections/config.ts';
import { electionDescriptorOf } from '../../algorithms/elections/index.ts';
import { maxDetectorTimeout, startupWaitOf } from '../../algorithms/failure-detector/heartbeat.ts';
import type { Heartbeat } from '../../algorithms/failure-detector/messages.ts';
import { type Input, type Member, type NodeId, peers } from '../../core/protocol.ts';
import { excluding } from '../../core/sets.ts';
import { later, type MonoTime, milliseconds } from '../../core/time.ts';
import type { MemberState, Node, ReturnWait, StartWait, State, Wait } from './types.ts';

/** A timer that is held fires again after this long. */
export const retryHeldTimerAfter = milliseconds(50);

export function beginWait(
  config: ElectionConfig,
  member: Member,
  ledger: NodeId | undefined,
  now: MonoTime,
): Wait | undefined {
  if (config.waitsForMembers !== true || config.begins !== 'auto') return undefined;
  const deadline = later(now, startupWaitOf(config.detector));
  return { kind: 'start', missing: new Set(peers(member)), ledger, deadline, endedAt: undefined };
}

/** The wait as it is when the member handles `input`. Returns `undefined` once a return is over. */
export function advanceWait(
  config: ElectionConfig,
  wait: Wait,
  state: MemberState,
  input: Input<Node>,
  now: MonoTime,
): Wait | undefined {
  return wait.kind === 'start'
    ? advanceStart(config, wait, state, input, now)
    : advanceReturn(config, wait, state, input, now);
}

function advanceStart(
  config: ElectionConfig,
  before: StartWait,
  state: MemberState,
  input: Input<Node>,
  now: MonoTime,
): Wait | undefined {
  let wait = input.kind === 'trusted' && input.peer === before.ledger ? { ...before, ledger: undefined } : before;
  if (input.kind === 'message' && input.message.kind === 'heartbeat.beat' && wait.missing.has(input.from)) {
    const isWaiting = wait.endedAt === undefined;
    if (isWaiting && input.message.term !== null)
      return advanceReturn(config, beginReturn(config, state, now), state, input, now);
    const deadline = isWaiting ? later(now, startupWaitOf(config.detector)) : wait.deadline;
    wait = { ...wait, missing: excluding(wait.missing, input.from), deadline };
  }
  if (wait.endedAt !== undefined) return wait;
  return hasHadLeader(state) || wait.missing.size === 0 || now >= wait.deadline ? { ...wait, endedAt: now } : wait;
}

const beginReturn = ({ detector }: ElectionConfig, state: MemberState, now: MonoTime): ReturnWait => ({
  kind: 'return',
  awaited: new Set(peers(state.detector.member)),
  deadline: later(now, maxDetectorTimeout(detector)),
  listensUntil: now,
});

function advanceReturn(
  config: ElectionConfig,
  before: ReturnWait,
  state: MemberState,
  input: Input<Node>,
  now: MonoTime,
): ReturnWait | undefined {
  // If any node may lead, this member follows the leader and has no election to wait with.
  if (hasHadLeader(state) || electionDescriptorOf(state.setup.election, 'classic').anyLeads) return undefined;
  if (before.awaited.size === 0 || now >= before.deadline)
    return now < before.listensUntil ? { ...before, awaited: new Set() } : undefined;
  if (input.kind !== 'message' || input.message.kind !== 'heartbeat.beat') return before;
  const { from, message } = input;
  const { suspects = [] } = message;
  const { self } = state.detector.member;
  const hasAnswered = before.awaited.has(from) && !suspects.includes(self);
  const wait: ReturnWait = {
    ...before,
    awaited: new Set([...before.awaited].filter((id) => !suspects.includes(id) && !(hasAnswered && id === from))),
    deadline: hasAnswered ? later(now, maxDetectorTimeout(config.detector)) : before.deadline,
  };
  return defersClaim(wait, self, from, message) ? { ...wait, listensUntil: later(now, config.listen) } : wait;
}

/** Whether the heartbeat is a claim that this member will challenge only after its wait. */
export const defersClaim = (wait: Wait | undefined, self: NodeId, from: NodeId, { leader }: Heartbeat): boolean =>
  wait?.kind === 'return' && wait.awaited.size > 0 && leader === from && from < self;

export function holdsTimer(config: ElectionConfig, state: MemberState, timer: Node['timer'], now: MonoTime): boolean {
  const { wait } = state;
  if (wait === undefined) return false;
  if (wait.kind === 'return') return timer === 'election.listen' && (wait.awaited.size > 0 || now < wait.listensUntil);
  const { endedAt = Number.POSITIVE_INFINITY, missing, ledger, deadline } = wait;
  // The last member to start needs a moment to connect to all the others.
  const connectedAt = endedAt + config.listen;
  switch (timer) {
    case 'heartbeat.check':
      return now < connectedAt && missing.size > 0;
    case 'election.listen':
      return (
        !hasHadLeader(state) &&
        now < connectedAt + (isHighestPresent(state, wait) ? 0 : maxDetectorTimeout(config.detector))
      );
    case 'mutex.want':
      return now < connectedAt || (ledger !== undefined && now < deadline);
    default:
      return false;
  }
}

const hasHadLeader = ({ election }: MemberState): boolean => election.leadership.term !== undefined;

const isHighestPresent = ({ detector: { member } }: MemberState, { missing }: StartWait): boolean =>
  member.members.every((id) => id <= member.self || missing.has(id));

const startWaitOf = (state: State): StartWait | undefined =>
  state.role === 'member' && state.wait?.kind === 'start' ? state.wait : undefined;

export function isWaitingForMembers(state: State): boolean {
  const wait = startWaitOf(state);
  return wait !== undefined && wait.endedAt === undefined;
}

/** Whether the cluster has started without `peer`, which has not been heard from since. */
export const isAbsent = (state: State, peer: NodeId): boolean => startWaitOf(state)?.missing.has(peer) === true;

/** The members for which the cluster waited in vain. Only the highest member that is there names them. */
export function abandonedMembers(state: State): readonly NodeId[] {
  const wait = startWaitOf(state);
  return state.role === 'member' && wait?.endedAt !== undefined && isHighestPresent(state, wait)
    ? [...wait.missing]
    : [];
}

/** The ledger sends no heartbeats, so the runtime must tell a member when it can reach it. */
export const awaitsLedger = (state: State, peer: NodeId): boolean => startWaitOf(state)?.ledger === peer;
