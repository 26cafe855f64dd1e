/**
 * Carries UDP packets to a server and back, and delays them as the links of our nodes are: by the same distributions, from seeded streams.
 *
 * Timers of the host are up to a millisecond late, and our own nodes are not charged for that. So a packet is awaited from shortly before it is
 * due, and leaves at the very moment.
 */
import { createSocket, type Socket } from 'node:dgram';
import { once } from 'node:events';
import { type Delay, draw } from '../../../shared/faults/delay.ts';
import { type Random, stream } from '../../../shared/random.ts';
import { type Duration, later, minus, type TrueTime } from '../../../shared/time.ts';
import { Alarms } from '../../common/alarm.ts';
import { trueNow } from '../../common/clock.ts';
import { loopback } from '../launcher/ports.ts';

/** A link in both directions. */
export interface Way {
  readonly out: Delay;
  readonly back: Delay;
}

export interface Relay {
  readonly port: number;
  close(): void;
}

const early = 2_000 as Duration;

/** Does something after a delay that is drawn, to the microsecond; at once where there is none. */
export const punctual =
  (alarms: Alarms) =>
  (delay: Delay | undefined, random: Random, go: () => void): void => {
    if (delay === undefined) {
      go();
      return;
    }
    const due = later(trueNow(), draw(delay, random));
    const wait = (): void => void (trueNow() >= due ? go() : setImmediate(wait));
    alarms.at(later(due, minus(0 as Duration, early)) as TrueTime, wait);
  };

export async function relay(server: number, { out, back }: Way, seed: number): Promise<Relay> {
  const alarms = new Alarms();
  const after = punctual(alarms);
  const face = createSocket('udp4');
  /** A socket of its own towards the server for each client, so that answers find their way. */
  const clients = new Map<number, Socket>();
  const [there, home] = [stream(seed, 'relay', 'out'), stream(seed, 'relay', 'back')];

  face.on('message', (request, { port }) => {
    const known = clients.get(port);
    const up = known ?? createSocket('udp4');
    if (known === undefined) {
      clients.set(port, up);
      up.on('message', (answer) => after(back, home, () => face.send(answer, port, loopback)));
    }
    after(out, there, () => up.send(request, server, loopback));
  });
  face.bind(0, loopback);
  await once(face, 'listening');
  return {
    port: face.address().port,
    close() {
      alarms.stop();
      face.close();
      for (const socket of clients.values()) socket.close();
    },
  };
}
