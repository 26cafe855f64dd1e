/**
 * Writes a monitor's journal, and continues a stored run if the cluster is still the same.
 *
 * It is the same cluster if one of its processes still runs: a node reports an incarnation that the stored run has. If
 * none has done so when the checks begin, the run is a new one.
 *
 * To continue, the new writer first gets the stored outline, so that it knows which nodes are down and which faults are
 * active. Then it gets what the nodes have kept of the time between the consoles. `Splice` adds its news to the stored
 * journal.
 */

import type { RecentElection } from '../../checkers/election/tracker.ts';
import type { Verdict } from '../../checkers/verdict.ts';
import type { NodeId } from '../../core/protocol.ts';
import { type HistoryEvent, isNote } from '../../runtime/history.ts';
import type { Journal } from '../facts/journal.ts';
import type { SetupView } from '../facts/records.ts';
import { isInOutline, Outline, type Position } from '../journal/outline.ts';
import type { JournalWriter } from '../journal/writer.ts';
import type { NodeRecord } from '../nodes/node-record.ts';
import { type ElectionSettings, MissedElections } from './missed-elections.ts';
import { MissedNotes } from './missed-notes.ts';
import { lastIdOf, Splice } from './splice.ts';
import type { Progress, StoredRun } from './stored-run.ts';

export interface KeptRuns {
  /** The id that the run gets if it is a new one. */
  readonly newId: string;
  /** The last run of this cluster's configuration. */
  readonly last: StoredRun | undefined;
}

/** What the checks have reached. */
export interface Checked {
  /** `undefined` while they wait for a node. */
  readonly beganUs: number | undefined;
  readonly untilUs: number;
  readonly setup: SetupView | null;
  readonly elections: readonly RecentElection[];
}

const maxGaps = 100;
/** The nodes send fewer events than this when they connect. */
const maxHeld = 60_000;

const byTime = (a: HistoryEvent, b: HistoryEvent): number => a.trueUs - b.trueUs;

export class RunKeeper {
  readonly #nodes: readonly NodeRecord[];
  readonly #writer: JournalWriter;
  readonly #settings: ElectionSettings;
  readonly #newId: string | undefined;
  /** The stored run, as long as it may be this one. */
  #stored: { readonly run: StoredRun; readonly notes: MissedNotes } | undefined;
  #isContinued = false;
  /** Where the continued run ended. */
  #ends: readonly Position[] = [];
  #joined: { readonly splice: Splice; readonly elections: MissedElections } | undefined;
  /** The events that come before the checks begin; `undefined` afterwards. */
  #held: HistoryEvent[] | undefined = [];
  #outline = new Outline();
  #progress: Progress | undefined;

  constructor(nodes: readonly NodeRecord[], writer: JournalWriter, settings: ElectionSettings, runs?: KeptRuns) {
    this.#nodes = nodes;
    this.#writer = writer;
    this.#settings = settings;
    this.#newId = runs?.newId;
    this.#stored = runs?.last && { run: runs.last, notes: new MissedNotes(runs.last) };
  }

  get journal(): Journal {
    return this.continued?.journal ?? this.#writer.journal;
  }

  get hasBegun(): boolean {
    return this.#held === undefined;
  }

  /** The stored run, if this console continues it. */
  get continued(): StoredRun | undefined {
    return this.#isContinued ? this.#stored?.run : undefined;
  }

  /** Returns what the next console needs, or `undefined` until the journal has begun. */
  toStored(violations: readonly Verdict[]): StoredRun | undefined {
    return this.#progress && { journal: this.journal, outline: this.#outline, progress: this.#progress, violations };
  }

  /** Call this when a node has reported its incarnation, at `nowUs`. */
  recordHello({ id, incarnation }: NodeRecord, nowUs: number): void {
    // The end of the node's last process must come before the events of its next one.
    if (this.hasBegun) this.#addMissedNotes();
    if (this.#stored === undefined || this.#isContinued) return;
    const { run, notes } = this.#stored;
    const { journal, outline, progress } = run;
    if (!outline.positions.some((one) => one.node === id && one.incarnation === incarnation)) return;
    this.#isContinued = true;
    this.#outline = outline;
    this.#ends = outline.positions;
    const gap = { fromUs: progress.untilUs, toUs: nowUs };
    journal.run &&= { ...journal.run, gaps: [...journal.run.gaps, gap].slice(-maxGaps) };
    for (const node of this.#nodes) if (notes.wasDown(node.id)) node.expectedUntilUs = 0;
  }

  /** A continued run need not wait for the checks, which wait for nodes that the run knows to be absent. */
  canContinue(): boolean {
    const notes = this.#isContinued ? this.#stored?.notes : undefined;
    if (notes === undefined) return false;
    const runs = ({ state }: NodeRecord): boolean => state === 'running';
    return this.hasBegun || (this.#nodes.some(runs) && this.#nodes.every((node) => runs(node) || notes.isAbsent(node)));
  }

  recordGone(node: NodeId): void {
    this.#stored?.notes.recordGone(node);
  }

  /** Takes the entries of the history, in order of true time once the checks have begun. */
  observe(event: HistoryEvent): void {
    if (this.#held !== undefined) {
      if (this.#held.push(event) > maxHeld) this.#held.splice(0, maxHeld / 2);
    } else if (!this.#isStored(event)) {
      this.#outline.observe(event);
      this.#write(event);
    } else if (!isInOutline(event)) this.#writer.observe(event);
  }

  /** No more entries up to `atUs` are expected. */
  advanceTo(atUs: number, checked: Checked): void {
    if (this.#held !== undefined) this.#begin(this.#held.sort(byTime), checked);
    this.#addMissedNotes();
    const { setup, elections, beganUs = Number.POSITIVE_INFINITY } = checked;
    this.#writer.assumeSetup(setup);
    this.#writer.advanceTo(atUs, this.#joined?.elections.take(atUs, elections, beganUs) ?? elections);
    this.#joined?.splice.update();
    const reports = this.#nodes.flatMap(({ id, watermark }) =>
      watermark === undefined
        ? ((this.#progress ?? this.continued?.progress)?.reports.find(({ node }) => node === id) ?? [])
        : { node: id, atUs: Math.min(watermark, atUs) },
    );
    const checkedUntilUs = Math.max(checked.untilUs, this.#joined?.elections.untilUs ?? 0);
    this.#progress = { untilUs: atUs, checkedUntilUs, setup: this.#writer.setup, reports };
  }

  #addMissedNotes(): void {
    const notes = this.#stored?.notes;
    if (notes === undefined) return;
    for (const note of notes.take(this.#nodes)) this.observe(note);
    for (const node of this.#nodes) notes.restoreSilence(node);
  }

  #isStored({ kind, node, incarnation, seq }: HistoryEvent): boolean {
    return this.#ends.some(
      (end) => end.node === node && end.incarnation === incarnation && seq <= end.seq && !isNote(kind),
    );
  }

  #write(event: HistoryEvent): void {
    this.#writer.observe(event);
    this.#joined?.elections.observe(event);
  }

  #begin(held: readonly HistoryEvent[], { beganUs = 0, setup }: Checked): void {
    this.#held = undefined;
    if (this.#stored !== undefined && this.#isContinued) {
      this.#continue(this.#stored.run, this.#stored.notes, held);
      return;
    }
    this.#stored = undefined;
    if (this.#newId !== undefined) this.#writer.journal.run = { id: this.#newId, gaps: [] };
    this.#writer.beginAt(beganUs);
    this.#writer.assumeSetup(setup);
    for (const event of held) this.observe(event);
  }

  #continue(run: StoredRun, notes: MissedNotes, held: readonly HistoryEvent[]): void {
    const { journal, outline, progress } = run;
    const writer = this.#writer;
    const old = held.filter((event) => this.#isStored(event));
    const missed = held.filter((event) => !this.#isStored(event));
    const sinceUs = Math.max(progress.untilUs + 1, completeFromUs(held));
    const nodes = outline.positions.map(({ node }) => node);
    writer.continueAt(sinceUs, nodes, lastIdOf(journal.episodes));
    writer.assumeSetup(progress.setup);
    const elections = new MissedElections(this.#nodes, this.#settings);
    for (const event of outline.fillWith(old)) {
      writer.observe(event);
      elections.observe(event);
    }
    writer.advanceTo(progress.untilUs, []);
    this.#joined = { splice: new Splice(writer.journal, run, sinceUs), elections };
    for (const note of notes.failUnanswered()) this.observe(note);
    for (const event of [...missed, ...notes.take(this.#nodes, missed.filter(isOwn))].sort(byTime)) this.observe(event);
  }
}

const isOwn = ({ kind }: HistoryEvent): boolean => !isNote(kind);

/** A node sends only its newest events. Returns the time from which every node has sent them all. */
function completeFromUs(events: readonly HistoryEvent[]): number {
  const firstEvents = new Map(
    events
      .filter(isOwn)
      .toReversed()
      .map((event) => [event.node, event]),
  );
  return Math.max(0, ...[...firstEvents.values()].map(({ seq, trueUs }) => (seq > 1 ? trueUs : 0)));
}
