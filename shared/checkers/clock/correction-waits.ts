/**
 * What `clock.progress` and `clock.convergence` share: how long each clock may wait for a correction under the
 * algorithm that its node runs, and which faults can explain a longer wait.
 */

import type { ClockWaits } from '../../algorithms/clocks/descriptor.ts';
import { type ClockSettings, type clockAlgorithms, clockWaitsOf, isClockKind } from '../../algorithms/clocks/index.ts';
import { messageNameOf } from '../../core/message-names.ts';
import type { NodeId } from '../../core/protocol.ts';
import { amount, clause, type Text } from '../../core/text/clause.ts';
import { type Duration, later, type TrueTime } from '../../core/time.ts';
import type { EventOf, HistoryEvent } from '../../runtime/history.ts';
import { withPeriod } from '../../runtime/node/clock-settings.ts';
import type { NodeConfig } from '../../runtime/node/node.ts';
import type { BrokenAssumption } from '../broken-assumptions.ts';
import type { Findings, Violation } from '../findings.ts';
import type { EventHandlers, Handler } from '../invariant-checker.ts';
import { clockCheckInterval, minPeriod, overduePeriods, silentPeriods } from '../limits.ts';
import type { Observer } from '../observer/observer.ts';
import { observerAssumptions } from '../verdict.ts';
import { onCorrection, type SegmentsByNode } from './bound.ts';
import { trackRefusals } from './refusals.ts';
import type { RunningSettings } from './running-settings.ts';

export interface ClockSetup extends ClockSettings, Pick<NodeConfig, 'clock' | 'servers'> {
  /** How long after its start the runtime may delay a node's first reading. */
  readonly heldFor: Duration;
}

/** A running member or device. */
interface Clock {
  algorithm: keyof typeof clockAlgorithms;
  /** Set by a switch. */
  discipline?: string;
  /** The event of its start or its last correction. For a leader, this is its latest segment. */
  last: HistoryEvent;
  /** When its next correction is due. */
  due: number;
  /** The sum of the settle times since `last`. They do not count towards its time limit. */
  settled: number;
  /** Until its first correction: when the runtime has stopped delaying its readings. */
  heldUntil: number;
  /** The time that its algorithm may take after the latest start, switch or change of leader, until a correction. */
  settling?: { readonly since: TrueTime; readonly until: number } | undefined;
  lastEventAt: TrueTime;
  lastSilentAt?: TrueTime;
}

export type CorrectionWaits = ReturnType<typeof trackWaits>;

export function trackWaits(segments: SegmentsByNode, observer: Observer, setup: ClockSetup, running: RunningSettings) {
  const { cluster, faults, calm, brokenAssumptions } = observer;
  const declared = clockWaitsOf(setup);
  const clocks = new Map<NodeId, Clock>();
  const name = (id: NodeId): Text => cluster.name(id);

  const algorithmOf = (node: NodeId): Clock['algorithm'] => clocks.get(node)?.algorithm ?? setup.clock;
  const waitsOf = (node: NodeId): ClockWaits => declared[algorithmOf(node)];
  const periodOf = (node: NodeId): number => Math.max(waitsOf(node).period, running.period ?? 0, minPeriod);
  /** The time limit for a correction that needs the algorithms of all these nodes. */
  const limitOf = (...nodes: readonly NodeId[]): Duration =>
    (overduePeriods * Math.max(...nodes.map(periodOf))) as Duration;
  /** The console forgets the clock of a silent node before it knows why the node is silent. */
  const leaderOf = (node: NodeId): NodeId | undefined =>
    (segments.get(node) ?? cluster.follows.get(node))?.leader ?? undefined;

  function startWait(last: HistoryEvent, node: NodeId, at: TrueTime): void {
    const clock = clocks.get(node);
    if (clock !== undefined) Object.assign(clock, { last, due: at + limitOf(node), settled: 0 });
  }

  /** The node's algorithm begins again, and so does that of its followers. A clock that is overdue stays overdue. */
  function settle(changed: NodeId, at: TrueTime, newLeader?: NodeId): void {
    for (const [node, clock] of clocks) {
      if (node !== changed && leaderOf(node) !== changed) continue;
      const leader = node === changed ? (newLeader ?? leaderOf(node)) : changed;
      const both = leader !== undefined && clocks.has(leader) ? [node, leader] : [node];
      const ready = Math.max(...both.map((id) => Math.max(at + waitsOf(id).settle, clocks.get(id)?.heldUntil ?? 0)));
      clock.settling = { since: at, until: ready + limitOf(...both) };
      clock.settled += ready - at;
      const due = Math.min(ready, clock.last.trueUs + clock.settled) + limitOf(...both);
      if (at <= clock.due) clock.due = Math.max(clock.due, due);
    }
  }

  /** A message of a clock algorithm is never sent again, so each loss counts, and each delay beyond the timeouts. */
  function handleLoss(event: EventOf<'message.dropped' | 'message.unanswered'>): void {
    const { node, to, message } = event;
    if (isClockKind(message.kind))
      observer.recordBroken(
        event,
        'no-loss',
        [node, to],
        clause`${messageNameOf(message.kind)} from ${name(node)} did not reach ${name(to)}`,
      );
  }

  function handleArrival(event: EventOf<'message.received'>): void {
    const { node, from, message, delayUs } = event;
    const allowed = Math.min(waitsOf(node).roundTrip, waitsOf(from).roundTrip) / 2;
    if (delayUs < allowed) return;
    const took = clause`took ${amount(delayUs)}, but timeouts allow for only ${amount(allowed)}`;
    observer.recordBroken(
      event,
      'bounded-delay',
      [from, node],
      clause`${messageNameOf(message.kind)} from ${name(from)} to ${name(node)} ${took}`,
    );
  }

  const isSilent = (node: NodeId, { lastEventAt }: Clock, at: TrueTime): boolean =>
    at - lastEventAt > silentPeriods * periodOf(node);

  /**
   * Nothing records the pause of a real node that exchanges no heartbeats. For any other node silence explains nothing,
   * because an algorithm that has stopped is silent too.
   */
  function findPause(nodes: readonly NodeId[], since: TrueTime, at: TrueTime): BrokenAssumption | undefined {
    const paused = nodes.find((node) => {
      const hasHeartbeats = cluster.members.has(node) && cluster.detectorStateOf(node).size > 0;
      const clock = faults.isComplete || hasHeartbeats ? undefined : clocks.get(node);
      return clock !== undefined && (isSilent(node, clock, at) || (clock.lastSilentAt ?? since - 1) >= since);
    });
    if (paused === undefined) return undefined;
    const description = clause`${name(paused)} recorded no event for a while, and may be paused`;
    return { assumption: 'no-long-pause', of: [paused], from: since, until: at, description, proof: [] };
  }

  /** The faults that can explain why `node` has missed a time limit that began at `from`. */
  function premisesOf(node: NodeId, from: TrueTime, at: TrueTime): Omit<Violation, 'description' | 'proof'> {
    const leader = leaderOf(node);
    const of = leader === undefined || algorithmOf(node) === 'marzullo' ? [node, ...cluster.ids] : [node, leader];
    const { since: changed = from, until = 0 } = clocks.get(node)?.settling ?? {};
    const begin = (at <= until ? Math.min(changed, from) : from) as TrueTime;
    // The time limit already leaves room for the effects of an earlier disturbance.
    const period = { since: later(begin, observer.limits.aftermath), at, of };
    const pause = findPause(of, begin, at);
    return {
      kind: 'late',
      ...period,
      calm: 'led',
      ...(pause && !calm.findDisturbance('led', period) && { unsure: pause }),
    };
  }

  let wasStopped = false;
  const on: EventHandlers = {
    each: (event, node, at) => {
      if (wasStopped && !running.isStopped) for (const waiting of clocks.keys()) startWait(event, waiting, at);
      wasStopped = running.isStopped;
      const clock = faults.isComplete ? undefined : clocks.get(node);
      if (clock === undefined) return;
      if (isSilent(node, clock, at)) clock.lastSilentAt = at;
      clock.lastEventAt = at;
    },
    'node.started': (last, node, at) => {
      if (last.role === 'ledger') return;
      const algorithm = last.role === 'member' ? setup.clock : setup.servers === 'all' ? 'marzullo' : 'cristian';
      clocks.set(node, { algorithm, last, due: at, settled: 0, heldUntil: at + setup.heldFor, lastEventAt: at });
      settle(node, at);
    },
    'node.stopped': ({ node }) => clocks.delete(node),
    'node.switched': ({ clock: algorithm, discipline }, node, at) => {
      Object.assign(clocks.get(node) ?? {}, { algorithm, discipline });
      settle(node, at);
    },
    'election.elected': (event, node, at) => {
      if (leaderOf(node) === node) startWait(event, node, at);
      settle(node, at, event.leader);
    },
    'clock.line': (event, node, at) => leaderOf(node) === node && startWait(event, node, at),
    ...onCorrection((event, node, at) => {
      startWait(event, node, at);
      Object.assign(clocks.get(node) ?? {}, { heldUntil: 0, settling: undefined });
    }),
    'message.dropped': handleLoss,
    'message.unanswered': handleLoss,
    readsMessage: isClockKind,
    'message.received': handleArrival,
  };
  const disciplineOf = (node: NodeId): string => clocks.get(node)?.discipline ?? setup.berkeley.discipline;

  return {
    /** These must receive each event after the checkers that use them. */
    handlers: [on, trackRefusals(segments, observer, () => withPeriod(setup, running.period), disciplineOf)],
    setup,
    running,
    clocks: clocks as ReadonlyMap<NodeId, Readonly<Clock>>,
    algorithmOf,
    leaderOf,
    limitOf,
    premisesOf,
    /** A time limit says nothing if events of these nodes may be missing. */
    isObserved: (of: readonly NodeId[], since: TrueTime, at: TrueTime): boolean =>
      brokenAssumptions.findExplanation(observerAssumptions, { since, at, of }) === undefined,
  };
}

/**
 * A handler for every event, which looks for violations at regular intervals. One that a fault explains is not recorded,
 * because it is over when the cluster has recovered. Any other is, so that a later fault cannot explain it.
 */
export function recordUnexplained(findings: Findings, findAll: (at: TrueTime) => readonly Violation[]): Handler {
  let nextCheckAt = 0;
  return (_event, _node, at) => {
    if (at < nextCheckAt) return;
    nextCheckAt = at + clockCheckInterval;
    for (const violation of findAll(at))
      if (findings.verdict(at, '', [violation]).ongoing?.verdict !== 'expected-violation') findings.record(violation);
  };
}
