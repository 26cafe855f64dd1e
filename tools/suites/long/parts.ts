/** The parts of `npm run test:long`. A new file with `.endurance.` or `.long.` in its name joins a part by itself. */
import { basename, join } from 'node:path';
import { filesUnder } from '../../../test/helpers/architecture/sources.ts';
import { firstSeedOfDay } from './date.ts';

/** An npm script and its arguments. If it runs test files, it names each, so that `run.ts` can leave some out. */
export type Command = readonly [script: string, ...args: string[]];

export interface Part {
  readonly name: string;
  readonly description: string;
  readonly commands: readonly Command[];
  /**
   * A release needs a part with inputs only if one of these files or folders, or one of the part's test files, has
   * changed since the last release. The nightly workflow notices what other changes break.
   */
  readonly inputs?: readonly string[];
  /**
   * A part that only `computes` runs at the lowest priority, beside a part that mostly `waits`. The other parts run
   * `alone`, afterwards: they need both cores and real time, or a browser, which drops its connections when Docker
   * creates a network.
   */
  readonly load: 'computes' | 'waits' | 'alone';
  /** What the part's job in `.github/workflows/nightly.yml` needs, beyond GitHub's image of Ubuntu. */
  readonly needs?: readonly (
    | 'git-history'
    | 'chrony'
    | 'webkit'
    | 'micromamba'
    | 'kubernetes'
    | 'unshare'
    | 'windows'
  )[];
}

const memory = 'test/services/web/memory.long.browser.test.ts';
/** These files expect real nodes to keep their deadlines. The other long browser tests run two at a time. */
const livePages = ['cluster', 'kill-holder', 'operate'].map((name) => `test/services/web/${name}.long.browser.test.ts`);
const owner = 'test/deploy/owner.long.e2e.test.ts';
const matrix = 'test/deploy/matrix.long.e2e.test.ts';
const installed = 'test/deploy/installed.endurance.test.ts';
const firstStart = 'test/deploy/first-start.endurance.test.ts';
const start = 'test/deploy/start.long.e2e.test.ts';
const upgrade = 'test/compatibility/upgrade.long.e2e.test.ts';

const testsIn = (suite: string, except: readonly string[]): readonly string[] =>
  filesUnder(join(import.meta.dirname, '../../..'), 'test').filter(
    (path) => path.endsWith(`.${suite}.test.ts`) && !except.includes(path),
  );

const enduranceTests = (names: RegExp): readonly string[] =>
  testsIn('endurance', []).filter((path) => names.test(basename(path, '.endurance.test.ts')));
const assignments = enduranceTests(/^(?:assignment-.*|skeletons|messy-class)$/);
const releases = enduranceTests(/^released-/);
const simulations = enduranceTests(
  /^(?:coarse-timers|failure-files|lessons|new-algorithm|record|scenario-writer|sheet-programs|statements|thousand)$/,
);
const commandLine = enduranceTests(
  /^(?:check|docker|doubt|hints|long-commands|long-runs|output-options|own-exercise|programs)$/,
);
/** These files start small processes that mostly wait, so two can run at a time. */
const light = enduranceTests(/^(?:cases|completion|stop|ntp|up|interrupted-output|lie)$/);
/** These files start no cluster, so two can run at a time. At the lowest priority, a test may have to wait for minutes. */
const compute = (...files: readonly string[]): Command => [
  'test:suite',
  'endurance',
  ...files,
  '--maxWorkers=2',
  '--testTimeout=900000',
];

const networking = ['Dockerfile', 'services/common/net', 'services/node/mesh'];

const seed = `${firstSeedOfDay}`;

/** Parts with the same load run in this order. Those that wait and are least sensitive to a busy machine come first. */
export const parts: readonly Part[] = [
  {
    name: 'swarm',
    description: 'random simulated clusters at their large sizes, with the seeds of the day',
    load: 'computes',
    commands: [['test:swarm', '--budget', '3m', ...testsIn('swarm', [])]],
  },
  {
    name: 'mutation',
    description: 'a seeded sample of the mutation list in tools/mutation-testing/',
    load: 'computes',
    commands: [['test:mutation', '--sample', '10', '--seed', seed]],
  },
  {
    name: 'assignments',
    description: 'every solution, typical bug and skeleton, against its assignment, and the grading of a messy class',
    load: 'computes',
    commands: [compute(...assignments)],
  },
  {
    name: 'simulations',
    description: 'the long tests that need only the simulator',
    load: 'computes',
    commands: [compute(...simulations)],
  },
  {
    name: 'commands',
    description: 'the long tests of commands that start no cluster',
    load: 'computes',
    commands: [compute(...commandLine)],
  },
  {
    name: 'releases',
    description: 'the marks of programs that were written for a released version',
    load: 'computes',
    commands: [compute(...releases)],
  },
  {
    name: 'workflows',
    description: 'the GitHub workflows, checked by actionlint and zizmor',
    load: 'computes',
    needs: ['micromamba'],
    inputs: ['.github', 'tools/suites/long/lint-workflows.sh'],
    commands: [['test:suite', 'workflows']],
  },
  {
    name: 'fuzz',
    description: 'a running cluster that receives extreme and malformed messages',
    load: 'waits',
    commands: [['test:suite', 'fuzz', '--frames', '60000', '--members', '3', '--seed', seed]],
  },
  {
    name: 'matrix',
    description: 'every container fault, in a phase that changes from day to day',
    load: 'waits',
    commands: [['test:suite', 'e2e', matrix]],
  },
  {
    name: 'two-hosts',
    description: 'Docker Swarm on two engines',
    load: 'waits',
    inputs: ['test/deploy/two-hosts.sh', 'docker-stack.yml', 'services/lab/compose', ...networking],
    commands: [['test:suite', 'two-hosts']],
  },
  {
    name: 'owner',
    description: 'fixed and random sequences of Docker commands and buttons, on the cluster in containers',
    load: 'waits',
    commands: [['test:suite', 'e2e', owner]],
  },
  {
    name: 'containers',
    description: 'the container tests that are in neither .ci/run nor another part',
    load: 'waits',
    commands: [['test:suite', 'e2e', ...testsIn('long.e2e', [owner, matrix, start, upgrade])]],
  },
  {
    name: 'kubernetes',
    description: 'the whole lab on the Kubernetes cluster in KUBERNETES_TEST_CONTEXT',
    load: 'waits',
    needs: ['git-history', 'kubernetes'],
    inputs: [
      'kubernetes',
      'docs/deploy/kubernetes.md',
      'services/lab/client/kubernetes.ts',
      'test/helpers/kubernetes',
      ...networking,
    ],
    commands: [['test:suite', 'kubernetes', ...testsIn('kubernetes', [])]],
  },
  {
    name: 'endurance',
    description: 'long tests on real processes',
    load: 'waits',
    needs: ['chrony', 'unshare'],
    commands: [
      ['test:suite', 'endurance', ...light, '--maxWorkers=2'],
      [
        'test:suite',
        'endurance',
        ...testsIn('endurance', [
          installed,
          firstStart,
          ...assignments,
          ...simulations,
          ...commandLine,
          ...releases,
          ...light,
        ]),
      ],
    ],
  },
  {
    name: 'start',
    description: 'the log of docker compose up on one core, after kills, and with a late or a missing member',
    load: 'alone',
    inputs: [
      'Dockerfile',
      'docker-compose.yml',
      'services/console/progress-log.ts',
      'services/node/main.ts',
      'services/node/start-settings.ts',
      'services/node/warm-up.ts',
      'shared/algorithms/failure-detector',
      'shared/runtime/node/startup-waits.ts',
    ],
    commands: [['test:suite', 'e2e', start]],
  },
  {
    name: 'upgrade',
    description: 'containers of the newest release, upgraded with their volumes',
    load: 'alone',
    needs: ['git-history'],
    commands: [['test:suite', 'e2e', upgrade]],
  },
  {
    name: 'package',
    description: 'the first start in a clone, and the package from its tarball and its git URL',
    load: 'alone',
    needs: ['git-history', 'micromamba'],
    commands: [
      ['test:suite', 'package', installed],
      ['test:suite', 'endurance', firstStart],
    ],
  },
  {
    name: 'windows',
    description:
      'a fresh clone on Windows or under Wine: the cluster, own programs, the printed commands and a sample of npm test',
    load: 'alone',
    needs: ['windows'],
    inputs: [
      'services/common/platform.ts',
      'services/common/held-files.ts',
      'services/common/program',
      'services/node/state-writer.ts',
      'services/lab/lockstep.cjs',
      'services/installer',
      'services/launcher',
      'services/sockets',
      'test/helpers/windows',
    ],
    commands: [['test:suite', 'windows', ...testsIn('windows', [])]],
  },
  {
    name: 'pages',
    description: 'the long browser tests: every lesson, the editor, the Cluster view and files',
    load: 'alone',
    commands: [
      ['test:suite', 'browser', ...livePages],
      ['test:suite', 'browser', ...testsIn('long.browser', [memory, ...livePages]), '--maxWorkers=2'],
    ],
  },
  {
    name: 'page-memory',
    description: 'the memory of the web UI over 360,000 events',
    load: 'alone',
    inputs: ['services/web/data/history', 'services/web/data/state', 'test/helpers/browser/heap.ts'],
    commands: [['test:suite', 'browser', memory]],
  },
  {
    name: 'browsers',
    description: 'the Overview, a lesson, the editor and the clipboard in Firefox and WebKit',
    load: 'alone',
    needs: ['webkit'],
    inputs: [
      'services/web/vite.config.ts',
      'services/web/vite-plugins/supported-browsers.ts',
      'services/web/styles',
      'services/web/components',
      'services/web/data/storage',
      'services/web/views/code',
      'test/helpers/engines',
    ],
    commands: [['test:suite', 'engines', ...testsIn('engines', [])]],
  },
];
