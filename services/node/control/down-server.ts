/**
 * The server of a node that counts as down although its process runs: the node was killed by a command, or the user's
 * program has failed. The server answers only health checks and the console, which can restart the node.
 */
import type { WebSocket } from 'ws';
import { consoleId, fingerprint } from '../../common/cluster.ts';
import type { Config } from '../../common/config/node-config.ts';
import { closeCodes } from '../../common/net/close-codes.ts';
import { createAcceptor, runHandshake, SeenNonces } from '../../common/net/handshake.ts';
import { createHostCheck } from '../../common/net/host-header.ts';
import { serve } from '../../common/net/http.ts';
import { keepAlive, slowKeepAlive } from '../../common/net/liveness.ts';
import { decodeConsoleFrame } from './console-frames.ts';

interface DownReason {
  /** What the node waits for, as the readiness check reports it. */
  missing(): string;
  /** The frame that tells the console why the node is down. */
  frame(): object;
  /** The answer to any command other than `restart`. */
  readonly refusal: string;
  readonly onListening?: () => void;
}

export interface DownServer {
  /** Resolves with a reason when the operator restarts the node, or if the port cannot be opened. */
  readonly released: Promise<string>;
  /** Tells the consoles that this process was asked to stop. */
  leave(): void;
  /** Resolves when the port is free. */
  close(): Promise<unknown>;
}

export function serveWhileDown(
  { cluster, self, key, listenHost, namespace, pingMs }: Config,
  reason: DownReason,
): DownServer {
  const released = Promise.withResolvers<string>();
  const identity = { key, cluster: fingerprint(cluster), id: self.id, incarnation: 0 };
  const seen = new SeenNonces();
  const consoles = new Set<WebSocket>();
  const { server, closeConnections } = serve(
    createHostCheck(cluster, namespace),
    { missing: () => [reason.missing()] },
    ['/history'],
    (_, socket, admit) => {
      runHandshake(
        socket,
        createAcceptor(identity, (from, role) => role === 'console' && from === consoleId, seen),
        ({ ok }) => {
          if (!ok) return;
          admit();
          consoles.add(socket);
          socket.on('close', () => consoles.delete(socket));
          keepAlive(socket, slowKeepAlive(pingMs));
          socket.send(JSON.stringify(reason.frame()));
          socket.on('message', (data, binary) => {
            const frame = binary ? undefined : decodeConsoleFrame(String(data));
            if (frame?.type !== 'command') return;
            const isRestart = frame.verb === 'restart';
            const result = isRestart ? { ok: true } : { ok: false, error: reason.refusal };
            socket.send(
              JSON.stringify({ type: 'result', id: frame.id, ...result }),
              () => isRestart && released.resolve('the operator restarted it'),
            );
          });
        },
      );
    },
  );
  server.once('error', (error) => released.resolve(`it cannot listen: ${error.message}`));
  server.listen(self.port, listenHost, reason.onListening);
  return {
    released: released.promise,
    leave() {
      for (const socket of consoles) socket.close(closeCodes.leaving, 'this node is leaving');
    },
    close() {
      const closed = new Promise((resolve) => server.close(resolve));
      closeConnections();
      return closed;
    },
  };
}
