/** Separates a program's answers from the other text that it prints. */

import { parseJson } from '../../../shared/core/json.ts';
import type { Reply } from '../../../shared/runtime/program/process.ts';
import { explainMalformedAnswer } from './malformed-answer.ts';
import { formatStackDump, removeStackDumps } from './stack-dump.ts';

/** The maximum number of characters of output in an error message. */
const excerptLength = 2_000;
/**
 * The maximum number of positions in one line at which an answer is searched for. It limits the time spent on a long
 * line of nested JSON.
 */
const maxAnswerCandidates = 16;

/** `text` starts with a brace. */
const parseObject = (text: string) => parseJson(text) as Readonly<Record<string, unknown>> | undefined;

/** Finds the answer in a line. Debug text without a newline of its own may precede it. */
function findAnswer(line: string): { readonly answer: unknown; readonly start: number } | undefined {
  if (!line.trimEnd().endsWith('}')) return undefined;
  const whole = line.trimStart().startsWith('{') ? parseObject(line.trim()) : undefined;
  // A program may print its input line for debugging. That line has a `step` too, but it has `now` and no `do`.
  if (whole !== undefined)
    return 'step' in whole && ('do' in whole || !('now' in whole)) ? { answer: whole, start: 0 } : undefined;
  for (const { index } of line.matchAll(/\{\s*"(?:step|do)"\s*:/g).take(maxAnswerCandidates)) {
    const answer = parseObject(line.slice(index));
    if (answer !== undefined && 'step' in answer && 'do' in answer) return { answer, start: index };
  }
  return undefined;
}

const splitLines = (text: string): readonly string[] => (text === '' ? [] : text.replace(/\r?\n$/, '').split(/\r?\n/));

/**
 * The output of one process. Text that follows an answer belongs to the next step, even if it arrives in the same chunk
 * as the answer.
 */
export class ProgramOutput {
  #unread = '';
  #errors = '';
  #printed: string[] = [];
  #printedBytes = 0;
  /**
   * The last answer, if other text preceded it on its line. It may have been a copy that was printed for debugging. In
   * that case the same answer follows on a line of its own, and must not be taken as the answer to the next step.
   */
  #possibleCopy: string | undefined;

  addOutput(text: string): void {
    this.#unread += text;
  }

  addErrors(text: string): void {
    this.#errors += text;
  }

  /** Bytes since the last answer. */
  get size(): number {
    return this.#printedBytes + Buffer.byteLength(this.#unread) + Buffer.byteLength(this.#errors);
  }

  get hasUnterminatedAnswer(): boolean {
    return findAnswer(this.#unread) !== undefined;
  }

  /**
   * Says what is wrong with the output of this step, if it is nearly an answer. Call it after `readAnswer` has found
   * none.
   */
  findMistake(): string | undefined {
    if (this.hasUnterminatedAnswer) return 'it does not end with a newline';
    const isOnErrors = (): boolean =>
      splitLines(this.#errors).some((line) => line.startsWith('{') && findAnswer(line) !== undefined);
    const cause = explainMalformedAnswer([...this.#printed, ...splitLines(this.#unread)]);
    return cause ?? (isOnErrors() ? 'it is on standard error. Print it on standard output' : undefined);
  }

  /** Reads complete lines up to the next answer, and returns that answer. */
  readAnswer(): unknown {
    for (let end = this.#unread.indexOf('\n'); end >= 0; end = this.#unread.indexOf('\n')) {
      const line = this.#unread.slice(0, end).replace(/\r$/, '');
      this.#unread = this.#unread.slice(end + 1);
      if (line === this.#possibleCopy) continue;
      const found = findAnswer(line);
      if (found === undefined || found.start > 0) this.#printed.push(line.slice(0, found?.start));
      this.#printedBytes += end + 1;
      if (found === undefined) continue;
      this.#possibleCopy = found.start > 0 ? line.slice(found.start) : undefined;
      return found.answer;
    }
    return undefined;
  }

  /**
   * Ends the step. The lines of standard error are listed after those of standard output, because the order between two
   * pipes is unknown.
   */
  takeReply(answer: unknown): Reply {
    const printed = [...this.#printed, ...splitLines(removeStackDumps(this.#errors))];
    this.#printed = [];
    this.#printedBytes = 0;
    this.#errors = '';
    return { answer, printed };
  }

  /** Returns the start or the end of what the program has printed since its last answer. */
  excerpt(part: 'start' | 'end'): string {
    const lines = [...this.#printed, ...splitLines(this.#unread), ...splitLines(removeStackDumps(this.#errors))];
    const text = (part === 'start' ? lines.slice(0, 5) : lines.slice(-30)).join('\n');
    return (part === 'start' ? text.slice(0, excerptLength / 4) : text.slice(-excerptLength)).trimEnd();
  }

  /** The end of the output of a program that is stuck, and its stack if it has written one. */
  excerptWithStack(): string {
    return [...splitLines(this.excerpt('end')), ...formatStackDump(this.#errors)].join('\n').slice(-excerptLength);
  }
}
