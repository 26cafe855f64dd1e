/** The folder of the stored runs. A run's file has its id as its name, and an id begins with the time of its start. */

import { randomBytes } from 'node:crypto';
import { readdir, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { wallTimeAt } from '../../../shared/core/wall-clock.ts';
import type { RunSummary } from '../../../shared/monitor/frames/stored-runs.ts';
import { type Head, parseHead, parseRunFile, type RunFile } from './format.ts';

/** The present run is one of them. */
const maxRuns = 5;

const namePattern = /^(\d{8}T\d{9}Z-[0-9a-f]{8})\.jsonl(\.new)?$/;

export const newRunId = (now = new Date()): string =>
  `${now.toISOString().replaceAll(/[-:.]/g, '')}-${randomBytes(4).toString('hex')}`;

export const summaryOf = ({ run, wall, fromUs, untilUs }: Head): RunSummary => ({
  id: run.id,
  startedUs: wallTimeAt(wall, fromUs),
  lengthUs: untilUs - fromUs,
});

/** No method throws: a run that cannot be read counts as absent. */
export class RunFolder {
  readonly path: string;

  constructor(path: string) {
    this.path = path;
  }

  fileOf(id: string): string {
    return join(this.path, `${id}.jsonl`);
  }

  /** Newest first. */
  async listHeads(): Promise<readonly Head[]> {
    const heads: Head[] = [];
    for (const id of await this.#listIds()) {
      const head = findLastHead(await this.#readBytes(id));
      if (head?.run.id === id) heads.push(head);
    }
    return heads;
  }

  async read(id: string): Promise<RunFile | undefined> {
    return parseRunFile(`${await this.#readBytes(id)}`);
  }

  /** Removes the oldest runs, but never the one with this id. Returns their ids. */
  async makeRoomFor(id: string): Promise<readonly string[]> {
    const oldest = (await this.#listIds()).filter((other) => other !== id).slice(maxRuns - 1);
    for (const file of oldest.map((other) => this.fileOf(other)))
      for (const path of [file, `${file}.new`]) await rm(path, { force: true }).catch(() => undefined);
    return oldest;
  }

  async #listIds(): Promise<readonly string[]> {
    const names = await readdir(this.path).catch(() => []);
    return [...new Set(names.flatMap((name) => namePattern.exec(name)?.[1] ?? []))].sort().reverse();
  }

  #readBytes(id: string): Promise<Buffer> {
    return readFile(this.fileOf(id)).catch(() => Buffer.alloc(0));
  }
}

function findLastHead(bytes: Buffer): Head | undefined {
  for (let end = bytes.lastIndexOf('\n'); end > 0; ) {
    const start = bytes.lastIndexOf('\n', end - 1);
    const head = parseHead(bytes.toString('utf8', start + 1, end));
    if (head !== undefined) return head;
    end = start;
  }
  return undefined;
}
