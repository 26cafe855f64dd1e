/**
 * Detects that the other end of a connection is gone.
 *
 * TCP reports that a process has exited, but not that a machine, cable or address has failed: a sender then waits about
 * 15 minutes, and a receiver forever. So both ends of a long-lived WebSocket send pings when they receive nothing (RFC
 * 6455, section 5.5.2), and close a connection that stays silent. The timeout counts timer ticks, not seconds. So when
 * a paused process resumes, it first reads the data that has arrived, and does not close a working connection.
 */
import type { WebSocket } from 'ws';
import { describeDuration } from '../../../shared/core/text/duration.ts';
import { trueNow } from '../clock.ts';

export interface KeepAlivePolicy {
  /** The interval between ticks, in milliseconds. */
  readonly everyMs: number;
  /** The number of consecutive silent ticks after which each tick sends a ping. */
  readonly firstPing: number;
  /** The number of consecutive silent ticks after which the other end counts as gone. */
  readonly misses: number;
}

/**
 * For connections between peers: they carry little data, so a pong arrives at once and a failure can be detected early.
 * A ping and its pong serve both ends. So one end `waits` for a tick, and pings only if the other has not.
 */
export const fastKeepAlive = (everyMs: number, waits: boolean): KeepAlivePolicy => ({
  everyMs,
  firstPing: waits ? 2 : 1,
  misses: 3,
});

/**
 * For monitoring connections: a ping may queue behind a megabyte of data, or wait for a node that gets little CPU time.
 */
export const slowKeepAlive = (everyMs: number): KeepAlivePolicy => ({ everyMs, firstPing: 3, misses: 12 });

/** Watches an open socket until it closes. Calls `onDead` with the reason just before it terminates a silent socket. */
export function keepAlive(
  socket: WebSocket,
  { everyMs, firstPing, misses }: KeepAlivePolicy,
  onDead: (reason: string) => void = () => undefined,
): void {
  let silentTicks = 0;
  const resetSilence = (): void => {
    silentTicks = 0;
  };
  const tick = (): void => {
    if (silentTicks >= misses) {
      onDead(`it sent nothing and answered no ping for ${describeDuration(misses * everyMs * 1_000)}`);
      socket.terminate();
      return;
    }
    if (silentTicks >= firstPing) socket.ping();
    silentTicks += 1;
    timer = setTimeout(tick, untilNextTick(everyMs));
  };
  let timer = setTimeout(tick, untilNextTick(everyMs));
  for (const eventName of ['ping', 'pong', 'message']) socket.on(eventName, resetSilence);
  socket.once('close', () => clearTimeout(timer));
}

/**
 * Ticks fall on multiples of the interval in true time, when every process is awake anyway
 * (`services/common/ticker.ts`). Two ticks are at least half an interval apart, even if the first was late.
 */
function untilNextTick(everyMs: number): number {
  const nowMs = trueNow() / 1_000;
  return Math.round(Math.ceil(nowMs / everyMs + 0.5) * everyMs - nowMs);
}
