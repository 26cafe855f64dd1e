/**
 * Runs students' socket programs as if each had a computer of its own. The files in python/ change the clock and the
 * sockets inside each process. This side starts the processes, maps their addresses, and merges their output.
 */
import { randomUUID } from 'node:crypto';
import { hostname } from 'node:os';
import { describeDuration } from '../../shared/core/text/duration.ts';
import { printable } from '../../shared/core/text/printable.ts';
import { type Duration, mean } from '../../shared/core/time.ts';
import { wallNow } from '../common/clock.ts';
import { startGuard } from '../common/program/process-group.ts';
import { AddressBook, lookUp } from './addresses.ts';
import { showsClock } from './distances.ts';
import type { Fault } from './faults.ts';
import { type Input, LineInput } from './input.ts';
import { type Cause, describeCause } from './notes.ts';
import { ProcessOutput } from './output.ts';
import { findPrintedTimes, type Moment, type PrintedTime } from './printed-times.ts';
import { presentMoment, RunningProgram } from './process.ts';
import { type Program, type Python, prepareEnvironment } from './programs.ts';
import { findTerminal, type Processes, Prompt } from './prompt.ts';
import { type Request, type RequestServer, serveRequests } from './requests.ts';

export interface Setup {
  readonly programs: readonly Program[];
  readonly python: Python;
  readonly delayUs: Duration;
  readonly forMs: number;
  /** If the user has not chosen the time limit, the first key removes it. */
  readonly isLimitDefault: boolean;
  readonly faults: readonly Fault[];
  readonly isJson: boolean;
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
  /** The names of the processes that were still running at the end. */
  readonly interrupted: readonly string[];
  readonly hasCrash: boolean;
  /** For each process, the last time that it has printed. */
  readonly lastTimes: readonly (PrintedTime | undefined)[];
  /** For each process, the last time that it has printed and that was not its own clock. */
  readonly lastOtherTimes: readonly (PrintedTime | undefined)[];
  /** The most by which a message has exceeded its delay. */
  readonly lateUs: number;
}

const maxNotesOfCause = 5;
/** `accept()` returns after three delays. A server then gets this long to take note of its client. */
const acceptMs = 500;

export class SocketRun {
  readonly #setup: Setup;
  readonly #onLine: (line: Line) => void;
  readonly #addresses: AddressBook;
  readonly #keys: readonly string[];
  readonly #input: Input;
  /** The latest start of each process. */
  readonly #running: RunningProgram[] = [];
  readonly #notes = new Map<string, Set<string>>();
  readonly #crashed = new Set<number>();
  readonly #lastTimes: (PrintedTime | undefined)[];
  readonly #lastOtherTimes: (PrintedTime | undefined)[] = [];
  /** For each process that no datagram was sent to: the ports at which its own have found nobody. */
  readonly #missedPorts: Map<number, Set<number>>;
  /** The processes that are running, or that will or may be restarted. The run ends when there is none. */
  readonly #awaited = new Set<RunningProgram | Fault | number>();
  readonly #end = Promise.withResolvers<Outcome['endedBy']>();
  /** Resolved when all processes have started, and have had the time to connect. */
  readonly #connected = Promise.withResolvers<void>();
  readonly #guard = startGuard();
  readonly #startUs = wallNow();
  #server!: RequestServer;
  /** When the last process had started. `--for` and `--faults` count from here. */
  #readyUs: number | undefined;
  #hasTyped = false;
  #hasKill = false;
  #lateUs = 0;
  #isStopping = false;

  constructor(setup: Setup, onLine: (line: Line) => void) {
    const { programs } = setup;
    this.#setup = setup;
    this.#onLine = onLine;
    this.#addresses = new AddressBook(programs.length);
    this.#keys = programs.map(() => randomUUID());
    this.#lastTimes = programs.map(() => undefined);
    this.#missedPorts = new Map(programs.map((_, process) => [process, new Set()]));
    this.#input = this.#openInput();
  }

  async run(interrupt: AbortSignal): Promise<Outcome> {
    const { programs, delayUs, forMs, isLimitDefault, faults } = this.#setup;
    const end = this.#end;
    this.#server = await serveRequests(this.#keys, (process, request) => this.#answer(process, request));
    interrupt.addEventListener('abort', () => end.resolve('interrupt'));
    if (interrupt.aborted) end.resolve('interrupt');
    if (programs.length === 1) this.#note(0, 'one-process', '');
    for (const fault of faults) if (fault.verb === 'restart') this.#awaited.add(fault);
    for (const index of programs.keys())
      if (!interrupt.aborted) await Promise.race([this.#start(index).ready.promise, end.promise]);
    this.#readyUs = wallNow();
    this.#endIfIdle();
    const injected = new Map<number, Promise<void>>();
    const timers = faults.map((fault) =>
      setTimeout(
        () => injected.set(fault.process, this.#inject(fault, injected.get(fault.process))),
        fault.atUs / 1_000,
      ),
    );
    timers.push(setTimeout(this.#connected.resolve, (3 * delayUs) / 1_000 + acceptMs));
    timers.push(setTimeout(() => (isLimitDefault && this.#hasTyped) || end.resolve('time'), forMs));
    const endedBy = await end.promise;

    for (const timer of timers) clearTimeout(timer);
    const interrupted = programs.filter((_, i) => this.#running[i]?.isRunning).map(({ name }) => name);
    await this.#stopAll();
    const exits = await Promise.all(this.#running.map(({ ended }) => ended));
    const hasCrash = this.#crashed.size > 0;
    return {
      endedBy,
      exits,
      interrupted,
      hasCrash,
      lastTimes: this.#lastTimes,
      lastOtherTimes: this.#lastOtherTimes,
      lateUs: this.#lateUs,
    };
  }

  #openInput(): Input {
    const send = (process: number, line: string | undefined): void => {
      if (line !== undefined)
        this.#show(process, presentMoment(), { kind: 'input', text: printable(line), times: [], cause: null });
      this.#running[process]?.send(line);
    };
    const terminal = findTerminal();
    if (terminal === undefined)
      return new LineInput((process, line) => {
        const running = this.#running[process];
        // A server that waits for Enter expects its clients to be there. Before it binds, it may be asking for its port.
        if (this.#readyUs !== undefined || running?.networkPids.size === 0) send(process, line);
        else void this.#connected.promise.then(() => running?.isRunning && send(process, line));
      });
    const processes: Processes = {
      names: this.#setup.programs.map(({ name }) => name),
      isRunning: (process) => this.#running[process]?.isRunning === true,
      send,
      kill: (process) => {
        if (this.#running[process]?.isRunning) this.#awaited.add(process);
        this.#kill(process);
      },
      restart: (process) => void this.#restart(process),
      onKey: () => {
        this.#hasTyped = true;
      },
    };
    return new Prompt(terminal, processes, this.#setup.isJson);
  }

  #start(index: number): RunningProgram {
    const { python, delayUs, programs } = this.#setup;
    const program = programs[index] as Program;
    const settings = { port: this.#server.port, key: this.#keys[index], delayUs, offsetUs: program.clockErrorUs };
    const variables = { LOCKSTEP_SOCKETS: JSON.stringify(settings), LOCKSTEP_SOCKETS_PIPES: '1' };
    const env = {
      ...prepareEnvironment({ ...python.env, ...program.variables }),
      ...this.#guard.variables,
      ...variables,
    };
    const offsets = programs.map(({ clockErrorUs }) => clockErrorUs);
    const handleLine = (text: string, moment: Moment, isShown: boolean): void => {
      const times = findPrintedTimes(text, moment, offsets);
      this.#lastTimes[index] = times.at(-1) ?? this.#lastTimes[index];
      const other = times.findLast((time) => !showsClock(time, program.clockErrorUs - mean(offsets)));
      this.#lastOtherTimes[index] = other ?? this.#lastOtherTimes[index];
      if (!isShown) return;
      if (running.stop?.by === 'interrupt' && moment.atUs > running.stop.atUs) this.#note(index, 'interrupted', '');
      this.#show(index, moment, { kind: 'output', text, times, cause: null });
    };
    const output = new ProcessOutput(handleLine, () => this.#note(index, 'much-output', ''));
    const onRead = (question: string): void => this.#input.request(index, question);
    const running = new RunningProgram(program, { ...python, env }, { output, onRead });
    if (running.child.pid !== undefined) this.#guard.add(running.child.pid);
    this.#running[index] = running;
    this.#input.reset(index);
    this.#awaited.add(running).delete(index);
    void running.ended.then((exit) => {
      this.#handleExit(index, exit);
      this.#awaited.delete(running);
      this.#endIfIdle();
    });
    return running;
  }

  #endIfIdle(): void {
    if (this.#readyUs !== undefined && this.#awaited.size === 0) this.#end.resolve('programs');
  }

  /** A restart waits for the old process to end, and the next fault of that process must find the new one. */
  async #inject(fault: Fault, previous: Promise<void> | undefined): Promise<void> {
    await previous;
    if (this.#isStopping) return;
    if (fault.verb === 'kill') this.#kill(fault.process);
    else await this.#restart(fault.process);
    this.#awaited.delete(fault);
  }

  #kill(process: number): void {
    const running = this.#running[process];
    if (!running?.isRunning) return;
    this.#hasKill = true;
    this.#missedPorts.clear();
    const delivered = this.#server.announceEnd(process, 'kill');
    void running.kill(delivered, this.#setup.delayUs).then(() => this.#server.disconnect(process));
    this.#addresses.closeAll(process);
    this.#input.reset(process);
    this.#markFault(process, 'killed');
  }

  async #restart(process: number): Promise<void> {
    const old = this.#running[process];
    if (old === undefined) return;
    this.#awaited.add(process);
    this.#kill(process);
    await old.ended;
    if (this.#isStopping || this.#running[process] !== old) return;
    this.#start(process);
    this.#markFault(process, 'restarted');
  }

  #markFault(process: number, cause: 'killed' | 'restarted'): void {
    const when =
      this.#readyUs === undefined ? 'during the start' : `at ${describeDuration(wallNow() - this.#readyUs, 100_000)}`;
    this.#showNote(process, cause, when);
  }

  async #stopAll(): Promise<void> {
    this.#isStopping = true;
    this.#input.close();
    for (const process of this.#running.keys()) this.#noteConnections(process);
    await Promise.all(
      this.#running.map((running, process) =>
        running.isRunning ? running.interrupt(this.#server.announceEnd(process, 'interrupt')) : running.killAtOnce(),
      ),
    );
    this.#server.close();
    await this.#guard.close();
  }

  #handleExit(process: number, exit: number | string | null): void {
    this.#noteConnections(process);
    this.#addresses.closeAll(process);
    this.#input.reset(process);
    if (exit === 0 || exit === null || this.#crashed.has(process)) return;
    this.#crashed.add(process);
    this.#note(process, 'failed', typeof exit === 'number' ? `exit code ${exit}` : exit);
  }

  /** These notes wait for the end of a process, because a node may well send to peers that have not started. */
  #noteConnections(process: number): void {
    const own = this.#addresses.listOpen().filter((each) => each.process === process);
    const connections = [...Map.groupBy(own, (each) => each.server)].flatMap(([server, { length }]) =>
      server !== undefined && length > 1 ? `${length} connections to port ${server.port}` : [],
    );
    const count = this.#running[process]?.networkPids.size ?? 0;
    const signs = count > 1 ? [`${count} processes that used the network`] : connections;
    if (this.#setup.programs.length > 1) for (const sign of signs) this.#note(process, 'shared-clock', sign);
    for (const port of this.#missedPorts.get(process) ?? []) this.#note(process, 'no-receiver', `${port}`);
  }

  #answer(process: number, request: Request): unknown {
    const running = this.#running[process];
    if ('pid' in request) running?.networkPids.add(request.pid);
    switch (request.kind) {
      case 'start':
        return running?.startWaiting();
      case 'look-up':
        return lookUp(request.host, hostname()) ?? this.#note(process, 'public-host', request.host);
      case 'bind':
        if (request.protocol === 'udp' && request.port !== 0) running?.ready.resolve();
        return this.#addresses.bind({ ...request, process });
      case 'listen': {
        const { real, backlog, backlogNumber, isShared } = request;
        running?.ready.resolve();
        return this.#addresses.update('tcp', real, { backlog, backlogNumber, isShared });
      }
      case 'find':
        return this.#addresses.find(request.protocol, request.real);
      case 'close':
        return this.#addresses.update(request.protocol, request.real, { isOpen: false });
      case 'name':
        return this.#addresses.nameSender(request.protocol, request.real);
      case 'route': {
        const { protocol, real, host, port } = request;
        running?.ready.resolve();
        const route = this.#addresses.route(process, protocol, host, port);
        if (route.kind !== 'found') return this.#note(process, route.kind, `${host}:${port}`);
        if (protocol === 'tcp') {
          this.#addresses.update(protocol, real, { server: route.targets[0] });
        } else {
          this.#missedPorts.get(process)?.[route.targets.length === 0 ? 'add' : 'delete'](port);
          for (const target of route.targets) this.#missedPorts.delete(target.process);
        }
        return route.targets.map((target) => ({ real: target.real, backlog: target.backlog }));
      }
      case 'late':
        this.#lateUs = Math.max(this.#lateUs, request.lateUs);
        return undefined;
      case 'crash':
      case 'note': {
        if (this.#isStopping || running?.stop !== undefined) return undefined;
        if (request.kind === 'crash') this.#crashed.add(process);
        // After a kill, the advice on the order and the ports would mislead.
        const cause = request.cause === 'refused' && this.#hasKill ? 'crash' : request.cause;
        // The traceback was written before this request, but its pipe may be read after it.
        return void setImmediate(() => this.#note(process, cause, request.subject));
      }
    }
  }

  /** A program in a loop would repeat its note without end. */
  #note(process: number, cause: Cause, subject: string): undefined {
    const subjects = this.#notes.get(`${process} ${cause}`) ?? new Set();
    if (subjects.has(subject) || subjects.size >= maxNotesOfCause) return;
    this.#notes.set(`${process} ${cause}`, subjects.add(subject));
    this.#showNote(process, cause, printable(subject.slice(0, 200)));
  }

  #showNote(process: number, cause: Cause, subject: string): void {
    const { python, delayUs, programs } = this.#setup;
    const text = describeCause(cause, subject, { python, delayUs, file: programs[process]?.file ?? '' });
    this.#show(process, presentMoment(), { kind: 'note', text, times: [], cause });
  }

  #show(index: number, moment: Moment, content: Omit<Line, 'process' | 'atUs'>): void {
    const line = { ...content, process: this.#setup.programs[index]?.name ?? '', atUs: moment.atUs - this.#startUs };
    this.#input.printAbove(() => this.#onLine(line));
  }
}
