/** Ends a program together with the processes that it started. Each program leads a process group of its own. */

import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { formatKillCommand, hasSignals, ownGroup } from '../platform.ts';

/** A negative `pid` names a process group. It does nothing on a system without signals. */
export function sendSignal(pid: number, signal: NodeJS.Signals): void {
  try {
    if (hasSignals) process.kill(pid, signal);
  } catch {
    // The process has ended already.
  }
}

/** Returns all descendants of a running process on Linux, and none on other systems. */
export function listDescendants(pid: number): readonly number[] {
  try {
    const children = readdirSync(`/proc/${pid}/task`).flatMap(
      (task) => readFileSync(`/proc/${pid}/task/${task}/children`, 'utf8').match(/\d+/g) ?? [],
    );
    return children.map(Number).flatMap((child) => [child, ...listDescendants(child)]);
  } catch {
    return [];
  }
}

const killOptions = { stdio: 'ignore', windowsHide: true } as const;

/** Kills the process group of a running process. Also kills the descendants of the process that have left the group. */
export function killTree(pid: number): void {
  if (!hasSignals) spawnSync(...formatKillCommand([pid]), killOptions);
  else for (const target of [-pid, ...listDescendants(pid)]) sendSignal(target, 'SIGKILL');
}

const killAfterMs = 200;
const waitingForKill: ChildProcess[] = [];

/**
 * Like `killTree`, for a system without signals. There, killing takes a program of its own, and `lockstep check` ends
 * hundreds of processes. So they are collected and killed together. The input of `child` must stay open until it exits:
 * if it ended by itself, its descendants could not be found.
 */
export function killTreeSoon(child: ChildProcess): void {
  if (waitingForKill.push(child) > 1) return;
  setTimeout(() => {
    // The id of a process that has ended may already belong to another.
    const running = waitingForKill.splice(0).filter(({ exitCode, signalCode }) => (exitCode ?? signalCode) === null);
    if (running.length === 0) return;
    const killRest = (): void => {
      for (const each of running) each.kill('SIGKILL');
    };
    spawn(...formatKillCommand(running.flatMap(({ pid }) => pid ?? [])), killOptions)
      .once('error', killRest)
      .once('exit', killRest);
  }, killAfterMs);
}

/**
 * The script of the guard (see `startGuard`). Each input line lists the process groups that are alive. The end of the
 * input means that Lockstep has ended. `$1` is the guard's variable with its value. The search for it finds processes
 * that have left their group and lost their parent, which happens as soon as a program sees the end of its own input
 * and exits.
 */
const guardScript = `
end() { for child in $(cat /proc/"$1"/task/*/children); do end "$child"; done; kill -s KILL -- "$1"; }
while read -r line; do groups=$line; done
for group in $groups; do kill -s STOP -- "-$group"; end "$group"; kill -s KILL -- "-$group"; done
for file in $(grep -lF "$1" /proc/[0-9]*/environ); do folder=\${file%/*}; end "\${folder##*/}"; done`;

export interface Guard {
  /** On Linux, the guard also kills every process that has these variables in its environment. */
  readonly variables: NodeJS.ProcessEnv;
  add(group: number): void;
  remove(group: number): void;
  /** Lets this thread end while the guard runs. */
  unref(): void;
  /** Resolves when the guard has ended. */
  close(): Promise<void>;
}

/** Windows itself ends the programs of a Node process that has ended, but not the processes that they have started. */
const noGuard: Guard = {
  variables: {},
  add: () => undefined,
  remove: () => undefined,
  unref: () => undefined,
  close: async () => undefined,
};

/**
 * Starts the guard: a shell that kills the listed process groups when this thread ends. Unlike an exit handler, the
 * guard also works after SIGKILL.
 */
export function startGuard(): Guard {
  if (!hasSignals) return noGuard;
  const groups = new Set<number>();
  const id = randomUUID();
  const shell = spawn('/bin/sh', ['-c', guardScript, 'guard', `LOCKSTEP_GUARD=${id}`], {
    ...ownGroup,
    cwd: '/',
    stdio: ['pipe', 'ignore', 'ignore'],
  });
  // If there is no shell, programs run without a guard.
  const ended = new Promise<void>((resolve) => shell.once('error', () => resolve()).once('exit', () => resolve()));
  shell.stdin?.on('error', () => undefined);
  const update = (): void => void shell.stdin?.write(`${[...groups].join(' ')}\n`);
  return {
    variables: { LOCKSTEP_GUARD: id },
    add(group) {
      groups.add(group);
      update();
    },
    remove(group) {
      groups.delete(group);
      update();
    },
    unref: () => shell.unref(),
    close() {
      shell.stdin?.end();
      return ended;
    },
  };
}
