/**
 * The outline of a history is its rare entries: commands, starts, crashes, faults, switches and leaders. It is stored
 * with the journal, because a node that has crashed cannot tell the next console what it did.
 */

import type { NodeId } from '../../core/protocol.ts';
import { type HistoryEvent, isNote } from '../../runtime/history.ts';

const outlineKinds: ReadonlySet<string> = new Set<HistoryEvent['kind']>([
  'node.started',
  'node.stopped',
  'node.switched',
  'node.opened',
  'node.lies',
  'link.shaped',
  'clock.fault',
  'heartbeat.trusted',
  'heartbeat.suspected',
  'heartbeat.stalled',
  'election.elected',
  'election.stepped-down',
]);

export const isInOutline = ({ kind }: HistoryEvent): boolean => outlineKinds.has(kind) || isNote(kind);

/** The last hundred faults of the default cluster have about this many entries. */
const maxEntries = 2_000;
/** This many entries are dropped together. */
const surplus = 500;

/** A node's last event in a history. */
export interface Position {
  readonly node: NodeId;
  readonly incarnation: number;
  readonly seq: number;
}

export class Outline {
  #entries: HistoryEvent[] = [];
  readonly #positions = new Map<NodeId, Position>();

  /** In the order in which they were added. */
  get entries(): readonly HistoryEvent[] {
    return this.#entries;
  }

  get positions(): readonly Position[] {
    return [...this.#positions.values()].map(({ node, incarnation, seq }) => ({ node, incarnation, seq }));
  }

  /** Takes every entry of the history. */
  observe(event: HistoryEvent): void {
    if (!isNote(event.kind)) this.moveTo(event);
    if (isInOutline(event) && this.#entries.push(event) >= maxEntries + surplus) this.#dropOldest();
  }

  /** Returns the outline in its order, with the frequent ones of `events` in between. Those must be in order of time. */
  fillWith(events: readonly HistoryEvent[]): readonly HistoryEvent[] {
    const rest = events.filter((event) => !isInOutline(event)).reverse();
    const filled: HistoryEvent[] = [];
    for (const entry of this.#entries) {
      while (Number(rest.at(-1)?.trueUs) < entry.trueUs) filled.push(rest.pop() as HistoryEvent);
      filled.push(entry);
    }
    return filled.concat(rest.reverse());
  }

  moveTo(position: Position): void {
    const last = this.#positions.get(position.node);
    if (last?.incarnation !== position.incarnation || last.seq < position.seq)
      this.#positions.set(position.node, position);
  }

  /** Each node's last entry of each kind stays, because it may still give the node's state. */
  #dropOldest(): void {
    const keyOf = ({ node, kind }: HistoryEvent): string => `${node} ${kind}`;
    const last = new Set(new Map(this.#entries.map((entry) => [keyOf(entry), entry])).values());
    this.#entries = this.#entries.filter((entry, i) => i >= surplus || last.has(entry));
  }
}
