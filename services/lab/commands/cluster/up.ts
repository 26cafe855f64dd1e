/**
 * `lockstep up`, which is what `npm start` runs: the cluster as local processes, until Ctrl-C.
 *
 * The control room opens first and the rest of the start is watched in it. On a terminal a table goes on showing every
 * clock; where the output is piped, a line says what changed, and nothing else is printed.
 */
import { type Command, Option } from 'commander';
import { choices } from '../../../../shared/wire.ts';
import { unheld } from '../../../common/config/elections.ts';
import { guards, readVariables, settingOf, usualGuard } from '../../../common/config/variables.ts';
import type { StateView } from '../../../console/protocol/live-frames.ts';
import { controlRoomUrl, leaderLine, placesLines, readyLine } from '../../../console/report.ts';
import { fetchState } from '../../client/console-client.ts';
import { cannotStart, exitCodes, misused } from '../../failure.ts';
import { onInterrupt } from '../../interrupts.ts';
import { clusterOf, fewestMembers, mostMembers } from '../../launcher/cluster.ts';
import { given, portOf, type Settings } from '../../launcher/environment.ts';
import { type Death, type Launcher, launch } from '../../launcher/launcher.ts';
import { buildPage } from '../../launcher/page-build.ts';
import { onHosts, playedHost } from '../../launcher/played-hosts.ts';
import { defaultConsolePort, defaultPortBase, loopback, portIn } from '../../launcher/ports.ts';
import { stretched } from '../../launcher/stretch.ts';
import { seed, whole } from '../../options.ts';
import { changesOf } from '../../terminal/changes.ts';
import { keyboard } from '../../terminal/keyboard.ts';
import { screen } from '../../terminal/screen.ts';
import { coloured, tableOf } from '../../terminal/table.ts';
import { isInteractive } from '../../terminal/terminal.ts';

const examples = `
Examples:
  npm start
  npx lockstep up --nodes 3 --clock cristian
  npx lockstep up --nodes 8 --election ring
  npx lockstep up --mutex ricart-agrawala
  npx lockstep up --port-base 5200 --console-port 8090
`;

interface Flags extends Pick<Settings, 'clock' | 'election' | 'mode' | 'mutex' | 'seed'> {
  readonly nodes?: number;
  readonly hosts?: number;
  readonly portBase?: number;
  readonly consolePort?: number;
  readonly json?: boolean;
}

const everyMs = 500;
const anyPort = whole(0, 65_535);

export function registerUp(program: Command): void {
  program
    .command('up')
    .description('run the cluster as local processes')
    .addHelpText('before', examples)
    .option('--nodes <n>', 'members 1..N beside the two devices and the ledger; the highest leads (default: 5)', whole(fewestMembers, mostMembers))
    .option('--hosts <n>', 'play so many hosts, whose clocks differ: what can still be known to be true? (default: 1)', whole(2, 9))
    .addOption(new Option('--clock <rule>', 'clock rule (default: CLOCK, or berkeley)').choices(['cristian', 'berkeley']))
    .addOption(new Option('--election <algorithm>', 'how a leader is elected (default: ELECTION, or bully)').choices(choices.election))
    .addOption(new Option('--mode <mode>', 'elections by the textbook, or safe ones (default: MODE, or classic)').choices(['classic', 'safe']))
    .addOption(new Option('--mutex <algorithm>', `how the critical section is guarded (default: MUTEX, or ${usualGuard})`).choices([...guards]))
    .option('--seed <n>', 'chance of links and clocks (default: a new one each time)', seed)
    .option('--port-base <port>', `node N listens on this plus N; 0 for any free ones (default: LOCKSTEP_PORT_BASE, or ${defaultPortBase})`, anyPort)
    .option('--console-port <port>', `port of the control room; 0 for any free one (default: CONSOLE_PORT, or ${defaultConsolePort})`, anyPort)
    .option('--json', 'print one JSON object when the cluster is up, and nothing else')
    .action(up);
}

async function up({ nodes, hosts, portBase, consolePort, json, ...settings }: Flags): Promise<void> {
  mustBeHeld(settings);
  const { env } = process;
  const ports = {
    base: portBase ?? portIn(env, 'LOCKSTEP_PORT_BASE') ?? defaultPortBase,
    console: consolePort ?? portIn(env, 'CONSOLE_PORT') ?? defaultConsolePort,
  };
  const began = performance.now();
  const page = buildPage();
  const view = json === true || !isInteractive() ? pipedView(json === true) : terminalView();
  const members = clusterOf(nodes);
  const stretch = stretched(members.filter(({ role }) => role === 'member').length, env);
  if (stretch !== undefined) view.say(stretch.says);
  let launcher: Launcher | undefined;
  let isEnding = false;
  const stop = (exitCode: number): void => {
    // What does not run yet is ended by the exit itself.
    if (launcher === undefined) process.exit(exitCode);
    void launcher.stop(isEnding).then(() => process.exit(exitCode));
    if (!isEnding) view.say('ending the cluster; once more to end it at once');
    isEnding = true;
  };
  onInterrupt((signal) => stop(signal === 'SIGINT' ? exitCodes.interrupted : exitCodes.held));
  launcher = await launch({
    ...settings,
    nodes: hosts === undefined ? members : onHosts(members, hosts),
    ports,
    // Long enough to see the clocks apart before the first correction.
    env: { SETTLE_MS: settingOf(env, 'SETTLE_MS') ?? '3000', ...stretch?.env, ...(hosts === undefined ? {} : { TRUE_TIME: playedHost(0) }) },
    died: (death) => view.say(`${obituary(death)}`),
  });

  try {
    await view.opened(launcher, performance.now() - began);
    void page.then((trouble) => trouble !== undefined && view.say(`the page could not be built: ${trouble}`));
    view.keys(launcher, () => stop(exitCodes.held));
    await following(launcher, view, () => isEnding);
  } catch (error) {
    // A cluster that nobody can reach would go on for ever.
    if (!isEnding) await launcher.stop(true);
    throw error;
  }
}

/** What every node would refuse is refused here, once; the environment counts where no option is given. */
function mustBeHeld({ election, mode }: Pick<Flags, 'election' | 'mode'>): void {
  const values = readVariables({ ...process.env, ...given({ ELECTION: election, MODE: mode }) }, () => undefined);
  const [why] = unheld(values);
  if (why !== undefined) throw election === undefined && mode === undefined ? cannotStart(why) : misused(why);
}

/** What the user sees of a running cluster. */
interface View {
  opened(launcher: Launcher, totalMs: number): Promise<void>;
  keys(launcher: Launcher, quit: () => void): void;
  show(state: StateView, before: StateView | undefined): void;
  say(line: string): void;
}

async function following({ consoleUrl, place }: Launcher, view: View, over: () => boolean): Promise<void> {
  let before: StateView | undefined;
  while (!over()) {
    const state = await fetchState({ consoleUrl, token: place.token }).catch(() => undefined);
    if (over()) return;
    if (state !== undefined) view.show(state, before);
    before = state ?? before;
    await new Promise((resolve) => setTimeout(resolve, everyMs));
  }
}

async function report(launcher: Launcher, totalMs: number): Promise<readonly string[]> {
  const { publicUrl: consoleUrl, place, readyMs } = launcher;
  const state = await firstPicture(launcher);
  const attempt = `npx lockstep kill ${state.leader ?? launcher.nodes[0]?.name}`;
  const places = [...placesLines({ consoleUrl, token: place.token }), ...ntpLines(launcher, state.leader)];
  return ['', readyLine([...readyMs], totalMs), ...places, leaderLine(state, state.spreadUs, attempt), ''];
}

/** How any NTP client reads a node's clock, the leader's for one. */
function ntpLines({ nodes, ports }: Launcher, leader: string | null): readonly string[] {
  const node = nodes.find(({ name }) => name === leader) ?? nodes[0];
  return node === undefined ? [] : [`  NTP           chronyd -Q 'server ${loopback} port ${portOf(ports, node.id)} iburst'   (${node.name}'s clock)`];
}

/** As soon as the clocks of the members can be compared, or after a second without. */
async function firstPicture({ consoleUrl, place }: Launcher): Promise<StateView> {
  const deadline = performance.now() + 1_000;
  for (;;) {
    const state = await fetchState({ consoleUrl, token: place.token });
    if (performance.now() > deadline || state.nodes.every(({ up, role, leader }) => up && (role === 'ledger' || leader !== null))) return state;
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
}

function pipedView(json: boolean): View {
  const began = performance.now();
  const say = (line: string): void => {
    if (!json) console.log(`${((performance.now() - began) / 1_000).toFixed(1).padStart(6)} s  ${line}`);
    else console.error(line);
  };
  return {
    async opened(launcher, totalMs) {
      if (json) console.log(JSON.stringify(described(launcher, totalMs)));
      else console.log((await report(launcher, totalMs)).join('\n'));
    },
    keys: () => undefined,
    show: (state, before) => {
      if (!json) for (const change of changesOf(before, state)) say(change);
    },
    say,
  };
}

function terminalView(): View {
  const window = screen(process.stdout);
  let saying: readonly string[] = [];
  let places: readonly string[] = [];
  return {
    async opened(launcher, totalMs) {
      console.log((await report(launcher, totalMs)).join('\n'));
      // In a small window the report scrolls away, and with it the address.
      places = placesLines({ consoleUrl: launcher.publicUrl, token: launcher.place.token });
    },
    keys(launcher, quit) {
      keyboard(launcher, {
        quit,
        say: (lines) => {
          saying = lines;
        },
        clear: () => {
          saying = [];
          window.clear();
        },
      });
    },
    show: (state) => {
      const notes = saying.length === 0 ? [] : ['', ...saying.map((line) => `  ${line}`)];
      const foot = process.stdin.isTTY ? [...notes, '', coloured('dim', '  h help   u addresses   o open   c clear   r restart   q quit')] : notes;
      window.draw([...places, ...tableOf(state, coloured, window.rows - places.length - foot.length), ...foot]);
    },
    say: (text) => {
      saying = [...saying, ...text.split('\n')].slice(-mostNotes);
    },
  };
}

/** Lines under the table: as many as the help of the keyboard has. */
const mostNotes = 6;

const described = (launcher: Launcher, totalMs: number): object => ({
  ok: true,
  url: controlRoomUrl({ consoleUrl: launcher.publicUrl, token: launcher.place.token }),
  consoleUrl: launcher.consoleUrl,
  token: launcher.place.token,
  folder: launcher.place.folder,
  nodes: launcher.nodes.map(({ id, name, role }) => {
    const port = portOf(launcher.ports, id);
    return { id, name, role, port, ntpPort: port, pid: launcher.pidOf(name) };
  }),
  totalMs: Math.round(totalMs),
});

const obituary = ({ name, code, signal, lastLines }: Death): string =>
  [`${name} ended by itself (${signal ?? `code ${code}`}): npx lockstep restart ${name}`, ...lastLines.map((line) => `  | ${line}`)].join('\n');
