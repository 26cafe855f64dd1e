/** The rare events. Every page has the same incidents of the last ten minutes, whenever it was opened. */
import { notedState } from '../../../../shared/core/node-state.ts';
import type { NumberedTransition } from '../../../../shared/monitor/frames/highlights.ts';
import { LargeCorrections } from '../../../../shared/monitor/frames/large-corrections.ts';
import type { ConsoleEvent, ConsoleEventOf } from '../../../../shared/monitor/frames/live-frames.ts';
import { isIncident, isReaction, retentionUs } from '../../../../shared/monitor/frames/rare-events.ts';
import { Restarts } from '../../../../shared/monitor/frames/restarts.ts';
import type { StoredEntry } from './log.ts';
import { Series } from './series.ts';

const blockSize = 200;
const maxItems = 5_000;
const maxCorrectionEvents = 1_000;

const electionKinds: ReadonlySet<ConsoleEvent['kind']> = new Set(['election.started', 'election.stepped-down']);

/** A restarted member accepts another node as its leader, before it has started any election. */
export type Rejoin = ConsoleEventOf<'election.elected'>;

/** Whether a note of the console only repeats the stop or the start that the node has recorded itself. */
export function isImplied(note: ConsoleEvent, events: readonly ConsoleEvent[]): boolean {
  const isRecorded = (kind: string, untilUs = Number.POSITIVE_INFINITY): boolean =>
    events.some(
      (e) => e.kind === kind && e.node === note.node && e.incarnation === note.incarnation && e.trueUs <= untilUs,
    );
  const state = notedState(note);
  if (state === 'running') return isRecorded('node.started') && !isRecorded('node.silent', note.trueUs);
  return state === 'down' && isRecorded('node.stopped');
}

export class RareEvents {
  /** The faults, elections and large corrections, with which History opens. */
  readonly main = new Series<ConsoleEvent>(({ trueUs }) => trueUs, blockSize);
  readonly corrections = new LargeCorrections(maxCorrectionEvents);
  rejoins: readonly Rejoin[] = [];
  readonly #restarts = new Restarts();
  readonly #incidents = new Series<ConsoleEvent>(({ trueUs }) => trueUs, blockSize);
  readonly #transitions = new Series<NumberedTransition>(({ atUs }) => atUs, blockSize);
  readonly #notable = new Series<StoredEntry>(({ atUs }) => atUs, blockSize);

  /** `entry` is the event's line in the log. Every process has a start, so the line about its state is enough. */
  addEvent(event: ConsoleEvent, entry: StoredEntry | undefined): void {
    const isLargeCorrection = this.corrections.add(event);
    const isRejoin = this.#restarts.add(event) && event.kind === 'election.elected' && event.leader !== event.node;
    if (isRejoin) this.rejoins = [...this.rejoins.slice(1 - maxItems), event];
    if (isLargeCorrection || isRejoin || isIncident(event) || electionKinds.has(event.kind)) {
      this.main.insert(event);
      this.main.prune(0, maxItems);
    }
    if (isIncident(event)) {
      this.#incidents.insert(event);
      this.#incidents.prune(event.trueUs - retentionUs, maxItems);
    } else if (!isReaction(event)) return;
    if (entry !== undefined && !entry.routine && event.kind !== 'node.started') this.#addNotable(entry);
  }

  /** A new leader has its own event, whose time is exact. */
  addTransition(transition: NumberedTransition, entry: StoredEntry): void {
    this.#transitions.insert(transition);
    this.#transitions.prune(transition.atUs - retentionUs, maxItems);
    if (transition.kind !== 'new-leader') this.#addNotable(entry);
  }

  /** Whether the console expected the node to start. No event says so. */
  isStarting(name: string, atUs: number): boolean {
    const changes = this.#transitions.between(atUs - retentionUs, atUs).filter((one) => one.kind === 'node-state');
    return changes.findLast((change) => change.name === name)?.state === 'starting';
  }

  /** Returns the starts, stops, pauses, faults, switches and new leaders up to `atUs`, oldest first. */
  incidentsAt(atUs: number): readonly ConsoleEvent[] {
    return this.#incidents.between(atUs - retentionUs, atUs);
  }

  /** Returns the last notable lines of the log at `atUs`, newest first. */
  notableAt(atUs: number, count: number): readonly StoredEntry[] {
    const end = this.#notable.countUpTo(atUs);
    return this.#notable.slice(Math.max(end - count, this.#notable.countUpTo(atUs - retentionUs)), end).toReversed();
  }

  clear(): void {
    this.main.clear();
    this.corrections.clear();
    this.rejoins = [];
    this.#restarts.clear();
    this.#incidents.clear();
    this.#transitions.clear();
    this.#notable.clear();
  }

  #addNotable(entry: StoredEntry): void {
    this.#notable.insert(entry);
    this.#notable.prune(entry.atUs - retentionUs, maxItems);
  }
}
