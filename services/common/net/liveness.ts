/**
 * Finds out that the other end of a connection is gone.
 *
 * TCP tells of a process that ended. Of a machine, a cable or an address that went away it tells nothing: an end that sends is left
 * waiting for a quarter of an hour, and an end that only listens for ever. So both ends of every WebSocket that stays open ping
 * where they hear nothing (RFC 6455, section 5.5.2), and cut off a connection that stays silent. Turns are counted and not
 * seconds: a process that stood still itself has had none meanwhile, and reads what has arrived before it judges.
 */
import type { WebSocket } from 'ws';

export interface Pace {
  /** From one turn to the next, in milliseconds. */
  readonly everyMs: number;
  /** So many turns in a row without a word, and the other end is gone: after the first it is asked. */
  readonly misses: number;
}

/** Between peers, who say little and want to know soon: an answer comes at once. */
export const promptly = (everyMs: number): Pace => ({ everyMs, misses: 3 });

/** For what is watched and shown: a ping may wait behind a megabyte that was sent before it, or for a node that has hardly any time. */
export const patiently = (everyMs: number): Pace => ({ everyMs, misses: 12 });

/** Watches an open socket until it closes; `gone` is told why right before it is cut off. */
export function keepAlive(socket: WebSocket, { everyMs, misses }: Pace, gone: (why: string) => void = () => undefined): void {
  let silent = 0;
  const heard = (): void => {
    silent = 0;
  };
  const turns = setInterval(() => {
    if (silent >= misses) {
      gone(`it said nothing, and answered none of ${misses - 1} pings`);
      socket.terminate();
      return;
    }
    if (silent > 0) socket.ping();
    silent += 1;
  }, everyMs);
  for (const sign of ['ping', 'pong', 'message']) socket.on(sign, heard);
  socket.once('close', () => clearInterval(turns));
}
