/**
 * A node that was killed by order of its operator, where the program that runs it starts it again at once: as containers are.
 *
 * The order is written beside the node's state before its process ends, and the next process reads it there. It then stays down: it
 * has no incarnation and no clock, speaks to no peer, and answers only health checks and the control room, which may end the order.
 * An order ends by itself after ten minutes at most, and with the host's boot, since it is measured on the host's monotonic clock.
 */
import { closeSync, fsyncSync, openSync, readFileSync, rmSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { longestSpell } from '../../../shared/faults/deeds.ts';
import { type Duration, elapsed, later, shortest, type TrueTime } from '../../../shared/time.ts';
import { bootId, trueNow } from '../../common/clock.ts';
import { consoleId, fingerprint } from '../../common/cluster.ts';
import type { Config } from '../../common/config/node-config.ts';
import type { Logger } from '../../common/log.ts';
import { acceptor, SeenNonces, shake } from '../../common/net/handshake.ts';
import { serve } from '../../common/net/http.ts';
import { keepAlive, patiently } from '../../common/net/liveness.ts';
import { decodeConsoleFrame } from './console-frames.ts';

const order = z.strictObject({ bootId: z.string(), untilUs: z.int().min(0) });

const fileIn = (stateDir: string): string => join(stateDir, 'down.json');

/** Returns when the order is on the disk; throws what the system says where it cannot be. */
export function orderDown(stateDir: string, lasts: Duration): void {
  const file = openSync(fileIn(stateDir), 'w', 0o600);
  try {
    writeSync(file, JSON.stringify({ bootId: bootId(), untilUs: later(trueNow(), shortest(lasts, longestSpell)) }));
    fsyncSync(file);
  } finally {
    closeSync(file);
  }
}

/** Until when the node is to stay down; `undefined` where it may start. */
function orderedUntil(stateDir: string, now: TrueTime = trueNow()): TrueTime | undefined {
  try {
    const { bootId: boot, untilUs } = order.parse(JSON.parse(readFileSync(fileIn(stateDir), 'utf8')));
    const until = untilUs as TrueTime;
    return boot === bootId() && until > now && elapsed(now, until) <= longestSpell ? until : undefined;
  } catch {
    return undefined;
  }
}

const forget = (stateDir: string): void => rmSync(fileIn(stateDir), { force: true });

/** Resolves when the node may start: at once, unless it was ordered down. */
export async function staysDown({ stateDir, cluster, self, key, listenHost, pingMs }: Config, log: Logger): Promise<void> {
  const until = orderedUntil(stateDir);
  if (until === undefined) return;
  const over = Promise.withResolvers<string>();
  const late = setTimeout(() => over.resolve('the kill has expired'), elapsed(trueNow(), until) / 1_000);
  // A user who stops the container by hand means to start it again.
  const stopped = (): void => {
    forget(stateDir);
    process.exit(0);
  };
  process.once('SIGTERM', stopped);

  const identity = { key, cluster: fingerprint(cluster), id: self.id, incarnation: 0 };
  const seen = new SeenNonces();
  const missing = () => [`its operator: it was killed by order, and is started in ${Math.ceil(elapsed(trueNow(), until) / 1e6)} s`];
  const { server, cutOff } = serve(cluster, { missing }, ['/history'], (_, socket, admit) => {
    shake(
      socket,
      acceptor(identity, (from, role) => role === 'console' && from === consoleId, seen),
      ({ ok }) => {
        if (!ok) return;
        admit();
        keepAlive(socket, patiently(pingMs));
        socket.send(JSON.stringify({ type: 'down', forUs: Math.max(0, elapsed(trueNow(), until)) }));
        socket.on('message', (data, binary) => {
          const said = binary ? undefined : decodeConsoleFrame(String(data));
          if (said?.type !== 'command') return;
          const restarts = said.verb === 'restart';
          const result = restarts ? { ok: true } : { ok: false, error: `${self.name} was killed by order: restart it first` };
          socket.send(JSON.stringify({ type: 'result', id: said.id, ...result }), () => restarts && over.resolve('the operator restarted it'));
        });
      },
    );
  });
  server.once('error', (error) => over.resolve(`it cannot listen: ${error.message}`));
  server.listen(self.port, listenHost);
  log.warn(
    { untilUs: until },
    `was killed by the operator, and stays down for ${Math.ceil(elapsed(trueNow(), until) / 1e6)} s or until it is restarted`,
  );

  const why = await over.promise;
  clearTimeout(late);
  process.off('SIGTERM', stopped);
  forget(stateDir);
  const closed = new Promise((resolve) => server.close(resolve));
  cutOff();
  await closed;
  log.info(`starts again: ${why}`);
}
