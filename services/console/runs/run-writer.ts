/**
 * Keeps the file of the present run up to date. All writes are in the background, one at a time, and each takes what
 * is new at its start. So a slow disk only makes the file older, and nothing piles up in memory.
 */

import { constants } from 'node:fs';
import { mkdir, rename, rm, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { JournalReader } from '../../../shared/monitor/facts/reader.ts';
import type { StoredRun } from '../../../shared/monitor/resume/stored-run.ts';
import type { HistoryEvent } from '../../../shared/runtime/history.ts';
import { retryInBackground } from '../../common/held-files.ts';
import { formatHead, formatPart, maxFileBytes, type RunFacts } from './format.ts';

/** A file is rewritten without its outdated lines when it has doubled, and grown by this much. */
const minGrowthBytes = 1024 * 1024;
/** A damaged line of the curve costs this many samples. */
const samplesPerLine = 20;
const appendOnly = constants.O_WRONLY | constants.O_APPEND;

/** Remembers what one file has of a run. */
class Lines {
  readonly #reader = new JournalReader();
  readonly #outline = new WeakSet<HistoryEvent>();
  #violations = formatPart({ violations: [] });

  /** Returns the lines that the file lacks. Older episodes are left out once the lines have `maxBytes`. */
  next(run: StoredRun, facts: RunFacts, maxBytes: number): readonly string[] {
    const { episodes = [], changes = [], curve, episodeIds, droppedEpisodes } = this.#reader.next(run.journal) ?? {};
    const lines = changes.map((change) => formatPart({ changes: [change] }));
    for (let i = 0; curve !== undefined && i < curve.samples.length; i += samplesPerLine)
      lines.push(
        formatPart({ curve: { intervalUs: curve.intervalUs, samples: curve.samples.slice(i, i + samplesPerLine) } }),
      );
    if (curve?.closeUps !== undefined) lines.push(formatPart({ curve: { ...curve, samples: [] } }));
    const index = episodeIds === undefined ? [] : [formatPart({ episodeIds, droppedEpisodes: droppedEpisodes ?? 0 })];
    const last = [...index, ...this.#takeOutline(run), ...this.#takeViolations(run), formatHead(run, facts)];
    let bytes = bytesOf([...lines, ...last]);
    for (const episode of [...episodes.slice(0, 1), ...episodes.slice(1).toReversed()]) {
      const line = formatPart({ episodes: [episode] });
      bytes += Buffer.byteLength(line);
      if (bytes > maxBytes) break;
      lines.push(line);
    }
    return [...lines, ...last];
  }

  #takeOutline({ outline }: StoredRun): readonly string[] {
    const entries = outline.entries.filter((entry) => !this.#outline.has(entry));
    for (const entry of entries) this.#outline.add(entry);
    return entries.map((entry) => formatPart({ outline: entry }));
  }

  /** The next console sees for itself which violations go on. */
  #takeViolations({ violations }: StoredRun): readonly string[] {
    const before = this.#violations;
    this.#violations = formatPart({ violations: violations.map(({ ongoing, ...verdict }) => verdict) });
    return this.#violations === before ? [] : [this.#violations];
  }
}

const bytesOf = (lines: readonly string[]): number => lines.reduce((sum, line) => sum + Buffer.byteLength(line), 0);

export class RunWriter {
  readonly #path: string;
  readonly #maxBytes: number;
  /** `undefined` if the file must be written from its beginning. */
  #lines: Lines | undefined;
  #bytes = 0;
  #rewriteAtBytes = 0;

  constructor(path: string, maxBytes = maxFileBytes) {
    this.#path = path;
    this.#maxBytes = maxBytes;
  }

  /** Throws if the disk refuses. The next call then writes what is missing. Calls must not overlap. */
  async write(run: StoredRun, facts: RunFacts): Promise<void> {
    const lines = this.#lines;
    this.#lines = undefined;
    const added = lines?.next(run, facts, Number.POSITIVE_INFINITY) ?? [];
    this.#bytes += bytesOf(added);
    if (lines === undefined || this.#bytes > this.#rewriteAtBytes) return this.#rewrite(run, facts);
    try {
      // This does not create the file, so one that somebody has removed is written again as a whole.
      await retryInBackground(() => writeFile(this.#path, added.join(''), { flag: appendOnly }));
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'ENOENT') return this.#rewrite(run, facts);
      throw error;
    }
    this.#lines = lines;
  }

  /** The old file stays until the new one is on the disk. */
  async #rewrite(run: StoredRun, facts: RunFacts): Promise<void> {
    const lines = new Lines();
    const all = [formatHead(run, facts), ...lines.next(run, facts, this.#maxBytes / 2)];
    const draft = `${this.#path}.new`;
    try {
      await mkdir(dirname(draft), { recursive: true, mode: 0o700 });
      await writeFile(draft, all, { mode: 0o600, flush: true });
      await retryInBackground(() => rename(draft, this.#path));
    } catch (error) {
      await rm(draft, { force: true }).catch(() => undefined);
      throw error;
    }
    this.#lines = lines;
    this.#bytes = bytesOf(all);
    this.#rewriteAtBytes = Math.min(this.#maxBytes, 2 * this.#bytes + minGrowthBytes);
  }
}
