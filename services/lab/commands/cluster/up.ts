/**
 * `lockstep up`, which `npm start` runs: runs the cluster as local processes until Ctrl-C.
 *
 * The console starts first, so that the user can watch the nodes start in the web UI. On a terminal, a live table shows
 * every clock. If the output is piped, each change is printed as one line instead.
 */

import { type Command, Option } from 'commander';
import { runnable } from '../../../../shared/runtime/node/switch-arguments.ts';
import { cannotStart, exitCodes, usageFailure } from '../../../common/cli/failure.ts';
import { onInterrupt } from '../../../common/cli/interrupts.ts';
import { adaptCommands } from '../../../common/cli/invocation.ts';
import { integerIn, parseSeedOption } from '../../../common/cli/options.ts';
import { isInteractive } from '../../../common/cli/terminal.ts';
import { validateElection } from '../../../common/config/elections.ts';
import {
  programConfig,
  programParts,
  type SettingNames,
  validateProgramCommand,
  validateProgramPart,
} from '../../../common/config/program.ts';
import { defaultMutex, mutexChoices, readVariables, settingOf } from '../../../common/config/variables.ts';
import { clusterOf, maxLabMembers, minLabMembers } from '../../../launcher/cluster.ts';
import { assignToHosts, emulatedTrueTime } from '../../../launcher/emulated-hosts.ts';
import { definedVariables, type LaunchSettings } from '../../../launcher/environment.ts';
import { type Launcher, launch, type UnexpectedExit } from '../../../launcher/launcher.ts';
import { requireWorkingProgram } from '../../../launcher/own-program.ts';
import { defaultConsolePort, defaultPortBase, readPortVariable } from '../../../launcher/ports.ts';
import { prepareRunsFolder } from '../../../launcher/runs-folder.ts';
import { liveElectionTimeout, scaleIntervals } from '../../../launcher/scaled-intervals.ts';
import { readSettings } from '../../../launcher/settings.ts';
import { buildWebUi, webBuildState } from '../../../launcher/web-build.ts';
import { createLogView } from '../../up/log-view.ts';
import { createTableView } from '../../up/table-view.ts';
import { followState } from '../../up/view.ts';

const examples = `
Examples:
  npm start
  npx lockstep up --nodes 3 --clock cristian
  npx lockstep up --nodes 8 --election ring
  npx lockstep up --nodes 10 --mutex off --set ELECTION_BEGINS=manual
  npx lockstep up --mutex ricart-agrawala
  npx lockstep up --election program --program "python3 bully.py"
  npx lockstep up --set LINK_LOSS=0.1 --set HEARTBEAT_MS=500
  npx lockstep up --settings lab.env
  npx lockstep up --port-base 5200 --console-port 8090
`;

interface Flags extends Pick<LaunchSettings, 'clock' | 'election' | 'mode' | 'mutex' | 'program' | 'seed'> {
  readonly nodes?: number;
  readonly hosts?: number;
  readonly portBase?: number;
  readonly consolePort?: number;
  readonly set?: readonly string[];
  readonly settings?: string;
  readonly details?: boolean;
  readonly json?: boolean;
}

const parsePort = integerIn(0, 65_535);

export function registerUp(program: Command): void {
  program
    .command('up')
    .description('run the cluster as local processes')
    .addHelpText('before', examples)
    .option(
      '--nodes <n>',
      'number of members, besides two devices and the ledger; the highest id leads (default: 5)',
      integerIn(minLabMembers, maxLabMembers),
    )
    .option(
      '--hosts <n>',
      'emulate this many hosts with different clocks, so that true time is uncertain (default: 1)',
      integerIn(2, 9),
    )
    .addOption(
      new Option('--clock <algorithm>', 'clock synchronisation algorithm (default: CLOCK, or berkeley)').choices(
        runnable.clock,
      ),
    )
    .addOption(
      new Option('--election <algorithm>', 'election algorithm (default: ELECTION, or bully)').choices(
        runnable.election,
      ),
    )
    .addOption(
      new Option(
        '--mode <mode>',
        'classic is the textbook election; safe needs a majority (default: MODE, or classic)',
      ).choices(['classic', 'safe']),
    )
    .addOption(
      new Option('--mutex <algorithm>', `mutual exclusion algorithm (default: MUTEX, or ${defaultMutex})`).choices([
        ...mutexChoices,
      ]),
    )
    .option(
      '--program <command>',
      'command that starts your own program, together with --election, --clock or --mutex program (default: PROGRAM_COMMAND)',
    )
    .option('--seed <n>', 'random seed for links and clocks (default: a new one each time)', parseSeedOption)
    .option(
      '--port-base <port>',
      `node N listens on this port plus N; 0 picks free ports (default: LOCKSTEP_PORT_BASE, or ${defaultPortBase})`,
      parsePort,
    )
    .option(
      '--console-port <port>',
      `port of the console; 0 picks a free port (default: CONSOLE_PORT, or ${defaultConsolePort})`,
      parsePort,
    )
    .option(
      '--set <NAME=value>',
      'a setting of docs/reference/configuration.md; repeat the option for several',
      (text: string, earlier: readonly string[] = []) => [...earlier, text],
    )
    .option('--settings <file>', 'read settings from a file with one NAME=value on each line; options override it')
    .option('--details', 'show every verdict in full, and a command that reads a clock over NTP')
    .option('--json', 'print one JSON object when the cluster is up, and nothing else')
    .action(up);
}

async function up({
  nodes,
  hosts,
  portBase,
  consolePort,
  json,
  details = false,
  set = [],
  settings: file,
  ...settings
}: Flags): Promise<void> {
  const { values, notices } = readSettings(file, set);
  for (const notice of notices) console.error(notice);
  // The checks below and every process of the cluster read their settings from the environment.
  Object.assign(process.env, values);
  checkElectionFlags(settings);
  const hasProgram = checkProgramFlags(settings);
  const { env } = process;
  const ports = {
    base: portBase ?? readPortVariable(env, 'LOCKSTEP_PORT_BASE') ?? defaultPortBase,
    console: consolePort ?? readPortVariable(env, 'CONSOLE_PORT') ?? defaultConsolePort,
  };
  const view = json === true || !isInteractive() ? createLogView(json === true, details) : createTableView(details);
  const members = clusterOf(nodes);
  const size = members.filter(({ role }) => role === 'member').length;
  const scaled = scaleIntervals(size, env);
  if (scaled !== undefined) view.log(scaled.notice);
  let launcher: Launcher | undefined;
  let isStopping = false;
  const stop = (exitCode: number): void => {
    // The launcher (the object that starts and stops the processes) is not ready yet. Its exit handler kills the
    // processes that are starting.
    if (launcher === undefined) process.exit(exitCode);
    void launcher
      .stop(isStopping)
      .then(view.close)
      .then(() => process.exit(exitCode));
    if (!isStopping) view.log('stopping the cluster; press Ctrl-C again to stop it immediately');
    isStopping = true;
  };
  onInterrupt((signal) => stop(signal === 'SIGINT' ? exitCodes.interrupted : exitCodes.success));
  // A build beside the nodes would delay their messages.
  if (json !== true && webBuildState() !== 'current') console.log('Building the web UI…');
  const buildError = await buildWebUi();
  const began = performance.now();
  const runsDir = prepareRunsFolder(settingOf(env, 'RUNS_DIR'));
  // A console that is restarted repeats its warning.
  const warnings = new Set<string>();
  const warnOnce = (text: string): void => {
    if (!warnings.has(text)) view.print([`Warning: ${text}.`]);
    warnings.add(text);
  };
  launcher = await launch({
    ...settings,
    nodes: hosts === undefined ? members : assignToHosts(members, hosts),
    ports,
    runsDir,
    // SETTLE_MS delays the first clock correction, so that the user has time to see the initial clock offsets.
    env: {
      SETTLE_MS: settingOf(env, 'SETTLE_MS') ?? '3000',
      DRIFTS: settingOf(env, 'DRIFTS') ?? 'large',
      ...liveElectionTimeout(size, env),
      ...scaled?.env,
      ...(hosts === undefined ? {} : { TRUE_TIME: emulatedTrueTime(0) }),
      // The output of a user's program goes to the logs, so they default to text, which is easier to read than JSON.
      ...(hasProgram && { LOG_FORMAT: settingOf(env, 'LOG_FORMAT') ?? 'text' }),
    },
    onUnexpectedExit: (exit) => view.log(formatUnexpectedExit(exit)),
    onWarning: warnOnce,
  });

  try {
    // The terminal's mode cannot be changed while output waits.
    view.bindKeys(launcher, () => stop(exitCodes.success));
    await view.showStart(launcher, performance.now() - began);
    if (runsDir === undefined) warnOnce('the run will not be kept, because you have no home folder. Set RUNS_DIR');
    if (hasProgram && json !== true)
      view.print([`  What your program prints is in the .log files in ${launcher.workspace.folder}`, '']);
    if (buildError !== undefined) view.log(`the web UI could not be built: ${buildError}`);
    await followState(launcher, view, () => isStopping);
  } catch (error) {
    // Stop the cluster after an error. Otherwise it would keep running, and the user could not control it.
    if (!isStopping) await launcher.stop(true);
    await view.close();
    throw error;
  }
}

/**
 * Rejects an invalid combination of election and mode here, so that the error is printed once and not by every node. An
 * option that is not on the command line is read from the environment.
 */
function checkElectionFlags({ election, mode }: Pick<Flags, 'election' | 'mode'>): void {
  const values = readVariables(
    { ...process.env, ...definedVariables({ ELECTION: election, MODE: mode }) },
    () => undefined,
  );
  const [error] = validateElection(values);
  if (error !== undefined)
    throw election === undefined && mode === undefined ? cannotStart(error) : usageFailure(error);
}

const asOptions: SettingNames = {
  part: (part) => `--${part} program`,
  command: '--program',
  example: '--program "python3 bully.py"',
};

/**
 * Checks the settings of the user's own program, and starts the program once as a test. Returns whether there is a
 * program.
 */
function checkProgramFlags({ clock, election, mutex, program: command }: Flags): boolean {
  if (command?.trim() === '') throw usageFailure(`--program is empty: give a command, such as ${asOptions.example}`);
  const given = definedVariables({ CLOCK: clock, ELECTION: election, MUTEX: mutex, PROGRAM_COMMAND: command });
  const values = readVariables({ ...process.env, ...given }, () => undefined);
  const names = command !== undefined || programParts(given).length > 0 ? asOptions : undefined;
  const [error] = [...validateProgramPart(values, names), ...validateProgramCommand(values, names)];
  if (error !== undefined) throw names === undefined ? cannotStart(error) : usageFailure(error);
  const program = programConfig(values);
  const [part] = programParts(values);
  if (program === undefined || part === undefined) return false;
  requireWorkingProgram(program, part);
  return true;
}

const formatUnexpectedExit = ({ name, code, signal, lastLines }: UnexpectedExit): string =>
  [
    adaptCommands(`${name} exited unexpectedly (${signal ?? `code ${code}`}): run npx lockstep restart ${name}`),
    ...lastLines.map((line) => `  | ${line}`),
  ].join('\n');
