/**
 * A TCP proxy to a local port that can fail silently, as when a cable is pulled or an address is reassigned: it accepts
 * every byte and forwards none. Connections that were open at the failure stay dead, because they lost bytes. After a
 * repair, new connections work.
 */
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';

export interface TcpProxy {
  readonly port: number;
  /** The number of sockets that were open at the failure and are still open. */
  leftOpen(): number;
  fail(): void;
  repair(): void;
  close(): void;
}

/** With `piece`, the proxy forwards only that many bytes each millisecond. */
export async function startTcpProxy(port: number, piece?: number): Promise<TcpProxy> {
  let isDead = false;
  let cutOff: readonly Socket[] = [];
  const pairs = new Set<{ readonly ends: readonly Socket[]; dead: boolean }>();
  const server = createServer((client) => {
    const upstream = connect(port, '127.0.0.1');
    for (const end of [client, upstream]) end.setNoDelay();
    const pair = { ends: [client, upstream], dead: isDead };
    pairs.add(pair);
    const forward = (from: Socket, to: Socket): void => {
      from.on('data', async (bytes) => {
        if (pair.dead) return;
        if (piece === undefined) return void to.write(bytes);
        from.pause();
        for (let at = 0; at < bytes.length; at += piece) {
          to.write(bytes.subarray(at, at + piece));
          await new Promise((resolve) => setTimeout(resolve, 1));
        }
        from.resume();
      });
      from.on('error', () => undefined);
      // On a dead connection, one end does not learn that the other end closed.
      from.on('close', () => pair.dead || to.destroy());
    };
    forward(client, upstream);
    forward(upstream, client);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return {
    port: (server.address() as AddressInfo).port,
    leftOpen: () => cutOff.filter(({ destroyed }) => !destroyed).length,
    fail() {
      isDead = true;
      cutOff = [...pairs].flatMap(({ ends }) => ends);
      for (const pair of pairs) pair.dead = true;
    },
    repair() {
      isDead = false;
    },
    close() {
      server.close();
      for (const { ends } of pairs) for (const end of ends) end.destroy();
    },
  };
}
