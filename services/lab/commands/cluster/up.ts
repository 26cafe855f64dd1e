/**
 * `lockstep up`, which `npm start` runs: runs the cluster as local processes until Ctrl-C.
 *
 * The console starts first, so that the user can watch the nodes start in the web UI. On a terminal, a live table shows
 * every clock. If the output is piped, each change is printed as one line instead.
 */

import { type Command, Option } from 'commander';
import type { StateView } from '../../../../shared/monitor/frames/live-frames.ts';
import { runnable } from '../../../../shared/runtime/node/switch-arguments.ts';
import { validateElection } from '../../../common/config/elections.ts';
import {
  programConfig,
  programParts,
  type SettingNames,
  validateProgramCommand,
  validateProgramPart,
} from '../../../common/config/program.ts';
import { defaultMutex, mutexChoices, readVariables, settingOf } from '../../../common/config/variables.ts';
import { formatProgramFailures } from '../../../common/program-failure.ts';
import { formatLeaderLine, formatReadyLine, formatUrlLines, webUiUrl } from '../../../console/report.ts';
import { fetchState } from '../../client/console-client.ts';
import { fetchFirstRound, hasFinishedRound } from '../../client/first-round.ts';
import { cannotStart, exitCodes, usageFailure } from '../../failure.ts';
import { onInterrupt } from '../../interrupts.ts';
import { adaptCommands } from '../../invocation.ts';
import { clusterOf, maxLabMembers, minLabMembers } from '../../launcher/cluster.ts';
import { assignToHosts, emulatedTrueTime } from '../../launcher/emulated-hosts.ts';
import { definedVariables, type LaunchSettings, portOf } from '../../launcher/environment.ts';
import { type Launcher, launch, type UnexpectedExit } from '../../launcher/launcher.ts';
import { requireWorkingProgram } from '../../launcher/own-program.ts';
import { defaultConsolePort, defaultPortBase, loopback, readPortVariable } from '../../launcher/ports.ts';
import { liveElectionTimeout, scaleIntervals } from '../../launcher/scaled-intervals.ts';
import { readSettings } from '../../launcher/settings.ts';
import { buildWebUi, webBuildState } from '../../launcher/web-build.ts';
import { integerIn, parseSeedOption } from '../../options.ts';
import { changesOf } from '../../terminal/changes.ts';
import { bindKeyboard } from '../../terminal/keyboard.ts';
import { createScreen } from '../../terminal/screen.ts';
import { formatStatus, formatStatusTable } from '../../terminal/table.ts';
import { isInteractive } from '../../terminal/terminal.ts';
import { coloured, wrapForTerminal, wrapLine } from '../../terminal/text.ts';

const examples = `
Examples:
  npm start
  npx lockstep up --nodes 3 --clock cristian
  npx lockstep up --nodes 8 --election ring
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

const refreshIntervalMs = 500;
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
  const view =
    json === true || !isInteractive() ? createPipedView(json === true, details) : createTerminalView(details);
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
    void launcher.stop(isStopping).then(() => process.exit(exitCode));
    if (!isStopping) view.log('stopping the cluster; press Ctrl-C again to stop it immediately');
    isStopping = true;
  };
  onInterrupt((signal) => stop(signal === 'SIGINT' ? exitCodes.interrupted : exitCodes.success));
  // A build beside the nodes would delay their messages.
  if (json !== true && webBuildState() !== 'current') console.log('Building the web UI…');
  const buildError = await buildWebUi();
  const began = performance.now();
  launcher = await launch({
    ...settings,
    nodes: hosts === undefined ? members : assignToHosts(members, hosts),
    ports,
    // SETTLE_MS delays the first clock correction, so that the user has time to see the initial clock offsets.
    env: {
      SETTLE_MS: settingOf(env, 'SETTLE_MS') ?? '3000',
      ...liveElectionTimeout(size, env),
      ...scaled?.env,
      ...(hosts === undefined ? {} : { TRUE_TIME: emulatedTrueTime(0) }),
      // The output of a user's program goes to the logs, so they default to text, which is easier to read than JSON.
      ...(hasProgram && { LOG_FORMAT: settingOf(env, 'LOG_FORMAT') ?? 'text' }),
    },
    onUnexpectedExit: (exit) => view.log(formatUnexpectedExit(exit)),
  });

  try {
    await view.showStart(launcher, performance.now() - began);
    if (hasProgram && json !== true)
      view.print([`  What your program prints is in the .log files in ${launcher.workspace.folder}`, '']);
    if (buildError !== undefined) view.log(`the web UI could not be built: ${buildError}`);
    view.bindKeys(launcher, () => stop(exitCodes.success));
    await followState(launcher, view, () => isStopping);
  } catch (error) {
    // Stop the cluster after an error. Otherwise it would keep running, and the user could not control it.
    if (!isStopping) await launcher.stop(true);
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

/** The output for a running cluster: a live table or a log. */
interface View {
  showStart(launcher: Launcher, totalMs: number): Promise<void>;
  bindKeys(launcher: Launcher, quit: () => void): void;
  show(state: StateView, before: StateView | undefined): void;
  log(line: string): void;
  /** Shows sentences that must not be truncated. On a terminal they stay under the table until a fault, if they fit. */
  explain(sentences: readonly string[]): void;
  /** Prints lines without truncating them. On a terminal they stay above the table. */
  print(lines: readonly string[]): void;
}

async function followState({ consoleUrl, workspace }: Launcher, view: View, isStopped: () => boolean): Promise<void> {
  const endpoint = { consoleUrl, token: workspace.token };
  let before: StateView | undefined;
  let hasExplainedRound = false;
  while (!isStopped()) {
    const state = await fetchState(endpoint).catch(() => undefined);
    if (state !== undefined && !hasExplainedRound && hasFinishedRound(state)) {
      hasExplainedRound = true;
      view.explain(await fetchFirstRound(endpoint, state));
    }
    if (isStopped()) return;
    if (state !== undefined) {
      view.print(formatNewFailures(before, state));
      view.show(state, before);
    }
    before = state ?? before;
    await new Promise((resolve) => setTimeout(resolve, refreshIntervalMs));
  }
}

function formatNewFailures(before: StateView | undefined, { nodes }: StateView): readonly string[] {
  const failed = nodes.filter(
    ({ id, failure }) => failure !== undefined && before?.nodes.find((node) => node.id === id)?.failure === undefined,
  );
  const restarts = failed.map(({ name }) => adaptCommands(`  npx lockstep restart ${name}`));
  return failed.length === 0 ? [] : [...formatProgramFailures(failed), 'Fix your program, then run:', ...restarts, ''];
}

async function formatStartReport(launcher: Launcher, totalMs: number, details: boolean): Promise<readonly string[]> {
  const { publicUrl: consoleUrl, workspace, readyMs } = launcher;
  const state = await fetchFirstState(launcher);
  // The first election may still be running, so the suggestion names no node.
  const suggestion = adaptCommands('npx lockstep kill leader');
  const leaderLine = formatLeaderLine(state, state.spreadUs, suggestion);
  // The suggested command must stay on one line, so that it can be copied.
  const isTooLong = wrapForTerminal([leaderLine]).length > 1;
  const urlLines = [
    ...formatUrlLines({ consoleUrl, token: workspace.token }),
    ...(details ? ntpLines(launcher, state.leader) : []),
  ];
  return [
    '',
    ...wrapForTerminal([formatReadyLine([...readyMs], totalMs)]),
    ...urlLines,
    isTooLong ? formatLeaderLine(state, state.spreadUs, suggestion, '\n  ') : leaderLine,
    '',
  ];
}

/** Returns an example command that reads a node's clock over NTP, preferably the leader's. */
function ntpLines({ nodes, ports }: Launcher, leader: string | null): readonly string[] {
  const node = nodes.find(({ name }) => name === leader) ?? nodes[0];
  return node === undefined
    ? []
    : [
        `  NTP           chronyd -Q "server ${loopback} port ${portOf(ports, node.id)} iburst"   (${node.name}'s clock)`,
      ];
}

/** Returns the state as soon as the members' clocks can be compared, or after one second. */
async function fetchFirstState({ consoleUrl, workspace }: Launcher): Promise<StateView> {
  const deadline = performance.now() + 1_000;
  for (;;) {
    const state = await fetchState({ consoleUrl, token: workspace.token });
    if (
      performance.now() > deadline ||
      state.nodes.every(({ up, role, leader }) => up && (role === 'ledger' || leader !== null))
    )
      return state;
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
}

function createPipedView(json: boolean, details: boolean): View {
  const began = performance.now();
  const log = (line: string): void => {
    if (!json) console.log(`${((performance.now() - began) / 1_000).toFixed(1).padStart(6)} s  ${line}`);
    else console.error(line);
  };
  return {
    async showStart(launcher, totalMs) {
      if (json) console.log(JSON.stringify(describeCluster(launcher, totalMs)));
      else console.log((await formatStartReport(launcher, totalMs, details)).join('\n'));
    },
    bindKeys: () => undefined,
    show: (state, before) => {
      if (!json) for (const change of changesOf(before, state, details)) log(change);
    },
    log,
    explain: (sentences) => {
      if (!json) for (const sentence of sentences) log(sentence);
    },
    print: (lines) => {
      for (const line of lines) (json ? console.error : console.log)(line);
    },
  };
}

function createTerminalView(details: boolean): View {
  const window = createScreen(process.stdout);
  let messages: readonly string[] = [];
  let explanation: readonly string[] = [];
  let urlLines: readonly string[] = [];
  const print = (lines: readonly string[]): void => {
    if (lines.length === 0) return;
    window.draw([]);
    console.log(wrapForTerminal(lines).join('\n'));
  };
  return {
    async showStart(launcher, totalMs) {
      console.log((await formatStartReport(launcher, totalMs, details)).join('\n'));
      // In a small window the start report scrolls away, so the URL is repeated above the table.
      urlLines = formatUrlLines({ consoleUrl: launcher.publicUrl, token: launcher.workspace.token });
    },
    bindKeys(launcher, quit) {
      bindKeyboard(launcher, {
        quit,
        show: (lines) => {
          messages = lines;
        },
        clear: () => {
          messages = [];
          window.clear();
        },
      });
    },
    show: (state) => {
      // The effects of a fault need the room.
      if (state.faults.length > 0) messages = messages.filter((line) => !explanation.includes(line));
      const notes =
        messages.length === 0 ? [] : ['', ...messages.flatMap((line) => wrapLine(`  ${line}`, window.columns))];
      const footer = process.stdin.isTTY
        ? [...notes, '', coloured('dim', '  h help   u URLs   o open   c clear   r restart   q quit')]
        : notes;
      const rows = Math.max(0, window.rows - urlLines.length - footer.length);
      const status = details
        ? formatStatusTable(state, coloured).slice(0, rows)
        : formatStatus(state, { rows, columns: window.columns, paint: coloured });
      window.draw([...urlLines, ...status, ...footer]);
    },
    log: (text) => {
      messages = [...messages, ...text.split('\n')].slice(-maxMessageLines);
    },
    explain: (sentences) => {
      explanation = sentences.flatMap((sentence) => wrapLine(sentence, window.columns - 2));
      if (messages.length + explanation.length > maxMessageLines) print(sentences);
      else messages = [...messages, ...explanation];
    },
    print,
  };
}

/** The number of lines under the table: enough for the keyboard help. */
const maxMessageLines = 6;

const describeCluster = (launcher: Launcher, totalMs: number): object => ({
  ok: true,
  url: webUiUrl({ consoleUrl: launcher.publicUrl, token: launcher.workspace.token }),
  consoleUrl: launcher.consoleUrl,
  token: launcher.workspace.token,
  folder: launcher.workspace.folder,
  nodes: launcher.nodes.map(({ id, name, role }) => {
    const port = portOf(launcher.ports, id);
    return { id, name, role, port, ntpPort: port, pid: launcher.pidOf(name) };
  }),
  totalMs: Math.round(totalMs),
});

const formatUnexpectedExit = ({ name, code, signal, lastLines }: UnexpectedExit): string =>
  [
    adaptCommands(`${name} exited unexpectedly (${signal ?? `code ${code}`}): run npx lockstep restart ${name}`),
    ...lastLines.map((line) => `  | ${line}`),
  ].join('\n');
