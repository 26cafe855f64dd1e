/**
 * Tests the refusals of a clock algorithm against what really happened. An algorithm may refuse a round, a reading or a
 * late message. Such a refusal counts as a broken assumption only if a fault, a delay or the true state of the clocks
 * supports it. Otherwise a bug that refuses everything would not be found. A wrong refusal still passes on links that
 * are so slow that correct readings could disagree.
 */

import { minClocksFor } from '../../algorithms/clocks/berkeley/averaging-rules.ts';
import { beyondPanicLimit } from '../../algorithms/clocks/correction.ts';
import { maxDivergenceRate } from '../../algorithms/clocks/estimation/offset-bounds.ts';
import { boundMemory } from '../../algorithms/clocks/estimation/track.ts';
import { type ClockSettings, isClockKind } from '../../algorithms/clocks/index.ts';
import { panicLimit } from '../../core/correction-policy.ts';
import { linkKey, type NodeId } from '../../core/protocol.ts';
import { amount, clause, type Text } from '../../core/text/clause.ts';
import { maxDriftOver, type TrueTime } from '../../core/time.ts';
import type { EventOf, HistoryEvent } from '../../runtime/history.ts';
import { targetErrorAt } from '../../runtime/oracle.ts';
import { clockAssumptions } from '../invariant-assumptions.ts';
import type { EventHandlers } from '../invariant-checker.ts';
import type { Observer } from '../observer/observer.ts';
import type { SegmentsByNode } from './bound.ts';

/**
 * A probe of a peer's clock, in microseconds: the true offset when the poll arrived, and the delays of the poll and the
 * report.
 */
interface TrueProbe {
  readonly offset: number;
  readonly forth: number;
  readonly back: number;
}

/** What really happened in a coordinator's current round. */
interface TrueRound {
  readonly round: number;
  /** The polls that have arrived, by peer and probe number. */
  readonly polls: Map<number, Omit<TrueProbe, 'back'>>;
  /** The probes whose reports have arrived, by peer. */
  readonly probes: Map<NodeId, TrueProbe[]>;
}

/** A round has at most 10,000 probes. */
const pollKey = (peer: NodeId, probe: number): number => peer * 16_384 + probe;

const failures = {
  panic: beyondPanicLimit,
  contradiction: 'the readings of the leader contradict each other',
  'server-not-synchronized': 'the leader is not synchronised yet',
};

export function trackRefusals(
  segments: SegmentsByNode,
  observer: Observer,
  settingsNow: () => ClockSettings,
  disciplineOf: (node: NodeId) => string,
): EventHandlers {
  const { cluster, brokenAssumptions } = observer;
  const name = (id: NodeId): Text => cluster.name(id);
  /** No reading takes longer, so none is wrong by more. */
  const longestPeriod = (): number => Math.max(settingsNow().berkeley.period, settingsNow().cristian.period);
  const rounds = new Map<NodeId, TrueRound>();
  /** By coordinator: the result of its last round, which is its own adjustment. */
  const averages = new Map<NodeId, number>();
  /** The coordinators that received no report in their last round. */
  const unanswered = new Set<NodeId>();
  /**
   * By directed link: when it last delivered a message so slowly that the next request may have left before the reply
   * arrived.
   */
  const lastSlowAt = new Map<number, TrueTime>();

  /** The target clock of `node` minus that of `other`. */
  function trueOffset(node: NodeId, other: NodeId | null | undefined, at: TrueTime): number {
    const first = segments.get(node);
    const second = other === null || other === undefined ? undefined : segments.get(other);
    return first === undefined || second === undefined ? 0 : targetErrorAt(first, at) - targetErrorAt(second, at);
  }

  /** Whether one of the clocks was faulty or misreported so recently that readings of it may still be in use. */
  const hasFaultyClock = (of: readonly NodeId[], at: TrueTime): boolean =>
    brokenAssumptions.findExplanation(clockAssumptions.bound, { at, since: (at - boundMemory) as TrueTime, of }) !==
    undefined;

  function timeBetweenRequests(): number {
    const { cristian, berkeley } = settingsNow();
    const polls = berkeley.probes * (cluster.members.size - 1);
    return Math.min(cristian.period / cristian.samples, berkeley.period / (polls + 1));
  }

  function handleMessage({ node, from, message, delayUs, trueUs: at }: EventOf<'message.received'>): void {
    if (2 * delayUs >= timeBetweenRequests()) lastSlowAt.set(linkKey(from, node), at);
    if (message.kind === 'berkeley.poll') {
      const current = rounds.get(from);
      if (current?.round === message.round)
        current.polls.set(pollKey(node, message.probe), { offset: trueOffset(node, from, at), forth: delayUs });
    } else if (message.kind === 'berkeley.report') {
      const current = rounds.get(node);
      const poll = current?.round === message.round ? current.polls.get(pollKey(from, message.probe)) : undefined;
      if (poll !== undefined)
        current?.probes.set(from, [...(current.probes.get(from) ?? []), { ...poll, back: delayUs }]);
    }
  }

  /**
   * Whether too few clocks were read, or correct readings of them can differ by more than gamma. A reading is too high
   * by at most the delay of the fastest poll, and too low by at most that of the fastest report. Only the
   * discipline `offset` may keep refusing clocks that disagree. The others must recover, or refusals would explain themselves.
   */
  function mayDisagree(coordinator: NodeId, probed: TrueRound['probes'], at: TrueTime): boolean {
    const { berkeley } = settingsNow();
    const drift = maxDriftOver(berkeley.period, maxDivergenceRate(berkeley.rho));
    const extremes = [...probed].flatMap(([peer, probes]) => {
      const offsets = [trueOffset(peer, coordinator, at), ...probes.map(({ offset }) => offset)];
      const forth = Math.min(...probes.map((probe) => probe.forth));
      const back = Math.min(...probes.map((probe) => probe.back));
      return [Math.min(...offsets) - back - drift, Math.max(...offsets) + forth + drift];
    });
    const spread = Math.max(0, ...extremes) - Math.min(0, ...extremes);
    const limit = disciplineOf(coordinator) === 'offset' ? Math.min(berkeley.gamma, panicLimit) : panicLimit;
    return probed.size + 1 < minClocksFor(berkeley.average) || spread > limit;
  }

  function handleRefusedRound(event: EventOf<'berkeley.round-refused'>, node: NodeId, at: TrueTime): void {
    const probed = rounds.get(node)?.probes;
    // A round without any report gives no information about the clocks.
    if (probed === undefined || probed.size === 0) unanswered.add(node);
    else if (mayDisagree(node, probed, at) || hasFaultyClock([node, ...probed.keys()], at))
      observer.recordBroken(event, 'agreeing-clocks', [node], clause`${name(node)} refused a round: ${event.reason}`);
  }

  /** Records that a node refused to correct its clock, if the clocks of `servers` or `isSupported` support that. */
  function recordRefusal(event: HistoryEvent, why: string, servers: readonly NodeId[], isSupported = false): void {
    const { node, trueUs: at } = event;
    const leader = segments.get(node)?.leader;
    const offset = Math.abs(leader === node ? (averages.get(node) ?? 0) : trueOffset(node, leader, at));
    const isFarOff = why === beyondPanicLimit && offset + longestPeriod() > panicLimit;
    const refusal = isFarOff
      ? clause`to move its clock by ${amount(offset)}, because its limit is ${amount(panicLimit)}`
      : clause`a correction: ${why}`;
    if (isSupported || isFarOff || hasFaultyClock([node, ...servers], at))
      observer.recordBroken(event, 'agreeing-clocks', [node], clause`${name(node)} refused ${refusal}`);
  }

  function handleIgnored(event: EventOf<'berkeley.ignored' | 'cristian.ignored'>): void {
    const { node, from, reason, trueUs: at } = event;
    if (reason === 'panic') recordRefusal(event, beyondPanicLimit, [from]);
    if (reason !== 'slow' && reason !== 'stale-round' && reason !== 'unasked') return;
    const since = at - longestPeriod();
    if (![linkKey(from, node), linkKey(node, from)].some((link) => (lastSlowAt.get(link) ?? since) > since)) return;
    const description = clause`a message from ${name(from)} reached ${name(node)} too late`;
    observer.recordBroken(event, 'bounded-delay', [from, node], description);
  }

  /** Whether most members have an error bound on the clock of this node's leader, and so can serve its time. */
  function hasEnoughServers(node: NodeId): boolean {
    const term = segments.get(node)?.term;
    const servers = [...cluster.members].filter(
      (id) => segments.get(id)?.term === term && segments.get(id)?.boundUs !== null,
    );
    return 2 * servers.length > cluster.members.size;
  }

  return {
    readsMessage: isClockKind,
    'message.received': handleMessage,
    'berkeley.round-started': ({ node, round }) => rounds.set(node, { round, polls: new Map(), probes: new Map() }),
    'berkeley.round-finished': ({ node, average }) => {
      unanswered.delete(node);
      averages.set(node, average);
    },
    'berkeley.round-refused': handleRefusedRound,
    'berkeley.ignored': handleIgnored,
    'cristian.ignored': handleIgnored,
    'cristian.failed': (event) => {
      const { reason, of } = event;
      if (reason === 'server-not-synchronized' && unanswered.has(of))
        recordRefusal(event, 'the leader waits for a second member', [of], true);
      else if (reason !== 'timeout') recordRefusal(event, failures[reason], [of]);
    },
    'marzullo.refused': (event) =>
      recordRefusal(event, event.reason, [...cluster.members], !hasEnoughServers(event.node)),
  };
}
