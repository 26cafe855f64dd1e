/**
 * Relays UDP packets to a server and back. It delays them as Lockstep's links do: with the same distributions and
 * seeded random streams.
 *
 * The host's timers fire up to a millisecond late. That error does not affect Lockstep's nodes, so for a fair
 * comparison it must not affect the relay either. The relay therefore wakes shortly before a packet is due, and
 * busy-waits until the exact time.
 */
import { createSocket, type Socket } from 'node:dgram';
import { once } from 'node:events';
import { Alarms } from '../../services/common/alarm.ts';
import { trueNow } from '../../services/common/clock.ts';
import { loopback } from '../../services/launcher/ports.ts';
import { type Random, stream } from '../../shared/core/random.ts';
import { type Duration, later, minus, type TrueTime } from '../../shared/core/time.ts';
import { type Delay, sampleDelay } from '../../shared/runtime/faults/delay.ts';

/** The delays of a link in its two directions. */
export interface LinkDelays {
  readonly out: Delay;
  readonly back: Delay;
}

export interface Relay {
  readonly port: number;
  close(): void;
}

const wakeEarlyBy = 2_000 as Duration;

/**
 * Returns a function that runs `action` after a random delay, exact to the microsecond, or at once if `delay` is
 * `undefined`.
 */
export const createPreciseDelay =
  (alarms: Alarms) =>
  (delay: Delay | undefined, random: Random, action: () => void): void => {
    if (delay === undefined) {
      action();
      return;
    }
    const due = later(trueNow(), sampleDelay(delay, random));
    const wait = (): void => {
      if (alarms.isStopped) return;
      if (trueNow() >= due) action();
      else setImmediate(wait);
    };
    alarms.at(later(due, minus(0 as Duration, wakeEarlyBy)) as TrueTime, wait);
  };

export async function startRelay(server: number, { out, back }: LinkDelays, seed: number): Promise<Relay> {
  const alarms = new Alarms();
  const runAfter = createPreciseDelay(alarms);
  const listener = createSocket('udp4');
  /** One upstream socket per client, so that each reply can be routed back. */
  const clients = new Map<number, Socket>();
  const outRandom = stream(seed, 'relay', 'out');
  const backRandom = stream(seed, 'relay', 'back');

  listener.on('message', (request, { port }) => {
    const known = clients.get(port);
    const upstream = known ?? createSocket('udp4');
    if (known === undefined) {
      clients.set(port, upstream);
      upstream.on('message', (answer) => runAfter(back, backRandom, () => listener.send(answer, port, loopback)));
    }
    runAfter(out, outRandom, () => upstream.send(request, server, loopback));
  });
  listener.bind(0, loopback);
  await once(listener, 'listening');
  return {
    port: listener.address().port,
    close() {
      alarms.stop();
      listener.close();
      for (const socket of clients.values()) socket.close();
    },
  };
}
