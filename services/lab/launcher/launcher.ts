/**
 * Runs a cluster as processes on loopback: one for each node, and one for the console.
 *
 * What a container runtime gives is given here by the operating system: a key file that only the user can read, a state
 * folder per node that outlives its process, a log file per program, and signals. The program that launches may kill, pause and
 * restart nodes; so may the console, over the line on which it was started. Nothing is left when the launcher ends, but
 * what was compiled: eight programs that start at once spend half of their time on that, and the next start need not.
 */
import { randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { extname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { longestSpell } from '../../../shared/faults/deeds.ts';
import type { Duration } from '../../../shared/time.ts';
import { bootId } from '../../common/clock.ts';
import { readConfig as readNodeConfig } from '../../common/config/node-config.ts';
import { packageFolder } from '../../common/package.ts';
import { readConfig as readConsoleConfig } from '../../console/config.ts';
import type { ActedMessage, ActMessage } from '../../console/control/act-line.ts';
import type { DoneMessage } from '../../console/control/launcher-line.ts';
import type { OutsideVerb, Result } from '../../console/control/outside.ts';
import { type Expired, passing } from '../client/passing.ts';
import { findRuns, privateFolder, runFileIn, sweep, writeRunFile } from '../client/run-file.ts';
import { cannotStart, exitCodes, Failure, isOfTheSystem, reasonOf } from '../failure.ts';
import { publicUrl } from './address.ts';
import { type Child, type Ended, start } from './child.ts';
import type { LabNode } from './cluster.ts';
import { consoleEnvironment, keyFileIn, nodeEnvironment, type Place, type Settings, stateDirIn } from './environment.ts';
import { type LauncherRequest, type Line, openLine } from './line.ts';
import { lastLines, rotate } from './log-file.ts';
import { choosePorts, loopback, type Ports } from './ports.ts';

export interface LaunchOptions extends Settings {
  readonly nodes: readonly LabNode[];
  /** 0 asks for free ones. */
  readonly ports: Ports;
  /** Told of a program that ended although nobody had asked for it. The others go on. */
  readonly died?: ((death: Death) => void) | undefined;
}

export interface Death extends Ended {
  readonly name: string;
  readonly lastLines: readonly string[];
}

const graceMs = 3_000;
const readyWithinMs = 60_000;
const rotateEveryMs = 10_000;
const consoleName = 'console';
/** How often the launcher looks whether its folder is still there. */
const lookEveryMs = 1_000;

/** Resolves when every program listens; throws a `Failure`, with nothing left running, where one cannot. */
export async function launch(options: LaunchOptions): Promise<Launcher> {
  const home = privateFolder();
  sweep(home);
  const ports = await choosePorts(options.nodes, options.ports, runningAt(options.ports, home));
  const launcher = new Launcher(options, home, ports);
  try {
    await launcher.ready();
  } catch (error) {
    await launcher.stop(true);
    throw error;
  }
  return launcher;
}

/** A user who starts a second cluster from this folder may have forgotten the first. */
const runningAt = ({ console }: Ports, home: string): readonly string[] =>
  findRuns(home)
    .filter(({ checkout, consoleUrl }) => checkout === packageFolder && new URL(consoleUrl).port === String(console))
    .map(({ consoleUrl, token }) => `a cluster of this folder runs already: ${consoleUrl}/#token=${token}; for another beside it:`);

export class Launcher {
  readonly nodes: readonly LabNode[];
  readonly place: Place;
  readonly consoleUrl: string;
  /** The same for browsers, which may be elsewhere. */
  readonly publicUrl: string;
  readonly #home: string;
  readonly #died: LaunchOptions['died'];
  readonly #programs: ReadonlyMap<string, Program>;
  readonly #readyMs = new Map<string, number>();
  readonly #rotation = setInterval(() => {
    for (const { logFile } of this.#programs.values()) rotate(logFile);
  }, rotateEveryMs).unref();
  readonly #key = randomBytes(32);
  readonly #passing = passing((verb, name) => this.#inTurn(verb, name));
  /** Does to a program what cannot be done from inside it. What is asked of one program happens one after the other. */
  readonly act = this.#passing.act;
  #line: Line | undefined;
  #looking: NodeJS.Timeout | undefined;
  #stopping = false;

  constructor(options: LaunchOptions, home: string, ports: Ports) {
    this.nodes = options.nodes;
    this.#died = options.died;
    this.#home = home;
    this.place = { folder: mkdtempSync(join(home, `cluster-${process.pid}-`)), ports, token: randomBytes(16).toString('hex') };
    // Not localhost, which may be [::1] for a client that asks: there a stranger could listen, and would be told the token.
    this.consoleUrl = `http://${loopback}:${ports.console}`;
    this.publicUrl = publicUrl(ports.console);
    process.once('exit', this.#leaveNothing);

    this.#furnish();
    const mistakes = this.#mistakes(options);
    if (mistakes.length > 0) throw cannotStart(mistakes.join('\n'));
    // The console first: it is the first thing that anybody looks at.
    this.#programs = new Map([
      [consoleName, this.#begin(consoleName, 'console', consoleEnvironment(this.nodes, options, this.place))],
      ...this.nodes.map((node) => [node.name, this.#begin(node.name, 'node', nodeEnvironment(node, this.nodes, options, this.place))] as const),
    ]);
  }

  /** What programs would refuse to start with, each thing once, instead of what the first of them says. */
  #mistakes(options: LaunchOptions): readonly string[] {
    const { env } = process;
    const read = [
      readConsoleConfig({ ...env, ...consoleEnvironment(this.nodes, options, this.place) }),
      ...this.nodes.map((node) => readNodeConfig({ ...env, ...nodeEnvironment(node, this.nodes, options, this.place) })),
    ];
    return [...new Set(read.flatMap((config) => (config.ok ? [] : config.errors)))];
  }

  get ports(): Ports {
    return this.place.ports;
  }

  /** How long each program took to listen, in milliseconds, in the order in which they did. */
  get readyMs(): ReadonlyMap<string, number> {
    return this.#readyMs;
  }

  pidOf(name: string): number | undefined {
    return this.#programs.get(name)?.child.pid;
  }

  async ready(): Promise<void> {
    const began = performance.now();
    await Promise.all(
      [...this.#programs.values()].map(async (program) => {
        await listening(program);
        this.#readyMs.set(program.name, performance.now() - began);
      }),
    );
    this.#line = await openLine(this.place.token, (request) => this.#ordered(request));
    this.#remember();
    // Systems tidy up what is old in their folder for temporary files, and a cluster may run for weeks.
    this.#looking = setInterval(() => existsSync(runFileIn(this.place.folder)) || this.#remember(), lookEveryMs);
  }

  #inTurn(verb: OutsideVerb, name: string): Promise<Result> {
    const program = this.#programs.get(name);
    if (program === undefined) return Promise.resolve(refused(`there is no node ${name}`));
    const acted = program.busy.then(() => this.#act(program, verb)).catch((error) => refused(`${verb} ${name}: ${reasonOf(error)}`));
    program.busy = acted;
    return acted;
  }

  /** Ends everything in order, and what does not end within three seconds by force; or everything by force. */
  async stop(atOnce = false): Promise<void> {
    this.#stopping = true;
    clearInterval(this.#looking);
    this.#line?.close();
    const ends = [...this.#programs.values()].map(({ child }) => child.end(atOnce ? 0 : graceMs));
    await Promise.all(ends);
    process.off('exit', this.#leaveNothing);
    this.#leaveNothing();
  }

  /** Asked for on the launcher's own line: the control room hears of it for its history. */
  async #ordered({ verb, node, lasts, deadline }: LauncherRequest): Promise<Expired> {
    const outcome: Expired = await (deadline === undefined ? this.act(verb, node, lasts) : this.#passing.expire(node, deadline));
    const { undid, remains, ...result } = outcome;
    if (deadline === undefined || undid || !result.ok)
      this.#programs.get(consoleName)?.child.say({ type: 'done', verb, node, lasts, ...result } satisfies DoneMessage);
    return outcome;
  }

  async #act(program: Program, verb: OutsideVerb): Promise<Result> {
    const { name, child } = program;
    if (this.#stopping) return refused('the cluster is being stopped');
    if (verb === 'restart') return this.#restart(program);
    if (verb === 'wipe' || verb === 'stop') return this.#end(program, verb);
    if (!child.alive()) return refused(`${name} is not running`);
    if (verb !== 'kill' && process.platform === 'win32') return refused('Windows cannot pause a process');
    // The limit of ten minutes counts from the newest pause.
    if (verb === 'pause' && child.paused()) program.paused?.refresh();
    if (verb === 'pause' && child.paused()) return refused(`${name} is paused already`);
    if (verb === 'resume' && !child.paused()) return refused(`${name} is not paused`);
    program.expected = verb === 'kill';
    child.signal(verb === 'kill' ? 'SIGKILL' : verb === 'pause' ? 'SIGSTOP' : 'SIGCONT');
    clearTimeout(program.paused);
    // Nobody takes back all that he did.
    if (verb === 'pause') program.paused = setTimeout(() => child.signal('SIGCONT'), longestSpell / 1_000).unref();
    if (verb === 'kill') await child.ended;
    return { ok: true };
  }

  /** In good order, or at once and with everything that it has kept, whether it runs or not. */
  async #end(program: Program, verb: 'stop' | 'wipe'): Promise<Result> {
    const { name, child } = program;
    if (verb === 'stop' && !child.alive()) return refused(`${name} is not running`);
    if (verb === 'wipe' && name === consoleName) return refused('the control room keeps nothing on a disk');
    program.expected = true;
    await child.end(verb === 'stop' ? graceMs : 0);
    if (verb === 'wipe') rmSync(stateDirIn(this.place.folder, name), { recursive: true, force: true });
    return { ok: true };
  }

  async #restart(program: Program): Promise<Result> {
    program.expected = true;
    await program.child.end(graceMs);
    this.#furnish();
    program.child = program.start();
    program.expected = false;
    try {
      await listening(program);
    } catch (error) {
      return refused(error instanceof Error ? error.message : String(error));
    }
    this.#remember();
    return { ok: true };
  }

  #begin(name: string, folder: 'node' | 'console', environment: Readonly<Record<string, string>>): Program {
    const script = fileURLToPath(new URL(`../../${folder}/main${extname(import.meta.url)}`, import.meta.url));
    const logFile = join(this.place.folder, `${name}.log`);
    const begin = (): Child => {
      const env = { NODE_COMPILE_CACHE: join(this.#home, 'compiled'), ...process.env, ...environment };
      const child = start({ name, script, env, logFile }, (message) => this.#hear(child, message));
      void child.ended.then(async (ended) => {
        // One that never listened is the failure of a start, and told as that.
        if (!(await child.ready) || this.#stopping) return;
        if (name === consoleName) this.#remember();
        if (!program.expected) this.#died?.({ name, ...ended, lastLines: lastLines(logFile, 5) });
      });
      return child;
    };
    const program: Program = { name, logFile, start: begin, child: begin(), expected: false, busy: Promise.resolve() };
    return program;
  }

  /** The console asks for what an operator asked of it. */
  #hear(child: Child, message: unknown): void {
    const { type, id, verb, node, lasts } = message as Partial<ActMessage>;
    if (type !== 'act' || id === undefined || verb === undefined || node === undefined) return;
    void this.act(verb, node, lasts as Duration | undefined).then((result) => child.say({ type: 'acted', id, ...result } satisfies ActedMessage));
  }

  /** The folder and what programs look for in it, as far as it is missing. */
  #furnish(): void {
    const { folder } = this.place;
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    if (!existsSync(keyFileIn(folder))) writeFileSync(keyFileIn(folder), this.#key, { mode: 0o400 });
    for (const { name } of this.nodes) mkdirSync(stateDirIn(folder, name), { recursive: true, mode: 0o700 });
  }

  /** Lets other verbs find the cluster. It goes on without them where nothing can be written. */
  #remember(): void {
    if (this.#stopping || this.#line === undefined) return;
    try {
      this.#furnish();
      this.#writeRunFile(this.#line);
    } catch (error) {
      if (!isOfTheSystem(error)) throw error;
    }
  }

  #writeRunFile({ url }: Line): void {
    const { token, folder } = this.place;
    const console = this.#programs.get(consoleName)?.child;
    writeRunFile(folder, {
      pid: process.pid,
      bootId: bootId(),
      consolePid: console?.alive() === true ? console.pid : undefined,
      checkout: packageFolder,
      consoleUrl: this.consoleUrl,
      token,
      line: url,
      nodes: this.nodes.map(({ id, name }) => ({ id, name })),
    });
  }

  readonly #leaveNothing = (): void => {
    clearInterval(this.#rotation);
    for (const { child } of this.#programs?.values() ?? []) child.signal('SIGKILL');
    rmSync(this.place.folder, { recursive: true, force: true, maxRetries: 5 });
  };
}

interface Program {
  readonly name: string;
  readonly logFile: string;
  readonly start: () => Child;
  child: Child;
  /** Whether somebody asked for its end. */
  expected: boolean;
  /** Lets it go on where nobody else does. */
  paused?: NodeJS.Timeout;
  busy: Promise<unknown>;
}

const refused = (error: string): Result => ({ ok: false, error });

/** Waits until the program listens, and throws what it said where it ended instead. */
async function listening({ name, child, logFile }: Program): Promise<void> {
  const late = AbortSignal.timeout(readyWithinMs);
  const silent = new Promise<never>((_, reject) => {
    late.addEventListener('abort', () => reject(cannotStart(`${name} does not listen after ${readyWithinMs / 1_000} s`)));
  });
  if (await Promise.race([child.ready, silent])) return;
  const { code } = await child.ended;
  const why = lastLines(logFile, 3).join(' | ');
  const message = `${name} could not start: ${why === '' ? `it ended with code ${code}` : why}`;
  throw new Failure(message, code === exitCodes.cannotStart ? exitCodes.cannotStart : exitCodes.failed);
}
