/** One running program, with its output and its input. */
import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { isatty } from 'node:tty';
import { z } from 'zod';
import { wallNow } from '../common/clock.ts';
import { ownGroup } from '../common/platform.ts';
import { killTree, sendSignal } from '../common/program/process-group.ts';
import type { ProcessOutput } from './output.ts';
import type { Moment } from './printed-times.ts';
import type { Program, Python } from './programs.ts';
import { parseLine } from './requests.ts';

/** See `send_event` in python/lockstep_link.py. */
const event = z.object({
  kind: z.enum(['write', 'read', 'select']),
  thread: z.string(),
  isMainThread: z.boolean(),
  text: z.string(),
  atUs: z.number(),
  zoneUs: z.number(),
});

/** How long the next process waits for one that does not use the network. */
const startWaitMs = 1_000;
/** How long a program has to close its files. */
const graceMs = 2_000;

export const presentMoment = (): Moment => ({ atUs: wallNow(), zoneUs: -new Date().getTimezoneOffset() * 60e6 });

interface Streams {
  readonly output: ProcessOutput;
  /** The program waits for a line. `question` is its prompt. */
  onRead(question: string): void;
}

/** How and when Lockstep has ended a program. */
interface Stop {
  readonly by: 'kill' | 'interrupt';
  readonly atUs: number;
}

export class RunningProgram {
  readonly child: ChildProcessWithoutNullStreams;
  /** Resolved when the next process may start. */
  readonly ready = Promise.withResolvers<void>();
  /** The exit code or the signal, and `null` if Lockstep has stopped the program. */
  readonly ended: Promise<number | string | null>;
  /** The ids of the process and of its children, if they have bound or connected a socket. */
  readonly networkPids = new Set<number>();
  stop: Stop | undefined;
  #hasEnded = false;
  #startTimer: NodeJS.Timeout | undefined;

  constructor({ file, args }: Program, python: Python, { output, onRead }: Streams) {
    const child = spawn(python.path, ['--', file, ...args], { ...ownGroup, env: python.env });
    this.child = child;
    child.stdin.on('error', () => undefined);
    createInterface(child.stdout).on('line', (line) => {
      const parsed = parseLine(event, line);
      if (parsed === undefined || !this.#isShown(parsed.atUs, parsed.isMainThread)) return;
      if (parsed.kind === 'write') return output.write(parsed.thread, parsed.text, parsed);
      // The program may be asking for the port on which it will listen.
      if (parsed.kind === 'read' && parsed.isMainThread && isatty(0)) clearTimeout(this.#startTimer);
      if (this.stop === undefined) onRead(output.flush(parsed.thread));
    });
    // Child processes and libraries in C write here.
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      if (this.stop === undefined) output.write('plain', text, presentMoment());
    });
    child.on('error', ({ message }) => output.write('plain', `${message}\n`, presentMoment()));
    this.ended = new Promise((resolve) =>
      child.once('close', (code, signal) => {
        this.#hasEnded = true;
        output.flushAll();
        this.ready.resolve();
        resolve(this.stop === undefined ? (code ?? signal) : null);
      }),
    );
  }

  get isRunning(): boolean {
    return !this.#hasEnded && this.stop === undefined;
  }

  startWaiting(): void {
    clearTimeout(this.#startTimer);
    this.#startTimer = setTimeout(this.ready.resolve, startWaitMs).unref();
  }

  /** `undefined` is the end of the input. */
  send(line: string | undefined): void {
    this.startWaiting();
    if (line === undefined) this.child.stdin.end();
    else this.child.stdin.write(`${line}\n`);
  }

  /** The messages that are on their way wait inside the process, so it lives until they are `delivered`. */
  async kill(delivered: Promise<unknown>, delayUs: number): Promise<void> {
    this.stop = { by: 'kill', atUs: wallNow() };
    await Promise.race([delivered, sleep(delayUs / 1_000 + graceMs, undefined, { ref: false })]);
    this.killAtOnce();
  }

  /** Does what Ctrl-C does in the program's own terminal, and kills the program if it goes on. */
  async interrupt(announced: Promise<unknown>): Promise<void> {
    this.stop = { by: 'interrupt', atUs: wallNow() };
    if (this.child.pid !== undefined) sendSignal(-this.child.pid, 'SIGINT');
    // On Windows, nothing else wakes a program that waits for a line.
    void announced.then(() => this.child.stdin.end());
    await Promise.race([this.ended, sleep(graceMs, undefined, { ref: false })]);
    this.killAtOnce();
  }

  killAtOnce(): void {
    const { pid, exitCode, signalCode, stdout, stderr } = this.child;
    if (pid === undefined || this.#hasEnded) return;
    if ((exitCode ?? signalCode) === null) killTree(pid);
    else sendSignal(-pid, 'SIGKILL');
    // A descendant that could not be found may hold the pipes open.
    setTimeout(() => [stdout, stderr].map((pipe) => pipe.destroy()), 1_000).unref();
  }

  /** Only the main thread gets an interrupt. The others would go on, and report that their peers are gone. */
  #isShown(atUs: number, isMainThread: boolean): boolean {
    return this.stop === undefined || atUs <= this.stop.atUs || (this.stop.by === 'interrupt' && isMainThread);
  }
}
