/**
 * What was done to the cluster: its settings and links, the faults of its timeline, and the faults that its history
 * records.
 *
 * Both sources are needed. A live cluster has no timeline. A history records neither heartbeats nor retransmissions,
 * and it records a pause only when the pause has ended.
 */

import {
  type DetectorConfig,
  detectorDefaults,
  detectorTimeout,
  maxDetectorTimeout,
  startupWaitOf,
} from '../algorithms/failure-detector/heartbeat.ts';
import { mutexDefaults } from '../algorithms/locks/config.ts';
import type { Assumption } from '../core/assumptions.ts';
import { messageNameOf } from '../core/message-names.ts';
import type { NodeId } from '../core/protocol.ts';
import { amount, clause, nodeName, type Text } from '../core/text/clause.ts';
import { type Duration, later, longest, microseconds, none, sum, type TrueTime } from '../core/time.ts';
import { type Delay, maxDelayOf, worstDelayOf } from '../runtime/faults/delay.ts';
import { expandTimeline, type Interval, type PlannedEntry } from '../runtime/faults/intervals.ts';
import { linkFaultOfRecord } from '../runtime/faults/link-event.ts';
import { type LinkRule, maxReorderDelay } from '../runtime/faults/link-rules.ts';
import { isLasting, suspends } from '../runtime/faults/overlap.ts';
import {
  directionsOf,
  type FaultAction,
  isLinkFault,
  type LinkFault,
  mapFaultNodes,
  rulesOfFault,
} from '../runtime/faults/types.ts';
import type { EventOf, HistoryEvent } from '../runtime/history.ts';
import { type BrokenAssumption, forever, isInferredRestart } from './broken-assumptions.ts';
import type { Cluster } from './cluster.ts';
import type { EventHandlers } from './invariant-checker.ts';
import { faultRetention, lateShare, toleratedShare, toleratedTimerDrift } from './limits.ts';
import { describeInferredStart, PresumedCrashes } from './presumed-crashes.ts';
import { type ClusterSettings, findSettingsConflicts, type SettingsConflict } from './settings.ts';

/** What is known about a cluster's links and faults before its first event. */
export interface FaultPlan {
  readonly nodes: readonly { readonly id: NodeId; readonly name: string }[];
  readonly delay: Delay | null;
  readonly loss: number;
  readonly links?: readonly LinkFault<string>[] | undefined;
  readonly timeline?: readonly PlannedEntry[];
  /** When the timeline starts. */
  readonly from?: TrueTime;
  /** Whether nothing else can delay a message or a node. Only the simulator ensures that. */
  readonly isComplete?: boolean;
  /** Whether the members count as running before time zero. Their starts at that time then disturb nothing. */
  readonly isUnderWay?: boolean;
  readonly settings?: Omit<ClusterSettings, 'hasElect'>;
}

const noPlan: FaultPlan = { nodes: [], delay: null, loss: 0 };

export interface Period {
  readonly since: TrueTime;
  readonly at: TrueTime;
  /** See `Cause`. */
  readonly overBy?: TrueTime | undefined;
}

interface Span {
  readonly from: TrueTime;
  until: TrueTime;
  /** For a recorded fault: the key of the events that end it early. */
  readonly endedBy?: string;
  readonly proof: readonly HistoryEvent[];
}
type Fault = Span &
  (
    | { readonly rule: LinkRule }
    | { readonly node: NodeId; readonly assumption: Assumption; readonly description: Text }
  );

export class Faults {
  /** The longest delay of the configured links. Time limits allow for it. */
  readonly maxDelay: Duration;
  /** Within this time, every failure detector has noticed a start or a stop. */
  readonly detectionTime: Duration;
  /**
   * How long a member may wait for a further member, when the whole cluster starts and when it returns to a running one.
   * It suspects no silent member until `toConnect` after that. `undefined` if the members do not wait. Real nodes are
   * assumed to.
   */
  readonly waits: { readonly atStart: Duration; readonly atReturn: Duration; readonly toConnect: Duration } | undefined;
  readonly isComplete: boolean;
  readonly presumedCrashes = new PresumedCrashes();
  readonly #plan: FaultPlan;
  readonly #detector: DetectorConfig;
  readonly #cluster: Cluster;
  readonly #configured: readonly Fault[];
  #timeline: readonly PlannedEntry[] = [];
  #planned: readonly Fault[] = [];
  #recorded: readonly Fault[] = [];
  /** The nodes that have started and have not yet reported the drift of their clock. */
  readonly #starting = new Set<NodeId>();
  /** In ppm. A node's timers keep the drift with which its clock has started. */
  readonly #timerDrifts = new Map<NodeId, number>();
  #hasElect = false;
  /** The conflicts, and the state for which they were found. */
  #conflicts:
    | { readonly latestSwitch: unknown; readonly hasElect: boolean; readonly found: readonly SettingsConflict[] }
    | undefined;

  constructor(cluster: Cluster, plan: FaultPlan = noPlan, detector: DetectorConfig = detectorDefaults) {
    const { delay, loss, links = [], timeline = [], isComplete = false } = plan;
    this.#cluster = cluster;
    this.#plan = plan;
    this.#detector = detector;
    this.isComplete = isComplete;
    const configured: readonly LinkRule[] = [
      { does: 'lose', probability: loss },
      ...(delay === null ? [] : [{ does: 'delay', delay } as const]),
      ...links.flatMap((fault) => rulesOfFault(this.#withIds(fault), plan.from)),
    ];
    const delays = configured.flatMap((rule) =>
      rule.does === 'delay' && (rule.message ?? rule.nth) === undefined ? maxDelayOf(rule.delay) : [],
    );
    this.maxDelay = longest(none, ...delays);
    this.detectionTime = (maxDetectorTimeout(detector) + detector.every + 2 * this.maxDelay) as Duration;
    const { waitsForMembers, listen: toConnect = none } = plan.settings?.election ?? {};
    const mayWait = waitsForMembers === true || (plan !== noPlan && !isComplete);
    this.waits = mayWait
      ? { atStart: sum(startupWaitOf(detector), this.detectionTime), atReturn: this.detectionTime, toConnect }
      : undefined;
    this.#configured = configured.map((rule) => ({
      rule,
      from: 0 as TrueTime,
      until: rule.does === 'hold' ? rule.until : forever,
      proof: [],
    }));
    this.schedule(timeline);
  }

  /** Adds entries to the timeline. */
  schedule(entries: readonly PlannedEntry[]): void {
    this.#timeline = [...this.#timeline, ...entries].toSorted((a, b) => a.at - b.at);
    this.#planned = expandTimeline(this.#timeline).flatMap((one) =>
      this.#faultsOf(one as Interval<FaultAction<string>>),
    );
  }

  readonly on: EventHandlers = {
    'node.started': (event, node, at) => {
      // A start ends the node's link faults, and those that are still active are applied again. A start with `seq` 0 is
      // only inferred.
      if (event.seq !== 0) end(this.#recorded, `links of ${node}`, at);
      this.#starting.add(node);
      const stop = this.#cluster.state.processes.get(node)?.stop;
      this.presumedCrashes.noteStart(event, stop);
      this.#recorded = this.#recorded.map((one) => ('node' in one ? this.presumedCrashes.correct(one) : one));
      if (this.#cluster.newest[node] === undefined) return;
      // A restart has a new incarnation. The runs of an experiment that share a checker each start the same one.
      if (event.seq !== 0 && this.#cluster.up.get(node) === event.incarnation) return;
      const stoppedAt = stop?.trueUs ?? at;
      const downtime = at > stoppedAt ? clause` after it was down for ${amount(at - stoppedAt)}` : '';
      const description =
        event.seq === 0 ? describeInferredStart(event) : clause`${nodeName(event.name)} restarted${downtime}`;
      this.#recordOnNode(event, 'stable-membership', description);
    },
    'node.stopped': (event, node, at) => {
      end(this.#recorded, `timers of ${node}`, at);
      this.#recordOnNode(event, 'stable-membership', clause`${this.#cluster.name(node)} ${event.how}`);
    },
    'node.switched': (event, node) =>
      this.#recordOnNode(event, 'stable-leader', clause`${this.#cluster.name(node)} switched algorithms`),
    'election.started': () => {
      this.#hasElect = true;
    },
    'clock.line': (event, node) => {
      if (!this.#starting.delete(node)) return;
      this.#timerDrifts.set(node, event.driftPpm);
      if (Math.abs(event.driftPpm) <= toleratedTimerDrift) return;
      const description = clause`the timers of ${this.#cluster.name(node)} drift by ${event.driftPpm} ppm`;
      this.#recordOnNode(event, 'bounded-drift', description, { until: forever, endedBy: `timers of ${node}` });
    },
    'link.shaped': (event, node, from) => {
      const key = `links of ${node}`;
      const until = event.lasts === null ? forever : later(from, event.lasts);
      const span = { from, until, endedBy: key, proof: [event] };
      if (event.verb === 'heal') end(this.#recorded, key, from);
      else this.#record(linkFaultsOf(linkFaultOfRecord(event, node), span), from);
    },
  };

  /** The settings of the running algorithms that cannot work together. */
  get conflicts(): readonly SettingsConflict[] {
    const { settings } = this.#plan;
    if (settings === undefined) return [];
    const { latestSwitch } = this.#cluster;
    const hasElect = this.#hasElect;
    const known = this.#conflicts;
    if (known !== undefined && known.latestSwitch === latestSwitch && known.hasElect === hasElect) return known.found;
    const { clock = settings.clock, mutex: algorithm = settings.mutex?.algorithm } = latestSwitch ?? {};
    const election = settings.election && this.#cluster.electionConfig(settings.election);
    const mutex = algorithm && { ...mutexDefaults, ...settings.mutex, algorithm };
    const found = findSettingsConflicts({ ...settings, clock, election, mutex, hasElect });
    this.#conflicts = { latestSwitch, hasElect, found };
    return found;
  }

  /** Whether this start only marks the beginning of a run whose members were already running. */
  isBeginning({ trueUs }: EventOf<'node.started'>): boolean {
    return trueUs === 0 && this.#plan.isUnderWay === true;
  }

  /** Whether the node's persisted state can have been deleted by `at`. */
  mayHaveLostDisk(node: NodeId, at: TrueTime): boolean {
    const isWipe = (one: PlannedEntry): boolean => one.verb === 'wipe' && this.#idOf(one.node as string) === node;
    const from = this.#plan.from ?? 0;
    return !this.isComplete || this.#timeline.some((one) => from + one.at <= at && isWipe(one));
  }

  /** Whether the timeline calls an election during the period. A node may wait before it records the start. */
  callsElection({ since, at }: Period): boolean {
    const from = this.#plan.from ?? 0;
    return this.#timeline.some((one) => one.verb === 'elect' && from + one.at > since && from + one.at <= at);
  }

  /** A link that loses frames during the period, however few. Devices do not count. */
  findLoss(period: Period): BrokenAssumption | undefined {
    const nodes = this.#cluster.membersAndLedger;
    return this.#find(period, nodes, nodes, (one) => losesAmong(one, nodes));
  }

  /**
   * A fault among `nodes` during the period that the algorithms are not built to hide. Every fault counts that is not
   * known to be harmless. `isNeeded` selects the message kinds that matter.
   */
  findDisturbance(
    period: Period,
    nodes: readonly NodeId[],
    isNeeded: (kind: string) => boolean,
  ): BrokenAssumption | undefined {
    return this.#find(period, nodes, nodes, (one) => this.#disturbs(one, nodes, isNeeded));
  }

  /** All the faults from which `findDisturbance` chooses. */
  listDisturbances(
    period: Period,
    nodes: readonly NodeId[],
    isNeeded: (kind: string) => boolean,
  ): readonly BrokenAssumption[] {
    return this.#list(period, nodes, nodes, (one) => this.#disturbs(one, nodes, isNeeded));
  }

  /** The faults of nodes and links that can have broken this assumption by `at`. */
  listBehind(broken: BrokenAssumption, at: TrueTime): readonly BrokenAssumption[] {
    const { assumption, of, from, until } = broken;
    const period = { since: (from - this.detectionTime) as TrueTime, at: Math.min(at, until) as TrueTime };
    const [first, second] = of;
    if (first === undefined) return [];
    switch (assumption) {
      case 'no-long-pause':
        return [{ ...broken, fault: `${assumption} ${first}` }];
      case 'no-crash':
      case 'no-restart':
      case 'stable-membership':
        return this.#list(
          period,
          of,
          of,
          (one) => 'node' in one && one.node === first && one.assumption === 'stable-membership',
        );
      case 'accurate-detector':
      case 'all-permissions':
        return second === undefined
          ? []
          : this.#list(period, [second], [first], (one) => this.#silences(one, second, first));
      case 'no-loss':
        return this.#list(period, of, of, (one) => losesAmong(one, of));
      case 'bounded-delay':
      case 'one-coordinator':
        return this.listDisturbances(period, of, () => true);
      case 'stable-leader':
      case 'unexpired-lease':
        return this.listDisturbances(period, broken.dependsOn ?? this.#cluster.ids, () => true);
      default:
        return [];
    }
  }

  /** A fault or a delay during the period that can have kept the heartbeats of `sender` from `receiver`. */
  findSilenceCause(period: Period, sender: NodeId, receiver: NodeId): BrokenAssumption | undefined {
    return this.#find(period, [sender], [receiver], (one) => this.#silences(one, sender, receiver));
  }

  /** The same, for the silence that made a node suspect its peer. */
  findSuspicionCause({ node, peer, trueUs: at }: EventOf<'heartbeat.suspected'>): BrokenAssumption | undefined {
    const period = { since: (at - this.detectionTime) as TrueTime, at };
    const isRecent = (one: Fault): boolean => 'rule' in one || !this.isPauseOver(one, at);
    return (
      this.#find(period, [peer], [node], (one) => isRecent(one) && this.#silences(one, peer, node)) ??
      this.findSilenceCause(period, peer, node)
    );
  }

  /** The true time that a timer of `node` takes. Without a record of the node's start, its timers count as exact. */
  timerLengthOf(node: NodeId, after: Duration): Duration {
    return microseconds(after / (1 + (this.#timerDrifts.get(node) ?? 0) / 1e6));
  }

  /** Whether this is a pause that ended so long before `at` that the node has exchanged heartbeats since. */
  isPauseOver({ assumption, until }: Pick<BrokenAssumption, 'assumption' | 'until'>, at: TrueTime): boolean {
    return assumption === 'no-long-pause' && until + this.#detector.every + 2 * this.maxDelay < at;
  }

  /** Whether the timeline pauses or slows the node during the period. */
  pausesNode(node: NodeId, period: Period): boolean {
    return this.#planned.some((one) => 'node' in one && one.node === node && isDuring(one, period));
  }

  /** A partition during the period between one of `some` and one of `others`. */
  findCut(period: Period, some: readonly NodeId[], others: readonly NodeId[]): BrokenAssumption | undefined {
    const findFrom = (from: readonly NodeId[], to: readonly NodeId[]): BrokenAssumption | undefined =>
      this.#find(period, from, to, (one) => 'rule' in one && one.rule.does === 'cut' && !!linkOf(one.rule, from, to));
    return findFrom(some, others) ?? findFrom(others, some);
  }

  #disturbs(fault: Fault, nodes: readonly NodeId[], isNeeded: (kind: string) => boolean): boolean {
    if (!('rule' in fault)) return nodes.includes(fault.node);
    const { rule } = fault;
    return (
      !isHarmless(rule, this.maxDelay) &&
      (rule.message === undefined || isNeeded(rule.message)) &&
      linkOf(rule, nodes, nodes) !== undefined
    );
  }

  #silences(one: Fault, sender: NodeId, receiver: NodeId): boolean {
    return 'rule' in one
      ? this.#canSilence(one.rule) && linkOf(one.rule, [sender], [receiver]) !== undefined
      : one.assumption !== 'stable-leader' &&
          (one.node === sender || (one.node === receiver && one.assumption !== 'stable-membership'));
  }

  /** The faults that match. The usual delay and loss of the links are no faults. */
  #list(
    period: Period,
    senders: readonly NodeId[],
    receivers: readonly NodeId[],
    matches: (fault: Fault) => boolean,
  ): readonly BrokenAssumption[] {
    return [...this.#recorded, ...this.#planned, ...this.#configured]
      .filter((one) => isDuring(one, period) && !this.#isUsual(one) && matches(one))
      .map((one) => this.#describe(one, senders, receivers))
      .filter((one) => one.fault !== undefined && !isInferredRestart(one));
  }

  /**
   * Of the faults that match, the one that began last, and if possible one that is still active. A switch or a crash
   * that did not happen is the last resort.
   */
  #find(period: Period, senders: readonly NodeId[], receivers: readonly NodeId[], matches: (fault: Fault) => boolean) {
    const all: Fault[] = [];
    for (const faults of [this.#recorded, this.#planned, this.#configured])
      for (const fault of faults) if (isDuring(fault, period) && matches(fault)) all.push(fault);
    if (all.length === 0) return undefined;
    const real = all.filter(
      ({ proof }) => !proof.some((event) => event.kind === 'node.switched' || this.presumedCrashes.isDisproved(event)),
    );
    const active = real.filter((one) => one.until >= period.at && !this.#isUsual(one));
    const candidates = [active, real].find(({ length }) => length > 0) ?? all;
    const found = candidates.reduce((last, one) => (one.from > last.from ? one : last));
    const isOneOfSeveral = real.some((one) => !this.#isUsual(one) && !isSameKind(one, found));
    return { ...this.#describe(found, senders, receivers), isOneOfSeveral };
  }

  #isUsual(fault: Fault): boolean {
    return 'rule' in fault && this.#configured.includes(fault) && isHarmless(fault.rule, this.maxDelay);
  }

  /** The history shows when a node is down, and the faults of its clock. */
  #faultsOf({ action, from, until }: Interval<FaultAction<string>>): readonly Fault[] {
    const start = this.#plan.from ?? 0;
    const span = { from: (start + from) as TrueTime, until: (start + until) as TrueTime, proof: [] };
    if (isLinkFault<string>(action)) return linkFaultsOf(this.#withIds(action), span);
    const { verb, node: name } = action;
    if (!suspends(action) && !(verb === 'slow' && isLasting(action))) return [];
    const description = clause`${nodeName(name)} was ${verb === 'slow' ? 'slowed down' : 'paused'}`;
    return [{ ...span, node: this.#idOf(name), assumption: 'no-long-pause', description }];
  }

  #recordOnNode(event: HistoryEvent, assumption: Assumption, description: Text, span: Partial<Span> = {}): void {
    const { node, trueUs: at } = event;
    this.#record([{ from: at, until: at, proof: [event], node, assumption, description, ...span }], at);
  }

  #record(faults: readonly Fault[], at: TrueTime): void {
    this.#recorded = [...this.#recorded.filter(({ until }) => later(until, faultRetention) >= at), ...faults];
  }

  #idOf(name: string): NodeId {
    return this.#plan.nodes.find((node) => node.name === name)?.id as NodeId;
  }

  #withIds(fault: LinkFault<string>): LinkFault<NodeId> {
    return mapFaultNodes(fault, (name) => this.#idOf(name));
  }

  /** The default detector tolerates one missing heartbeat, which is all that a rule with `nth` can cause. */
  #canSilence(rule: LinkRule): boolean {
    const detector = this.#detector;
    if (
      (rule.message ?? 'heartbeat.beat') !== 'heartbeat.beat' ||
      (rule.nth !== undefined && detector.missed >= detectorDefaults.missed)
    )
      return false;
    const margin = Math.min(detectorTimeout(detector), maxDetectorTimeout(detector)) - detector.every;
    const isLate = (delay: number): boolean => delay > lateShare * margin;
    if (rule.does === 'delay') return isLate(worstDelayOf(rule.delay));
    if (rule.does === 'reorder') return isLate(maxReorderDelay + this.maxDelay);
    return rule.does === 'hold' || lossOf(rule) > 0;
  }

  #describe(fault: Fault, senders: readonly NodeId[], receivers: readonly NodeId[]): BrokenAssumption {
    const when = { from: fault.from, until: fault.until, proof: fault.proof, fault: keyOf(fault) };
    if (!('rule' in fault))
      return { ...when, assumption: fault.assumption, of: [fault.node], description: fault.description };
    const { rule } = fault;
    const of = (rule.from ?? rule.to) === undefined ? [] : (linkOf(rule, senders, receivers) ?? []);
    const link = of.length === 0 ? 'every link' : clause`the link from ${this.#cluster.formatNames(of, ' to ')}`;
    return {
      ...when,
      assumption: lossOf(rule) > 0 ? 'no-loss' : 'bounded-delay',
      of,
      description: clause`${link} ${describeEffect(rule)}`,
    };
  }
}

const isDuring = ({ from, until }: Span, { since, at, overBy = since }: Period): boolean =>
  from <= at && until >= Math.max(since, overBy);

const isSameKind = (a: Fault, b: Fault): boolean =>
  'rule' in a
    ? 'rule' in b && a.rule.does === b.rule.does
    : 'node' in b && a.node === b.node && a.assumption === b.assumption;

/** A stop and its restart have the same key, and so have all the links of a partition. A switch is no fault. */
function keyOf(fault: Fault): string | undefined {
  if ('rule' in fault) return String(describeEffect(fault.rule));
  return fault.assumption === 'stable-leader' ? undefined : `${fault.assumption} ${fault.node}`;
}

function end(faults: readonly Fault[], key: string, at: TrueTime): void {
  for (const fault of faults) if (fault.until > at && fault.endedBy === key) fault.until = at;
}

/** A broken connection loses the frames in flight, like a cut for an instant. */
function linkFaultsOf(fault: LinkFault<NodeId>, span: Span): readonly Fault[] {
  if (fault.verb === 'break')
    return directionsOf(fault.links).map((ends) => ({ ...span, until: span.from, rule: { ...ends, does: 'cut' } }));
  return rulesOfFault(fault, span.from).map((rule) => ({ ...span, rule }));
}

/** The first link from one of `senders` to one of `receivers` that the rule selects. */
function linkOf(
  { from, to }: LinkRule,
  senders: readonly NodeId[],
  receivers: readonly NodeId[],
): readonly NodeId[] | undefined {
  const ends = to === undefined ? receivers : receivers.filter((id) => to.includes(id));
  for (const sender of from === undefined ? senders : senders.filter((id) => from.includes(id))) {
    const receiver = ends.find((id) => id !== sender);
    if (receiver !== undefined) return [sender, receiver];
  }
  return undefined;
}

/** The share of the frames that the rule can drop in a row. */
function lossOf(rule: LinkRule): number {
  if (rule.does === 'lose' || rule.does === 'corrupt') return rule.probability;
  if (rule.does === 'cut' || rule.does === 'burst') return 1;
  return 0;
}

const losesAmong = (fault: Fault, nodes: readonly NodeId[]): boolean =>
  'rule' in fault && lossOf(fault.rule) > 0 && linkOf(fault.rule, nodes, nodes) !== undefined;

function isHarmless(rule: LinkRule, maxDelay: Duration): boolean {
  if (rule.does === 'delay') return maxDelayOf(rule.delay) <= maxDelay;
  if (rule.does === 'duplicate') return true;
  return 'probability' in rule && (rule.probability <= toleratedShare || rule.nth !== undefined);
}

function describeEffect(rule: LinkRule): Text {
  const frames = rule.message === undefined ? 'messages' : clause`${messageNameOf(rule.message)} messages`;
  switch (rule.does) {
    case 'cut':
      return 'was cut';
    case 'burst':
      return clause`loses bursts of ${frames}`;
    case 'hold':
      return clause`holds ${frames} back`;
    case 'delay':
      return clause`delays ${frames} by up to ${amount(maxDelayOf(rule.delay))}`;
    default:
      return clause`${rule.does}s ${Number((100 * rule.probability).toPrecision(3))} % of its ${frames}`;
  }
}
