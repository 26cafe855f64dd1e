/**
 * Cuts a history into the entries of a journal. The history may be that of a live cluster, of a simulation or of a
 * recording, and may have the console's notes. Its events must come in order of true time. One that is late is taken
 * when it comes.
 */

import type { RecentElection } from '../../checkers/election/tracker.ts';
import { notedState } from '../../core/node-state.ts';
import type { ConfiguredClocks } from '../../runtime/clock-limits.ts';
import { isLinkCommandName } from '../../runtime/faults/types.ts';
import { type HistoryEvent, isNote } from '../../runtime/history.ts';
import type { Journal } from '../facts/journal.ts';
import { type ConsoleEvent, toRecord } from '../facts/records.ts';
import type { SetupView } from '../frames/live-frames.ts';
import type { LockFacts, LockSettings } from '../lock/facts.ts';
import { ChangeExtractor } from './changes.ts';
import { CloseUpExtractor } from './close-ups.ts';
import { ContentionExtractor } from './contention.ts';
import { ConvergenceExtractor } from './convergences.ts';
import { CrashExtractor } from './crashes.ts';
import { ElectionExtractor } from './elections.ts';
import { LinkChangeExtractor } from './link-changes.ts';
import { LockRecorder } from './lock-recorder.ts';
import { isInOutline } from './outline.ts';
import { OverlapExtractor } from './overlaps.ts';
import { PartitionExtractor } from './partitions.ts';
import { type Extractor, type JournalNode, RecentPast } from './recent-past.ts';
import { SwitchExtractor } from './switches.ts';

/** The extractors see the time pass in steps of this length. They are the same however often the caller advances. */
const stepUs = 100_000;

export class JournalWriter {
  readonly lockFacts: LockFacts;
  readonly #past: RecentPast;
  readonly #convergences: ConvergenceExtractor;
  readonly #elections: ElectionExtractor;
  readonly #recorder: LockRecorder;
  readonly #changes: ChangeExtractor;
  readonly #links: LinkChangeExtractor;
  readonly #contention: ContentionExtractor;
  readonly #extractors: readonly Extractor[];
  #nextStepUs = 0;
  #isContinued = false;

  constructor(nodes: readonly JournalNode[], lock: LockSettings, clocks: ConfiguredClocks) {
    const past = new RecentPast(nodes, lock, clocks);
    const changes = new ChangeExtractor(past);
    const partitions = new PartitionExtractor(past);
    this.lockFacts = past.lock;
    this.#past = past;
    this.#changes = changes;
    this.#links = new LinkChangeExtractor(past, changes, (change, cuts) => partitions.recordCuts(change, cuts));
    this.#convergences = new ConvergenceExtractor(past);
    this.#elections = new ElectionExtractor(past);
    this.#recorder = new LockRecorder(past);
    this.#contention = new ContentionExtractor(past, this.#recorder);
    this.#extractors = [
      changes,
      this.#links,
      partitions,
      new SwitchExtractor(past, changes),
      this.#convergences,
      new CloseUpExtractor(past),
      this.#recorder,
      new CrashExtractor(past, this.#recorder),
      this.#contention,
      new OverlapExtractor(past, this.#recorder),
    ];
  }

  get journal(): Journal {
    return this.#past.journal;
  }

  /** The algorithms of the newest switch, or those with which the cluster started. */
  get setup(): SetupView | null {
    return this.#past.setup;
  }

  /** No event has the algorithms with which the cluster started. Call this as soon as they are known. */
  assumeSetup(setup: SetupView | null): void {
    this.#past.setup ??= setup;
  }

  /** For a history that is complete only from `atUs` on. Earlier events only give the state at that time. */
  beginAt(atUs: number): void {
    this.#past.sinceUs = atUs;
  }

  /**
   * For a history that is complete from `atUs` on, and has its outline before. `nodes` have run in that earlier time,
   * whose episodes have the numbers up to `lastEpisodeId`.
   */
  continueAt(atUs: number, nodes: readonly number[], lastEpisodeId: number): void {
    this.beginAt(atUs);
    this.#isContinued = true;
    this.#convergences.continueWith(nodes);
    for (let id = 0; id < lastEpisodeId; ) id = this.#past.nextEpisodeId();
  }

  observe(event: HistoryEvent): void {
    if (isNote(event.kind) && notedState(event) === undefined) {
      this.#recordCommand(toRecord(event));
      return;
    }
    this.#pass(event.trueUs - 1);
    this.#past.add(event);
    const isComplete = event.trueUs >= this.#past.sinceUs || (this.#isContinued && isInOutline(event));
    if (isComplete) for (const extractor of this.#extractors) extractor.observe?.(event);
    else this.#convergences.observe(event);
    this.lockFacts.advance(event);
  }

  /** Call this at least once a second of the history. `elections` are the recent ones of a checker that has its events. */
  advanceTo(atUs: number, elections: readonly RecentElection[]): void {
    this.#pass(atUs);
    for (const election of elections) this.#elections.record(election);
  }

  #recordCommand(note: ConsoleEvent): void {
    this.#pass(note.trueUs - 1);
    this.#contention.recordNote(note);
    if (note.kind === 'command.result') this.#changes.recordResult(note);
    if (note.kind !== 'command.given') return;
    if (isLinkCommandName(note.verb)) this.#links.recordCommand(note);
    else this.#changes.recordCommand(note);
  }

  #pass(atUs: number): void {
    if (atUs >= this.#convergences.dueUs) this.#convergences.advanceTo(atUs);
    if (atUs < this.#nextStepUs) return;
    const lastStepUs = atUs - (atUs % stepUs);
    this.#nextStepUs = lastStepUs + stepUs;
    for (const extractor of this.#extractors) extractor.advanceTo?.(lastStepUs);
    this.#recorder.updateRecords(lastStepUs);
  }
}
