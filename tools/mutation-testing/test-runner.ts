/** Runs test files in a given order until one fails. One vitest serves all runs, because its start takes seconds. */
import { spawnSync } from 'node:child_process';
import { relative } from 'node:path';
import { inspect } from 'node:util';
import { BaseSequencer, createVitest, type TestModule, type TestSpecification } from 'vitest/node';

export interface Failure {
  readonly test: string;
  readonly reason: string;
}

export interface TestRunner {
  /** Those that need only npm, and take no minutes. From the root, with forward slashes. */
  readonly tests: readonly string[];
  run(tests: readonly string[]): Promise<Failure | undefined>;
  invalidate(path: string): void;
  close(): Promise<void>;
}

class GivenOrder extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return files;
  }
}

/** The script of the test's suite prepares what the test needs, such as a build of the web UI. */
function runInSuite(root: string, test: string): Failure | undefined {
  const suite = test.split('.').at(-3) ?? '';
  const program = ['swarm', 'endurance'].includes(suite)
    ? ['node_modules/vitest/vitest.mjs', 'run']
    : ['tools/suites/run-suite.ts', suite];
  const options = { cwd: root, encoding: 'utf8', maxBuffer: Number.POSITIVE_INFINITY } as const;
  const { status, stderr } = spawnSync(process.execPath, [...program, test, '--bail=1'], options);
  return status === 0 ? undefined : { test, reason: stderr.slice(Math.max(0, stderr.indexOf('FAIL'))) };
}

export async function startTestRunner(root: string): Promise<TestRunner> {
  const pathOf = ({ moduleId }: { moduleId: string }): string => relative(root, moduleId).replaceAll('\\', '/');
  let running = '';
  let failure: Failure | undefined;
  let watchdog: NodeJS.Timeout | undefined;

  /** The timeout of a test cannot end an endless loop. */
  function endWorker(): void {
    failure ??= { test: running, reason: 'timed out' };
    // The first call asks the worker to stop, and the second ends it.
    void vitest.cancelCurrentRun('keyboard-input');
    void vitest.cancelCurrentRun('keyboard-input');
  }

  const reporter = {
    onTestModuleQueued(module: TestModule): void {
      running = pathOf(module);
      clearTimeout(watchdog);
      watchdog = setTimeout(endWorker, module.project.config.testTimeout);
    },
    onTestCaseResult: (): void => void watchdog?.refresh(),
    onTestModuleEnd(module: TestModule): void {
      if (module.state() !== 'failed') return;
      const [failed] = module.children.allTests('failed');
      const [error] = failed?.result().errors ?? module.errors();
      failure ??= { test: pathOf(module), reason: `${failed?.fullName ?? 'loading'}: ${error?.message}` };
      // `bail` does not count a file that fails to load.
      if (failed === undefined) void vitest.cancelCurrentRun('test-failure');
    },
  };
  const vitest = await createVitest({
    root,
    project: ['unit', 'golden', 'sim', 'slow', 'integration'],
    watch: false,
    bail: 1,
    maxWorkers: 1,
    sequence: { sequencer: GivenOrder },
    reporters: [reporter],
  });
  await vitest.standalone();
  const specifications = new Map((await vitest.globTestSpecifications()).map((one) => [pathOf(one), one]));

  async function runHere(tests: readonly string[]): Promise<Failure | undefined> {
    if (tests.length === 0) return undefined;
    [running = ''] = tests;
    failure = undefined;
    const result = await vitest.runTestSpecifications(tests.flatMap((test) => specifications.get(test) ?? []));
    clearTimeout(watchdog);
    const [error] = result.unhandledErrors;
    return failure ?? (error === undefined ? undefined : { test: running, reason: inspect(error) });
  }

  return {
    tests: [...specifications.keys()],
    async run(tests) {
      let found = await runHere(tests.filter((test) => specifications.has(test)));
      for (const test of tests) if (!specifications.has(test)) found ??= runInSuite(root, test);
      return found;
    },
    invalidate: (path) => vitest.invalidateFile(path),
    close: () => vitest.close(),
  };
}
