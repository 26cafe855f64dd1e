/** Stores the console's run once a second, and gives access to the earlier runs. The console works on without a disk. */

import { createHash } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { release } from '../../../shared/core/release.ts';
import type { ClusterJournal, RunSummary } from '../../../shared/monitor/frames/stored-runs.ts';
import type { Monitor } from '../../../shared/monitor/monitor.ts';
import { fingerprint } from '../../common/cluster.ts';
import { describeFileError } from '../../common/files.ts';
import type { WallAnchor } from '../../common/wall-anchor.ts';
import type { Config } from '../config.ts';
import { type Head, type RunFacts, type RunFile, toClusterJournal } from './format.ts';
import { RunFolder } from './run-folder.ts';
import { RunWriter } from './run-writer.ts';

/** After this time the console starts without its last run. */
const readWithinMs = 10_000;
const intervalsUs = { normal: 1_000_000, afterFailure: 10_000_000 };

type Settings = Pick<Config, 'cluster' | 'recorded' | 'runtime' | 'access'>;

/** The folder's runs except the present one, as far as the client may see them. */
export interface EarlierRuns {
  /** Newest first. */
  list(isOperator: boolean): Promise<readonly RunSummary[]>;
  read(id: string, isOperator: boolean): Promise<ClusterJournal | undefined>;
}

const digestOf = (value: unknown): string => createHash('sha256').update(JSON.stringify(value)).digest('base64url');

export class StoredRuns {
  readonly #folder: RunFolder;
  readonly #facts: Omit<RunFacts, 'wall'>;
  readonly #wall: WallAnchor;
  readonly #warn: (message: string) => void;
  /** The head of the run that this console may continue. */
  #last: Head | undefined;
  #writer: RunWriter | undefined;
  #writing: Promise<void> | undefined;
  #dueUs = 0;
  #hasFailed = false;
  #hasWarned = false;
  /** Requests share a run as long as one of them needs it, and read one file at a time. This limits their memory. */
  readonly #opened = new Map<string, WeakRef<ClusterJournal>>();
  #reading: Promise<unknown> = Promise.resolve();

  constructor(
    folder: string,
    { cluster, recorded, runtime, access }: Settings,
    wall: WallAnchor,
    warn: (message: string) => void,
  ) {
    this.#folder = new RunFolder(folder);
    this.#wall = wall;
    this.#warn = warn;
    this.#facts = {
      release,
      nodes: cluster.map(({ id, name, role }) => ({ id, name, role })),
      runtime,
      cluster: digestOf([release, fingerprint(cluster), cluster.map(({ port }) => port), recorded]),
      audience: digestOf([access.viewerToken ?? null, [...access.hosts].sort()]),
    };
  }

  /** Returns the last run of this cluster's configuration. Call this once, at the start. */
  open(): Promise<RunFile | undefined> {
    const readLast = async (): Promise<RunFile | undefined> => {
      this.#last = (await this.#folder.list()).find(({ head }) => head.cluster === this.#facts.cluster)?.head;
      return this.#last && this.#folder.read(this.#last.run.id);
    };
    return Promise.race([readLast(), sleep(readWithinMs, undefined, { ref: false })]);
  }

  /** A viewer sees only the runs that had the same viewer token and the same host names. */
  earlierThan(monitor: Pick<Monitor, 'journal'>): EarlierRuns {
    const list = async (isOperator: boolean): Promise<readonly RunSummary[]> => {
      const runs = await this.#inTurn(() => this.#folder.list(monitor.journal.run?.id));
      return runs.filter(({ head }) => isOperator || head.audience === this.#facts.audience).map((run) => run.summary);
    };
    return {
      list,
      read: async (id, isOperator) =>
        (await list(isOperator)).some((run) => run.id === id) ? this.#inTurn(() => this.#read(id)) : undefined,
    };
  }

  /** Call this after each tick of the monitor. It returns at once. */
  update(monitor: Pick<Monitor, 'stored'>, nowUs: number): void {
    if (this.#writing !== undefined || nowUs < this.#dueUs) return;
    this.#writing = this.#write(monitor).then(() => {
      this.#dueUs = nowUs + (this.#hasFailed ? intervalsUs.afterFailure : intervalsUs.normal);
      this.#writing = undefined;
    });
  }

  /** Writes the rest of the run. */
  async close(monitor: Pick<Monitor, 'stored'>): Promise<void> {
    await this.#writing;
    await this.#write(monitor);
  }

  async #write(monitor: Pick<Monitor, 'stored'>): Promise<void> {
    const run = monitor.stored?.journal.run;
    if (run === undefined) return;
    if (this.#writer === undefined) {
      const { id } = run;
      if (this.#last?.run.id === id) this.#wall.continueFrom(this.#last.wall, this.#last.untilUs);
      this.#writer = new RunWriter(this.#folder.fileOf(id));
      await this.#folder.makeRoomFor(id);
    }
    try {
      // The monitor has gone on meanwhile.
      const { stored } = monitor;
      if (stored !== undefined)
        await this.#writer.write(stored, {
          ...this.#facts,
          wall: { wallUs: this.#wall.now(), wallJumps: this.#wall.jumps },
        });
      this.#hasFailed = false;
    } catch (error) {
      // A disk that is nearly full takes some writes, and refuses others.
      if (!this.#hasWarned)
        this.#warn(
          `the run cannot be stored, because ${this.#folder.path} ${describeFileError(error)}. Save its report before you stop the cluster`,
        );
      this.#hasWarned = true;
      this.#hasFailed = true;
    }
  }

  async #read(id: string): Promise<ClusterJournal | undefined> {
    const opened = this.#opened.get(id)?.deref();
    if (opened !== undefined) return opened;
    const file = await this.#folder.read(id);
    const run = file && toClusterJournal(file);
    if (run !== undefined) this.#opened.set(id, new WeakRef(run));
    return run;
  }

  #inTurn<Result>(read: () => Promise<Result>): Promise<Result> {
    const reading = this.#reading.then(read);
    const forget = (): undefined => undefined;
    this.#reading = reading.then(forget, forget);
    return reading;
  }
}
