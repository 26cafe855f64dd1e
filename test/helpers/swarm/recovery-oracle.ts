/**
 * Decides from the history whether a cluster has recovered after its last fault. It is a second opinion on the
 * checkers, so it uses none of their code, and has one generous time limit instead of their exact ones.
 *
 * The running nodes that can reach each other form a group. In each group the members follow one leader and run the
 * same algorithms, waiting members enter the critical section, and the clocks agree with the leader's.
 */

import { mutexDefaults } from '../../../shared/algorithms/locks/config.ts';
import type { TrueTime } from '../../../shared/core/time.ts';
import { maxDelayOf } from '../../../shared/runtime/faults/delay.ts';
import { isLinkFault } from '../../../shared/runtime/faults/types.ts';
import type { EventOf, HistoryEvent } from '../../../shared/runtime/history.ts';
import { errorAt, pendingAt } from '../../../shared/runtime/oracle.ts';
import { configOf, type Run, type Scenario, type TimelineEntry } from '../../../shared/scenarios/scenario.ts';

export type Goal = 'leader' | 'algorithms' | 'lock' | 'clocks';

export interface MissedGoal {
  readonly goal: Goal;
  readonly description: string;
  /** For how long after the last fault the goal has been missed without a break, in microseconds. */
  readonly forUs: number;
}

export interface Recovery {
  readonly lastFaultUs: number;
  /** The time that any recovery may take with the scenario's settings. */
  readonly limitUs: number;
  /** The goals that are missed at the end of the run. */
  readonly missed: readonly MissedGoal[];
}

interface NodeView {
  readonly id: number;
  readonly name: string;
  readonly role: string;
  follows?: EventOf<'election.elected'> | undefined;
  switched?: EventOf<'node.switched'>;
  /** Since when the node waits to enter, or for a new lock to open. */
  waitsSince?: number | undefined;
  clock?: EventOf<'clock.line'>;
  /** Whether the node lies, or its raw clock is frozen or unsteady. */
  readonly clockFaults: Set<string>;
}

const second = 1e6;
const sampleEveryUs = 0.1 * second;
/** The algorithms must work on links that lose up to this share of their messages. */
const maxLoss = 0.1;
/** A node's timers drift with its raw clock. Beyond this drift, the node counts as slow. */
const maxDriftPpm = 100_000;

/** Returns `undefined` if there is no last fault: the links stay bad, or a node stays slow. */
export function observeRecovery({ scenario, history }: Run): Recovery | undefined {
  const faults = faultsOf(scenario);
  if (faults === undefined) return undefined;
  const { lastFaultUs, paused, areConnected } = faults;
  const nodes = new Map<number, NodeView>();
  const missedSince = new Map<string, number>();
  const findMissed = goalsOf(scenario);
  let [missed, next] = [[] as readonly MissedGoal[], 0];
  for (let at = Math.min(lastFaultUs, scenario.span); ; at = Math.min(at + sampleEveryUs, scenario.span)) {
    for (; (history[next]?.trueUs ?? Infinity) <= at; next += 1) apply(nodes, history[next] as HistoryEvent, scenario);
    const running = [...nodes.values()].filter(({ name }) => !paused.has(name));
    const groups = Map.groupBy(running, (node) => running.find(({ name }) => areConnected(name, node.name)));
    const found = [...groups.values()].flatMap((group) => findMissed(group, at as TrueTime));
    for (const key of missedSince.keys()) if (!found.some((each) => each.key === key)) missedSince.delete(key);
    for (const { key } of found) missedSince.set(key, missedSince.get(key) ?? at);
    missed = found.map(({ goal, description, key }) => ({
      goal,
      description,
      forUs: at - (missedSince.get(key) ?? at),
    }));
    if (at === scenario.span) return { lastFaultUs, limitUs: limitOf(scenario), missed };
  }
}

function apply(nodes: Map<number, NodeView>, event: HistoryEvent, scenario: Scenario): void {
  if (event.kind === 'node.started')
    nodes.set(event.node, { id: event.node, name: event.name, role: event.role, clockFaults: new Set() });
  const node = nodes.get(event.node);
  if (node === undefined) return;
  const mark = (fault: string, isActive: boolean): unknown =>
    isActive ? node.clockFaults.add(fault) : node.clockFaults.delete(fault);
  switch (event.kind) {
    case 'node.stopped':
      nodes.delete(event.node);
      break;
    case 'election.elected':
      node.follows = event;
      break;
    case 'election.stepped-down':
    case 'election.forgotten':
      node.follows = undefined;
      break;
    case 'node.switched':
      if (event.mutex === null) node.waitsSince = undefined;
      else if (event.generation !== (node.switched?.generation ?? 0) || event.mutex !== lockOf(node, scenario))
        node.waitsSince ??= event.trueUs;
      node.switched = event;
      break;
    case 'mutex.requested':
      node.waitsSince = event.trueUs;
      break;
    case 'mutex.entered':
    case 'node.opened':
      node.waitsSince = undefined;
      break;
    case 'clock.line':
      node.clock = event;
      break;
    case 'node.lies':
      mark('lie', event.by !== 0);
      break;
    case 'clock.fault':
      if (['freeze', 'thaw'].includes(event.fault)) mark('freeze', event.fault === 'freeze');
      if (['strobe', 'wander', 'sine', 'steady'].includes(event.fault)) mark('unsteady', event.fault !== 'steady');
      break;
  }
}

const lockOf = ({ switched }: NodeView, scenario: Scenario): string | null | undefined =>
  switched === undefined ? scenario.mutex && configOf(scenario, 'member').mutex?.algorithm : switched.mutex;

/** When the last fault ends, and the pauses and partitions that never do. */
function faultsOf({ timeline, links = [], loss, nodes, span }: Scenario) {
  const entries = timeline.filter(({ at }) => at <= span).toSorted((a, b) => a.at - b.at);
  const lastsOf = (entry: object): number | undefined => (entry as { readonly lasts?: number }).lasts;
  const endsFault = (fault: TimelineEntry, later: TimelineEntry): boolean =>
    isLinkFault(fault)
      ? later.verb === 'heal'
      : 'node' in later &&
        later.node === fault.node &&
        (['kill', 'wipe', 'stop', 'crash', 'restart'].includes(later.verb) ||
          (fault.verb === 'pause' && later.verb === 'resume'));
  // A pause does nothing to a node that is down.
  const isVoid = (fault: TimelineEntry): boolean =>
    fault.verb === 'pause' &&
    entries.some(
      (kill) =>
        kill.verb === 'kill' &&
        kill.node === fault.node &&
        kill.at <= fault.at &&
        fault.at < kill.at + (lastsOf(kill) ?? 0),
    );
  const lasting = [
    // A configured delay is a property of the link, unless it selects messages.
    ...links.filter((link) => link.verb !== 'delay' || link.message !== undefined),
    ...entries.filter((entry, i) => !isVoid(entry) && !entries.slice(i + 1).some((later) => endsFault(entry, later))),
  ].filter((fault) => lastsOf(fault) === undefined && !('nth' in fault));
  const partitions = lasting.flatMap((fault) => (fault.verb === 'partition' ? [fault] : []));
  const isClean = ({ sides, oneWay }: (typeof partitions)[number]): boolean =>
    oneWay !== true && sides.flat().length === nodes.length;
  const isEndless = ({ verb }: (typeof lasting)[number]): boolean =>
    ['delay', 'lose', 'burst', 'corrupt', 'duplicate', 'reorder', 'slow'].includes(verb);
  const hasBrokenTimers = nodes.some(({ drift }) => Math.abs(drift) > maxDriftPpm);
  if (loss > maxLoss || hasBrokenTimers || lasting.some(isEndless) || !partitions.every(isClean)) return undefined;
  return {
    lastFaultUs: Math.max(
      0,
      ...links.map((link) => lastsOf(link) ?? 0),
      ...entries.map((entry) => entry.at + (lastsOf(entry) ?? 0)),
    ),
    paused: new Set(lasting.flatMap((fault) => (fault.verb === 'pause' ? [fault.node] : []))),
    areConnected: (a: string, b: string): boolean =>
      partitions.every(({ sides }) => sides.some((side) => side.includes(a) && side.includes(b))),
  };
}

const slowestDelayOf = ({ delay, links = [] }: Scenario): number =>
  Math.max(maxDelayOf(delay), ...links.map((link) => (link.verb === 'delay' ? maxDelayOf(link.delay) : 0)));

/** A minute, and several times every wait that the settings cause. */
function limitOf(scenario: Scenario): number {
  const { election, cristian, berkeley, mutex = mutexDefaults } = configOf(scenario, 'member');
  const n = scenario.nodes.length;
  const { detector, listen = 0, answerWithin = 0, coordinatorWithin = 0, lease = 0 } = election ?? {};
  const waits = [
    (detector?.every ?? 0) * (12 + (detector?.missed ?? 0)),
    listen + coordinatorWithin + lease + 8 * n * answerWithin,
    mutex.lease + n * (mutex.workload.longest + mutex.idlePause),
    ...[cristian, berkeley].map(({ settle, period }) => settle + 2 * period),
    ...scenario.timeline.map((entry) => (entry.verb === 'switch' ? 2 * (entry.choice.period ?? 0) : 0)),
    10 * n * slowestDelayOf(scenario),
  ];
  return 60 * second + 4 * waits.reduce((sum, wait) => sum + Math.max(0, wait), 0);
}

/** Returns a function that finds the goals that a group misses. `key` stays the same while one problem lasts. */
function goalsOf(scenario: Scenario) {
  const config = configOf(scenario, 'member');
  const memberCount = scenario.nodes.filter(({ role }) => role === 'member').length;
  const configuredPeriod = Math.max(config.cristian.period, config.berkeley.period);
  const delay = slowestDelayOf(scenario);

  function findApartClock(group: readonly NodeView[], leader: NodeView, at: TrueTime): string | undefined {
    const reference = leader.clock;
    if (leader.switched?.sync === 'off') return undefined;
    const period = leader.switched?.period ?? configuredPeriod;
    if (reference === undefined || group.some(({ clockFaults }) => clockFaults.size > 0)) return undefined;
    // A correction counts as made if it is being slewed at a useful rate.
    const target = (clock: EventOf<'clock.line'>): number => {
      const slewPpm = Math.abs(pendingAt(clock, at) - pendingAt(clock, (at + second) as TrueTime));
      return errorAt(clock, at) + (slewPpm >= 100 ? pendingAt(clock, at) : 0);
    };
    for (const { name, role, clock } of group) {
      if (role === 'ledger' || clock === undefined) continue;
      const apart = Math.min(
        Math.abs(errorAt(clock, at) - errorAt(reference, at)),
        Math.abs(target(clock) - target(reference)),
      );
      // With large drifts, the mean that the leader follows can be 2 rho from its own clock.
      const groupPpm = config.drifts === 'large' ? 2 * config.berkeley.rho : 1_000;
      const driftPpm = Math.abs(clock.driftPpm - reference.driftPpm) + groupPpm;
      if (apart > 5_000 + 2 * delay + (driftPpm * period) / 1e6)
        return `the clock of ${name} is ${Math.round(apart / 1_000)} ms from that of ${leader.name}`;
    }
    return undefined;
  }

  return (group: readonly NodeView[], at: TrueTime) => {
    const members = group.filter(({ role }) => role === 'member');
    const [first] = members;
    if (first === undefined) return [];
    const miss = (goal: Goal, description: string, key = `${goal} ${first.id}`) => [{ goal, description, key }];
    const list = (describe: (node: NodeView) => unknown): string =>
      members.map((node) => `${node.name}: ${describe(node)}`).join(', ');
    const setupOf = ({ switched: s }: NodeView): string =>
      s === undefined
        ? 'as configured'
        : [s.number, s.election, s.mode, s.clock, s.discipline, s.mutex, s.period, s.sync].join(' ');
    const termOf = ({ follows }: NodeView): string => (follows ? `${follows.leader}, ${follows.term.number}` : 'none');
    if (new Set(members.map(setupOf)).size > 1) return miss('algorithms', `the algorithms differ (${list(setupOf)})`);

    const isOneTerm = new Set(members.map(termOf)).size === 1;
    const leader = members.find(({ id }) => isOneTerm && id === first.follows?.leader);
    if (leader === undefined) {
      // Nobody replaces a leader if elections are manual, or if safe mode has no majority.
      const needsMajority = (first.switched?.mode ?? config.election?.mode) === 'safe';
      const isPromised = config.election?.begins === 'auto' && (!needsMajority || 2 * members.length > memberCount);
      return isPromised ? miss('leader', `there is no common leader (${list(termOf)})`) : [];
    }
    const apart = findApartClock(group, leader, at);
    return [
      ...(apart === undefined ? [] : miss('clocks', apart)),
      ...members.flatMap(({ name, waitsSince }) =>
        waitsSince === undefined ? [] : miss('lock', `${name} waits for the lock`, `lock ${name} ${waitsSince}`),
      ),
    ];
  };
}
