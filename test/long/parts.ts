/**
 * The parts of `npm run test:long`. A new file in `test/endurance/` or `test/e2e/`, or a `*.long.test.ts` in
 * `test/browser/`, joins a part by itself.
 */
import { join } from 'node:path';
import { filesUnder } from '../architecture/sources.ts';

/** An npm script and its arguments. */
export type Command = readonly [script: string, ...args: string[]];

export interface Part {
  readonly name: string;
  readonly description: string;
  readonly commands: readonly Command[];
  /** Runs at the lowest priority while the later parts run. */
  readonly background?: boolean;
}

/** `.ci/run` runs these. */
const mainContainerTests = ['test/e2e/containers.test.ts'];
const owner = 'test/e2e/owner.test.ts';
const matrix = 'test/e2e/matrix.test.ts';
const released = ['histories', 'programs'].map((name) => `test/endurance/released-${name}.test.ts`);
const installed = 'test/endurance/installed.test.ts';
const assignments = [
  'assignment-solutions',
  'assignment-bugs',
  'assignment-scores',
  'assignment-examples',
  'assignment-folders',
  'skeletons',
  'messy-class',
].map((name) => `test/endurance/${name}.test.ts`);
const upgrade = 'test/e2e/upgrade.test.ts';

const testsIn = (folder: string, except: readonly string[]): readonly string[] =>
  filesUnder(join(import.meta.dirname, '..', '..'), folder).filter(
    (path) => path.endsWith('.test.ts') && !except.includes(path),
  );

/** The date in UTC, such as 20270131: each night tries other inputs, and the printed command repeats a run. */
const seed = new Date().toISOString().slice(0, 10).replaceAll('-', '');

export const parts: readonly Part[] = [
  {
    name: 'swarm',
    description: 'random simulated clusters, with more seeds and larger sizes than in .ci/run',
    commands: [['test:swarm', '--budget', '5m']],
  },
  {
    name: 'mutation',
    description: 'a seeded sample of the mutation list in test/mutation/',
    commands: [['test:mutation', '--sample', '30', '--seed', seed]],
  },
  {
    name: 'endurance',
    description: 'long tests on real processes',
    commands: [['test:endurance', ...testsIn('test/endurance', [...released, installed, ...assignments])]],
  },
  {
    name: 'assignments',
    description: 'every solution, typical bug and skeleton, against its assignment, and the grading of a messy class',
    commands: [['test:endurance', ...assignments]],
  },
  {
    name: 'pages',
    description: 'the long browser tests: every lesson, the editor, the Cluster view and files',
    commands: [['test:browser', ...testsIn('test/browser', []).filter((path) => path.endsWith('.long.test.ts'))]],
  },
  {
    name: 'browsers',
    description: 'the Overview, a lesson, the editor and the clipboard in Firefox and WebKit',
    commands: [['test:engines']],
  },
  {
    name: 'package',
    description: 'the package, installed from its tarball and its git URL with npm 11 and 12',
    commands: [['test:package']],
  },
  {
    name: 'page-memory',
    description: 'the memory of the web UI over 360,000 events',
    commands: [['test:browser', 'test/browser/memory.test.ts']],
  },
  {
    name: 'releases',
    description: 'histories, programs, assignments and container volumes of the released versions',
    commands: [
      ['test:endurance', ...released],
      ['test:e2e', upgrade],
    ],
  },
  {
    name: 'containers',
    description: 'the container tests that are in neither .ci/run nor another part',
    commands: [['test:e2e', ...testsIn('test/e2e', [...mainContainerTests, owner, matrix, upgrade])]],
  },
  {
    name: 'owner',
    description: 'random sequences of Docker commands and buttons, on the cluster in containers',
    commands: [['test:e2e', owner]],
  },
  {
    name: 'kubernetes',
    description: 'the whole lab on the Kubernetes cluster in KUBERNETES_TEST_CONTEXT',
    commands: [['test:kubernetes']],
  },
  {
    name: 'windows',
    description: 'a fresh clone on Windows or under Wine: the cluster, own programs, the printed commands and npm test',
    commands: [['test:windows']],
  },
  {
    name: 'hours',
    description: '300 simulated cluster-hours with random faults, on all cores',
    background: true,
    commands: [['test:swarm', '--hours', '300', '--budget', '0s', 'test/swarm/nemesis.test.ts', '-t', 'cluster-hours']],
  },
  // The parts below mostly wait, and assert no timing. Put a part that needs a quiet machine above `hours`.
  {
    name: 'fuzz',
    description: 'a running cluster that receives extreme and malformed messages',
    commands: [['test:fuzz', '--seconds', '240', '--members', '3', '--seed', seed]],
  },
  { name: 'matrix', description: 'every container fault in every phase of a node', commands: [['test:matrix']] },
  { name: 'two-hosts', description: 'Docker Swarm on two engines', commands: [['test:two-hosts']] },
];
