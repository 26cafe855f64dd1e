/**
 * One child process that runs a user's program. This class sends the program its input lines, limits its output,
 * explains a missing answer, and ends the process.
 */
import type { ChildProcess } from 'node:child_process';
import { setImmediate as nextTurn, setTimeout as wait } from 'node:timers/promises';
import { explainDeepNesting } from '../../../shared/runtime/program/answer.ts';
import type { Reply, WrongCommand } from '../../../shared/runtime/program/process.ts';
import { programLimits } from '../../../shared/runtime/program/protocol.ts';
import { hasSignals, ownGroup, spawnProgram } from '../platform.ts';
import type { SpawnPlan } from './command.ts';
import { restartAnswer, restartSignal } from './fork-server.ts';
import { ProgramOutput } from './output.ts';
import { type Guard, killTree, killTreeSoon, sendSignal } from './process-group.ts';
import { explainEarlyExit, explainSpawnError } from './start-failure.ts';

/** The fields of a `ProgramError`. The error object itself cannot be sent to another thread. */
export interface ChildFailure {
  readonly reason: string;
  /** Only if `reason` has something that the program chose. */
  readonly secretReason?: string;
  readonly wrongCommand?: WrongCommand;
  readonly output: string;
}

export type Outcome = Reply | ChildFailure;

/** How long a program may take to end and to close its pipes. */
const graceMs = 500;

const describeMistake = (mistake: string): string => `the program gave an answer that Lockstep cannot read: ${mistake}`;

export class Child {
  readonly #plan: SpawnPlan;
  readonly #output = new ProgramOutput();
  readonly #exit = Promise.withResolvers<void>();
  /** Resolves when the process has ended. */
  readonly exited = this.#exit.promise;
  /** Resolves when the process has ended and its output has been read. */
  readonly #close = Promise.withResolvers<void>();
  #process: ChildProcess | undefined;
  #isRunning = false;
  #hasAnswered = false;
  #restarted: Promise<void> | undefined;
  #failure: ChildFailure | undefined;
  #resolve: ((outcome: Outcome | Promise<Outcome>) => void) | undefined;

  constructor(plan: SpawnPlan, guard: Guard) {
    this.#plan = plan;
    try {
      const { file, args, env, ...options } = plan;
      this.#process = spawnProgram(file, args, { ...ownGroup, ...options, env: { ...env, ...guard.variables } });
      this.#watch(this.#process, guard);
    } catch (error) {
      this.#handleSpawnError(error as Error);
    }
  }

  ask(line: string): Promise<Outcome> {
    if (this.#restarted !== undefined) return this.#restarted.then(() => this.ask(line));
    if (this.#isRunning) this.#process?.stdin?.write(`${line}\n`);
    return this.#readOutcome();
  }

  /** Lets a fork server replace its program with a new one. Returns false if the server is not ready for that. */
  restart(): boolean {
    if (!this.#isRunning || !this.#hasAnswered || this.#restarted !== undefined) return false;
    this.#process?.kill(restartSignal);
    this.#restarted = this.#readOutcome().then((outcome) => {
      this.#restarted = undefined;
      if (!('answer' in outcome) || JSON.stringify(outcome.answer) !== restartAnswer) this.end();
    });
    return true;
  }

  #readOutcome(): Promise<Outcome> {
    return new Promise((resolve) => {
      this.#resolve = resolve;
      this.#settle();
    });
  }

  /** Whether the program has printed something that is nearly an answer, and no answer so far. */
  get hasMalformedAnswer(): boolean {
    return this.#resolve !== undefined && this.#output.findMistake() !== undefined;
  }

  /** Makes the pending call of `ask` fail, if there is one. */
  timeOut(timeoutMs: number): void {
    this.#reply(async () => {
      const reason = await this.#explainSilence(`the program gave no answer within ${timeoutMs / 1_000} s`);
      this.#failure = { reason, output: this.#output.excerptWithStack() };
      this.end();
      return this.#failure;
    });
  }

  end(): void {
    const child = this.#process;
    this.#failure ??= { reason: 'the program has been ended', output: '' };
    if (this.#isRunning && child?.pid !== undefined) {
      if (hasSignals) killTree(child.pid);
      else killTreeSoon(child);
    }
    this.#isRunning = false;
    for (const pipe of [child?.stdout, child?.stderr]) pipe?.pause();
    const closePipes = (): void => {
      for (const pipe of [child?.stdin, child?.stdout, child?.stderr]) pipe?.destroy();
    };
    if (hasSignals) closePipes();
    else void this.#exit.promise.then(closePipes);
  }

  #watch(child: ChildProcess, guard: Guard): void {
    const { pid } = child;
    child.on('error', (error) => this.#handleSpawnError(error));
    if (pid === undefined) return;
    guard.add(pid);
    this.#isRunning = true;
    // A write fails if the program has ended, which `exit` reports.
    child.stdin?.on('error', () => undefined);
    child.stdout?.setEncoding('utf8').on('data', (text: string) => {
      this.#output.addOutput(text);
      this.#settle();
    });
    child.stderr?.setEncoding('utf8').on('data', (text: string) => {
      this.#output.addErrors(text);
      this.#settle();
    });
    child.once('close', () => this.#close.resolve());
    child.once('exit', async (code, signal) => {
      this.#isRunning = false;
      sendSignal(-pid, 'SIGKILL');
      guard.remove(pid);
      this.#exit.resolve();
      // A process that the program started may have left the program's process group, and may keep the pipes open.
      await this.#closesInTime();
      this.#failure ??= this.#explainExit(code, signal);
      this.#settle();
    });
  }

  #handleSpawnError(error: Error): void {
    // On Windows, a missing command is reported in place of the exit of the shell that has searched for it.
    this.#isRunning = false;
    this.#failure ??= { ...explainSpawnError(this.#plan, error), output: '' };
    this.#exit.resolve();
    this.#settle();
  }

  #settle(): void {
    const answer = this.#resolve === undefined ? undefined : this.#output.readAnswer();
    if (this.#output.size > programLimits.outputBytesPerStep) {
      const reason = `the program printed more than ${programLimits.outputBytesPerStep / 1_024} kB in one step. Look for a loop that prints`;
      this.#failure ??= { reason, output: this.#output.excerpt('start') };
      this.end();
    } else if (answer !== undefined) {
      this.#hasAnswered = true;
      this.#reply(async () => {
        // Text that the program wrote to standard error before its answer may still be in the pipe. After two turns of
        // the event loop, Node has polled all pipes once and has read that text.
        await nextTurn();
        await nextTurn();
        const reply = this.#output.takeReply(answer);
        // A deeply nested answer cannot be sent to another thread.
        const reason = explainDeepNesting(answer);
        return reason === undefined ? reply : { reason, output: '' };
      });
    }
    const failure = this.#failure;
    if (failure !== undefined) this.#reply(async () => failure);
  }

  #reply(findOutcome: () => Promise<Outcome>): void {
    const resolve = this.#resolve;
    this.#resolve = undefined;
    resolve?.(findOutcome());
  }

  #closesInTime(): Promise<boolean> {
    return Promise.race([this.#close.promise.then(() => true), wait(graceMs, false, { ref: false })]);
  }

  #explainExit(code: number | null, signal: NodeJS.Signals | null): ChildFailure {
    const output = this.#output.excerpt('end');
    const startFailure = this.#hasAnswered ? undefined : explainEarlyExit(this.#plan, code, output);
    const secretReason = 'the program exited with an error';
    if (startFailure !== undefined) return { ...startFailure, secretReason, output: '' };
    if (signal !== null) return { reason: `the program was killed by ${signal}`, output };
    if (code === 0)
      return { reason: 'the program exited with code 0. It must read and answer lines until its input ends', output };
    return { reason: `the program exited with code ${code}`, secretReason, output };
  }

  /**
   * Finds out why the program gave no answer, by closing its input. A program that waits for input then ends and
   * flushes its output. A program that is stuck does not end. A malformed answer cannot be reported before the timeout,
   * because it may be debug text of a slow program.
   */
  async #explainSilence(timedOut: string): Promise<string> {
    const earlyMistake = this.#output.findMistake();
    if (earlyMistake !== undefined && this.#output.hasUnterminatedAnswer) return describeMistake(earlyMistake);
    this.#process?.stdin?.end();
    const hasEnded = await this.#closesInTime();
    if (this.#output.readAnswer() !== undefined || this.#output.hasUnterminatedAnswer)
      return `${timedOut}. The answer came after its input was closed, so the likely cause is a missing flush of standard output after each answer`;
    const mistake = earlyMistake ?? this.#output.findMistake();
    if (hasEnded && mistake !== undefined) return describeMistake(mistake);
    if (hasEnded)
      return `${timedOut}. It was waiting for more input. It must answer each line with one line of JSON, such as {"step":1,"do":[]}`;
    // Python prints a stack trace when it is interrupted, which shows where the program is stuck. Without signals, the
    // library has printed one by now; see `stack-dump.ts`.
    if (this.#isRunning && this.#process?.pid !== undefined) sendSignal(-this.#process.pid, 'SIGINT');
    await this.#closesInTime();
    const stuck = `${timedOut}. Look for an endless loop, a sleep, or a missing flush of standard output`;
    return mistake === undefined
      ? stuck
      : `${stuck}. If its last output is the answer, Lockstep cannot read it: ${mistake}`;
  }
}
