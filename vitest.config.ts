/**
 * The suites, in order of worth: unit (a rule or a formula), golden (transcripts byte by byte), sim (whole clusters in the
 * simulator), integration (real processes and sockets on loopback). `npm test` runs these four and needs nothing but npm.
 * swarm plays random clusters for as long as there is time, and endurance keeps real processes at work for long.
 * browser and e2e need chromium and a Docker engine; `test/run.ts` asks for them before it starts.
 *
 * Processes compete for cores, and a test that starves is a test that lies. Pure suites therefore share at most two
 * workers, and suites that start processes of their own run afterwards, one file at a time.
 */
import { availableParallelism } from 'node:os';
import { defineConfig } from 'vitest/config';

const cores = Math.min(2, availableParallelism());

interface Suite {
  readonly name: string;
  readonly include?: readonly string[];
  /** How many files at a time. Suites that run together must agree on it. */
  readonly workers: number;
  /** Suites of one turn run together, after those of every earlier turn. */
  readonly turn: number;
  /** Each file in a process of its own. Pure ones need none, and most of their time would go by loading the same sources again. */
  readonly isolate?: boolean;
  /** Node loads the sources itself. Vite turns each use of an import into a lookup, which slows the simulator down. */
  readonly native?: boolean;
  /** How long one test may take, in seconds: a limit against hanging, never a measure of speed. */
  readonly limit: number;
}

const suites: readonly Suite[] = [
  { name: 'unit', include: ['test/unit/**/*.test.ts', 'test/architecture/architecture.test.ts'], workers: cores, turn: 0, isolate: false, limit: 60 },
  { name: 'golden', workers: cores, turn: 0, isolate: false, native: true, limit: 60 },
  { name: 'sim', workers: cores, turn: 0, isolate: false, native: true, limit: 120 },
  { name: 'integration', workers: 1, turn: 1, limit: 90 },
  { name: 'swarm', workers: cores, turn: 2, isolate: false, native: true, limit: 600 },
  { name: 'endurance', workers: 1, turn: 3, limit: 180 },
  { name: 'browser', workers: 1, turn: 4, limit: 240 },
  { name: 'e2e', workers: 1, turn: 5, limit: 300 },
];

export default defineConfig({
  test: {
    projects: suites.map(({ name, include = [`test/${name}/**/*.test.ts`], workers, turn, isolate = true, native = false, limit }) => ({
      test: {
        name,
        include: [...include],
        environment: 'node',
        pool: 'forks',
        maxWorkers: workers,
        isolate,
        experimental: native ? { viteModuleRunner: false, nodeLoader: false } : {},
        sequence: { groupOrder: turn },
        testTimeout: limit * 1_000,
        hookTimeout: limit * 1_000,
        // The default of one second would be a test of the machine's speed.
        expect: { poll: { timeout: limit * 500 } },
      },
    })),
  },
});
