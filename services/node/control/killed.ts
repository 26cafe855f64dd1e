/**
 * Kills a node from inside its container, and keeps it down.
 *
 * If the process exited, its supervisor would start it again at once. So it replaces its program, which closes
 * its connections without a word, as a crash does. The new program has no incarnation and no clock, and connects to no
 * peer. It answers only health checks and the console, which can restart the node.
 *
 * Only an argument of that program records the kill. So the node runs whenever the user starts the container again.
 */
import { type Duration, elapsed, later, shortest, type TrueTime } from '../../../shared/core/time.ts';
import { maxFaultDuration } from '../../../shared/runtime/faults/types.ts';
import { trueNow } from '../../common/clock.ts';
import type { Config } from '../../common/config/node-config.ts';
import type { Logger } from '../../common/log.ts';
import { serveWhileDown } from './down-server.ts';

const deadlineOption = '--down-until';

/** While the shell waits, the peers find the port closed, and the shell reaps the processes of a user's program. */
const startLaterScript = 'sleep 0.5; exec "$@"';

export function killSelf(duration: Duration): void {
  const untilUs = later(trueNow(), shortest(duration, maxFaultDuration));
  const program = [process.execPath, ...process.execArgv, ...process.argv.slice(1, 2), deadlineOption, `${untilUs}`];
  process.execve?.('/bin/sh', ['sh', '-c', startLaterScript, 'killed', ...program], process.env);
}

/** Resolves when the node may start: at once, unless it has killed itself. */
export async function waitWhileKilled(config: Config, log: Logger): Promise<void> {
  const [option, deadline] = process.argv.slice(2);
  if (option !== deadlineOption) return;
  const until = Number(deadline) as TrueTime;
  const { self } = config;
  const remainingUs = (): number => Math.max(0, elapsed(trueNow(), until));
  const expired = Promise.withResolvers<string>();
  const expiryTimer = setTimeout(() => expired.resolve('the kill has expired'), remainingUs() / 1_000);
  const onTerminate = (): void => {
    server.leave();
    process.exit(0);
  };
  process.once('SIGTERM', onTerminate);

  const server = serveWhileDown(config, {
    missing: () =>
      `a restart: the operator killed this node, and it starts again in ${Math.ceil(remainingUs() / 1e6)} s`,
    frame: () => ({ type: 'down', forUs: remainingUs() }),
    refusal: `${self.name} was killed by the operator: restart it first`,
  });
  log.warn(
    { untilUs: until },
    `was killed by the operator, and stays down for ${Math.ceil(remainingUs() / 1e6)} s or until it is restarted`,
  );

  const reason = await Promise.race([server.released, expired.promise]);
  clearTimeout(expiryTimer);
  process.off('SIGTERM', onTerminate);
  await server.close();
  log.info(`starts again: ${reason}`);
}
