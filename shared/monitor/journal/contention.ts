/**
 * Cuts out each time that the members compete for the lock because a user wanted it. Members that ask by themselves
 * also meet every few minutes, and a busy lock has a queue all the time. Neither is an episode.
 */

import type { NodeId } from '../../core/protocol.ts';
import { isMessageEvent } from '../../runtime/history.ts';
import type { Contention, LockEntry } from '../facts/episodes.ts';
import type { ConsoleEvent } from '../facts/records.ts';
import { entriesBetween, hasEnded, isSameEntry, never } from './lock-record.ts';
import type { Draft, LockRecorder } from './lock-recorder.ts';
import type { Extractor, RecentPast } from './recent-past.ts';

export class ContentionExtractor implements Extractor {
  readonly #past: RecentPast;
  readonly #recorder: LockRecorder;
  /** The members that were told to enter, and have not left since. */
  readonly #told = new Set<number>();
  /** Whether the queue has been empty since the last episode. */
  #hasEmptied = true;
  #contention: Draft<Contention> | undefined;

  constructor(past: RecentPast, recorder: LockRecorder) {
    this.#past = past;
    this.#recorder = recorder;
  }

  /** Takes the note of a command, or of its result. An older history has only the result. */
  recordNote(note: ConsoleEvent): void {
    if (!('verb' in note) || note.verb !== 'enter') return;
    if (note.kind === 'command.given') for (const node of note.nodes) this.#tell(node, note.trueUs);
    else if (note.kind === 'command.result' && !note.ok) this.#told.delete(note.node);
    else if (note.kind === 'command.result' && note.number === undefined) this.#tell(note.node, note.trueUs);
  }

  observe({ kind, node, trueUs: atUs }: ConsoleEvent): void {
    const { members, bars, lock } = this.#past;
    if (isMessageEvent(kind) || !members.includes(node as NodeId)) return;
    if (kind === 'mutex.exited' || bars.stateOf(node) === 'down') this.#told.delete(node);
    if (kind !== 'mutex.requested') return;
    if (lock.config.workload.think === 'off') this.#told.add(node);
    const open = this.#listOpenEntries(atUs);
    if (open.length === 1) this.#hasEmptied = true;
    this.#gather(open, atUs);
  }

  advanceTo(): void {
    const contention = this.#contention;
    if (contention === undefined) return;
    const followed = this.#recorder.follow(contention.own);
    const isSwitched = followed.length < contention.own.length;
    const own = isSwitched ? contention.own : followed;
    const times = own.flatMap(({ enterUs, endUs }) => [enterUs, endUs]).filter((us) => us !== never);
    const next = {
      ...contention,
      own,
      toUs: Math.max(contention.fromUs, ...times),
      isOver: isSwitched || own.every(hasEnded),
    };
    this.#recorder.putEntries(next);
    this.#contention = next.isOver ? undefined : next;
  }

  #tell(node: number, atUs: number): void {
    if (this.#past.bars.stateOf(node) !== 'down') this.#told.add(node);
    // The member may be waiting already.
    this.#gather(this.#listOpenEntries(atUs), atUs);
  }

  #listOpenEntries(atUs: number): readonly LockEntry[] {
    return entriesBetween(this.#past, [atUs, atUs]).filter((entry) => !hasEnded(entry));
  }

  /** An episode of contention begins when all members but one compete. A member that was told to enter joins it for as long as it lasts. */
  #gather(open: readonly LockEntry[], atUs: number): void {
    const { members, bars, setup } = this.#past;
    const told = open.filter(({ node }) => this.#told.has(node));
    const contention = this.#contention;
    if (contention !== undefined) {
      const joined = told.filter(({ node }) => contention.own.every((entry) => entry.node !== node));
      const isOn = open.some((entry) => contention.own.some((own) => isSameEntry(own, entry)));
      if (isOn) this.#contention = { ...contention, own: [...contention.own, ...joined] };
      return;
    }
    const running = members.filter((id) => bars.stateOf(id) === 'running');
    if (!this.#hasEmptied || told.length < 2 || open.length < running.length - 1 || !setup?.mutex) return;
    this.#hasEmptied = false;
    this.#contention = { ...this.#past.beginEpisode('crowd', atUs, null), algorithm: setup.mutex, own: open };
  }
}
