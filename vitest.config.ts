/**
 * The test suites. A file named `NAME.SUITE.test.ts` belongs to that suite, and any other to unit.
 *
 * `npm test` runs three, and needs only npm: unit (one function or formula), golden (transcripts, byte
 * for byte) and sim (whole clusters in the simulator). slow has the files of unit and sim that take seconds.
 * integration runs real processes and sockets on loopback, swarm runs random clusters for a given time, and endurance
 * runs real processes for a long time. browser needs Chromium, engines needs Firefox and WebKit, e2e a Docker engine,
 * kubernetes a cluster, and windows needs Windows or Wine; `tools/suites/run-suite.ts` checks for them first.
 *
 * A test that lacks CPU time gives unreliable results. So the pure suites share at most four workers, and suites that
 * start their own processes run afterwards, one file at a time.
 */
import { availableParallelism } from 'node:os';
import { defineConfig } from 'vitest/config';
import { useTemporaryRuns } from './tools/temporary-runs.ts';

useTemporaryRuns();

const cores = Math.min(4, availableParallelism());

interface Suite {
  readonly name: string;
  /** The number of files that run in parallel. Suites that run together must use the same number. */
  readonly workers: number;
  /** Suites of one group run together, after all groups with a lower number. */
  readonly group: number;
  /**
   * Runs each file in its own process. Pure suites do not need this, and would spend most of their time reloading the
   * same sources.
   */
  readonly isolate?: boolean;
  /**
   * Lets Node load the sources. Vite turns each use of an import into a property lookup, which slows the simulator
   * down.
   */
  readonly native?: boolean;
  /** The timeout of one test, in seconds. It guards against hangs and is not a performance requirement. */
  readonly limit: number;
}

const suites: readonly Suite[] = [
  {
    name: 'unit',
    workers: cores,
    group: 0,
    isolate: false,
    limit: 60,
  },
  { name: 'golden', workers: cores, group: 0, isolate: false, native: true, limit: 60 },
  { name: 'sim', workers: cores, group: 0, isolate: false, native: true, limit: 120 },
  { name: 'slow', workers: cores, group: 0, isolate: false, native: true, limit: 600 },
  { name: 'integration', workers: 1, group: 1, limit: 90 },
  { name: 'swarm', workers: cores, group: 2, isolate: false, native: true, limit: 600 },
  { name: 'endurance', workers: 1, group: 3, limit: 180 },
  { name: 'browser', workers: 1, group: 4, limit: 240 },
  { name: 'engines', workers: 1, group: 4, limit: 240 },
  { name: 'e2e', workers: 1, group: 5, limit: 300 },
  { name: 'kubernetes', workers: 1, group: 6, limit: 900 },
  { name: 'windows', workers: 1, group: 7, limit: 900 },
];

/**
 * Some unit and endurance tests need Vite for the web UI's sources, but Node can load `shared/` (see `native`). In watch mode Vite
 * loads it too, to know which tests a change affects.
 */
const layers =
  /(?<!\/test)\/shared\/(?:core|algorithms|runtime|checkers|formats|diagrams|scenarios|histories|simulation|monitor|teaching)\/.*\.ts$/;
const loadedByNode = process.argv.includes('run') ? [layers] : [];

export default defineConfig({
  test: {
    projects: suites.map(({ name, workers, group, isolate = true, native = false, limit }) => ({
      test: {
        name,
        include: [name === 'unit' ? 'test/**/*.test.ts' : `test/**/*.${name}.test.ts`],
        // A project that sets `exclude` ignores `--exclude`, so only this one does.
        ...(name === 'unit' && { exclude: suites.slice(1).map((other) => `**/*.${other.name}.test.ts`) }),
        environment: 'node',
        setupFiles: name === 'unit' || name === 'slow' ? ['test/helpers/seed-properties.ts'] : [],
        // If the shell named a Kubernetes context, the commands that tests run would act on that cluster.
        env: { LOCKSTEP_KUBERNETES: '' },
        pool: 'forks',
        maxWorkers: workers,
        isolate,
        experimental: native ? { viteModuleRunner: false, nodeLoader: false } : {},
        server: { deps: { external: name === 'unit' || name === 'endurance' ? loadedByNode : [] } },
        sequence: { groupOrder: group },
        testTimeout: limit * 1_000,
        hookTimeout: limit * 1_000,
        // With the default of one second, tests would fail on a slow machine.
        expect: { poll: { timeout: limit * 500 } },
      },
    })),
  },
});
