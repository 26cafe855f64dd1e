/**
 * A line to a port of this machine that can go dead without telling either end, as where a cable is pulled or an address changes
 * hands: it takes every byte and passes none on. What was connected then stays dead for good, since bytes are missing; once the
 * line is mended, new connections work.
 */
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';

export interface Line {
  readonly port: number;
  /** Ends that are still open, of the connections that were there when the line went dead. */
  leftOpen(): number;
  goDead(): void;
  mend(): void;
  close(): void;
}

/** `piece`: hands on so many bytes a millisecond, and no more at once. */
export async function lineTo(port: number, piece?: number): Promise<Line> {
  let isDead = false;
  let cutOff: readonly Socket[] = [];
  const pairs = new Set<{ readonly ends: readonly Socket[]; dead: boolean }>();
  const server = createServer((near) => {
    const far = connect(port, '127.0.0.1');
    for (const end of [near, far]) end.setNoDelay();
    const pair = { ends: [near, far], dead: isDead };
    pairs.add(pair);
    const pass = (from: Socket, to: Socket): void => {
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
      // An end that goes away while the line is dead is no news to the other.
      from.on('close', () => pair.dead || to.destroy());
    };
    pass(near, far);
    pass(far, near);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return {
    port: (server.address() as AddressInfo).port,
    leftOpen: () => cutOff.filter(({ destroyed }) => !destroyed).length,
    goDead() {
      isDead = true;
      cutOff = [...pairs].flatMap(({ ends }) => ends);
      for (const pair of pairs) pair.dead = true;
    },
    mend() {
      isDead = false;
    },
    close() {
      server.close();
      for (const { ends } of pairs) for (const end of ends) end.destroy();
    },
  };
}
