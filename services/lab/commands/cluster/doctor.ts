/** `lockstep doctor`: checks each requirement of Lockstep, and prints a fix for each one that is not met. */
import { spawnSync } from 'node:child_process';
import type { Command } from 'commander';
import { exitCodes } from '../../../common/cli/failure.ts';
import { coloured, outputColumns, wrapLine } from '../../../common/cli/text.ts';
import { packageFolder } from '../../../common/package.ts';
import { findBuildToolProblem } from '../../../installer/inspect.cjs';
import { findFolderProblem } from '../../../installer/requirements.cjs';
import { clusterOf } from '../../../launcher/cluster.ts';
import { defaultConsolePort, defaultPortBase, findPortProblems, readPortVariable } from '../../../launcher/ports.ts';
import { findRuns } from '../../../launcher/run-file.ts';
import { webBuildState } from '../../../launcher/web-build.ts';
import { check, type DoctorCheck } from '../../doctor/check.ts';
import { checkDocker } from '../../doctor/docker.ts';

const examples = `
Examples:
  npx lockstep doctor
  npx lockstep doctor --json
`;

export function registerDoctor(program: Command): void {
  program
    .command('doctor')
    .description('check that this machine can run Lockstep, and suggest fixes')
    .addHelpText('before', examples)
    .option('--json', 'print one JSON object')
    .action(async ({ json }: { readonly json?: boolean }) => {
      const checks = await runChecks();
      const ok = checks.every((check) => check.is !== 'problem');
      console.log(json === true ? JSON.stringify({ ok, checks }) : checks.flatMap(formatCheck).join('\n'));
      if (!ok) process.exitCode = exitCodes.failed;
    });
}

async function runChecks(): Promise<readonly DoctorCheck[]> {
  // Only the Compose service `lockstep` sets this variable. Its ports and programs are not those of the user's machine.
  const isInContainer = Boolean(process.env.LOCKSTEP_CONSOLE);
  const skip = (name: string): DoctorCheck => check(name, 'warning', 'cannot be checked from inside a container');
  return [
    check('Node', 'ok', `${process.versions.node}, at ${process.execPath}`),
    ...(isInContainer ? ['npm', 'ports'].map(skip) : [checkNpm(), ...(await checkPorts(process.env))]),
    checkMemory(process.availableMemory()),
    checkWebUi(),
    ...(isInContainer ? ['Engine', 'Compose'].map(skip) : await checkDocker()),
  ];
}

const styles = { ok: 'green', warning: 'yellow', problem: 'red' } as const;

const indent = ' '.repeat(19);

function formatCheck({ what, is, says, error }: DoctorCheck): readonly string[] {
  const lines = [
    `${coloured(styles[is], is.padEnd(7))}  ${what.padEnd(8)}  ${says}`,
    ...(error === undefined ? [] : `Docker says: ${error}`.split('\n').map((line) => indent + line)),
  ];
  return process.stdout.isTTY ? lines.flatMap((line) => wrapLine(line, outputColumns(), indent)) : lines;
}

function checkNpm(): DoctorCheck {
  const version =
    /\bnpm\/(\S+)/.exec(process.env.npm_config_user_agent ?? '')?.[1] ??
    // On Windows, only a shell can start npm.
    spawnSync('npm --version', { encoding: 'utf8', shell: true }).stdout?.trim();
  return version
    ? check('npm', 'ok', version)
    : check('npm', 'warning', 'not found: the scripts of this project need it');
}

async function checkPorts(env: NodeJS.ProcessEnv): Promise<readonly DoctorCheck[]> {
  const base = readPortVariable(env, 'LOCKSTEP_PORT_BASE') ?? defaultPortBase;
  const console = readPortVariable(env, 'CONSOLE_PORT') ?? defaultConsolePort;
  const run = findRuns().find(({ consoleUrl }) => new URL(consoleUrl).port === `${console}`);
  if (run !== undefined) return [check('ports', 'ok', `in use by the running cluster at ${run.consoleUrl}`)];
  const problems = await findPortProblems(clusterOf(), { base, console });
  if (problems.length > 0) return problems.map((message) => check('ports', 'problem', message));
  return [
    check('ports', 'ok', `${console} is free for the console, and ${base} plus each node id is free for the nodes`),
  ];
}

const mebibyte = 2 ** 20;
/** The cluster is about eight processes of 100 MiB each, and needs some headroom. */
const memoryBytes = { min: 600 * mebibyte, recommended: 1_200 * mebibyte };

export function checkMemory(available: number): DoctorCheck {
  const message = `${Math.round(available / mebibyte)} MiB available`;
  if (available < memoryBytes.min)
    return check(
      'memory',
      'problem',
      `${message}: the cluster needs about 800 MiB; run fewer nodes with npx lockstep up --nodes 2`,
    );
  return available < memoryBytes.recommended
    ? check('memory', 'warning', `${message}: this is only a little more than the cluster needs`)
    : check('memory', 'ok', message);
}

function checkWebUi(): DoctorCheck {
  const state = webBuildState();
  const toolProblem = findBuildToolProblem(packageFolder);
  if (state === 'current')
    return toolProblem === undefined
      ? check('page', 'ok', 'built')
      : check('page', 'warning', `built, but ${toolProblem}`);
  const problem = findFolderProblem(packageFolder, false) ?? toolProblem;
  return problem === undefined
    ? check('page', 'ok', `${state}: the web UI will be built at the next start`)
    : check('page', 'problem', problem);
}
