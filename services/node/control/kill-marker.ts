/**
 * Keeps a killed node down even if its process is restarted at once, as a container engine does.
 *
 * Before the process exits, it writes a marker file next to the node's state. The next process finds the marker and
 * stays down: it has no incarnation and no clock, and connects to no peer. It answers only health checks and the
 * console, which can restart the node. It also removes the marker: a user who stops or kills the container by hand
 * expects the node to run on the next start.
 *
 * The marker expires after at most ten minutes. It also expires when the host reboots, because its deadline is on the
 * host's monotonic clock.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { type Duration, elapsed, later, shortest, type TrueTime } from '../../../shared/core/time.ts';
import { maxFaultDuration } from '../../../shared/runtime/faults/types.ts';
import { bootId, processStartUs, trueNow } from '../../common/clock.ts';
import type { Config } from '../../common/config/node-config.ts';
import { removeFile } from '../../common/held-files.ts';
import type { Logger } from '../../common/log.ts';
import { serveWhileDown } from './down-server.ts';

const markerSchema = z.strictObject({ bootId: z.string(), untilUs: z.int().min(0) });

const markerPath = (stateDir: string): string => join(stateDir, 'down.json');

/** Throws the system's error if the write fails. The marker needs no flush, because it expires at a reboot. */
export function writeKillMarker(stateDir: string, duration: Duration): void {
  const untilUs = later(trueNow(), shortest(duration, maxFaultDuration));
  writeFileSync(markerPath(stateDir), JSON.stringify({ bootId: bootId(), untilUs }), { mode: 0o600 });
}

/** Returns the time until which the node must stay down, or `undefined` if it may start. */
function readKillDeadline(stateDir: string, now: TrueTime = trueNow()): TrueTime | undefined {
  try {
    const { bootId: boot, untilUs } = markerSchema.parse(JSON.parse(readFileSync(markerPath(stateDir), 'utf8')));
    const until = untilUs as TrueTime;
    return boot === bootId() && until > now && elapsed(now, until) <= maxFaultDuration ? until : undefined;
  } catch {
    return undefined;
  }
}

/** A marker that cannot be removed expires by itself. */
function removeMarker(stateDir: string, log: Logger): void {
  try {
    removeFile(markerPath(stateDir));
  } catch (error) {
    log.warn(`cannot remove the record of the kill: ${(error as Error).message}`);
  }
}

/** Resolves when the node may start: at once, unless a valid marker exists. */
export async function waitWhileKilled(config: Config, log: Logger): Promise<void> {
  const { stateDir, self } = config;
  const until = readKillDeadline(stateDir);
  if (until === undefined) return;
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
    frame: () => ({ type: 'down', forUs: remainingUs(), processUs: processStartUs() }),
    refusal: `${self.name} was killed by the operator: restart it first`,
  });
  log.warn(
    { untilUs: until },
    `was killed by the operator, and stays down for ${Math.ceil(remainingUs() / 1e6)} s or until it is restarted`,
  );
  removeMarker(stateDir, log);

  const reason = await Promise.race([server.released, expired.promise]);
  clearTimeout(expiryTimer);
  process.off('SIGTERM', onTerminate);
  await server.close();
  log.info(`starts again: ${reason}`);
}
