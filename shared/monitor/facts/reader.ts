/** Remembers what one viewer has received of a journal. */

import type { Journal, JournalUpdate, LiveRun } from './journal.ts';

export class JournalReader {
  readonly #sent = new WeakSet<object>();
  #sampledUs = Number.NEGATIVE_INFINITY;
  #episodeIds = '';
  #run: LiveRun | undefined;

  /** Returns all that the viewer lacks, or `undefined` if it lacks nothing. */
  next(journal: Journal): JournalUpdate | undefined {
    const { intervalUs, samples: allSamples, closeUps = [] } = journal.curve;
    const samples = allSamples.slice(allSamples.findLastIndex(({ atUs }) => atUs <= this.#sampledUs) + 1);
    this.#sampledUs = samples.at(-1)?.atUs ?? this.#sampledUs;
    const unsent = this.#takeUnsent(closeUps);
    const index = this.#takeIndex(journal);
    const episodes = this.#takeUnsent(journal.episodes);
    const changes = this.#takeUnsent(journal.changes);
    const run = journal.run === this.#run ? undefined : journal.run;
    this.#run = journal.run;
    if (!index && !run && samples.length + unsent.length + episodes.length + changes.length === 0) return undefined;
    return {
      ...index,
      ...(run && { run }),
      episodes,
      changes,
      curve: { intervalUs, samples, ...(unsent.length > 0 && { closeUps: unsent }) },
    };
  }

  #takeIndex({ episodes, droppedEpisodes }: Journal): Partial<JournalUpdate> | undefined {
    if (this.#sent.has(episodes)) return undefined;
    const episodeIds = episodes.map(({ id }) => id);
    if (episodeIds.join() === this.#episodeIds) return undefined;
    this.#episodeIds = episodeIds.join();
    return { episodeIds, droppedEpisodes };
  }

  #takeUnsent<E extends object>(entries: readonly E[]): readonly E[] {
    // An unchanged list needs no search.
    if (this.#sent.has(entries)) return [];
    const unsent = entries.filter((entry) => !this.#sent.has(entry));
    for (const sent of [entries, ...unsent]) this.#sent.add(sent);
    return unsent;
  }
}
