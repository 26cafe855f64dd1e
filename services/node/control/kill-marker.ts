/**
 * Keeps a killed node down in a runtime that restarts it at once, as a container engine does.
 *
 * Before the process exits, it writes a marker file next to the node's state. The next process finds the marker and stays down: it has no incarnation
 * and no clock, connects to no peer, and answers only health checks and the console, which can restart it. The marker expires after at most ten
 * minutes. It also expires when the host reboots, because its deadline is on the host's monotonic clock.
 */
import { closeSync, fsyncSync, openSync, readFileSync, rmSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { maxFaultDuration } from '../../../shared/faults/types.ts';
import { type Duration, elapsed, later, shortest, type TrueTime } from '../../../shared/time.ts';
import { bootId, trueNow } from '../../common/clock.ts';
import { consoleId, fingerprint } from '../../common/cluster.ts';
import type { Config } from '../../common/config/node-config.ts';
import type { Logger } from '../../common/log.ts';
import { createAcceptor, runHandshake, SeenNonces } from '../../common/net/handshake.ts';
import { serve } from '../../common/net/http.ts';
import { keepAlive, slowKeepAlive } from '../../common/net/liveness.ts';
import { decodeConsoleFrame } from './console-frames.ts';

const markerSchema = z.strictObject({ bootId: z.string(), untilUs: z.int().min(0) });

const markerPath = (stateDir: string): string => join(stateDir, 'down.json');

/** Writes the marker and flushes it to disk. Throws the system's error if the write fails. */
export function writeKillMarker(stateDir: string, duration: Duration): void {
  const file = openSync(markerPath(stateDir), 'w', 0o600);
  try {
    writeSync(file, JSON.stringify({ bootId: bootId(), untilUs: later(trueNow(), shortest(duration, maxFaultDuration)) }));
    fsyncSync(file);
  } finally {
    closeSync(file);
  }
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

const removeMarker = (stateDir: string): void => rmSync(markerPath(stateDir), { force: true });

/** Resolves when the node may start: at once, unless a valid marker exists. */
export async function waitWhileKilled({ stateDir, cluster, self, key, listenHost, pingMs }: Config, log: Logger): Promise<void> {
  const until = readKillDeadline(stateDir);
  if (until === undefined) return;
  const released = Promise.withResolvers<string>();
  const expiryTimer = setTimeout(() => released.resolve('the kill has expired'), elapsed(trueNow(), until) / 1_000);
  // A user who stops the container by hand expects the node to run on the next start.
  const onTerminate = (): void => {
    removeMarker(stateDir);
    process.exit(0);
  };
  process.once('SIGTERM', onTerminate);

  const identity = { key, cluster: fingerprint(cluster), id: self.id, incarnation: 0 };
  const seen = new SeenNonces();
  const missing = () => [`a restart: the operator killed this node, and it starts again in ${Math.ceil(elapsed(trueNow(), until) / 1e6)} s`];
  const { server, closeConnections } = serve(cluster, { missing }, ['/history'], (_, socket, admit) => {
    runHandshake(
      socket,
      createAcceptor(identity, (from, role) => role === 'console' && from === consoleId, seen),
      ({ ok }) => {
        if (!ok) return;
        admit();
        keepAlive(socket, slowKeepAlive(pingMs));
        socket.send(JSON.stringify({ type: 'down', forUs: Math.max(0, elapsed(trueNow(), until)) }));
        socket.on('message', (data, binary) => {
          const frame = binary ? undefined : decodeConsoleFrame(String(data));
          if (frame?.type !== 'command') return;
          const isRestart = frame.verb === 'restart';
          const result = isRestart ? { ok: true } : { ok: false, error: `${self.name} was killed by the operator: restart it first` };
          socket.send(JSON.stringify({ type: 'result', id: frame.id, ...result }), () => isRestart && released.resolve('the operator restarted it'));
        });
      },
    );
  });
  server.once('error', (error) => released.resolve(`it cannot listen: ${error.message}`));
  server.listen(self.port, listenHost);
  log.warn(
    { untilUs: until },
    `was killed by the operator, and stays down for ${Math.ceil(elapsed(trueNow(), until) / 1e6)} s or until it is restarted`,
  );

  const reason = await released.promise;
  clearTimeout(expiryTimer);
  process.off('SIGTERM', onTerminate);
  removeMarker(stateDir);
  const closed = new Promise((resolve) => server.close(resolve));
  closeConnections();
  await closed;
  log.info(`starts again: ${reason}`);
}
