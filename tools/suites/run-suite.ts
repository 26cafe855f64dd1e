/**
 * `npm run test:suite -- NAME`: runs one suite. It first reports any missing tool and how to get it, because a silently
 * skipped suite looks like one that passed.
 */
import { spawnSync } from 'node:child_process';
import { delimiter, join } from 'node:path';
import { defaultBase } from '../../services/grader/grade/container/image.ts';
import { isExecutable, missingPrograms } from '../../test/helpers/engines/programs.ts';
import { findWindowsRunner } from '../../test/helpers/windows/runner.ts';
import { buildWebUi } from '../web-builds.ts';

interface Suite {
  /** One sentence for each missing tool. Empty if the suite can run. */
  missing?(): readonly string[];
  prepare?(): void;
  /** By default, vitest runs the project that has the suite's name. */
  readonly command?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
}

const vitest = (project: string, ...files: string[]): readonly string[] => [
  'vitest',
  'run',
  '--project',
  project,
  ...files,
];

const missingChromium = (): readonly string[] =>
  findChromium() === undefined
    ? ['chromium: install it (Debian: apt-get install chromium), or set CHROMIUM to its path.']
    : [];

const suites: Readonly<Record<string, Suite>> = {
  slow: {},
  integration: {},
  endurance: {},
  browser: { missing: missingChromium, prepare: buildWebUi },
  engines: { missing: missingPrograms, prepare: buildWebUi },
  e2e: {
    missing() {
      const missing = missingForContainers();
      return missing.length > 0 ? missing : provideGraderBase();
    },
  },
  matrix: {
    missing: missingForContainers,
    command: vitest('e2e', 'test/deploy/matrix.long.e2e.test.ts'),
    env: { MATRIX: 'all' },
  },
  package: {
    missing: () => [...missingForContainers(), ...missingChromium()],
    command: vitest('endurance', 'test/deploy/installed.endurance.test.ts'),
  },
  kubernetes: { missing: missingForKubernetes },
  windows: {
    missing: () =>
      findWindowsRunner() === undefined
        ? [
            'Windows, or in WINDOWS_RUNNER the path of a script that runs its arguments under Wine, with Node, npm and Python.',
          ]
        : [],
  },
  fuzz: { command: ['node', 'tools/suites/fuzz.ts'] },
  'two-hosts': { command: ['bash', 'test/deploy/two-hosts.sh'] },
  workflows: { command: ['bash', 'tools/suites/long/lint-workflows.sh'] },
};

/** The path of Chromium: the value of CHROMIUM if that is set, and otherwise the first match on the path. */
function findChromium(): string | undefined {
  const named = process.env.CHROMIUM;
  if (named) return isExecutable(named) ? named : undefined;
  const folders = (process.env.PATH ?? '')
    .split(delimiter)
    .concat('/usr/bin', '/snap/bin', '/Applications/Chromium.app/Contents/MacOS');
  const names = ['chromium', 'chromium-browser', 'google-chrome', 'Chromium'];
  return folders.flatMap((folder) => names.map((name) => join(folder, name))).find(isExecutable);
}

function missingForContainers(): readonly string[] {
  const engine = outputOf('docker', ['version', '--format', '{{.Server.Version}}']);
  const compose = outputOf('docker', ['compose', 'version', '--short']);
  return [
    ...(engine === undefined
      ? ['a Docker engine: `docker version` must reach one; start it, or set DOCKER_HOST.']
      : []),
    ...(compose === undefined || !/^v?([2-9]|\d\d)/.test(compose)
      ? ['Compose v2 or later: `docker compose version` must answer.']
      : []),
  ];
}

/** Where images cannot be pulled, a script beside the project may build them. It finds only those that a Docker file names. */
function provideGraderBase(): readonly string[] {
  const script = '../shared/docker-engine/start';
  if (!isExecutable(script) || outputOf('docker', ['images', '--quiet', defaultBase]) !== undefined) return [];
  const { status } = spawnSync(script, { env: { ...process.env, EXTRA_IMAGES: defaultBase }, stdio: 'inherit' });
  return status === 0 ? [] : [`the image ${defaultBase}, which ${script} could not build.`];
}

/** The current context of kubectl may be any cluster, so it is not contacted. */
function missingForKubernetes(): readonly string[] {
  const context = process.env.KUBERNETES_TEST_CONTEXT;
  if (!context)
    return [
      'a Kubernetes cluster: set KUBERNETES_TEST_CONTEXT to its context in kubectl. See docs/contributing/testing.md#kubernetes.',
    ];
  if (outputOf('kubectl', ['version', '--client']) === undefined) return ['kubectl, on the PATH.'];
  const answer = outputOf('kubectl', [`--context=${context}`, 'get', '--raw=/readyz']);
  return answer === undefined
    ? [`a Kubernetes cluster that answers: \`kubectl --context=${context} get --raw=/readyz\` must succeed.`]
    : [];
}

function outputOf(program: string, args: readonly string[]): string | undefined {
  const { status, stdout } = spawnSync(program, args, {
    encoding: 'utf8',
    timeout: 20_000,
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  return status === 0 && stdout.trim() !== '' ? stdout.trim() : undefined;
}

/** Runs a program. `npm run` has put node_modules/.bin on the path. Returns whether it succeeded. */
function run([program = '', ...args]: readonly string[]): boolean {
  const CHROMIUM = findChromium();
  const env = { ...process.env, ...suite?.env, ...(CHROMIUM === undefined ? {} : { CHROMIUM }) };
  const { status, error } = spawnSync(program, args, { env, stdio: 'inherit', shell: process.platform === 'win32' });
  if (error !== undefined) console.error(`${program}: ${error.message}`);
  return status === 0;
}

const [name = '', ...rest] = process.argv.slice(2);
const suite = suites[name];
if (suite === undefined) {
  console.error(`usage: npm run test:suite -- ${Object.keys(suites).join('|')} [files and options]`);
  process.exit(2);
}
const missing = suite.missing?.() ?? [];
if (missing.length > 0) {
  console.error([`The suite "${name}" cannot run here. It needs:`, ...missing.map((what) => `  - ${what}`)].join('\n'));
  process.exit(1);
}
suite.prepare?.();
process.exit(run([...(suite.command ?? vitest(name)), ...rest]) ? 0 : 1);
