/**
 * Finds the elections in a history: the crashed nodes, the initiators and the outcome of each message. From these, each
 * algorithm's formula gives the expected number of messages.
 *
 * An election begins with the first `election.started`, and ends after a silence longer than any of the election's
 * timeouts. Once it is decided, it also ends at the cause of the next one. The formulas assume no faults and one
 * election at a time. If that did not hold, the verdict gives the reason.
 */

import type { Algorithm, ElectionConfig, Mode } from '../../elections/config.ts';
import { waitsOf } from '../../elections/descriptor.ts';
import { electionDescriptorOf, electionKinds, isElectionKind, isJoinKind } from '../../elections/index.ts';
import type { EventOf, HistoryEvent, MessageCount } from '../../history.ts';
import type { Assumption } from '../../model/assumptions.ts';
import { lowerLeaderReason } from '../../model/election-reasons.ts';
import { countedNameOf, fullNameOf } from '../../model/message-names.ts';
import { compareTerms, type NodeId, type Term } from '../../protocol.ts';
import { type Duration, elapsed, later, type TrueTime } from '../../time.ts';
import { type BrokenAssumption, forever } from '../broken-assumptions.ts';
import type { Period } from '../faults.ts';
import type { EventHandlers } from '../invariant-checker.ts';
import { maxElectionEvents } from '../limits.ts';
import type { Observer } from '../observer.ts';
import type { Verdict } from '../verdict.ts';
import {
  checkElectionCounts,
  type ExpectedCounts,
  exemption,
  expectedCountsOf,
  explainMissingMajority,
} from './counts.ts';

export interface FinishedElection {
  readonly algorithm: Algorithm;
  readonly mode: Mode;
  readonly members: readonly NodeId[];
  readonly crashed: readonly NodeId[];
  /** The nodes that started the election, automatically or on command. Other nodes only joined it. */
  readonly initiators: readonly NodeId[];
  /** The newest term that any participant had accepted at the end, or `null` if the elected node is not leading. */
  readonly term: Term | null;
  readonly began: TrueTime;
  /** The time until the last node accepted a leader, or until the last message if none did. */
  readonly lasted: Duration;
  readonly messages: Readonly<Record<string, MessageCount>>;
  readonly expected: ExpectedCounts;
  readonly verdict: Verdict;
}

/** The newest election, which may still be running. */
export interface LatestElection {
  readonly config: ElectionConfig;
  readonly began: TrueTime;
  /** Its starts, results and messages, in order. Of a very long election, these are only the first. */
  readonly events: readonly HistoryEvent[];
  /** The number of messages that were sent. */
  readonly sent: number;
  readonly isOver: boolean;
  /** Whether the observer may have missed some of its events. */
  readonly isPartial: boolean;
}

export interface Setting {
  readonly equalDelays: boolean;
  /** The configured members. The default is every member that ever started. */
  readonly members?: readonly NodeId[];
  /** The silence after which an election is over. */
  readonly quiet?: Duration;
}

/** The formulas assume that all nodes were up from the start, and that links deliver within the timeouts. */
const formulaAssumptions: readonly Assumption[] = [
  'complete-history',
  'no-long-pause',
  'no-loss',
  'bounded-delay',
  'stable-membership',
];

/** An election in progress. */
interface RunningElection {
  readonly config: ElectionConfig;
  readonly began: TrueTime;
  /** The nodes that were down when the election began. */
  readonly down: readonly NodeId[];
  /** A running node that another node suspected when the election began. A ring election skips such a node. */
  readonly skipped: NodeId | undefined;
  last: TrueTime;
  followed: TrueTime | undefined;
  /** Whether some node accepted a new term. */
  hasNewTerm: boolean;
  /** Whether a higher node challenged the winner straight away. */
  isChallenged: boolean;
  /** Each start of an election: the node, the election number, and whether it only joined another node's election. */
  readonly starts: { readonly node: NodeId; readonly number: number; readonly hasJoined: boolean }[];
  /** The participants, including those whose start is not in the history. */
  readonly present: Set<NodeId>;
  /** The nodes that have accepted no leader since they last started the election. */
  readonly candidates: Set<NodeId>;
  readonly messages: Map<string, MessageCount>;
  /** Messages sent to running nodes minus those that have arrived. Negative if links duplicated some. */
  outstanding: number;
  readonly events: HistoryEvent[];
  sent: number;
  isPartial: boolean;
}

/** `configOf` returns the current configuration, which changes if the cluster switches to another algorithm. */
export function trackElections(observer: Observer, { equalDelays, quiet }: Setting, configOf: () => ElectionConfig) {
  const { cluster, brokenAssumptions, faults, limits } = observer;
  const findings = observer.createFindings('election.counts', formulaAssumptions);
  /**
   * When each node last received a message that makes it join an election. A node that starts an election in that same
   * step is not an initiator.
   */
  const invitedAt = new Map<NodeId, TrueTime>();
  let newest: Term | null = null;
  let missedUntil = Number.NEGATIVE_INFINITY;
  let running: RunningElection | undefined;
  let finished: FinishedElection | undefined;
  let newestElection: RunningElection | undefined;

  /** The last election that has finished by `at`. */
  const last = (at: TrueTime): FinishedElection | undefined =>
    running !== undefined && isOver(running, at) ? summarise(running) : finished;

  function latest(at: TrueTime): LatestElection | undefined {
    if (newestElection === undefined) return undefined;
    const { config, began, events, sent, isPartial } = newestElection;
    return { config, began, events, sent, isPartial, isOver: running === undefined || isOver(running, at) };
  }

  function noteMissedEvents({ assumption, from, until }: BrokenAssumption): void {
    if (assumption !== 'awake-observer' && assumption !== 'complete-history') return;
    if (until !== forever) missedUntil = Math.max(missedUntil, until);
    if (newestElection !== undefined && from < newestElection.last && until > newestElection.began)
      newestElection.isPartial = true;
  }
  brokenAssumptions.listen(noteMissedEvents);

  function retain(event: HistoryEvent): void {
    if (running !== undefined && running.events.length < maxElectionEvents) running.events.push(event);
  }

  const isDecided = ({ candidates }: RunningElection): boolean => cluster.live.every((id) => !candidates.has(id));

  const isOver = (election: RunningElection, at: TrueTime): boolean =>
    elapsed(election.last, at) >= (quiet ?? silenceLimit(election.config)) && !awaitsDetector(election, at);

  /** Whether the election is decided, no message is under way, and the event begins something new. */
  function isFollowedBy(election: RunningElection, event: HistoryEvent): boolean {
    const { config, outstanding, last: since } = election;
    const isCause =
      event.kind === 'node.started' || event.kind === 'node.stopped'
        ? cluster.members.has(event.node)
        : event.kind === 'election.started' && elapsed(since, event.trueUs) > config.answerWithin;
    return isCause && quiet === undefined && outstanding === 0 && isDecided(election);
  }

  function advanceTo(event: HistoryEvent, at: TrueTime): void {
    if (running === undefined) return;
    const isFinished = isOver(running, at) || isFollowedBy(running, event);
    if (isFinished) finished = summarise(running);
    // An election during which the algorithm was switched is discarded: neither algorithm's formula applies.
    if (isFinished || running.config !== configOf()) running = undefined;
  }

  /** Whether the future winner may still be waiting for its detector to suspect the higher nodes. */
  function awaitsDetector(election: RunningElection, at: TrueTime): boolean {
    const { config, down, last: since } = election;
    const isOpen = config.begins === 'by-itself' && down.length > 0 && !isDecided(election);
    return isOpen && elapsed(since, at) < faults.detectionTime + config.answerWithin;
  }

  /** Longer than any node stays silent during an election. */
  const silenceLimit = (config: ElectionConfig): Duration =>
    waitsOf(electionDescriptorOf(config.algorithm, config.mode), config, cluster.members.size).silence;

  function recordStart(event: EventOf<'election.started'>): void {
    const { node, trueUs: at, number, why } = event;
    running ??= {
      config: configOf(),
      began: at,
      down: cluster.down,
      skipped: cluster.falselySuspected,
      last: at,
      followed: undefined,
      hasNewTerm: false,
      isChallenged: false,
      starts: [],
      present: new Set(),
      candidates: new Set(),
      messages: new Map(),
      outstanding: 0,
      events: [],
      sent: 0,
      isPartial: at < missedUntil + configOf().answerWithin,
    };
    newestElection = running;
    retain(event);
    running.last = at;
    running.present.add(node);
    running.candidates.add(node);
    running.starts.push({ node, number, hasJoined: invitedAt.get(node) === at });
    running.isChallenged ||=
      running.followed !== undefined && newest !== null && why === lowerLeaderReason(newest.node);
  }

  function recordElected(event: EventOf<'election.elected'>): void {
    const { node, term, trueUs: at } = event;
    if (!cluster.members.has(node)) return;
    if (event.seq !== 0) retain(event);
    running?.candidates.delete(node);
    const isNew = term.number !== newest?.number || term.node !== newest.node;
    if (newest === null || compareTerms(term, newest) > 0) newest = term;
    if (running !== undefined)
      Object.assign(running, { hasNewTerm: running.hasNewTerm || isNew, followed: at, last: at });
  }

  const count =
    (outcome: keyof MessageCount) =>
    (event: EventOf<'message.sent' | 'message.received' | 'message.dropped' | 'message.unanswered'>): void => {
      const { node, trueUs } = event;
      const { kind } = event.message;
      if (running === undefined || !isElectionKind(kind)) return;
      if (!running.down.includes('to' in event ? event.to : node))
        running.outstanding += outcome === 'attempted' ? 1 : -1;
      running.last = trueUs;
      retain(event);
      if (outcome === 'attempted') {
        running.present.add(node);
        running.sent += 1;
      }
      if (outcome === 'delivered' && isJoinKind(kind)) invitedAt.set(node, trueUs);
      const name = countedNameOf(fullNameOf(event.message), running.messages.keys());
      const before = running.messages.get(name) ?? zeroCounts;
      running.messages.set(name, { ...before, [outcome]: before[outcome] + 1 });
    };

  /** Returns the reason why the formulas do not apply, or nothing if they apply. */
  function findExemption(election: RunningElection, during: Period): BrokenAssumption | undefined {
    const { config, down, skipped, isChallenged, starts, present, messages, outstanding } = election;
    const { algorithm, mode } = config;
    const descriptor = electionDescriptorOf(algorithm, mode);
    const purposes = [...messages.keys()].map((kind) => descriptor.purposes[kind]);
    if (purposes.includes(undefined)) return exemption('one-election', 'the nodes ran different election algorithms');
    if (election.isPartial) return exemption('awake-observer', 'some events of the election may be missing');
    // False suspicions matter here: a ring skips a suspected node, and a voter does not renew a suspected leader's
    // lease.
    const broken = brokenAssumptions.findExplanation(
      descriptor.forwards || mode === 'safe' ? ['accurate-detector', ...formulaAssumptions] : formulaAssumptions,
      during,
    );
    if (broken !== undefined) return broken;
    const unknown = down.find((id) => present.has(id)) ?? (descriptor.forwards && skipped);
    if (unknown !== undefined)
      return exemption('accurate-detector', `${cluster.name(unknown)} was up, but was believed to be down`);
    const minority = explainMissingMajority(mode, cluster.members.size, down.length);
    if (minority !== undefined) return minority;
    // A delay is known only when the message arrives, and a pause only when it ends. Both may happen after the election
    // has ended.
    if (outstanding > 0) return exemption('bounded-delay', 'messages are still in flight');
    if (outstanding < 0) return exemption('no-duplication', 'messages arrived twice');
    // A higher node challenged the winner although there was no fault. So the wrong node won, and the extra messages
    // must count as a violation.
    if (isChallenged) return undefined;
    if (starts.some(({ number }) => number !== starts[0]?.number))
      return exemption('one-election', 'elections overlapped');
    const initiators = starts.flatMap(({ node, hasJoined }) => (hasJoined ? [] : [node]));
    if (initiators.length > new Set(initiators).size)
      return exemption('one-election', 'a node started more than one election');
    return mode === 'safe' && purposes.includes('refusal')
      ? exemption('one-election', 'votes were refused')
      : undefined;
  }

  function summarise(election: RunningElection): FinishedElection {
    const { config, began, followed = election.last, starts, present } = election;
    const { algorithm, mode } = config;
    const { ids: members, live, leaders } = cluster;
    const crashed = members.filter((id) => election.down.includes(id) && !present.has(id));
    const initiating = starts.some(({ hasJoined }) => !hasJoined)
      ? starts.filter(({ hasJoined }) => !hasJoined)
      : starts;
    const initiators = members.filter((id) => initiating.some(({ node }) => node === id));
    const kinds = algorithm === 'program' ? [...election.messages.keys()] : electionKinds(algorithm, mode);
    const messages = Object.fromEntries(kinds.map((kind) => [kind, election.messages.get(kind) ?? zeroCounts]));
    const followedBy = [...present].flatMap((id) => cluster.follows.get(id) ?? []);
    const terms = followedBy.flatMap(({ leader, term }) => (leaders.includes(leader) ? [term] : []));
    const expected = expectedCountsOf({
      algorithm,
      mode,
      ids: members,
      ring: config.ring,
      down: crashed,
      initiators,
      suspected: crashed.filter((id) => live.some((by) => cluster.detectorStateOf(by).get(id) === 'suspected')),
      equalDelays,
      together: initiators.length === 1,
      confirmed: !election.hasNewTerm,
    });
    // A fault that ended before the election began did not affect it.
    const during = { since: later(began, limits.aftermath), at: election.last };
    const counts = { measured: messages, runs: 1, broken: findExemption(election, during) };
    const verdict = checkElectionCounts(
      findings,
      { ...counts, expected: algorithm === 'program' ? undefined : expected },
      during,
    );
    const term = terms.toSorted(compareTerms).at(-1) ?? null;
    return {
      algorithm,
      mode,
      members,
      crashed,
      initiators,
      term,
      began,
      lasted: elapsed(began, followed),
      messages,
      expected,
      verdict,
    };
  }

  const on: EventHandlers = {
    each: (event, _node, at) => advanceTo(event, at),
    'election.started': recordStart,
    'election.elected': recordElected,
    'message.sent': count('attempted'),
    'message.received': count('delivered'),
    'message.dropped': count('dropped'),
    'message.unanswered': count('unanswered'),
  };
  return { on, last, latest };
}

const zeroCounts: MessageCount = { attempted: 0, delivered: 0, dropped: 0, unanswered: 0 };
