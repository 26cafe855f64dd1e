/** One running program, with its output and its input. */
import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { z } from 'zod';
import { wallNow } from '../../common/clock.ts';
import { ownGroup } from '../../common/platform.ts';
import { killTree } from '../../common/program/process-group.ts';
import type { Keyboard, Reader } from './keyboard.ts';
import type { ProcessOutput } from './output.ts';
import type { Moment } from './printed-times.ts';
import type { Program, Python } from './programs.ts';
import { parseLine } from './requests.ts';

/** See `send_event` in python/lockstep_link.py. */
const event = z.object({
  kind: z.enum(['write', 'read', 'thread-read']),
  thread: z.string(),
  text: z.string(),
  atUs: z.number(),
  zoneUs: z.number(),
});

/** How long the next process waits for one that does not use the network. */
const startWaitMs = 1_000;

export const presentMoment = (): Moment => ({ atUs: wallNow(), zoneUs: -new Date().getTimezoneOffset() * 60e6 });

interface Streams {
  readonly output: ProcessOutput;
  readonly keyboard: Keyboard;
  onTyped(line: string): void;
}

export class RunningProgram {
  readonly child: ChildProcessWithoutNullStreams;
  /** Resolved when the next process may start. */
  readonly ready = Promise.withResolvers<void>();
  /** The exit code or the signal, and `null` if Lockstep has stopped the program. */
  readonly ended: Promise<number | string | null>;
  readonly #readers: Reader[] = [];
  #startTimer: NodeJS.Timeout | undefined;
  #stoppedAtUs = Number.POSITIVE_INFINITY;

  constructor({ name, file, args }: Program, python: Python, { output, keyboard, onTyped }: Streams) {
    const child = spawn(python.path, ['--', file, ...args], { ...ownGroup, env: python.env });
    this.child = child;
    child.stdin.on('error', () => undefined);
    // The programs that are stopped last would report that the others are gone.
    createInterface(child.stdout).on('line', (line) => {
      const parsed = parseLine(event, line);
      if (parsed === undefined || parsed.atUs > this.#stoppedAtUs) return;
      if (parsed.kind === 'write') return output.write(parsed.thread, parsed.text, parsed);
      const question = output.flush(parsed.thread);
      // The program may be asking for the port on which it will listen.
      if (parsed.kind === 'read' && keyboard.isTerminal) clearTimeout(this.#startTimer);
      const reader: Reader = {
        prompt: `Type a line for ${name}, and press Enter.${process.stdout.isTTY ? '' : ` ${question}`}`,
        receive: (typed) => {
          this.startWaiting();
          if (typed === undefined) return void child.stdin.end();
          onTyped(typed);
          child.stdin.write(`${typed}\n`);
        },
      };
      this.#readers.push(reader);
      keyboard.request(reader);
    });
    // Child processes and libraries in C write here.
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      if (wallNow() < this.#stoppedAtUs) output.write('plain', text, presentMoment());
    });
    child.on('error', ({ message }) => output.write('plain', `${message}\n`, presentMoment()));
    this.ended = new Promise((resolve) =>
      child.once('close', (code, signal) => {
        output.flushAll();
        keyboard.cancel(this.#readers);
        this.ready.resolve();
        resolve(Number.isFinite(this.#stoppedAtUs) ? null : (code ?? signal));
      }),
    );
  }

  startWaiting(): void {
    clearTimeout(this.#startTimer);
    this.#startTimer = setTimeout(this.ready.resolve, startWaitMs).unref();
  }

  stop(atUs: number): void {
    const { pid, exitCode, signalCode, stdout, stderr } = this.child;
    this.#stoppedAtUs = atUs;
    if (pid !== undefined && (exitCode ?? signalCode) === null) killTree(pid);
    // A descendant that could not be found may hold the pipes open.
    setTimeout(() => [stdout, stderr].map((pipe) => pipe.destroy()), 1_000).unref();
  }
}
