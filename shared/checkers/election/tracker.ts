/**
 * Finds the elections in a history: the crashed nodes, the initiators and the outcome of each message. From these, each
 * algorithm's formula gives the expected number of messages.
 *
 * An election begins with the first `election.started`, and ends after a silence longer than any of the election's
 * timeouts. Once it is decided, it also ends at the cause of the next one. The formulas assume no faults and one
 * election at a time. If that did not hold, the verdict gives the reason.
 */

import type { Algorithm, ElectionConfig, Mode } from '../../algorithms/elections/config.ts';
import { waitsOf } from '../../algorithms/elections/descriptor.ts';
import { electionDescriptorOf, electionKinds, isElectionKind, isJoinKind } from '../../algorithms/elections/index.ts';
import type { Assumption } from '../../core/assumptions.ts';
import { compareTerms, type NodeId, type Term } from '../../core/protocol.ts';
import { decodeReason } from '../../core/reasons.ts';
import { clause } from '../../core/text/clause.ts';
import { pluralise } from '../../core/text/plural.ts';
import { type Duration, elapsed, later, type TrueTime } from '../../core/time.ts';
import { type EventOf, type HistoryEvent, type MessageCount, zeroCount } from '../../runtime/history.ts';
import { type BrokenAssumption, forever } from '../broken-assumptions.ts';
import { Copies } from '../copies.ts';
import type { Period } from '../faults.ts';
import type { EventHandlers } from '../invariant-checker.ts';
import { maxElectionEvents } from '../limits.ts';
import type { Observer } from '../observer/observer.ts';
import type { Verdict } from '../verdict.ts';
import {
  addToSeries,
  type CountedSeries,
  checkElectionCounts,
  type ExpectedCounts,
  exemption,
  expectedCountsOf,
  explainMissingMajority,
} from './counts.ts';
import { ElectionMessages, type MessageEvent } from './messages.ts';

/** What every view says about an election. */
export interface ElectionOutcome {
  readonly began: TrueTime;
  /** The time until the last node accepted a leader, or until the last message if none did. */
  readonly lasted: Duration;
  /** The terms of the nodes that lead at its end, newest last. If none does, the term of the node that won last. */
  readonly winners: readonly Term[];
  readonly sent: number;
  readonly delivered: number;
  readonly late: readonly EventOf<'message.received'>[];
  /** Whether the observer may have missed some of its events. */
  readonly isPartial: boolean;
}

export interface FinishedElection extends ElectionOutcome {
  readonly algorithm: Algorithm;
  readonly mode: Mode;
  readonly members: readonly NodeId[];
  readonly crashed: readonly NodeId[];
  /** The nodes that started the election, automatically or on command. Other nodes only joined it. */
  readonly initiators: readonly NodeId[];
  /** The last of `winners`. */
  readonly term: Term | null;
  readonly messages: Readonly<Record<string, MessageCount>>;
  readonly expected: ExpectedCounts;
  readonly verdict: Verdict;
}

/** An election that may still be running. */
export interface RecentElection extends ElectionOutcome {
  readonly config: ElectionConfig;
  /** Its starts, results and messages, in order. Of a very long election, these are only the first. */
  readonly events: readonly HistoryEvent[];
  readonly isOver: boolean;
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

/** A run whose elections nobody takes keeps only this many. */
const maxUntaken = 50;

/** An election in progress. */
interface RunningElection {
  readonly config: ElectionConfig;
  readonly began: TrueTime;
  /** The nodes that were down when the election began. */
  readonly down: readonly NodeId[];
  /** A running node that another node suspected when the election began. A ring election skips such a node. */
  readonly skipped: NodeId | undefined;
  /** Whether it has the number of a disturbed election, in which a node still waits for the result. */
  readonly isContinuation: boolean;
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
  /** The nodes that have accepted a leader. */
  readonly accepted: Set<NodeId>;
  lastWin: Term | undefined;
  readonly messages: ElectionMessages;
  /** Messages sent to running nodes minus those that have arrived. */
  outstanding: number;
  /** Whether a copy of a message arrived. It is not counted, but its receiver may have answered it. */
  hasCopy: boolean;
  readonly events: HistoryEvent[];
  isPartial: boolean;
  /** Whether one of its messages arrived after it had ended. */
  hasOverdueMessage: boolean;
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
  const copies = new Copies();
  let copyArrivedAt: TrueTime | undefined;
  let newest: Term | null = null;
  let missedUntil = Number.NEGATIVE_INFINITY;
  let running: RunningElection | undefined;
  let finished: FinishedElection | undefined;
  /** The elections before the newest. */
  let earlier: CountedSeries | undefined;
  let newestElection: RunningElection | undefined;
  let untaken: RecentElection[] = [];
  /** The messages of the latest step outside an election. A node may answer a message before it records its start. */
  let beforeStart: readonly MessageEvent[] = [];
  /** The latest message that arrived after its election had ended. */
  let overdue: EventOf<'message.received'> | undefined;

  /** The last election that has finished by `at`. */
  const last = (at: TrueTime): FinishedElection | undefined =>
    running !== undefined && isOver(running, at) ? summarise(running) : finished;

  /** All elections of a run that has ended at `end`. */
  function series(end: TrueTime): CountedSeries | undefined {
    const whole = last(forever);
    if (running === undefined || !whole?.verdict.isViolated) return whole && addToSeries(earlier, whole);
    // A lost message would be missing from a longer run too.
    const isCutShort = !isOver(running, end) && !isComplete(running) && running.messages.total('dropped') === 0;
    return addToSeries(earlier, summarise(running, isCutShort), isCutShort);
  }

  /** The elections that have ended since the last call, and then the newest. */
  const takeRecent = (at: TrueTime): readonly RecentElection[] => [...untaken.splice(0), ...latest(at)];

  function latest(at: TrueTime): readonly RecentElection[] {
    if (newestElection === undefined) return [];
    const { config, events, isPartial } = newestElection;
    const outcome = (running === undefined && finished) || outcomeOf(newestElection);
    return [{ ...outcome, config, events, isPartial, isOver: running === undefined || isOver(running, at) }];
  }

  function noteMissedEvents({ assumption, from, until }: BrokenAssumption): void {
    if (assumption !== 'awake-observer' && assumption !== 'complete-history') return;
    if (until !== forever) missedUntil = Math.max(missedUntil, until);
    if (newestElection !== undefined && from < newestElection.last && until > newestElection.began)
      newestElection.isPartial = true;
  }
  brokenAssumptions.listen(noteMissedEvents);

  function retain(event: HistoryEvent, election: RunningElection | undefined = running): void {
    if (election !== undefined && election.events.length < maxElectionEvents) election.events.push(event);
  }

  const isDecided = ({ candidates }: RunningElection): boolean => cluster.live.every((id) => !candidates.has(id));

  /** Whether every node has accepted a leader, and every message has an outcome, also one to a crashed node. */
  const isComplete = ({ accepted, candidates, messages }: RunningElection): boolean =>
    cluster.live.every((id) => accepted.has(id) && !candidates.has(id)) &&
    messages.total('attempted') ===
      messages.total('delivered') + messages.total('dropped') + messages.total('unanswered');

  const isOver = (election: RunningElection, at: TrueTime): boolean =>
    elapsed(election.last, at) >= (quiet ?? silenceLimit(election)) && !awaitsDetector(election, at);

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
    if (!isFinished && running.config === configOf()) return;
    finished = summarise(running);
    running = undefined;
  }

  /** Whether the future winner may still be waiting for its detector to suspect the higher nodes. */
  function awaitsDetector(election: RunningElection, at: TrueTime): boolean {
    const { config, down, last: since } = election;
    const isOpen = config.begins === 'auto' && down.length > 0 && !isDecided(election);
    return isOpen && elapsed(since, at) < faults.detectionTime + config.answerWithin;
  }

  /**
   * Longer than any node stays silent during an election. Once all have accepted a leader, no node of a built-in
   * algorithm waits for a message to pass through the members.
   */
  function silenceLimit(election: RunningElection): Duration {
    const { config, outstanding, accepted } = election;
    const isSettled =
      config.algorithm !== 'program' &&
      outstanding === 0 &&
      accepted.size >= cluster.live.length &&
      isDecided(election);
    return waitsOf(electionDescriptorOf(config.algorithm, config.mode), config, isSettled ? 0 : cluster.members.size)
      .silence;
  }

  function recordStart(event: EventOf<'election.started'>): void {
    const { node, trueUs: at, number, why } = event;
    if (running === undefined && finished !== undefined) {
      earlier = addToSeries(earlier, finished);
      untaken = [...untaken, ...latest(at)].slice(-maxUntaken);
    }
    running ??= {
      config: configOf(),
      began: at,
      down: cluster.down,
      skipped: cluster.falselySuspected,
      isContinuation:
        finished?.verdict.verdict === 'expected-violation' &&
        newestElection !== undefined &&
        !isDecided(newestElection) &&
        newestElection.starts.some((start) => start.number === number),
      last: at,
      followed: undefined,
      hasNewTerm: false,
      isChallenged: false,
      starts: [],
      present: new Set(),
      candidates: new Set(),
      accepted: new Set(),
      lastWin: undefined,
      messages: new ElectionMessages(),
      outstanding: 0,
      hasCopy: copyArrivedAt === at,
      events: [],
      isPartial: at < missedUntil + configOf().answerWithin,
      hasOverdueMessage: false,
    };
    newestElection = running;
    for (const message of beforeStart) if (message.trueUs === at && message.node === node) recordMessage(message);
    beforeStart = [];
    retain(event);
    running.last = at;
    running.present.add(node);
    running.candidates.add(node);
    running.starts.push({ node, number, hasJoined: invitedAt.get(node) === at });
    const reason = decodeReason(why);
    running.isChallenged ||=
      running.followed !== undefined && reason.kind === 'lower-leader' && reason.peer === newest?.node;
  }

  function recordElected(event: EventOf<'election.elected'>): void {
    const { node, term, trueUs: at } = event;
    if (!cluster.members.has(node)) return;
    // A candidate that was paused can win after the silence that seemed to end its election.
    const isLateWin = event.seq !== 0 && event.leader === node && newestElection?.candidates.has(node);
    if (isLateWin && newestElection?.config === configOf()) running ??= newestElection;
    if (event.seq !== 0) retain(event);
    // An election lasts until its last message has made a node accept the winner.
    const isOverdue = running === undefined && overdue?.node === node && overdue.trueUs === at;
    if (isOverdue && finished?.winners.some((won) => compareTerms(won, term) === 0)) {
      retain(event, newestElection);
      finished = { ...finished, lasted: elapsed(finished.began, at) };
    }
    running?.candidates.delete(node);
    running?.accepted.add(node);
    if (running !== undefined && event.leader === node) running.lastWin = term;
    const isNew = term.number !== newest?.number || term.node !== newest.node;
    if (newest === null || compareTerms(term, newest) > 0) newest = term;
    if (running !== undefined)
      Object.assign(running, { hasNewTerm: running.hasNewTerm || isNew, followed: at, last: at });
  }

  function recordReceipt(event: EventOf<'message.received'>): void {
    if (copies.observe(event)) recordCopy(event);
    else recordMessage(event);
  }

  function recordCopy({ node, trueUs: at, message }: EventOf<'message.received'>): void {
    copyArrivedAt = at;
    if (running === undefined) return;
    running.hasCopy = true;
    if (isJoinKind(message.kind)) invitedAt.set(node, at);
  }

  function recordMessage(event: MessageEvent): void {
    const { node, trueUs } = event;
    const { kind } = event.message;
    if (!isElectionKind(kind)) return;
    if (running === undefined) {
      if (event.kind === 'message.received') recordOverdue(event);
      beforeStart = [...beforeStart.filter((other) => other.trueUs === trueUs && other.node === node), event];
      return;
    }
    running.last = trueUs;
    for (const counted of running.messages.add(event)) {
      retain(counted);
      if (!running.down.includes('to' in counted ? counted.to : counted.node))
        running.outstanding += counted.kind === 'message.sent' ? 1 : -1;
      if (counted.kind === 'message.sent') running.present.add(node);
      if (counted.kind === 'message.received' && isJoinKind(kind)) invitedAt.set(counted.node, counted.trueUs);
    }
  }

  /** Counts a message that arrives after the silence that ended its election. The election's result stays. */
  function recordOverdue(event: EventOf<'message.received'>): void {
    const election = newestElection;
    if (finished === undefined || election?.config !== configOf()) return;
    if (election.down.includes(event.node) || !election.messages.hasSent(event)) return;
    overdue = event;
    election.messages.add(event);
    election.outstanding -= 1;
    election.hasOverdueMessage = true;
    retain(event, election);
    const { messages, delivered, verdict } = summarise(election);
    finished = { ...finished, messages, delivered, verdict };
  }

  function outcomeOf(election: RunningElection): ElectionOutcome {
    const { began, followed = election.last, present, accepted, candidates, lastWin, messages } = election;
    // A leader that only confirms its term records no result, but it has sent messages.
    const decided = [...accepted, ...cluster.leaders.filter((id) => present.has(id))];
    const followedNow = new Set(decided.map((id) => cluster.follows.get(id)?.leader));
    const leading = cluster.leaders.filter((id) => followedNow.has(id) && (accepted.size === 0 || !candidates.has(id)));
    const terms = leading.flatMap((id) => cluster.follows.get(id)?.term ?? []).toSorted(compareTerms);
    return {
      began,
      lasted: elapsed(began, followed),
      winners: terms.length === 0 && lastWin !== undefined ? [lastWin] : terms,
      sent: messages.total('attempted'),
      delivered: messages.total('delivered'),
      late: [...messages.late],
      isPartial: election.isPartial,
    };
  }

  /** Returns the reason why the formulas do not apply, or nothing if they apply. */
  function findExemption(election: RunningElection, during: Period, isCutShort: boolean): BrokenAssumption | undefined {
    const { config, down, skipped, isChallenged, starts, present, messages, outstanding } = election;
    const { algorithm, mode } = config;
    const descriptor = electionDescriptorOf(algorithm, mode);
    const purposes = [...messages.byKind.keys()].map((kind) => descriptor.purposes[kind]);
    if (purposes.includes(undefined) || config !== configOf())
      return exemption('one-election', 'the nodes ran different election algorithms');
    if (election.isPartial) return exemption('awake-observer', 'some events of the election may be missing');
    // False suspicions matter here: a ring skips a suspected node, and a voter does not renew a suspected leader's
    // lease.
    const broken = brokenAssumptions.findExplanation(
      descriptor.forwards || mode === 'safe' ? ['accurate-detector', ...formulaAssumptions] : formulaAssumptions,
      during,
    );
    const lost = messages.total('dropped');
    const isOfAnotherPart = broken?.proof.some(
      (event) => event.kind === 'message.dropped' && !isElectionKind(event.message.kind),
    );
    if (broken !== undefined && isOfAnotherPart && lost > 0)
      return { ...broken, description: `the links lost ${pluralise(lost, 'message')} of the election` };
    if (broken !== undefined) return broken;
    if (messages.late.length > 0) return exemption('one-election', 'messages of an earlier election arrived late');
    const unknown = down.find((id) => present.has(id)) ?? (descriptor.forwards && skipped);
    if (unknown !== undefined)
      return exemption('accurate-detector', clause`${cluster.name(unknown)} was up, but was believed to be down`);
    const minority = explainMissingMajority(mode, cluster.members.size, down.length);
    if (minority !== undefined) return minority;
    // A delay is known only when the message arrives, and a pause only when it ends. Both may happen after the election
    // has ended.
    if (outstanding > 0 && !isCutShort) return exemption('bounded-delay', 'messages are still in flight');
    if (election.hasCopy) return exemption('no-duplication', 'messages arrived twice');
    if (election.hasOverdueMessage) return exemption('bounded-delay', 'messages arrived after the election had ended');
    if (election.isContinuation) return exemption('one-election', 'an earlier election had not finished');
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

  function summarise(election: RunningElection, isCutShort = false): FinishedElection {
    const { config, began, starts, present } = election;
    const { algorithm, mode } = config;
    const { ids: members, live } = cluster;
    const crashed = members.filter((id) => election.down.includes(id) && !present.has(id));
    const initiating = starts.some(({ hasJoined }) => !hasJoined)
      ? starts.filter(({ hasJoined }) => !hasJoined)
      : starts;
    const initiators = members.filter((id) => initiating.some(({ node }) => node === id));
    const { byKind } = election.messages;
    const kinds = [...(algorithm === 'program' ? [] : electionKinds(algorithm, mode)), ...byKind.keys()];
    const messages = Object.fromEntries(kinds.map((kind) => [kind, byKind.get(kind) ?? zeroCount]));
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
      confirmed: !election.hasNewTerm && !isCutShort,
    });
    // A fault that ended before the election began did not affect it.
    const during = { since: later(began, limits.aftermath), at: election.last };
    const counts = { measured: messages, runs: 1, broken: findExemption(election, during, isCutShort), isCutShort };
    const verdict = checkElectionCounts(
      findings,
      { ...counts, expected: algorithm === 'program' ? undefined : expected },
      during,
    );
    const outcome = outcomeOf(election);
    const term = outcome.winners.at(-1) ?? null;
    return { ...outcome, algorithm, mode, members, crashed, initiators, term, messages, expected, verdict };
  }

  const on: EventHandlers = {
    each: (event, _node, at) => advanceTo(event, at),
    readsMessage: isElectionKind,
    'election.started': recordStart,
    'election.elected': recordElected,
    'message.sent': recordMessage,
    'node.started': (event) => copies.observe(event),
    'message.received': recordReceipt,
    'message.dropped': recordMessage,
    'message.unanswered': recordMessage,
  };
  return { on, last, takeRecent, series };
}
