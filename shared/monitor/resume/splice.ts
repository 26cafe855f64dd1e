/**
 * Adds the entries of a new console's journal to the stored one. The new console rebuilds the past from less than the
 * old one had, so a stored entry stays as it is, unless it goes on after the restart.
 */

import type { Change, Convergence, Episode, JournalEntry } from '../facts/episodes.ts';
import type { Journal } from '../facts/journal.ts';
import { JournalReader } from '../facts/reader.ts';
import type { StoredRun } from './stored-run.ts';

/** Two consoles give an entry different numbers, but the same beginning. */
function findSame<E extends Change | Episode>(
  entries: readonly E[],
  entry: E,
  taken: Iterable<number | null>,
): E | undefined {
  const takenIds = new Set(taken);
  return entries.find(({ id, kind, fromUs }) => kind === entry.kind && fromUs === entry.fromUs && !takenIds.has(id));
}

/** Neither console has seen all the rounds, so they are not counted. */
function joinConvergences(first: Convergence, rest: Convergence): Convergence {
  const { toUs, togetherUs, isOver } = rest;
  const corrections = first.corrections.length > 0 ? first.corrections : rest.corrections;
  return {
    ...first,
    toUs,
    togetherUs,
    isOver,
    corrections,
    rounds: null,
    samples: [...first.samples, ...rest.samples],
  };
}

export const lastIdOf = (entries: readonly JournalEntry[]): number => Math.max(0, ...entries.map(({ id }) => id));

export class Splice {
  readonly #source: Journal;
  readonly #target: Journal;
  readonly #reader = new JournalReader();
  /** The episodes as they were stored. */
  readonly #stored: readonly Episode[];
  readonly #checkedUntilUs: number;
  readonly #sinceUs: number;
  /** The stored convergence, if the clocks did not agree yet and the nodes still have all that has happened since. */
  readonly #converging: Convergence | undefined;
  /** The number of each entry in the target, by its number in the source. `null` is a rebuilt entry that is not taken. */
  readonly #changeIds = new Map<number, number | null>();
  readonly #episodeIds = new Map<number, number | null>();

  /** `source` has been rebuilt up to the end of the stored run. From `sinceUs` on, it will get every event. */
  constructor(source: Journal, { journal, progress }: StoredRun, sinceUs: number) {
    this.#source = source;
    this.#target = journal;
    this.#stored = journal.episodes;
    this.#checkedUntilUs = progress.checkedUntilUs;
    this.#sinceUs = sinceUs;
    const last = journal.lastAt('convergence');
    const goesOn = last?.togetherUs === null && !last.isOver && sinceUs <= progress.untilUs + 1;
    this.#converging = goesOn ? last : undefined;
    this.#reader.next(source);
    for (const change of source.changes) this.#changeIds.set(change.id, this.#findChange(change)?.id ?? null);
    for (const episode of source.episodes) {
      const isActive = episode.kind === 'partition' && !episode.isOver;
      this.#episodeIds.set(episode.id, (isActive ? this.#findEpisode(episode)?.id : undefined) ?? null);
    }
    const continuedIds = new Set(this.#episodeIds.values());
    for (const episode of this.#stored)
      if (!episode.isOver && !continuedIds.has(episode.id)) journal.putEpisode({ ...episode, isOver: true });
  }

  /** Copies what has changed in the source. */
  update(): void {
    const update = this.#reader.next(this.#source);
    if (update === undefined) return;
    const { changes, episodes, episodeIds, curve } = update;
    for (const change of changes) this.#putChange(change);
    for (const episode of episodes) this.#putEpisode(episode);
    if (episodeIds !== undefined) this.#removeOthers(episodeIds);
    for (const sample of curve.samples) {
      this.#breakCurveBefore(sample.atUs);
      this.#target.addSample(sample);
    }
    for (const closeUp of curve.closeUps ?? []) this.#target.putCloseUp(closeUp);
  }

  #findChange(change: Change): Change | undefined {
    return findSame(this.#target.changes, change, this.#changeIds.values());
  }

  #findEpisode(episode: Episode): Episode | undefined {
    return findSame(this.#stored, episode, this.#episodeIds.values());
  }

  #putChange(change: Change): void {
    if (!this.#changeIds.has(change.id))
      this.#changeIds.set(change.id, this.#findChange(change)?.id ?? lastIdOf(this.#target.changes) + 1);
    const id = this.#changeIds.get(change.id);
    if (isId(id)) this.#target.putChange({ ...change, id });
  }

  #putEpisode(episode: Episode): void {
    if (episode.kind === 'convergence' && episode.origin === 'console') {
      if (this.#converging !== undefined) this.#target.putEpisode(joinConvergences(this.#converging, episode));
      // Nothing is to be told of clocks that agree when the console starts.
      if (this.#converging !== undefined || episode.togetherUs === episode.fromUs) return;
    }
    if (!this.#episodeIds.has(episode.id))
      this.#episodeIds.set(episode.id, this.#findEpisode(episode)?.id ?? (this.#isNew(episode) ? episode.id : null));
    const id = this.#episodeIds.get(episode.id);
    const stored = this.#stored.find((one) => one.id === id);
    const hasNothingNew = stored?.isOver || (stored?.kind === 'election' && episode.toUs <= stored.toUs);
    if (!isId(id) || hasNothingNew) return;
    const cause = episode.cause && { ...episode.cause, id: this.#changeIds.get(episode.cause.id) ?? 0 };
    this.#target.putEpisode({ ...episode, id, cause } as Episode);
  }

  /** The outline has all that a partition or a switch needs. */
  #isNew({ kind, fromUs }: Episode): boolean {
    if (kind === 'partition' || kind === 'switch') return true;
    if (kind !== 'election') return fromUs >= this.#sinceUs;
    const isAfter = (stored: Episode): boolean => stored.kind !== 'election' || stored.toUs < fromUs;
    return fromUs > this.#checkedUntilUs && this.#stored.every(isAfter);
  }

  /** Removes what the source has withdrawn. It drops an old episode only after the target has. */
  #removeOthers(sourceIds: readonly number[]): void {
    for (const [sourceId, id] of this.#episodeIds) {
      if (sourceIds.includes(sourceId)) continue;
      this.#episodeIds.delete(sourceId);
      if (isId(id)) this.#target.removeEpisode(id);
    }
  }

  /** A chart must not draw a line through a time without samples. */
  #breakCurveBefore(atUs: number): void {
    const { intervalUs, samples } = this.#target.curve;
    const last = samples.at(-1);
    if (last !== undefined && last.atUs + intervalUs < atUs && last.errorsUs.some((us) => us !== null))
      this.#target.addSample({ atUs: last.atUs + intervalUs, errorsUs: last.errorsUs.map(() => null) });
  }
}

const isId = (id: number | null | undefined): id is number => typeof id === 'number';
