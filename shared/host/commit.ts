/**
 * A transaction that commits once its timestamp is surely past on every clock (Corbett and others 2012, "Spanner", section 4.1.2):
 * it takes the latest time that it might be as its timestamp, and waits until that is over at the earliest.
 */
import { interval, isPast } from '../clocks/estimation/interval.ts';
import type { Happening } from '../history.ts';
import { type Node, syncStateOf } from '../node.ts';
import type { ClockReadings } from '../protocol.ts';
import { elapsed, half, later, milliseconds } from '../time.ts';
import type { Ports } from './ports.ts';

/** What a transaction needs of the process that it runs on; one that is down has no state. */
export interface Site {
  readonly state: Node['state'] | undefined;
  reading(): ClockReadings;
  record(happening: Happening): void;
}

/** How often a waiting transaction looks at its clock. */
export const glance = milliseconds(0.05);

/** On which clock a transaction now might be, at the earliest and at the latest; nothing where the node claims nothing. */
export const timeAt = (site: Site): ReturnType<typeof interval> => site.state && interval(syncStateOf(site.state), site.reading());

/** Recorded when it is stamped and when it commits. Answers whether it began: where the node claims nothing, it does not. */
export function commit(site: Site, ports: Pick<Ports, 'now' | 'wakeAt'>): boolean {
  const began = ports.now();
  const first = timeAt(site);
  if (first === undefined) return false;
  const timestamp = first.latest;
  site.record({ kind: 'transaction.stamped', timestamp, bound: half(elapsed(first.earliest, first.latest)) });
  const look = (): void => {
    const time = timeAt(site);
    if (time !== undefined && isPast(timestamp, time)) site.record({ kind: 'transaction.committed', timestamp, waited: elapsed(began, ports.now()) });
    else ports.wakeAt(later(ports.now(), glance), look);
  };
  look();
  return true;
}
