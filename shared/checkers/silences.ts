/** Tells the checkers about nodes that do not report. Only a console's history has such periods. */

import { isSilent, type NodeState } from '../core/node-state.ts';
import type { NodeId } from '../core/protocol.ts';
import { clause } from '../core/text/clause.ts';
import type { TrueTime } from '../core/time.ts';
import type { EventOf, HistoryEvent } from '../runtime/history.ts';
import { forever } from './broken-assumptions.ts';
import { isDeferrable } from './deferrable.ts';
import type { Observer } from './observer.ts';

/** A node holds a deferrable event back for less than this. */
const maxDeferralUs = 200_000;

/** A console gives a late event the time of its delivery, because the checkers need their events in order. */
export interface MaybeLate {
  /** The event's own time, if it was delivered later. */
  readonly happenedUs?: TrueTime;
}

export class Silences {
  readonly #observers: readonly Observer[];
  readonly #forgetClock: (node: NodeId) => void;
  /** For each node that is not running: its state, and the time of its last sign of life. */
  readonly #absent = new Map<NodeId, { readonly state: NodeState; lastUs: TrueTime }>();
  /** No other node depends on a device, so its silence explains nothing. */
  readonly #devices = new Set<NodeId>();

  constructor(observers: readonly Observer[], forgetClock: (node: NodeId) => void) {
    this.#observers = observers;
    this.#forgetClock = forgetClock;
  }

  /** A silent node keeps its leadership and its critical section, but its clock is unknown. */
  setState(node: NodeId, state: NodeState, since: TrueTime): void {
    if (isSilent(this.#absent.get(node)?.state))
      for (const { brokenAssumptions } of this.#observers) brokenAssumptions.end('no-long-pause', [node], since);
    this.#absent.delete(node);
    if (isSilent(state)) this.#forgetClock(node);
    if (state === 'running' || this.#devices.has(node)) return;
    this.#absent.set(node, { state, lastUs: since });
    if (!isSilent(state)) return;
    for (const observer of this.#observers)
      observer.recordExternal(
        'no-long-pause',
        [node],
        clause`${observer.cluster.name(node)} was ${state}, and did not react to any message`,
        since,
        forever,
      );
  }

  observe(event: HistoryEvent): void {
    const { node, trueUs } = event;
    const absence = this.#absent.get(node);
    if (absence !== undefined) absence.lastUs = trueUs;
    if (event.kind === 'node.started') {
      if (event.role === 'device') this.#devices.add(node);
      this.setState(node, 'running', trueUs);
    } else if (event.kind === 'node.stopped') this.setState(node, 'down', trueUs);
    else if (event.kind === 'message.received') this.#checkSender(event);
  }

  /** A message from a node that counts as down or silent shows that events of that node are missing. */
  #checkSender(event: EventOf<'message.received'> & MaybeLate): void {
    const { from, trueUs, delayUs, happenedUs = trueUs } = event;
    const lastUs = this.#absent.get(from)?.lastUs;
    if (lastUs === undefined) return;
    if (happenedUs - Math.max(0, delayUs) <= lastUs + (isDeferrable(event, undefined) ? maxDeferralUs : 0)) return;
    for (const observer of this.#observers) {
      const why = clause`${observer.cluster.name(from)} sent messages that it did not report to the console`;
      observer.recordExternal('awake-observer', [from], why, lastUs, trueUs);
    }
  }
}
