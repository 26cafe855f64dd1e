/** The notes that the old console would have written if it had run: that a node has crashed, is silent or is back. */

import { isSilent, type NodeState } from '../../core/node-state.ts';
import type { NodeId } from '../../core/protocol.ts';
import type { TrueTime } from '../../core/time.ts';
import { clusterStateOf, type Process } from '../../runtime/cluster-state.ts';
import type { HistoryEvent, Note } from '../../runtime/history.ts';
import { type CommandNote, toRecord } from '../facts/records.ts';
import { signOfLifeIn } from '../nodes/event-merger.ts';
import type { NodeRecord } from '../nodes/node-record.ts';
import type { StoredRun } from './stored-run.ts';

export class MissedNotes {
  /** The stored processes of which the new console has not yet learnt whether they exist. */
  readonly #awaited: Map<NodeId, Process>;
  readonly #run: StoredRun;
  /** The nodes whose address or port has said that no process exists. */
  readonly #gone = new Set<NodeId>();
  /** The nodes whose crash the monitor will note by itself. */
  readonly #restored = new Set<NodeId>();

  constructor(run: StoredRun) {
    this.#awaited = new Map(clusterStateOf(run.outline.entries).processes);
    this.#run = run;
  }

  /** A record that has never had a connection counts as gone too, so that alone proves nothing. */
  isAbsent({ id, gone }: NodeRecord): boolean {
    return gone && this.#gone.has(id);
  }

  wasDown(node: NodeId): boolean {
    return this.#awaited.get(node)?.state === 'down';
  }

  /** The monitor would take a node of which it has never heard for one that is starting, and then for one that is down. */
  restoreSilence(node: NodeRecord): void {
    const { state, incarnation, sinceUs } = this.#awaited.get(node.id) ?? {};
    if (!isSilent(state) || node.incarnation !== undefined) return;
    Object.assign(node, { state, incarnation, stateSinceUs: sinceUs, gone: false, expectedUntilUs: 0 });
    this.#restored.add(node.id);
  }

  recordGone(node: NodeId): void {
    this.#gone.add(node);
  }

  /** No result will come for the old console's last commands, so they must not be taken for the cause of a later event. */
  failUnanswered(): readonly HistoryEvent[] {
    const unanswered = new Map<number | undefined, CommandNote>();
    for (const entry of this.#run.outline.entries.map(toRecord)) {
      if (entry.kind === 'command.given' && entry.number !== undefined) unanswered.set(entry.number, entry);
      else if (entry.kind === 'command.result') unanswered.delete(entry.number);
    }
    return [...unanswered.values()].map(({ node, incarnation, verb, args, number }) =>
      noteOf('command.result', { node, incarnation }, this.#run.progress.untilUs, { verb, args, number, ok: false }),
    );
  }

  /** Returns the notes that are known by now. `events` are those that the nodes have sent of the time between the consoles. */
  take(nodes: readonly NodeRecord[], events: readonly HistoryEvent[] = []): readonly HistoryEvent[] {
    return nodes.flatMap((node) => {
      const stored = this.#awaited.get(node.id);
      const state = stored && this.#findState(node, stored);
      if (stored === undefined || state === undefined) return [];
      const process = { node: node.id, incarnation: stored.incarnation };
      const sinceUs = state === 'running' ? returnUsOf(node, stored) : this.#lastSignUs(node.id, stored, events);
      if (state === 'unreachable') this.#awaited.set(node.id, { ...stored, state, sinceUs: sinceUs as TrueTime });
      else this.#awaited.delete(node.id);
      if (state === stored.state || (state === 'down' && this.#restored.has(node.id))) return [];
      if (state === 'running') return noteOf('node.heard', process, sinceUs);
      return noteOf('node.silent', process, sinceUs, isSilent(state) ? { state } : {});
    });
  }

  /** Returns `undefined` if nothing new is known of the stored process. The checks wait for every node but a device. */
  #findState(node: NodeRecord, stored: Process): NodeState | undefined {
    const { role, incarnation = stored.incarnation, state } = node;
    if (incarnation !== stored.incarnation || this.isAbsent(node)) return 'down';
    if (node.incarnation !== undefined) return state === 'running' ? state : undefined;
    const isOverdue = role !== 'device' || state !== 'starting';
    return stored.state === 'running' && isOverdue ? 'unreachable' : undefined;
  }

  /** A crash counts from the last sign of life: the node's last report, or the last that a peer has heard of it. */
  #lastSignUs(node: NodeId, { incarnation, sinceUs }: Process, events: readonly HistoryEvent[]): number {
    const isOfNextProcess = (event: HistoryEvent): boolean =>
      (event.node === node && event.incarnation !== incarnation) ||
      (event.kind === 'heartbeat.trusted' && event.peer === node && event.start > incarnation);
    const nextUs = events.find(isOfNextProcess)?.trueUs ?? Number.POSITIVE_INFINITY;
    let lastUs = Math.max(sinceUs, this.#run.progress.reports.find((report) => report.node === node)?.atUs ?? 0);
    for (const event of events) {
      if (event.trueUs >= nextUs) break;
      const sign =
        event.kind === 'heartbeat.suspected'
          ? { node: event.peer, atUs: event.trueUs - event.silent }
          : signOfLifeIn(event);
      if (event.node === node) lastUs = Math.max(lastUs, event.trueUs);
      else if (sign?.node === node) lastUs = Math.max(lastUs, Math.round(sign.atUs));
    }
    return lastUs;
  }
}

const returnUsOf = ({ resumedUs, stateSinceUs }: NodeRecord, stored: Process): number =>
  isSilent(stored.state) && resumedUs > stored.sinceUs ? resumedUs : stateSinceUs;

function noteOf(
  kind: Note,
  process: Pick<CommandNote, 'node' | 'incarnation'>,
  trueUs: number,
  fields = {},
): HistoryEvent {
  const times = { trueUs, clockUs: null, lamport: 0, vector: {}, hybrid: { l: trueUs, c: 0 } };
  return { seq: 0, ...process, ...times, kind, ...fields } as unknown as HistoryEvent;
}
