/**
 * Runs students' socket programs as if each had a computer of its own. The files in python/ change the clock and the
 * sockets inside each process. This side starts the processes, maps their addresses, and merges their output.
 */
import { randomUUID } from 'node:crypto';
import { hostname } from 'node:os';
import { printable } from '../../../shared/core/text/printable.ts';
import type { Duration } from '../../../shared/core/time.ts';
import { wallNow } from '../../common/clock.ts';
import { startGuard } from '../../common/program/process-group.ts';
import { AddressBook, lookUp } from './addresses.ts';
import { Keyboard } from './keyboard.ts';
import { type Cause, describeCause } from './notes.ts';
import { ProcessOutput } from './output.ts';
import { findPrintedTimes, type Moment, type PrintedTime } from './printed-times.ts';
import { presentMoment, RunningProgram } from './process.ts';
import type { Program, Python } from './programs.ts';
import { type Request, serveRequests } from './requests.ts';

export interface Setup {
  readonly programs: readonly Program[];
  readonly python: Python;
  readonly delayUs: Duration;
  readonly forMs: number;
}

export interface Line {
  readonly kind: 'output' | 'input' | 'note';
  readonly process: string;
  /** Since the start of the run. */
  readonly atUs: number;
  readonly text: string;
  readonly times: readonly PrintedTime[];
  /** Only a note has one. */
  readonly cause: Cause | null;
}

export interface Outcome {
  readonly endedBy: 'programs' | 'time' | 'interrupt';
  /** For each process that was started: its exit code or signal, or `null` if Lockstep has stopped it. */
  readonly exits: readonly (number | string | null)[];
  readonly hasCrash: boolean;
  readonly hasPrintedTime: boolean;
  readonly usesTcp: boolean;
  /** The most by which a message has exceeded its delay. */
  readonly lateUs: number;
}

const maxNotesOfCause = 5;

export class SocketRun {
  readonly #setup: Setup;
  readonly #onLine: (line: Line) => void;
  readonly #addresses: AddressBook;
  readonly #running: RunningProgram[] = [];
  readonly #notes = new Map<string, Set<string>>();
  readonly #crashed = new Set<number>();
  readonly #keyboard = new Keyboard();
  readonly #guard = startGuard();
  readonly #startUs = wallNow();
  #hasPrintedTime = false;
  #usesTcp = false;
  #lateUs = 0;
  #isStopping = false;

  constructor(setup: Setup, onLine: (line: Line) => void) {
    this.#setup = setup;
    this.#onLine = onLine;
    this.#addresses = new AddressBook(setup.programs.length);
  }

  async run(interrupt: AbortSignal): Promise<Outcome> {
    const { programs, delayUs, forMs } = this.#setup;
    const keys = programs.map(() => randomUUID());
    const server = await serveRequests(keys, (process, request) => this.#answer(process, request));
    const end = Promise.withResolvers<Outcome['endedBy']>();
    interrupt.addEventListener('abort', () => end.resolve('interrupt'));
    if (interrupt.aborted) end.resolve('interrupt');
    if (programs.length === 1) this.#note(0, 'one-process', '');
    const exits: Promise<number | string | null>[] = [];
    for (const [index, program] of programs.entries()) {
      if (interrupt.aborted) break;
      const settings = { port: server.port, key: keys[index], delayUs, offsetUs: program.clockErrorUs };
      const running = this.#start(index, program, JSON.stringify(settings));
      exits.push(running.ended.then((exit) => this.#handleExit(index, exit)));
      await Promise.race([running.ready.promise, end.promise]);
    }
    const timer = setTimeout(() => end.resolve('time'), forMs);
    void Promise.all(exits).then(() => end.resolve('programs'));
    const endedBy = await end.promise;

    clearTimeout(timer);
    this.#isStopping = true;
    this.#keyboard.close();
    const stoppedAtUs = wallNow();
    for (const running of this.#running) running.stop(stoppedAtUs);
    server.close();
    await this.#guard.close();
    const facts = { hasCrash: this.#crashed.size > 0, usesTcp: this.#usesTcp, lateUs: this.#lateUs };
    return { endedBy, exits: await Promise.all(exits), hasPrintedTime: this.#hasPrintedTime, ...facts };
  }

  #start(index: number, program: Program, settings: string): RunningProgram {
    const { python } = this.#setup;
    const env = { ...python.env, ...this.#guard.variables, LOCKSTEP_SOCKETS: settings, LOCKSTEP_SOCKETS_PIPES: '1' };
    const output = new ProcessOutput(
      (text, moment) => this.#show(index, 'output', text, moment),
      () => this.#note(index, 'much-output', ''),
    );
    const onTyped = (typed: string): void => this.#show(index, 'input', printable(typed), presentMoment());
    const running = new RunningProgram(program, { ...python, env }, { output, keyboard: this.#keyboard, onTyped });
    if (running.child.pid !== undefined) this.#guard.add(running.child.pid);
    this.#running.push(running);
    return running;
  }

  #handleExit(process: number, exit: number | string | null): number | string | null {
    const own = this.#addresses.listOpen().filter((each) => each.process === process);
    for (const [server, connections] of Map.groupBy(own, (each) => each.server))
      if (server !== undefined && connections.length > 1 && this.#setup.programs.length > 1)
        this.#note(process, 'shared-clock', `${connections.length} connections to port ${server.port}`);
    for (const endpoint of own) endpoint.isOpen = false;
    if (exit !== 0 && exit !== null && !this.#crashed.has(process)) {
      this.#crashed.add(process);
      this.#note(process, 'failed', typeof exit === 'number' ? `exit code ${exit}` : exit);
    }
    return exit;
  }

  #answer(process: number, request: Request): unknown {
    const running = this.#running[process];
    switch (request.kind) {
      case 'start':
        return running?.startWaiting();
      case 'look-up':
        return lookUp(request.host, hostname()) ?? this.#note(process, 'public-host', request.host);
      case 'bind':
        if (request.protocol === 'udp' && request.port !== 0) running?.ready.resolve();
        return this.#addresses.bind({ ...request, process });
      case 'listen':
        running?.ready.resolve();
        return void Object.assign(this.#addresses.find('tcp', request.real) ?? {}, { backlog: request.backlog });
      case 'close':
        return void Object.assign(this.#addresses.find(request.protocol, request.real) ?? {}, { isOpen: false });
      case 'name':
        return this.#addresses.nameSender(request.protocol, request.real);
      case 'route': {
        const { protocol, real, host, port } = request;
        running?.ready.resolve();
        const route = this.#addresses.route(process, protocol, host, port);
        if (route.kind !== 'found') return this.#note(process, route.kind, `${host}:${port}`);
        if (protocol === 'tcp') {
          this.#usesTcp = true;
          Object.assign(this.#addresses.find(protocol, real) ?? {}, { server: route.targets[0] });
        }
        return route.targets.map((target) => ({ real: target.real, backlog: target.backlog }));
      }
      case 'late':
        this.#lateUs = Math.max(this.#lateUs, request.lateUs);
        return undefined;
      case 'crash':
      case 'note':
        if (this.#isStopping) return undefined;
        if (request.kind === 'crash') this.#crashed.add(process);
        // The traceback was written before this request, but its pipe may be read after it.
        return void setImmediate(() => this.#note(process, request.cause, request.subject));
    }
  }

  /** A program in a loop would repeat its note without end. */
  #note(process: number, cause: Cause, subject: string): undefined {
    const subjects = this.#notes.get(`${process} ${cause}`) ?? new Set();
    if (subjects.has(subject) || subjects.size >= maxNotesOfCause) return;
    this.#notes.set(`${process} ${cause}`, subjects.add(subject));
    const text = describeCause(cause, printable(subject.slice(0, 200)), this.#setup);
    this.#show(process, 'note', text, presentMoment(), cause);
  }

  #show(index: number, kind: Line['kind'], text: string, moment: Moment, cause: Cause | null = null): void {
    const { programs } = this.#setup;
    const offsets = programs.map(({ clockErrorUs }) => clockErrorUs);
    const times = kind === 'output' ? findPrintedTimes(text, moment, offsets) : [];
    this.#hasPrintedTime ||= times.length > 0;
    this.#onLine({ kind, process: programs[index]?.name ?? '', atUs: moment.atUs - this.#startUs, text, times, cause });
  }
}
