/** Tells the checkers about nodes that do not report. Only a console's history has such periods. */

import { isSilent, type NodeState } from '../core/node-state.ts';
import type { NodeId } from '../core/protocol.ts';
import { clause } from '../core/text/clause.ts';
import type { TrueTime } from '../core/time.ts';
import { type ClusterState, nextClusterState, stateOf } from '../runtime/cluster-state.ts';
import type { EventOf, HistoryEvent } from '../runtime/history.ts';
import { forever } from './broken-assumptions.ts';
import type { Cluster } from './cluster.ts';
import { isDeferrable } from './deferrable.ts';
import type { Observer } from './observer/observer.ts';

/** A node holds a deferrable event back for less than this. */
const maxDeferralUs = 200_000;

/** A console gives a late event the time of its delivery, because the checkers need their events in order. */
export interface MaybeLate {
  /** The event's own time, if it was delivered later. */
  readonly happenedUs?: TrueTime;
}

export class Silences {
  readonly #cluster: Cluster;
  readonly #observers: readonly Observer[];
  readonly #forgetClock: (node: NodeId) => void;
  /** The time of each node's last event, or of a later note on it. */
  readonly #lastUs = new Map<NodeId, TrueTime>();

  constructor(cluster: Cluster, observers: readonly Observer[], forgetClock: (node: NodeId) => void) {
    this.#cluster = cluster;
    this.#observers = observers;
    this.#forgetClock = forgetClock;
  }

  /** A silent node keeps its leadership and its critical section, but its clock is unknown. */
  setState(node: NodeId, state: NodeState, since: TrueTime): void {
    const cluster = this.#cluster;
    const incarnation = cluster.up.get(node);
    // For the checkers, only a stop ends a process.
    if (incarnation === undefined || state === 'down') return;
    this.#endSilence(node, since);
    cluster.take({ kind: isSilent(state) ? 'node.silent' : 'node.heard', node, incarnation, trueUs: since, state });
    if (!isSilent(state)) return;
    this.#lastUs.set(node, since);
    this.#forgetClock(node);
    if (isDevice(cluster.state, node)) return;
    const why = clause`${cluster.name(node)} was ${state}, and did not react to any message`;
    for (const observer of this.#observers) observer.recordExternal('no-long-pause', [node], why, since, forever);
  }

  /** Takes each event before the checkers do. */
  observe(event: HistoryEvent): void {
    const { node, trueUs } = event;
    const { state } = this.#cluster;
    this.#lastUs.set(node, trueUs);
    if (event.kind === 'message.received') this.#checkSender(event);
    else if (isSilent(stateOf(state, node)) && !isSilent(stateOf(nextClusterState(state, event), node)))
      this.#endSilence(node, trueUs);
  }

  #endSilence(node: NodeId, at: TrueTime): void {
    const { state } = this.#cluster;
    if (!isSilent(stateOf(state, node)) || isDevice(state, node)) return;
    for (const { brokenAssumptions } of this.#observers) brokenAssumptions.end('no-long-pause', [node], at);
  }

  /** A message from a node that counts as down or silent shows that events of that node are missing. */
  #checkSender(event: EventOf<'message.received'> & MaybeLate): void {
    const { from, trueUs, delayUs, happenedUs = trueUs } = event;
    const { state } = this.#cluster;
    const lastUs = this.#lastUs.get(from);
    if (lastUs === undefined || stateOf(state, from) === 'running' || isDevice(state, from)) return;
    if (happenedUs - Math.max(0, delayUs) <= lastUs + (isDeferrable(event, undefined) ? maxDeferralUs : 0)) return;
    for (const observer of this.#observers) {
      const why = clause`${observer.cluster.name(from)} sent messages that it did not report to the console`;
      observer.recordExternal('awake-observer', [from], why, lastUs, trueUs);
    }
  }
}

/** No other node depends on a device, so its silence explains nothing. */
const isDevice = ({ processes }: ClusterState, node: NodeId): boolean => processes.get(node)?.start?.role === 'device';
