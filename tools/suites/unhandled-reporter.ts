/** An error outside any test fails a suite, but Vitest's JSON report leaves it out. `.ci/run` prints this file at its end. */
import { appendFileSync } from 'node:fs';

export default class UnhandledReporter {
  onTestRunEnd(_, errors) {
    for (const {
      VITEST_TEST_PATH: file = 'unknown file',
      VITEST_TEST_NAME: test = 'no test',
      stack,
      message,
      cause,
    } of errors) {
      const text = [stack ?? message, cause?.message ?? ''].join('\n').slice(0, 1_500);
      appendFileSync(process.env.UNHANDLED_ERRORS, `\nunhandled error: ${file}, after ${test}\n${text}\n`);
    }
  }
}
