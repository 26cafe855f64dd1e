/**
 * Writes the history file of a run without holding its events in memory. The first line holds the number of events and
 * the results of the expectations, which are known only at the end. So the other lines wait in a spool, and the file is
 * written after the run.
 */
import { statfsSync } from 'node:fs';
import { writeFirstLine, writeLine } from '../../../shared/histories/file/history.ts';
import { scenarioRunRecord } from '../../../shared/histories/file/run-record.ts';
import type { HistoryEvent } from '../../../shared/runtime/history.ts';
import { estimateRunSize } from '../../../shared/scenarios/file/size.ts';
import type { CheckResult, RunContext, Scenario } from '../../../shared/scenarios/scenario.ts';
import { Failure, usageFailure } from '../../common/cli/failure.ts';
import type { LongTask } from '../../common/cli/long-task.ts';
import { version } from '../../common/package.ts';
import { type Output, tryToWrite } from '../../common/user-files/output.ts';
import { Spool } from '../../common/user-files/spool.ts';
import { formatGigabytes } from './simulated.ts';

const minBytesToCheck = 1e8;

export class HistoryWriter {
  readonly #output: Output;
  readonly #spool: Spool;
  readonly #switches: HistoryEvent[] = [];
  #first: HistoryEvent | undefined;
  #count = 0;
  #error: string | undefined;

  /** Throws if the history clearly does not fit on the disk. */
  constructor(output: Output, scenario: Scenario) {
    refuseLargeHistory(output, scenario);
    this.#output = output;
    // The system's temporary folder may be small, or held in memory.
    this.#spool = new Spool(output.folder);
  }

  /** A full disk does not end the run. `save` reports it. */
  observe(event: HistoryEvent): void {
    this.#count += 1;
    if (event.kind === 'node.switched') this.#switches.push(event);
    try {
      if (this.#first === undefined) this.#first = event;
      else if (this.#error === undefined) this.#spool.write(writeLine(event));
    } catch (error) {
      if (!(error instanceof Failure)) throw error;
      this.#error = `${this.#output.path} was not written, because ${error.message}`;
      this.#spool.close();
    }
  }

  /** Returns the error message if the write fails. */
  save(
    run: RunContext,
    result: CheckResult,
    { runtime, seed }: { readonly runtime: string; readonly seed: number },
    task: LongTask,
  ): string | undefined {
    const record = scenarioRunRecord({ ...run, history: this.#switches }, result, { release: version, runtime, seed });
    const firstLine = this.#first === undefined ? '' : writeFirstLine({ run: record }, this.#count, this.#first);
    return this.#error ?? tryToWrite(this.#output, [firstLine, this.#spool], task);
  }

  close(): void {
    this.#spool.close();
  }
}

/**
 * An event as JSON takes at least half of its size in memory, and it is on the disk twice: in the spool and in the
 * file.
 */
function refuseLargeHistory({ path, folder }: Output, scenario: Scenario): void {
  const { bytes } = estimateRunSize(scenario);
  if (folder === undefined || bytes < minBytesToCheck) return;
  const { bavail, bsize, blocks } = statfsSync(folder);
  // Some network file systems report no size.
  if (blocks === 0 || bytes <= bavail * bsize) return;
  const [needed, free] = [bytes, bavail * bsize].map(formatGigabytes);
  throw usageFailure(
    `writing ${path} needs at least ${needed}, and its disk has ${free} free; use a shorter span, or leave out --history`,
  );
}
