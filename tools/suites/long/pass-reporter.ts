/** Adds each test file to the list in `PASSED_TESTS` as soon as it has passed, so that a stopped run can continue. */
import { appendFileSync, writeFileSync } from 'node:fs';
import type { Reporter, TestModule, Vitest } from 'vitest/node';

const list = process.env.PASSED_TESTS as string;

export default class PassReporter implements Reporter {
  #vitest: Vitest | undefined;
  /** A cancelled file counts as passed, although its remaining tests are skipped. */
  #isCancelled = false;

  onInit(vitest: Vitest): void {
    this.#vitest = vitest;
  }

  onTestModuleQueued(): void {
    // Vitest removes these listeners when a run begins.
    this.#vitest?.onCancel(this.#handleCancel);
  }

  onTestModuleEnd(file: TestModule): void {
    if (file.state() === 'passed' && !this.#isCancelled) appendFileSync(list, `${file.relativeModuleId}\n`);
    this.onTestRunEnd();
  }

  /** An error outside the tests fails the run, and any file may have caused it. */
  onTestRunEnd(): void {
    if (this.#vitest?.state.getUnhandledErrors().length) writeFileSync(list, '');
  }

  readonly #handleCancel = (): void => {
    this.#isCancelled = true;
  };
}
