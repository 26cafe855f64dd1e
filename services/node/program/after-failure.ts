/**
 * Keeps a node down after the user's program has failed. If the process exited, its supervisor would restart it
 * again and again, and the console would never learn the cause. So the process stays, reports the failure, and waits
 * for the user to restart the node.
 */
import type { ProgramError } from '../../../shared/runtime/program/process.ts';
import type { Config } from '../../common/config/node-config.ts';
import type { Logger } from '../../common/log.ts';
import { toProgramFailure } from '../../common/program-failure.ts';
import { serveWhileDown } from '../control/down-server.ts';

/** Resolves with a reason when the process should exit. `onListening` is called when the console can connect. */
export async function waitAfterFailure(
  config: Config,
  log: Logger,
  error: ProgramError,
  onListening: () => void,
): Promise<string> {
  const failure = toProgramFailure(error);
  const details = failure.output === '' ? {} : { output: failure.output };
  log.error(
    { event: 'program.failed', ...details },
    `stays down until it is restarted, because its program failed: ${failure.summary}`,
  );
  const server = serveWhileDown(config, {
    missing: () => `a restart: the program failed: ${failure.summary}`,
    frame: () => ({ type: 'failed', ...failure }),
    refusal: `${config.self.name} is down because its program failed: restart it first`,
    onListening,
  });
  const reason = await server.released;
  await server.close();
  return reason;
}
