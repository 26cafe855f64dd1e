/**
 * The launcher runs a cluster as processes on loopback: one for each node, and one for the console.
 *
 * It provides what a container runtime would: a key file that only the user can read, a log file per process, signals,
 * and a state folder per node that outlives the node's process. The launcher's caller can kill, pause and restart
 * nodes. The console can do the same over its IPC channel.
 *
 * On exit, the launcher removes all its files except the stored runs of `up` and the compile cache. Without that cache,
 * the processes spend half of their start-up time compiling.
 */

import { randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { extname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { ProcessCommandName } from '../../shared/monitor/commands/process-commands.ts';
import { processErrorsOf, type Result } from '../../shared/monitor/commands/results.ts';
import { maxFaultDuration } from '../../shared/runtime/faults/types.ts';
import { cannotStart, exitCodes, Failure, isSystemError, reasonOf } from '../common/cli/failure.ts';
import { bootId } from '../common/clock.ts';
import { readConfig as readNodeConfig } from '../common/config/node-config.ts';
import { removePath } from '../common/held-files.ts';
import { packageFolder } from '../common/package.ts';
import { hasSignals } from '../common/platform.ts';
import { removeTemporaryFolder } from '../common/user-files/temporary-folder.ts';
import { readConfig as readConsoleConfig } from '../console/config.ts';
import type { DoneMessage, WarningMessage } from '../console/control/launcher-channel.ts';
import { type Child, type ExitStatus, startChild } from './child.ts';
import type { LabNode } from './cluster.ts';
import { serveConsoleRequests } from './console-requests.ts';
import { type ControlServer, type LauncherRequest, openControlServer } from './control-server.ts';
import {
  consoleEnvironment,
  keyFileIn,
  type LaunchSettings,
  nodeEnvironment,
  stateDirIn,
  type Workspace,
} from './environment.ts';
import { rotateLog } from './log-file.ts';
import { choosePorts, loopback, type Ports } from './ports.ts';
import { publicUrl } from './public-url.ts';
import { findRuns, privateFolder, runFileIn } from './run-file.ts';
import { removeStaleClusters, writeRunFile } from './run-file-writer.ts';
import { createTimedFaults, type ExpiryResult } from './timed-faults.ts';

export interface LaunchOptions extends LaunchSettings {
  readonly nodes: readonly LabNode[];
  /** 0 picks free ports. */
  readonly ports: Ports;
  /** Called when a process exits unexpectedly. The others keep running. */
  readonly onUnexpectedExit?: ((exit: UnexpectedExit) => void) | undefined;
  /** Called when a console cannot store its run. */
  readonly onWarning?: ((text: string) => void) | undefined;
}

export interface UnexpectedExit extends ExitStatus {
  readonly name: string;
  readonly lastLines: readonly string[];
}

const graceMs = 3_000;
/** A restart then stops waiting, so that its sender gets an answer, and the next command for that process can run. */
const restartAnswerMs = 60_000;
const rotateEveryMs = 10_000;
const consoleName = 'console';
/**
 * How often the launcher checks that its run file still exists. Other commands read the run file to find the cluster.
 */
const runFileCheckMs = 1_000;

/** Resolves when every process listens. If one cannot start, stops the others and throws a `Failure`. */
export async function launch(options: LaunchOptions): Promise<Launcher> {
  const home = privateFolder();
  removeStaleClusters(home);
  const ports = await choosePorts(options.nodes, options.ports, alreadyRunningHints(options.ports, home));
  const launcher = new Launcher(options, home, ports);
  try {
    await launcher.ready();
  } catch (error) {
    await launcher.stop(true);
    throw error;
  }
  return launcher;
}

/** Returns a hint for a user who starts a second cluster from this folder and may have forgotten the first. */
const alreadyRunningHints = ({ console }: Ports, home: string): readonly string[] =>
  findRuns(home)
    .filter(({ checkout, consoleUrl }) => checkout === packageFolder && new URL(consoleUrl).port === String(console))
    .map(
      ({ consoleUrl, token }) =>
        `a cluster from this folder is already running: ${consoleUrl}/#token=${token}; to start a second one:`,
    );

export class Launcher {
  readonly nodes: readonly LabNode[];
  readonly workspace: Workspace;
  readonly consoleUrl: string;
  /** The console's URL for browsers, which may be on another machine. */
  readonly publicUrl: string;
  readonly runsDir: LaunchOptions['runsDir'];
  readonly #home: string;
  readonly #onWarning: LaunchOptions['onWarning'];
  readonly #onUnexpectedExit: LaunchOptions['onUnexpectedExit'];
  readonly #programs: ReadonlyMap<string, ManagedProcess>;
  readonly #rotation = setInterval(() => {
    for (const { logFile } of this.#programs.values()) rotateLog(logFile);
  }, rotateEveryMs).unref();
  readonly #key = randomBytes(32);
  readonly #timedFaults = createTimedFaults((command, name) => this.#run(command, name));
  /** Kills, pauses or restarts a process from outside. Commands for the same process run in order. */
  readonly control = this.#timedFaults.control;
  #controlServer: ControlServer | undefined;
  #runFileTimer: NodeJS.Timeout | undefined;
  #stopping = false;

  constructor(options: LaunchOptions, home: string, ports: Ports) {
    this.nodes = options.nodes;
    this.#onUnexpectedExit = options.onUnexpectedExit;
    this.#onWarning = options.onWarning;
    this.runsDir = options.runsDir;
    this.#home = home;
    this.workspace = {
      folder: mkdtempSync(join(home, `cluster-${process.pid}-`)),
      ports,
      token: randomBytes(16).toString('hex'),
    };
    // Not localhost, which a client may resolve to [::1]. Another process could listen there and receive the token.
    this.consoleUrl = `http://${loopback}:${ports.console}`;
    this.publicUrl = publicUrl(ports.console);
    process.once('exit', this.#cleanUp);

    this.#ensureFiles();
    const errors = this.#configErrors(options);
    if (errors.length > 0) throw cannotStart(errors.join('\n'));
    // Start the console first, because the user opens it first.
    this.#programs = new Map([
      [
        consoleName,
        this.#startProgram(consoleName, 'console', consoleEnvironment(this.nodes, options, this.workspace)),
      ],
      ...this.nodes.map(
        (node) =>
          [
            node.name,
            this.#startProgram(node.name, 'node', nodeEnvironment(node, this.nodes, options, this.workspace)),
          ] as const,
      ),
    ]);
  }

  /**
   * Returns the distinct configuration errors of all processes. Otherwise the user would see only the errors of the
   * first process that fails.
   */
  #configErrors(options: LaunchOptions): readonly string[] {
    const { env } = process;
    const configs = [
      readConsoleConfig({ ...env, ...consoleEnvironment(this.nodes, options, this.workspace) }),
      ...this.nodes.map((node) =>
        readNodeConfig({ ...env, ...nodeEnvironment(node, this.nodes, options, this.workspace) }),
      ),
    ];
    return [...new Set(configs.flatMap((config) => (config.ok ? [] : config.errors)))];
  }

  get ports(): Ports {
    return this.workspace.ports;
  }

  pidOf(name: string): number | undefined {
    return this.#programs.get(name)?.child.pid;
  }

  async ready(): Promise<void> {
    await Promise.all([...this.#programs.values()].map(waitUntilListening));
    this.#controlServer = await openControlServer(this.workspace.token, (request, isWanted) =>
      this.#handleRequest(request, isWanted),
    );
    this.#publishRunFile();
    // Write the run file again if it is missing. Operating systems delete old temporary files, and a cluster may run
    // for weeks.
    this.#runFileTimer = setInterval(
      () => existsSync(runFileIn(this.workspace.folder)) || this.#publishRunFile(),
      runFileCheckMs,
    );
  }

  async #run(command: ProcessCommandName, name: string): Promise<Result> {
    const program = this.#programs.get(name);
    if (program === undefined) return refusal(`there is no node ${name}`);
    return this.#execute(program, command).catch((error) => refusal(`${command} ${name}: ${reasonOf(error)}`));
  }

  /**
   * Stops all processes gracefully, and kills those that take more than three seconds. With `force`, kills them
   * immediately.
   */
  async stop(force = false): Promise<void> {
    this.#stopping = true;
    clearInterval(this.#runFileTimer);
    this.#controlServer?.close();
    const exits = [...this.#programs.values()].map(({ child }) => child.stop(force ? 0 : graceMs));
    await Promise.all(exits);
    process.off('exit', this.#cleanUp);
    this.#cleanUp();
  }

  /**
   * Handles a request to the control server, and reports the command to the console, which records it in the history.
   */
  async #handleRequest(
    { verb: command, node, lasts: duration, deadline }: LauncherRequest,
    isWanted: () => boolean,
  ): Promise<ExpiryResult> {
    const outcome: ExpiryResult = await (deadline === undefined
      ? this.control(command, node, duration, isWanted)
      : this.#timedFaults.expire(node, deadline));
    const { undid, remains, ...result } = outcome;
    if (deadline === undefined || undid || !result.ok)
      this.#programs
        .get(consoleName)
        ?.child.send({ type: 'done', verb: command, node, lasts: duration, ...result } satisfies DoneMessage);
    return outcome;
  }

  async #execute(program: ManagedProcess, command: ProcessCommandName): Promise<Result> {
    const { name, child } = program;
    if (this.#stopping) return refusal('the cluster is being stopped');
    if (command === 'restart') return this.#restart(program);
    if (command === 'wipe' || command === 'stop') return this.#stopOrWipe(program, command);
    if (!child.isAlive()) return refusal(processErrorsOf(name).notRunning);
    if (command !== 'kill' && !hasSignals) return refusal('Windows cannot pause a process');
    // A paused process is resumed automatically after ten minutes. A repeated pause restarts that timer.
    if (command === 'pause' && child.isPaused()) program.resumeTimer?.refresh();
    if (command === 'pause' && child.isPaused()) return refusal(`${name} is already paused`);
    if (command === 'resume' && !child.isPaused()) return refusal(processErrorsOf(name).notPaused);
    program.isExitExpected = command === 'kill';
    child.signal(command === 'kill' ? 'SIGKILL' : command === 'pause' ? 'SIGSTOP' : 'SIGCONT');
    clearTimeout(program.resumeTimer);
    // Resume after the maximum fault duration, so that a forgotten pause expires.
    if (command === 'pause')
      program.resumeTimer = setTimeout(() => child.signal('SIGCONT'), maxFaultDuration / 1_000).unref();
    if (command === 'kill') await child.exited;
    return { ok: true };
  }

  /** `stop` shuts the process down gracefully. `wipe` kills it if it is running, and erases its persisted state. */
  async #stopOrWipe(program: ManagedProcess, command: 'stop' | 'wipe'): Promise<Result> {
    const { name, child } = program;
    if (command === 'stop' && !child.isAlive()) return refusal(processErrorsOf(name).notRunning);
    if (command === 'wipe' && name === consoleName) return refusal('only a node can be wiped, not the console');
    program.isExitExpected = true;
    await child.stop(command === 'stop' ? graceMs : 0);
    const stateDir = stateDirIn(this.workspace.folder, name);
    try {
      if (command === 'wipe') removePath(stateDir);
    } catch (error) {
      return refusal(`${stateDir} cannot be removed: ${reasonOf(error)}`);
    }
    return { ok: true };
  }

  async #restart(program: ManagedProcess): Promise<Result> {
    program.isExitExpected = true;
    await program.child.stop(graceMs);
    if (this.#stopping) return refusal('the cluster is being stopped');
    this.#ensureFiles();
    program.child = program.start();
    program.isExitExpected = false;
    const { promise: result, resolve } = Promise.withResolvers<Result>();
    const timer = setTimeout(resolve, restartAnswerMs, refusal(`${program.name} is still starting`));
    void waitUntilListening(program).then(
      () => {
        this.#publishRunFile();
        resolve({ ok: true });
      },
      (error) => resolve(refusal(reasonOf(error))),
    );
    return result.finally(() => clearTimeout(timer));
  }

  #startProgram(
    name: string,
    folder: 'node' | 'console',
    environment: Readonly<Record<string, string>>,
  ): ManagedProcess {
    const script = fileURLToPath(new URL(`../${folder}/main${extname(import.meta.url)}`, import.meta.url));
    const logFile = join(this.workspace.folder, `${name}.log`);
    const spawnChild = (): Child => {
      const env = { NODE_COMPILE_CACHE: join(this.#home, 'compiled'), ...process.env, ...environment };
      const requests = serveConsoleRequests(this.control, (message) => child.send(message));
      const child = startChild({ name, script, env, logFile }, (message) => {
        const warning = message as WarningMessage;
        if (warning.type === 'warning') this.#onWarning?.(warning.text);
        else requests.handleMessage(message);
      });
      void child.exited.then(async (ended) => {
        requests.handleClose();
        // If the process never listened, `waitUntilListening` reports a failed start, so this exit is not reported as
        // unexpected.
        if (!(await child.ready) || this.#stopping) return;
        if (name === consoleName) this.#publishRunFile();
        if (!program.isExitExpected)
          this.#onUnexpectedExit?.({ name, ...ended, lastLines: await child.explainExit(5) });
      });
      return child;
    };
    const program: ManagedProcess = {
      name,
      logFile,
      start: spawnChild,
      child: spawnChild(),
      isExitExpected: false,
    };
    return program;
  }

  /** Creates the cluster's folder, key file and state folders if they are missing. */
  #ensureFiles(): void {
    const { folder } = this.workspace;
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    if (!existsSync(keyFileIn(folder))) writeFileSync(keyFileIn(folder), this.#key, { mode: 0o400 });
    for (const { name } of this.nodes) mkdirSync(stateDirIn(folder, name), { recursive: true, mode: 0o700 });
  }

  /**
   * Writes the run file, so that other commands can find the cluster. If the write fails, the cluster keeps running.
   */
  #publishRunFile(): void {
    if (this.#stopping || this.#controlServer === undefined) return;
    try {
      this.#ensureFiles();
      this.#writeRunFile(this.#controlServer);
    } catch (error) {
      if (!isSystemError(error)) throw error;
    }
  }

  #writeRunFile({ url }: ControlServer): void {
    const { token, folder } = this.workspace;
    const console = this.#programs.get(consoleName)?.child;
    writeRunFile(folder, {
      pid: process.pid,
      bootId: bootId(),
      consolePid: console?.isAlive() === true ? console.pid : undefined,
      checkout: packageFolder,
      consoleUrl: this.consoleUrl,
      token,
      line: url,
      nodes: this.nodes.map(({ id, name }) => ({ id, name })),
    });
  }

  readonly #cleanUp = (): void => {
    clearInterval(this.#rotation);
    for (const { child } of this.#programs?.values() ?? []) child.signal('SIGKILL');
    removeTemporaryFolder(this.workspace.folder);
  };
}

interface ManagedProcess {
  readonly name: string;
  readonly logFile: string;
  readonly start: () => Child;
  child: Child;
  /** Whether the exit of the process was requested. */
  isExitExpected: boolean;
  /** Resumes a paused process after the maximum fault duration. */
  resumeTimer?: NodeJS.Timeout;
}

const refusal = (error: string): Result => ({ ok: false, error });

/**
 * Waits until the process listens, however long a busy machine needs. If it exits instead, throws a `Failure` with its
 * last log lines.
 */
async function waitUntilListening({ name, child }: ManagedProcess): Promise<void> {
  if (await child.ready) return;
  const { code } = await child.exited;
  const why = (await child.explainExit(3)).join(' | ');
  const message = `${name} could not start: ${why === '' ? `it exited with code ${code}` : why}`;
  throw new Failure(message, code === exitCodes.cannotStart ? exitCodes.cannotStart : exitCodes.failed);
}
