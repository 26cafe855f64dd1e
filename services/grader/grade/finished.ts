/**
 * The seed and the finished submissions of a run, until its files are written. The same command then continues that run.
 * They are in the user's cache, which only that user can read. Each line of the file is a JSON object.
 */
import { createHash } from 'node:crypto';
import { appendFileSync, existsSync, mkdirSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { isObject, parseJson } from '../../../shared/core/json.ts';
import { release } from '../../../shared/core/release.ts';
import { reasonOf } from '../../common/cli/failure.ts';
import { removePath } from '../../common/held-files.ts';
import { findCacheFolder } from '../../common/platform.ts';
import type { Summary } from './summary.ts';

/** A run that nobody continues is deleted after this time. */
const keptMs = 30 * 24 * 3_600_000;

interface Line {
  readonly firstSeed: number;
  readonly key: string;
  readonly summary: Summary;
}

export class FinishedSubmissions {
  readonly firstSeed: number;
  readonly #summaries = new Map<string, Summary>();
  readonly #name: string;
  #hasWarned = false;

  /** `settings` has all that a score depends on, apart from the submission. `newSeed` is for a run that starts now. */
  constructor(settings: object, newSeed: number) {
    this.#name = `${createHash('sha256')
      .update(JSON.stringify([release, settings]))
      .digest('hex')}.jsonl`;
    const lines = this.#tryTo((path) => (existsSync(path) ? readFileSync(path, 'utf8') : ''))?.split('\n') ?? [];
    // A kill or a full disk can leave half a line.
    const whole = lines.map(parseJson).filter(isObject) as unknown as readonly Line[];
    this.firstSeed = whole[0]?.firstSeed ?? newSeed;
    for (const { firstSeed, key, summary } of whole)
      if (firstSeed === this.firstSeed) this.#summaries.set(key, summary);
  }

  find(key: string): Summary | undefined {
    return this.#summaries.get(key);
  }

  add(key: string, summary: Summary): void {
    const line: Line = { firstSeed: this.firstSeed, key, summary };
    this.#tryTo((path, folder) => {
      mkdirSync(folder, { recursive: true, mode: 0o700 });
      appendFileSync(path, `\n${JSON.stringify(line)}`, { mode: 0o600, flush: true });
    });
  }

  /** The next run then starts from the beginning, with a new seed. */
  remove(): void {
    this.#tryTo((path, folder) => {
      const all = existsSync(folder) ? readdirSync(folder).map((name) => join(folder, name)) : [];
      const isOld = (file: string): boolean =>
        Date.now() - Number(statSync(file, { throwIfNoEntry: false })?.mtimeMs) > keptMs;
      for (const file of [path, ...all.filter(isOld)]) removePath(file);
    });
  }

  /** Grading goes on without the file. */
  #tryTo<Result>(action: (path: string, folder: string) => Result): Result | undefined {
    try {
      const folder = join(findCacheFolder(), 'grade');
      return action(join(folder, this.#name), folder);
    } catch (error) {
      if (!this.#hasWarned) console.error(`Warning: finished submissions cannot be stored: ${reasonOf(error)}`);
      this.#hasWarned = true;
      return undefined;
    }
  }
}
