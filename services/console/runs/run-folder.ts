/**
 * The folder of the stored runs. A run's file has its id as its name, and an id begins with the time of its start.
 * Several consoles may share the folder. Each writes only the file of its own run.
 */

import { randomBytes } from 'node:crypto';
import { readdir, readFile, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { wallTimeAt } from '../../../shared/core/wall-clock.ts';
import type { RunSummary } from '../../../shared/monitor/frames/stored-runs.ts';
import { summariseRun } from '../../../shared/monitor/sentences/run-summary.ts';
import { type Head, maxFileBytes, parseRunFile, type RunFile, skimRunFile, toClusterJournal } from './format.ts';

/** Both limits include the present run. */
export const maxRuns = 20;
const maxFolderBytes = 80 * 1024 * 1024;

const namePattern = /^(\d{8}T\d{9}Z-[0-9a-f]{8})\.jsonl(\.new)?$/;

export const newRunId = (now = new Date()): string =>
  `${now.toISOString().replaceAll(/[-:.]/g, '')}-${randomBytes(4).toString('hex')}`;

export interface ListedRun {
  readonly head: Head;
  readonly summary: RunSummary;
}

/** What the directory says of a run's file, together with its draft if it has one. */
interface Entry {
  readonly id: string;
  readonly bytes: number;
  readonly writtenMs: number;
}

/** No method throws: a run that cannot be read counts as absent. */
export class RunFolder {
  readonly path: string;
  /** The last list. A file is read again only if it has changed. */
  #listed: readonly (ListedRun & Entry)[] = [];

  constructor(path: string) {
    this.path = path;
  }

  fileOf(id: string): string {
    return join(this.path, `${id}.jsonl`);
  }

  /** Newest first. */
  async list(exceptId?: string): Promise<readonly ListedRun[]> {
    const listed: (ListedRun & Entry)[] = [];
    for (const entry of await this.#listEntries(exceptId)) {
      const known = this.#listed.find(
        ({ id, bytes, writtenMs }) => id === entry.id && bytes === entry.bytes && writtenMs === entry.writtenMs,
      );
      const run = known ?? (await this.#skim(entry.id));
      if (run !== undefined) listed.push({ ...run, ...entry });
    }
    this.#listed = listed;
    return listed;
  }

  async read(id: string): Promise<RunFile | undefined> {
    return parseRunFile(`${await this.#readBytes(id)}`);
  }

  /**
   * Removes runs until the one with this id can grow to its full size. Those that were written last are kept first,
   * so a run that another console still writes stays, however long ago it began.
   */
  async makeRoomFor(id: string): Promise<void> {
    const others = (await this.#listEntries(id)).toSorted((a, b) => b.writtenMs - a.writtenMs);
    let freeRuns = maxRuns - 1;
    let freeBytes = maxFolderBytes - maxFileBytes;
    for (const other of others) {
      if (freeRuns > 0 && other.bytes <= freeBytes) {
        freeRuns -= 1;
        freeBytes -= other.bytes;
      } else await this.#remove(other.id);
    }
  }

  async #remove(id: string): Promise<void> {
    for (const path of this.#pathsOf(id)) await rm(path, { force: true }).catch(() => undefined);
  }

  #pathsOf(id: string): readonly string[] {
    return [this.fileOf(id), `${this.fileOf(id)}.new`];
  }

  /** Newest first. */
  async #listEntries(exceptId: string | undefined): Promise<readonly Entry[]> {
    const names = await readdir(this.path).catch(() => []);
    const ids = [...new Set(names.flatMap((name) => namePattern.exec(name)?.[1] ?? []))].sort().reverse();
    return Promise.all(ids.filter((id) => id !== exceptId).map((id) => this.#readEntry(id)));
  }

  async #readEntry(id: string): Promise<Entry> {
    const files = (await Promise.all(this.#pathsOf(id).map((path) => stat(path).catch(() => [])))).flat();
    return {
      id,
      bytes: files.reduce((sum, { size }) => sum + size, 0),
      writtenMs: Math.max(0, ...files.map(({ mtimeMs }) => mtimeMs)),
    };
  }

  async #skim(id: string): Promise<ListedRun | undefined> {
    const file = skimRunFile(await this.#readBytes(id));
    if (file?.head.run.id !== id) return undefined;
    const { wall, fromUs, untilUs } = file.head;
    const times = { startedUs: wallTimeAt(wall, fromUs), lengthUs: untilUs - fromUs };
    return { head: file.head, summary: { id, ...times, ...summariseRun(toClusterJournal(file)) } };
  }

  #readBytes(id: string): Promise<Buffer> {
    return readFile(this.fileOf(id)).catch(() => Buffer.alloc(0));
  }
}
