/**
 * Commit wait (Corbett and others 2012, "Spanner", section 4.1.2). A transaction takes the latest possible current time
 * as its timestamp. It commits once the earliest possible current time is later than the timestamp, so the timestamp is
 * in the past on every clock.
 */
import { isPast, leaderInterval } from '../../algorithms/clocks/estimation/interval.ts';
import type { ClockReadings } from '../../core/protocol.ts';
import { elapsed, half, later, milliseconds } from '../../core/time.ts';
import type { EventBody } from '../history.ts';
import { type Node, syncStateOf } from '../node/node.ts';
import type { Ports } from './ports.ts';

/** The interface that a transaction needs from its node. `state` is `undefined` while the node is down. */
export interface TransactionHost {
  readonly state: Node['state'] | undefined;
  reading(): ClockReadings;
  record(event: EventBody): void;
}

/** The interval at which a waiting transaction reads the clock. */
export const commitPollInterval = milliseconds(0.05);

/** The earliest and latest possible current time; `undefined` if the node has no error bound. */
export const timeIntervalOf = (host: TransactionHost): ReturnType<typeof leaderInterval> =>
  host.state && leaderInterval(syncStateOf(host.state), host.reading());

/**
 * Starts a transaction. Records one event when the transaction gets its timestamp, and one when it commits. Returns
 * false, and starts no transaction, if the node's clock has no error bound.
 */
export function commit(host: TransactionHost, ports: Pick<Ports, 'now' | 'wakeAt'>): boolean {
  const began = ports.now();
  const first = timeIntervalOf(host);
  if (first === undefined) return false;
  const timestamp = first.latest;
  host.record({ kind: 'transaction.stamped', timestamp, bound: half(elapsed(first.earliest, first.latest)) });
  const poll = (): void => {
    const time = timeIntervalOf(host);
    if (time !== undefined && isPast(timestamp, time))
      host.record({ kind: 'transaction.committed', timestamp, waited: elapsed(began, ports.now()) });
    else ports.wakeAt(later(ports.now(), commitPollInterval), poll);
  };
  poll();
  return true;
}
