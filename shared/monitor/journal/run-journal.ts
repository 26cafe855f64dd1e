/** Writes the journal of a whole history, event by event: a scenario's run, or a file that is replayed. */

import { RunChecker } from '../../checkers/run-checker.ts';
import type { NodeState } from '../../core/node-state.ts';
import type { NodeId } from '../../core/protocol.ts';
import type { TrueTime } from '../../core/time.ts';
import { stateOf } from '../../runtime/cluster-state.ts';
import { type HistoryEvent, isCommandNote } from '../../runtime/history.ts';
import { settingsOf } from '../../runtime/node/setup.ts';
import { electionConfigOf, mutexConfigOf } from '../../runtime/tuning.ts';
import { checkedClusterOf, configOf, type RunStart, type Scenario } from '../../scenarios/scenario.ts';
import type { Journal } from '../facts/journal.ts';
import type { SetupView } from '../frames/live-frames.ts';
import { isAboutLock } from '../lock/facts.ts';
import { dueTimeOf, listTimelineNotes, type TimelineNote } from './timeline-notes.ts';
import { JournalWriter } from './writer.ts';

const advanceUs = 1_000_000;

/** The algorithms with which the scenario's members start. */
export function firstSetupOf(scenario: Scenario): SetupView {
  const { algorithm: election, mode } = electionConfigOf(scenario);
  const { clock, mutex, ...settings } = configOf(scenario, 'member');
  const { discipline } = settings[settingsOf(clock)];
  return { number: 0, election, mode, clock, discipline, mutex: mutex?.algorithm ?? null };
}

export class RunJournal {
  readonly writer: JournalWriter;
  readonly #checker: RunChecker;
  readonly #ownsChecker: boolean;
  /** The next one is last. */
  readonly #notes: TimelineNote[];
  #hasAbsentNode = false;
  #nextAdvanceUs = 0;

  /** A caller that checks the run anyway passes its `checker`, with `hasJournal`, and gives it each event after this journal. */
  constructor(run: RunStart, checker?: RunChecker) {
    const { scenario } = run;
    const { election, mutex, faults, isFromConsole = false } = checkedClusterOf(run);
    this.#checker = checker ?? new RunChecker({ election, faults, isFromConsole, hasJournal: true });
    this.#ownsChecker = checker === undefined;
    this.#notes = listTimelineNotes(run).toReversed();
    const lock = { mutex: mutex ?? mutexConfigOf({}), election, faults };
    this.writer = new JournalWriter(scenario.nodes, lock, configOf(scenario, 'member'));
    this.writer.assumeSetup(firstSetupOf(scenario));
  }

  readonly stateOf = (node: NodeId): NodeState => stateOf(this.writer.lockFacts.state, node);

  /** Takes the entries that the checkers get (`createCheckedFilter`) and the notes of commands, in order of true time. */
  observe(event: HistoryEvent): void {
    this.#passTo(event.trueUs);
    if (this.#ownsChecker && !isCommandNote(event.kind)) this.#checker.observe(event);
    this.#write(event);
  }

  /**
   * Takes an event that only the pictures of episodes need, at less cost. The lock's messages still count for who waits,
   * and for how the lock goes on without a node.
   */
  observeWithoutPicture(event: HistoryEvent): void {
    this.#passTo(event.trueUs);
    if (this.#hasAbsentNode && event.kind !== 'clock.line' && isAboutLock(event)) this.writer.observe(event);
    else this.writer.lockFacts.addEvent(event);
  }

  /** Call this after the last event up to `endUs`. */
  finish(endUs: number): Journal {
    this.#passTo(endUs + 1);
    this.#advanceTo(endUs);
    return this.writer.journal;
  }

  /** No more events before `trueUs` will come. */
  #passTo(trueUs: number): void {
    for (let note = this.#notes.at(-1); note && dueTimeOf(note) <= trueUs; note = this.#notes.at(-1)) {
      this.#notes.pop();
      const incarnation = this.writer.lockFacts.state.processes.get(note.node)?.incarnation;
      const header = { seq: 0, incarnation: incarnation ?? 0, clockUs: note.trueUs, lamport: 0 };
      if (incarnation !== undefined || isCommandNote(note.kind)) this.#write({ ...header, ...note } as HistoryEvent);
    }
    if (trueUs <= this.#nextAdvanceUs) return;
    this.#advanceTo(trueUs - 1);
    this.#nextAdvanceUs = trueUs + advanceUs;
  }

  #write(event: HistoryEvent): void {
    const { lockFacts } = this.writer;
    const before = lockFacts.state.processes;
    this.writer.observe(event);
    const { processes } = lockFacts.state;
    if (processes !== before) this.#hasAbsentNode = [...processes.values()].some(({ state }) => state !== 'running');
  }

  #advanceTo(atUs: number): void {
    this.writer.advanceTo(atUs, this.#checker.elections?.takeRecent(atUs as TrueTime) ?? []);
  }
}
