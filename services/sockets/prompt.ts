/** The last line of the terminal. Its keys choose a process, which then gets the typed lines, a kill or a restart. */
import { fstatSync } from 'node:fs';
import { emitKeypressEvents, type Key } from 'node:readline';
import { isatty, type WriteStream } from 'node:tty';
import { isInteractive } from '../common/cli/terminal.ts';
import type { Input, Send } from './input.ts';

export interface Processes {
  readonly names: readonly string[];
  readonly send: Send;
  isRunning(process: number): boolean;
  kill(process: number): void;
  restart(process: number): void;
  onKey(): void;
}

/** None of these keys is text. The terminal of VS Code keeps Ctrl-K for itself. */
const help = '[Up/Down choose, Ctrl-X kill, Ctrl-R restart, Ctrl-C end]';
const eraseLine = '\r\x1b[K';
const withoutWrapping = (text: string): string => `\x1b[?7l${text}\x1b[?7h`;

/** Returns where the prompt can appear, even with `> output.txt`, or `undefined` if there are no keys. */
export const findTerminal = (): WriteStream | undefined =>
  isInteractive(isatty(0)) ? [process.stdout, process.stderr].find(({ isTTY }) => isTTY) : undefined;

export class Prompt implements Input {
  readonly #terminal: WriteStream;
  readonly #processes: Processes;
  /** The output, and with it each question, appears in the terminal while the programs run. */
  readonly #showsOutput: boolean;
  /** The question of each process that waits for a line. The latest is last. */
  readonly #questions = new Map<number, string>();
  #state: 'unused' | 'open' | 'closed' = 'unused';
  #chosen = 0;
  /** Until then, the choice follows the process that asked last. */
  #hasUserChosen = false;
  #typed = '';
  #lastKey: string | undefined;

  constructor(terminal: WriteStream, processes: Processes, isJson: boolean) {
    this.#terminal = terminal;
    this.#processes = processes;
    this.#showsOutput = process.stdout.isTTY && !isJson;
    // Otherwise it waits for a question, because a program that reads the output, such as less, may use the terminal.
    if (!isJson && (process.stdout.isTTY || fstatSync(1).isFile())) this.#open();
  }

  request(reader: number, question: string): void {
    this.#questions.delete(reader);
    this.#questions.set(reader, question);
    this.#open();
    this.#followQuestions();
  }

  reset(reader: number): void {
    this.#questions.delete(reader);
    this.#followQuestions();
  }

  printAbove(print: () => void): void {
    if (this.#state === 'open') this.#terminal.write(eraseLine);
    print();
    this.#draw();
  }

  close(): void {
    if (this.#state === 'open') {
      this.#terminal.write(eraseLine);
      process.stdin.setRawMode(false).destroy();
    }
    this.#state = 'closed';
  }

  #draw(): void {
    if (this.#state !== 'open') return;
    const { names, isRunning } = this.#processes;
    const name = `${names[this.#chosen]}${isRunning(this.#chosen) ? '' : ' (not running)'}`;
    const question = this.#showsOutput ? undefined : this.#questions.get(this.#chosen);
    const line = `${name}> ${question ? `${question} ` : ''}${this.#typed.replaceAll('\t', ' ')}`;
    const room = (this.#terminal.columns || 80) - 1;
    const shown = line.length < room ? `${help.slice(0, room - line.length - 1)} ${line}` : line.slice(-room);
    this.#terminal.write(eraseLine + withoutWrapping(shown));
  }

  #open(): void {
    if (this.#state !== 'unused') return;
    this.#state = 'open';
    emitKeypressEvents(process.stdin);
    // A terminal that was closed gives errors, and its SIGHUP ends the run.
    for (const stream of [process.stdin, this.#terminal]) stream.on('error', () => undefined);
    process.stdin.setRawMode(true).on('keypress', (text: string | undefined, key: Key) => {
      this.#processes.onKey();
      if (key.ctrl) this.#handleControlKey(key.name);
      else this.#handleKey(text, key.name);
      this.#lastKey = key.name;
      this.#draw();
    });
  }

  #followQuestions(): void {
    if (!this.#hasUserChosen && this.#typed === '') this.#chosen = [...this.#questions.keys()].at(-1) ?? this.#chosen;
    this.#draw();
  }

  #choose(step: number): number {
    const count = this.#processes.names.length;
    this.#hasUserChosen = true;
    this.#chosen = (this.#chosen + step + count) % count;
    return this.#chosen;
  }

  #handleControlKey(name: string | undefined): void {
    if (name === 'c') process.emit('SIGINT', 'SIGINT');
    else if (name === 'x') this.#processes.kill(this.#choose(0));
    else if (name === 'r') this.#processes.restart(this.#choose(0));
    else if (name === 'd' && this.#typed === '') this.#send(undefined);
    else if (name === 'u') this.#typed = '';
  }

  #handleKey(text: string | undefined, name: string | undefined): void {
    // Pasted text may end its lines with both characters.
    if (name === 'return' || (name === 'enter' && this.#lastKey !== 'return')) this.#send(this.#typed);
    else if (name === 'up' || name === 'down') this.#choose(name === 'up' ? -1 : 1);
    else if (name === 'backspace') this.#typed = [...this.#typed].slice(0, -1).join('');
    else if (text !== undefined) this.#typed += text.replace(/(?!\t)\p{Cc}/gu, '');
  }

  #send(line: string | undefined): void {
    if (!this.#processes.isRunning(this.#chosen)) return;
    this.#typed = '';
    this.#questions.delete(this.#chosen);
    this.#processes.send(this.#chosen, line);
    this.#followQuestions();
  }
}
