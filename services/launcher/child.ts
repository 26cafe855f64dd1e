/**
 * Starts, monitors, pauses, resumes and stops one child process of the cluster. Its parent is the launcher: the process
 * that starts the cluster.
 *
 * The child has its own process group, so Ctrl-C in the terminal reaches only the launcher, which then stops the
 * cluster gracefully. The child exits by itself if its IPC channel to the launcher closes for any reason.
 */

import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync } from 'node:fs';
import { heapLimits } from '../common/engine.ts';
import { hasSignals, requestStop } from '../common/platform.ts';
import { guardPausedProcess } from './guard.ts';
import { readLastLines } from './log-file.ts';

interface Program {
  /** Passed as an argument, so that it appears in process listings. */
  readonly name: string;
  readonly script: string;
  readonly env: NodeJS.ProcessEnv;
  /** The child's output is appended to this file. */
  readonly logFile: string;
}

export interface ExitStatus {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
}

export interface Child {
  readonly pid: number | undefined;
  /** Resolves to `true` when the child listens on its port, or to `false` if it exits first. */
  readonly ready: Promise<boolean>;
  readonly exited: Promise<ExitStatus>;
  /** Resolves after the exit: to the errors that the child has reported, or else to the last lines of its log. */
  explainExit(logLines: number): Promise<readonly string[]>;
  isAlive(): boolean;
  isPaused(): boolean;
  signal(signal: NodeJS.Signals): void;
  /** Asks the child to stop, and kills it after `graceMs`. */
  stop(graceMs: number): Promise<ExitStatus>;
  send(message: object): void;
}

/** The same Node options as in the Docker image. The last removes `__proto__`, which malicious input could abuse. */
const nodeOptions: readonly string[] = [...heapLimits, '--disable-proto=delete'];

const lastMessageWithinMs = 1_000;

export function startChild({ name, script, env, logFile }: Program, onMessage: (message: unknown) => void): Child {
  const log = openSync(logFile, 'a', 0o600);
  const child: ChildProcess = fork(script, [name], {
    env,
    execArgv: [...nodeOptions],
    detached: true,
    windowsHide: true,
    stdio: ['ignore', log, log, 'ipc'],
  });
  closeSync(log);
  let exitStatus: ExitStatus | undefined;
  let errors: readonly string[] | undefined;
  let isPaused = false;
  let cancelGuard = (): void => undefined;

  const exited = new Promise<ExitStatus>((resolve) => {
    const finish = (code: number | null, signal: NodeJS.Signals | null): void => {
      exitStatus = { code, signal };
      cancelGuard();
      resolve(exitStatus);
    };
    child.once('exit', finish);
    child.once('error', () => child.pid === undefined && finish(null, null));
  });
  const ready = new Promise<boolean>((resolve) => {
    child.on('message', (message) => {
      const { type, lines } = message as { readonly type?: unknown; readonly lines?: readonly string[] };
      if (type === 'ready') resolve(true);
      if (type === 'errors') errors = lines;
      onMessage(message);
    });
    child.once('exit', () => resolve(false));
    child.once('error', () => resolve(false));
  });

  function signal(name: NodeJS.Signals): void {
    if (exitStatus !== undefined || child.pid === undefined) return;
    if (name === 'SIGSTOP' && !isPaused) cancelGuard = guardPausedProcess(child.pid);
    child.kill(name);
    if (name === 'SIGSTOP') isPaused = true;
    if (name !== 'SIGCONT') return;
    isPaused = false;
    cancelGuard();
  }

  return {
    pid: child.pid,
    ready,
    exited,
    async explainExit(logLines) {
      await exited;
      // The last message can arrive after the exit.
      if (child.connected)
        await once(child, 'disconnect', { signal: AbortSignal.timeout(lastMessageWithinMs) }).catch(() => undefined);
      return errors ?? readLastLines(logFile, logLines);
    },
    isAlive: () => exitStatus === undefined,
    isPaused: () => exitStatus === undefined && isPaused,
    signal,
    stop(graceMs) {
      // A paused process cannot stop until it resumes, and another program may have paused it.
      if (hasSignals) signal('SIGCONT');
      if (exitStatus === undefined) requestStop(child);
      const killTimer = setTimeout(() => signal('SIGKILL'), graceMs);
      return exited.finally(() => clearTimeout(killTimer));
    },
    send(message) {
      if (child.connected) child.send(message, () => undefined);
    },
  };
}
