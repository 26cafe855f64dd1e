/**
 * Runs the first round of Berkeley's algorithm a few times in memory, before the node joins its cluster.
 *
 * That round sends all its probes at once, and JavaScript code is several times slower on its first run. A frame that
 * arrives while that code runs is timestamped only afterwards, and the wait counts as an offset. On a busy core, the
 * first correction would be less accurate.
 *
 * The warm-up has its own nodes, clocks and time. It sends, logs and persists nothing.
 */
import { createOscillator } from '../../shared/algorithms/clocks/oscillator.ts';
import { incarnation, type NodeId } from '../../shared/core/protocol.ts';
import { stream } from '../../shared/core/random.ts';
import { later, milliseconds, none, ppm, type TrueTime } from '../../shared/core/time.ts';
import { MessageCounter } from '../../shared/runtime/driver/counts.ts';
import { Host } from '../../shared/runtime/driver/host.ts';
import type { Envelope, Ports } from '../../shared/runtime/driver/ports.ts';
import { TaskQueue } from '../../shared/runtime/driver/task-queue.ts';
import { VirtualClock } from '../../shared/runtime/driver/virtual-clock.ts';
import { Links } from '../../shared/runtime/faults/links.ts';
import type { HistoryEvent } from '../../shared/runtime/history.ts';
import { type NodeConfig, node } from '../../shared/runtime/node/node.ts';
import { decode, encode } from '../../shared/runtime/wire/wire.ts';

const repeats = 2;
const members = [1, 2, 3] as NodeId[];
const linkDelay = milliseconds(1);
const start = 0 as TrueTime;
/** A round needs three link delays: the poll, the report and the adjustment. */
const end = later(start, milliseconds(3));

/** Returns the events of the warm-up. There are none unless `config` is that of a member under Berkeley's algorithm. */
export function warmUp({ role, clock, cristian, berkeley }: NodeConfig): readonly HistoryEvent[] {
  if (role !== 'member' || clock !== 'berkeley') return [];
  // Without an election, the highest member leads at once.
  const config: NodeConfig = { role, clock, cristian, berkeley: { ...berkeley, settle: none } };
  return Array.from({ length: repeats }, () => runFirstRound(config)).flat();
}

function runFirstRound(config: NodeConfig): readonly HistoryEvent[] {
  const queue = new TaskQueue();
  const events: HistoryEvent[] = [];
  let now = start;
  const ports: Ports = {
    now: () => now,
    wakeAt: (at, wake) => queue.at(at, wake),
    transmit: (envelope) => queue.at(later(now, linkDelay), () => deliver(envelope)),
    persist: () => undefined,
    publish: (event) => events.push(event),
  };
  const hosts = new Map(members.map((id) => [id, createHost(config, id, ports)]));

  /** The message passes through the wire format, whose schemas are compiled at their first use. */
  function deliver(envelope: Envelope): void {
    const { to, stamp, message, departed, sent } = envelope;
    const { ok } = decode(encode({ type: 'message', seq: 1, stamp, message, departed, oracle: { sentUs: sent } }));
    if (ok) hosts.get(to)?.receive(envelope);
  }

  for (let task = queue.take(end); task !== undefined; task = queue.take(end)) {
    now = task.at;
    task.run();
  }
  return events;
}

function createHost(config: NodeConfig, self: NodeId, ports: Ports): Host {
  return new Host(
    {
      member: { self, incarnation: incarnation(1), members },
      name: `${self}`,
      role: config.role,
      protocol: node(config),
      // The clocks disagree, as they do at a real start.
      clock: new VirtualClock(createOscillator(start, milliseconds(200 * self), ppm(0))),
      drift: ppm(0),
      random: stream(0, 'chance', self),
      links: new Links(0, []),
      counts: new MessageCounter(),
      numbers: { next: 1 },
      stored: undefined,
      vectors: true,
    },
    ports,
  );
}
