/**
 * Passes each event of a history to the `Faults`, then to one or more checkers, and then to the `Cluster`. The checkers
 * share the first and the last, and give the same verdicts as they do alone.
 */
import type { DetectorConfig } from '../algorithms/failure-detector/heartbeat.ts';
import type { NodeId } from '../core/protocol.ts';
import type { TrueTime } from '../core/time.ts';
import type { HistoryEvent } from '../runtime/history.ts';
import { Cluster } from './cluster.ts';
import { type FaultPlan, Faults } from './faults.ts';
import { callAll, type EventKind, type Handler, type Route, RouteCache, routeTo } from './invariant-checker.ts';
import type { Observer } from './observer/observer.ts';

interface Subscriber {
  readonly observer: Observer;
  /** The result is cached until `reroute` is called. */
  readonly route: Route;
  /** Called for an event that can change which algorithms the cluster runs, before any handler receives it. */
  readonly beforeSetup?: (event: HistoryEvent) => void;
  /** Called after the cluster has received the event. */
  readonly afterSetup?: (event: HistoryEvent) => void;
}

export class Dispatcher {
  readonly cluster = new Cluster();
  readonly faults: Faults;
  readonly #subscribers: Subscriber[] = [];
  #routes: RouteCache;
  #now = 0 as TrueTime;

  constructor(plan?: FaultPlan, detector?: DetectorConfig) {
    this.faults = new Faults(this.cluster, plan, detector);
    this.#routes = this.#createRoutes();
  }

  /** The time of the latest event. */
  get now(): TrueTime {
    return this.#now;
  }

  subscribe(subscriber: Subscriber): void {
    this.#subscribers.push(subscriber);
    this.reroute();
  }

  /** A subscriber calls this when it has replaced handlers. */
  reroute(): void {
    this.#routes = this.#createRoutes();
  }

  observe(event: HistoryEvent): void {
    const { kind } = event;
    // Most events are sends and receipts. Each has its own line, because a field is read much faster where all objects
    // have the same shape.
    if (kind === 'message.sent') this.#dispatch(event, kind, event.node, event.incarnation, event.trueUs);
    else if (kind === 'message.received') this.#dispatch(event, kind, event.node, event.incarnation, event.trueUs);
    else this.#dispatchOther(event, kind);
  }

  #dispatchOther(event: HistoryEvent, kind: EventKind): void {
    const { cluster } = this;
    cluster.prepare(event);
    // A switch is lost when all nodes that know it stop.
    const isSetup = kind === 'node.switched' || kind === 'node.opened' || cluster.next.up !== cluster.up;
    if (isSetup) for (const { beforeSetup } of this.#subscribers) beforeSetup?.(event);
    this.#dispatch(event, kind, event.node, event.incarnation, event.trueUs);
    cluster.advance();
    if (isSetup) for (const { afterSetup } of this.#subscribers) afterSetup?.(event);
  }

  #dispatch(event: HistoryEvent, kind: EventKind, node: NodeId, incarnation: number, at: TrueTime): void {
    this.#now = at;
    if (incarnation < (this.cluster.newest[node] ?? 0))
      for (const { observer } of this.#subscribers) observer.handleEarlierIncarnation(event);
    callAll(this.#routes.handlersOf(event, kind), event, node, at);
  }

  #createRoutes(): RouteCache {
    const last = [...this.#subscribers.map(({ observer }) => observer.calm.on), ...this.cluster.handlers];
    const routes = [routeTo([this.faults.on]), ...this.#subscribers.map(({ route }) => route), routeTo(last)];
    return new RouteCache((kind, messageKind) =>
      ([] as Handler[]).concat(...routes.map((route) => route(kind, messageKind))),
    );
  }
}
