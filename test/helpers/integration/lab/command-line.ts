/** Runs the command line as a user does: as a process, with its output and its exit code. */
import { type ChildProcess, spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { ConsoleTimeout, fetchState, sendCommand } from '../../../../services/lab/client/console-client.ts';
import { privateFolder } from '../../../../services/launcher/run-file.ts';
import type { StateView } from '../../../../shared/monitor/frames/live-frames.ts';
import { untilAnswer } from '../../until.ts';

const root = fileURLToPath(new URL('../../../..', import.meta.url));
const script = fileURLToPath(new URL('../../../../services/lab/lockstep.cjs', import.meta.url));

export interface Finished {
  readonly code: number | null;
  readonly out: string;
  readonly err: string;
}

export const spawnLockstep = (args: readonly string[], env: Readonly<Record<string, string>>): ChildProcess =>
  spawnNode([script, ...args], env);

/** The file that `npm run bench` or `npm run mutants` starts. */
export const toolPath = (name: 'bench' | 'mutants'): string => join(root, 'tools', name, 'main.ts');

export function spawnNode(args: readonly string[], env: Readonly<Record<string, string>> = {}): ChildProcess {
  // The variables of the test runner must not reach the command line.
  const { NODE_OPTIONS: _, MODE: __, VITEST: ___, ...inherited } = process.env;
  const NODE_COMPILE_CACHE = join(privateFolder(), 'compiled');
  return spawn(process.execPath, args, {
    cwd: root,
    env: { NODE_COMPILE_CACHE, ...inherited, ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
}

export function waitForExit(child: ChildProcess): Promise<Finished> {
  let out = '';
  let err = '';
  child.stdout?.setEncoding('utf8').on('data', (text: string) => {
    out += text;
  });
  child.stderr?.setEncoding('utf8').on('data', (text: string) => {
    err += text;
  });
  return new Promise((resolve) => child.once('close', (code) => resolve({ code, out, err })));
}

/** Runs one command until it exits. */
export const runLockstep = (args: readonly string[], env: Readonly<Record<string, string>> = {}): Promise<Finished> =>
  waitForExit(spawnLockstep(args, env));

export interface TestCluster {
  readonly consoleUrl: string;
  readonly url: string;
  readonly token: string;
  readonly folder: string;
  readonly runsFolder: string;
  readonly nodes: readonly {
    readonly id: number;
    readonly name: string;
    readonly port: number;
    readonly pid: number;
  }[];
  readonly finished: Promise<Finished>;
  readonly launcher: number;
  signal(signal: NodeJS.Signals): void;
  state(): Promise<StateView>;
  /** Runs a command against this cluster, as a process. */
  lockstep(...args: readonly string[]): Promise<Finished>;
  /** Sends a command to the console directly, without starting a process. */
  send(verb: string, ...args: readonly string[]): Promise<void>;
  /** Polls the state until it matches, and returns it. */
  until(matches: (state: StateView) => boolean, withinMs?: number): Promise<StateView>;
}

/** Runs `lockstep up` on free ports. The cluster stops at the end of the test at the latest. */
export const up = (args: readonly string[] = [], env: Readonly<Record<string, string>> = {}): Promise<TestCluster> =>
  startCluster(args, env, onTestFinished);

/**
 * Returns a `test` whose tests share one cluster, because starting it is slow. Each test waits for the state it needs,
 * and undoes its faults.
 */
export const withSharedCluster = (args: readonly string[] = [], env: Readonly<Record<string, string>> = {}) =>
  // biome-ignore lint/correctness/noEmptyPattern: vitest reads the dependencies of a fixture from this pattern.
  test.extend('cluster', { scope: 'file' }, ({}, { onCleanup }) => startCluster(args, env, onCleanup));

type CleanUp = () => Promise<void>;

async function startCluster(
  args: readonly string[],
  env: Readonly<Record<string, string>>,
  registerCleanUp: (cleanUp: CleanUp) => void,
): Promise<TestCluster> {
  const child = spawnLockstep(['up', '--json', '--port-base', '0', '--console-port', '0', ...args], env);
  const finished = waitForExit(child);
  const cleanUp = async (): Promise<void> => {
    if (child.exitCode === null && child.signalCode === null) child.kill('SIGTERM');
    await finished;
  };
  registerCleanUp(cleanUp);
  const line = await new Promise<string>((resolve, reject) => {
    if (child.stdout !== null) createInterface(child.stdout).once('line', resolve);
    void finished.then(({ code, err }) => reject(new Error(`lockstep up exited with ${code}: ${err}`)));
  });
  const started = JSON.parse(line) as { readonly ok: boolean } & Pick<
    TestCluster,
    'consoleUrl' | 'url' | 'token' | 'folder' | 'runsFolder' | 'nodes'
  >;
  if (!started.ok) throw new Error(line);
  const state = (): Promise<StateView> => fetchState(started);
  return {
    ...started,
    finished,
    launcher: child.pid ?? 0,
    signal: (signal) => void child.kill(signal),
    state,
    lockstep: (...command) => runLockstep(command, { CONSOLE_PORT: new URL(started.consoleUrl).port }),
    send: async (verb, ...args) =>
      expect(await sendCommand(started, { id: randomUUID(), verb, args })).toEqual({ ok: true }),
    until(matches, withinMs) {
      // On a busy machine, a request to the console may time out.
      const ask = () =>
        state().catch((error: unknown) => (error instanceof ConsoleTimeout ? undefined : Promise.reject(error)));
      return untilAnswer('the expected state', ask, matches, withinMs, 20);
    },
  };
}

export { isAlive } from '../../../../services/launcher/run-file.ts';
