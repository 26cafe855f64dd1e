/** The user's commands that have become edits, until the simulated run reaches them and answers. */
import { checkTerm } from '../../../../shared/monitor/commands/refusals.ts';
import type { CommandRequest, CommandResponse } from '../connection/api.ts';
import { type EditAnswer, type EditAnswers, refusal } from './experiment/answers.ts';
import type { Provenance } from './experiment/shared-run.ts';

export interface SentCommand {
  /** The edit. */
  readonly line: string;
  readonly when: CommandRequest['when'];
  /** That of the run before the command. A shared run that refuses a command is still the run that was shared. */
  readonly provenance: Provenance | undefined;
}

export class SentCommands {
  readonly #waiting = new Map<SentCommand, (response: CommandResponse) => void>();

  add(command: SentCommand): Promise<CommandResponse> {
    return new Promise((resolve) => this.#waiting.set(command, resolve));
  }

  /**
   * Answers the first command that the run of `edits` refuses, and returns it. The other commands wait for the run
   * without it. `otherwise` applies to a command without an answer.
   */
  takeRefused(edits: readonly string[], answers: EditAnswers, otherwise?: EditAnswer): SentCommand | undefined {
    for (const command of this.#waiting.keys()) {
      const answer = answerTo(command, edits, answers) ?? otherwise;
      if (answer === undefined || answer.response.ok) continue;
      this.#respond(command, answer.response);
      return command;
    }
    return undefined;
  }

  answer(edits: readonly string[], answers: EditAnswers): void {
    for (const command of this.#waiting.keys()) {
      const answer = answerTo(command, edits, answers);
      if (answer !== undefined) this.#respond(command, answer.response);
    }
  }

  /** Fails the commands that are not among `edits`. */
  abandon(edits: readonly string[], error: string): void {
    for (const command of this.#waiting.keys())
      if (!edits.includes(command.line)) this.#respond(command, { ok: false, error });
  }

  #respond(command: SentCommand, response: CommandResponse): void {
    this.#waiting.get(command)?.(response);
    this.#waiting.delete(command);
  }
}

function answerTo({ line, when }: SentCommand, edits: readonly string[], answers: EditAnswers): EditAnswer | undefined {
  const answer = answers.get(edits.lastIndexOf(line));
  const outdated = answer?.before && checkTerm(when, answer.before);
  return outdated?.error === undefined ? answer : refusal(outdated.error);
}
