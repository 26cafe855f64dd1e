/**
 * Cuts out each time that the members compete for the lock because a user wanted it. Members that ask by themselves
 * also meet every few minutes, and a busy lock has a queue all the time. Neither is an episode.
 */

import type { ConsoleEvent } from '../frames/records.ts';
import type { Crowd } from './episodes.ts';
import { entriesBetween, hasEnded, never } from './lock-record.ts';
import type { Draft, LockRecorder } from './lock-recorder.ts';
import type { Cutter, RecentPast } from './recent-past.ts';

/** The requests of one press of a button, and the notes of their commands, come within this time. */
const askingUs = 1_000_000;
/** A crowd is complete if no request has joined it for this long. */
const gatheringUs = 200_000;

export class CrowdCutter implements Cutter {
  readonly #past: RecentPast;
  readonly #recorder: LockRecorder;
  /** When each member was last told to enter. */
  readonly #toldUs = new Map<number, number>();
  #lastRequest = { node: 0, atUs: -1 };
  /** The recent request at which most members competed. */
  #peak = { atUs: 0, members: [] as readonly number[] };
  /** Whether the queue has been empty since the last crowd. */
  #hasEmptied = true;
  #crowd: Draft<Crowd> | undefined;

  constructor(past: RecentPast, recorder: LockRecorder) {
    this.#past = past;
    this.#recorder = recorder;
  }

  /** Takes the console's note of a command. */
  recordNote(note: ConsoleEvent): void {
    if (note.kind === 'command.result' && note.verb === 'enter' && note.ok) this.#toldUs.set(note.node, note.trueUs);
  }

  observe({ kind, node, trueUs: atUs }: ConsoleEvent): void {
    if (kind !== 'mutex.requested') return;
    // A simulation has no notes of commands, but only commands make two members ask in one microsecond.
    if (atUs === this.#lastRequest.atUs) this.#toldUs.set(this.#lastRequest.node, atUs).set(node, atUs);
    if (this.#past.lock.config.workload.think === 'off') this.#toldUs.set(node, atUs);
    this.#lastRequest = { node, atUs };
    const running = [...this.#past.lock.members.values()].filter(({ id }) => this.#past.bars.stateOf(id) === 'running');
    const members = running.filter(({ id, phase }) => id === node || phase !== 'idle').map(({ id }) => id);
    if (members.length === 1) this.#hasEmptied = true;
    const toBeat = atUs - this.#peak.atUs > askingUs ? 0 : this.#peak.members.length;
    // One member may leave just before the last one asks.
    if (this.#hasEmptied && members.length >= Math.max(2, running.length - 1, toBeat)) this.#peak = { atUs, members };
  }

  advanceTo(atUs: number): void {
    const crowd = this.#crowd ?? (atUs - this.#peak.atUs >= gatheringUs ? this.#begin() : undefined);
    if (crowd === undefined) return;
    const followed = this.#recorder.follow(crowd.own);
    const isSwitched = followed.length < crowd.own.length;
    const own = isSwitched ? crowd.own : followed;
    const times = own.flatMap(({ enterUs, endUs }) => [enterUs, endUs]).filter((us) => us !== never);
    const next = { ...crowd, own, toUs: Math.max(crowd.fromUs, ...times), isOver: isSwitched || own.every(hasEnded) };
    this.#recorder.putEntries(next);
    this.#crowd = next.isOver ? undefined : next;
  }

  #begin(): Draft<Crowd> | undefined {
    if (this.#toldUs.size < 2) return undefined;
    const { atUs, members } = this.#peak;
    const { setup } = this.#past;
    const told = members.filter((id) => Math.abs((this.#toldUs.get(id) ?? never) - atUs) < askingUs);
    if (told.length < 2 || !setup?.mutex) return undefined;
    const own = entriesBetween({ members, bars: this.#past.bars }, [atUs, atUs]).filter((entry) => !hasEnded(entry));
    this.#peak = { atUs, members: [] };
    this.#hasEmptied = false;
    if (own.length < 2) return undefined;
    return { ...this.#past.beginEpisode('crowd', atUs, null), algorithm: setup.mutex, own };
  }
}
