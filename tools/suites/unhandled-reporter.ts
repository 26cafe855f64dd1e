/** An error outside any test fails a suite, but Vitest's JSON report leaves it out. `.ci/run` prints this file at its end. */
import { appendFileSync } from 'node:fs';
import type { Reporter, SerializedError } from 'vitest/node';

const list = process.env.UNHANDLED_ERRORS as string;

export default class UnhandledReporter implements Reporter {
  onTestRunEnd(_: unknown, errors: readonly SerializedError[]): void {
    for (const {
      VITEST_TEST_PATH: file = 'unknown file',
      VITEST_TEST_NAME: test = 'no test',
      stack,
      message,
      cause,
    } of errors) {
      const text = [stack ?? message, cause?.message ?? ''].join('\n').slice(0, 1_500);
      appendFileSync(list, `\nunhandled error: ${file}, after ${test}\n${text}\n`);
    }
  }
}
