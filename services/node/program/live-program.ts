/**
 * Runs a user's program as the clock algorithm, election or lock of a member in a real cluster. Each start of the node
 * starts one child process.
 *
 * The node is blocked until the program answers, so a slow answer has the same effect as a pause of the node. What the
 * program prints goes to the node's log, not to the history.
 */

import type { Protocol } from '../../../shared/core/protocol.ts';
import { printable } from '../../../shared/core/text/printable.ts';
import type { Node, NodeConfig } from '../../../shared/runtime/node/node.ts';
import { programMember } from '../../../shared/runtime/program/member.ts';
import { ProgramError } from '../../../shared/runtime/program/process.ts';
import type { Exchange } from '../../../shared/runtime/program/protocol.ts';
import type { ProgramConfig } from '../../common/config/program.ts';
import type { Logger } from '../../common/log.ts';
import { createProgramLauncher } from '../../common/program/launcher.ts';

export interface LiveProgram {
  /**
   * After a `ProgramError`, the protocol ignores every input. If the error happens in `start`, then `start` also throws
   * it.
   */
  readonly protocol: Protocol<Node>;
  readonly failed: Promise<ProgramError>;
  /** Ends the child process. */
  end(): void;
}

const maxLinesPerStep = 50;
const maxLineLength = 1_000;

export function startLiveProgram(
  config: NodeConfig,
  { command, folder, answerMs }: ProgramConfig,
  log: Logger,
): LiveProgram {
  const launcher = createProgramLauncher(command, { cwd: folder });
  const member = programMember(config, launcher.launch, { answerMs, observe: (exchange) => logPrinted(log, exchange) });
  const failed = Promise.withResolvers<ProgramError>();
  let hasEnded = false;

  function end(): void {
    hasEnded = true;
    member.end();
    launcher.close();
  }

  const protocol: Protocol<Node> = {
    start(...args) {
      try {
        return member.start(...args);
      } catch (error) {
        end();
        if (error instanceof ProgramError) failed.resolve(error);
        throw error;
      }
    },
    step(state, input, now) {
      if (hasEnded) return { state, effects: [] };
      try {
        return member.step(state, input, now);
      } catch (error) {
        if (!(error instanceof ProgramError)) throw error;
        end();
        failed.resolve(error);
        return { state, effects: [] };
      }
    },
  };
  return { protocol, failed: failed.promise, end };
}

function logPrinted(log: Logger, { input: { step }, actions }: Exchange): void {
  const lines = actions.flatMap((action) => (action.type === 'log' ? action.text.split(/\r?\n/) : []));
  const fields = { event: 'program.printed', step };
  for (const line of lines.slice(0, maxLinesPerStep))
    log.info(fields, `prints: ${printable(line.slice(0, maxLineLength))}`);
  if (lines.length > maxLinesPerStep)
    log.info(fields, `prints ${lines.length - maxLinesPerStep} more lines in this step, which the log leaves out`);
}
