/**
 * Checks agreement. Once the cluster has been calm for as long as an election can take (the settling time), all running
 * nodes follow the highest running node. If the algorithm lets any node lead, they only have to follow the same node.
 * In safe mode (elections with majority votes), no node may lead unless a majority is running.
 *
 * Also checks that there is no election storm, in which elections repeat without end.
 */

import {
  backoffDelay,
  type ElectionBackoff,
  initialBackoff,
  maxElectionBackoff,
  recordElection,
} from '../../algorithms/elections/backoff.ts';
import type { ElectionConfig } from '../../algorithms/elections/config.ts';
import { electionDescriptorOf } from '../../algorithms/elections/index.ts';
import { majority } from '../../algorithms/elections/safe-bully/votes.ts';
import type { NodeId, Reading } from '../../core/protocol.ts';
import { decodeReason } from '../../core/reasons.ts';
import { clause, joinClauses, type Text } from '../../core/text/clause.ts';
import { formatTimes } from '../../core/text/plural.ts';
import { type Duration, seconds, type TrueTime } from '../../core/time.ts';
import type { EventOf, HistoryEvent } from '../../runtime/history.ts';
import { forever } from '../broken-assumptions.ts';
import type { Violation } from '../findings.ts';
import type { InvariantChecker } from '../invariant-checker.ts';
import { maxElectionsPerMinute } from '../limits.ts';
import type { Observer } from '../observer/observer.ts';
import type { Verdict } from '../verdict.ts';
import { findLostMajority } from './lost-majority.ts';

const minute = seconds(60);
/** A reading without jitter, which could only shorten a backoff. */
const readingAt = (mono: number): Reading => ({ mono, random: 0 }) as Reading;

/** `settle` returns the settling time. `startedAt` is when the cluster began to run this algorithm. */
export function agreement(
  { algorithm, mode, begins, coordinatorWithin, detector }: ElectionConfig,
  observer: Observer,
  settle: () => Duration,
  startedAt: TrueTime,
): InvariantChecker {
  const { cluster } = observer;
  const { anyLeads, liveness } = electionDescriptorOf(algorithm, mode);
  /**
   * The assumptions whose failure can delay a running election. Drift is one of them, because a node's timers drift
   * too.
   */
  const disturbances = [
    ...liveness.filter((assumption) => assumption !== 'stable-membership'),
    'bounded-drift' as const,
  ];
  const agreed = observer.createFindings('election.agreement', liveness);
  const storms = observer.createFindings('election.calm', liveness);
  const recentStarts = new Map<NodeId, readonly EventOf<'election.started'>[]>();
  const backoffs = new Map<NodeId, ElectionBackoff>();
  let count = 0;
  let changedAt = startedAt;
  /** When the latest election began, and when a node last joined it. */
  let election = { began: -forever as TrueTime, joined: -forever as TrueTime };
  /** When the latest election began that is no retry: it follows a command, or the start or stop of a node. */
  let firstAttemptAt: TrueTime | undefined;

  /** The last time at which all running nodes agreed. After the first time, it is tracked only for a user's program. */
  let lastAgreedAt: TrueTime | undefined;

  /** When the present disagreement began, or a member last started or stopped. It is tracked only while watched. */
  let unsettledAt = startedAt;

  /** The last start or stop of a member that found all running nodes agreeing, and trusting each other. */
  let recoveredAt = -forever;

  const leaderOf = (id: NodeId | undefined): NodeId | undefined =>
    id === undefined ? undefined : cluster.follows.get(id)?.leader;
  const name = (id: NodeId | undefined): Text => (id === undefined ? 'no leader' : cluster.name(id));

  function findDissent(): {
    readonly leader: NodeId;
    readonly isMinority: boolean;
    readonly dissenting: readonly NodeId[];
  } {
    const { live, members } = cluster;
    const elected = leaderOf(live[0]);
    const leader =
      anyLeads === true && elected !== undefined && live.includes(elected) ? elected : (Math.max(...live) as NodeId);
    const isMinority = mode === 'safe' && live.length < majority(members.size);
    const dissenting = live.filter((id) => (isMinority ? leaderOf(id) === id : leaderOf(id) !== leader));
    return { leader, isMinority, dissenting };
  }

  /** Called before each event that can end a disagreement. */
  function recordAgreement({ trueUs }: HistoryEvent): void {
    // An election is a disagreement too, so only one that was a bug is remembered. Only the simulator can prove that.
    if (observer.faults.isComplete && algorithm !== 'program' && trueUs - changedAt > settle()) {
      const found = findViolations((trueUs - 1) as TrueTime, true);
      if (found[0] && agreed.verdict(found[0].at, '', found).ongoing?.verdict === 'bug') agreed.record(found[0]);
    }
    changedAt = trueUs;
    if (observer.isWatched && findDissent().dissenting.length === 0) unsettledAt = trueUs;
    const isTracked = algorithm === 'program' || lastAgreedAt === undefined;
    if (isTracked && cluster.leaders.length > 0 && findDissent().dissenting.length === 0) lastAgreedAt = trueUs;
  }

  function handleMembershipChange(event: EventOf<'node.started' | 'node.stopped'>): void {
    recordAgreement(event);
    firstAttemptAt = undefined;
    if (cluster.members.has(event.node)) unsettledAt = event.trueUs;
    const isAgreed = cluster.leaders.length > 0 && findDissent().dissenting.length === 0;
    if (isAgreed && cluster.members.has(event.node) && cluster.allTrusted) recoveredAt = event.trueUs;
  }

  /** In safe mode, the highest node must not lead if a fault keeps it from a majority. */
  function describeDissent(at: TrueTime): Pick<Violation, 'description' | 'unsure'> {
    const { leader, isMinority, dissenting } = findDissent();
    const listFollowed = (ids: readonly NodeId[]): Text =>
      joinClauses(
        ids.map((id) => clause`${name(id)} follows ${name(leaderOf(id))}`),
        ', ',
      );
    if (isMinority) return { description: listFollowed(dissenting) };
    // Any running node may lead, so the only fact is that the nodes differ.
    const [first] = cluster.live;
    if (anyLeads === true && first !== undefined && leaderOf(first) === leader)
      return { description: clause`${listFollowed(dissenting)}, but ${listFollowed([first])}` };
    const lost = mode === 'safe' ? findLostMajority(observer, leader, at) : undefined;
    if (lost === undefined)
      return { description: clause`${listFollowed(dissenting)}, but the leader should be ${name(leader)}` };
    const { fault: unsure, withMajority } = lost;
    const cutOff = clause`${withMajority.length === 0 ? 'no node can' : clause`${name(leader)} cannot`} reach a majority`;
    const rightful = withMajority.length === 0 ? undefined : (Math.max(...withMajority) as NodeId);
    const others = cluster.live.filter((id) => leaderOf(id) !== rightful);
    if (rightful === undefined && cluster.leaders.length === 0)
      return { unsure, description: clause`${cutOff}, so there is rightly no leader` };
    if (rightful === undefined || others.length === 0 || others.some((id) => withMajority.includes(id)))
      return { unsure, description: clause`${cutOff}, and ${listFollowed(others.length === 0 ? [leader] : others)}` };
    return { unsure, description: clause`${cutOff}, so ${name(rightful)} rightly leads, but ${listFollowed(others)}` };
  }

  /** The longest backoff of an election that a node has wanted since `since`, after its earlier ones. */
  const maxBackoff = (since: number): number =>
    Math.max(0, ...[...backoffs.values()].map((backoff) => backoffDelay(backoff, coordinatorWithin, readingAt(since))));

  const isCalled = (at: TrueTime): boolean =>
    algorithm !== 'program' && observer.faults.callsElection({ since: (at - settle()) as TrueTime, at });

  function checkAgreement(at: TrueTime): readonly Verdict[] {
    const { live } = cluster;
    if (live.length === 0) return agreed.verdicts(at, 0, 'no node is up');
    const { leader, isMinority, dissenting } = findDissent();
    // A run that goes on gives an election its time. A run that ends has none left.
    const isElecting = observer.isWatched && begins === 'auto' && at - unsettledAt < settle();
    if (isElecting && dissenting.length > 0 && lastAgreedAt !== undefined)
      return agreed
        .verdicts(at, live.length, 'an election still has time to finish', [])
        .map((one) => ({ ...one, isCutShort: true }));
    const violations = findViolations(at, observer.isWatched);
    if (violations.length > 0) {
      const found = agreed.verdict(at, '', violations);
      const isCutShort = found.cause?.assumption === 'stable-membership' && (isCalled(at) || hasTimeLeft(at, false));
      return [{ ...found, ...(isCutShort && { isCutShort }) }];
    }
    if (dissenting.length > 0) return agreed.verdicts(at, 0, 'the first election has not finished yet');
    const following = live.length === 1 ? 'the only running node follows' : `all ${live.length} running nodes follow`;
    const summary = isMinority ? 'only a minority is up, and there is no leader' : clause`${following} ${name(leader)}`;
    return agreed.verdicts(at, live.length, summary, []);
  }

  /**
   * Whether an election still has time. At the end of a run, a retry gets no time of its own, or an algorithm
   * that retries for ever would pass. A user's program must finish within its run, whose span is the stage's limit.
   */
  function hasTimeLeft(at: TrueTime, goesOn: boolean): boolean {
    if (goesOn) return at - election.began < settle();
    return algorithm !== 'program' && firstAttemptAt !== undefined && at - firstAttemptAt < settle();
  }

  /** `goesOn` is false at the end of a run. */
  function findViolations(at: TrueTime, goesOn: boolean): readonly Violation[] {
    const { leader, dissenting } = findDissent();
    if (dissenting.length === 0) return [];
    const { aftermath } = observer.limits;
    // The observer adds its aftermath, which is that of the configured algorithm, to every period that it examines.
    const settlingSince = at - Math.max(0, settle() - aftermath - 1) - maxBackoff(at - settle() - maxElectionBackoff);
    // An election that starts only on command repairs what happened before it began, and nothing later.
    const since = (
      begins === 'auto' ? settlingSince : Math.min(settlingSince, election.began + aftermath + 1)
    ) as TrueTime;
    const calm = begins === 'auto' ? 'trusted' : 'quiet';
    const findDisturbance = () => observer.calm.findDisturbance(calm, { since, at });
    // The first election takes time, and so does one that a command starts in a calm cluster.
    const isElecting =
      begins === 'auto'
        ? lastAgreedAt === undefined && findDisturbance()?.assumption === 'stable-membership'
        : (hasTimeLeft(at, goesOn) || isCalled(at)) && findDisturbance() === undefined;
    if (isElecting) return [];
    // An election that a fault interrupted may be retried only after a backoff. A user's textbook program never
    // retries, because it has no heartbeats that would tell it that the election failed.
    const disturbedSince = Math.min(
      since - maxElectionBackoff,
      algorithm === 'program' ? (lastAgreedAt ?? 0) : since,
    ) as TrueTime;
    // If that start or stop can explain the disagreement, the faults that were over by then do not. A fault is over
    // once a heartbeat has been sent, and its effects have arrived.
    const overBy =
      recoveredAt + aftermath < since
        ? undefined
        : ((recoveredAt - detector.every - 2 * observer.faults.maxDelay) as TrueTime);
    const disturbed = { at, since: disturbedSince, overBy, about: cluster.ids, assumptions: disturbances };
    const suspicion = [Math.max(...dissenting) as NodeId, leader] as const;
    return [{ kind: 'late', at, since, overBy, calm, or: disturbed, suspicion, ...describeDissent(at), proof: [] }];
  }

  return {
    on: {
      'election.elected': recordAgreement,
      'election.stepped-down': recordAgreement,
      'node.started': handleMembershipChange,
      'node.stopped': (event) => {
        handleMembershipChange(event);
        election = { ...election, began: Math.min(election.began, event.trueUs - 1) as TrueTime };
      },
      'election.started': (event) => {
        const { node, trueUs: at } = event;
        count += 1;
        // An election on command has no backoff.
        if (begins === 'auto') backoffs.set(node, recordElection(backoffs.get(node) ?? initialBackoff, readingAt(at)));
        const isNew = at - election.joined > observer.limits.aftermath;
        election = { began: isNew ? at : election.began, joined: at };
        if (firstAttemptAt === undefined || (isNew && decodeReason(event.why).kind === 'commanded'))
          firstAttemptAt = at;
        const recent = [...(recentStarts.get(node) ?? []), event].filter(({ trueUs }) => at - trueUs < minute);
        recentStarts.set(node, recent);
        const says = clause`${cluster.name(node)} took part in more than ${maxElectionsPerMinute} elections within a minute`;
        if (recent.length > maxElectionsPerMinute)
          storms.recordEvent(event, 'wrong-count', says, { after: recent[0], calm: 'trusted' });
      },
    },
    verdicts: (at) => [
      ...checkAgreement(at),
      ...storms.verdicts(
        at,
        count,
        `nodes started an election ${formatTimes(count)}${storms.ifNoViolation(`, and no node exceeded the limit of ${maxElectionsPerMinute} in a minute`)}`,
      ),
    ],
  };
}
