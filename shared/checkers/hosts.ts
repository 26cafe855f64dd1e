/**
 * How far what two processes take for true time may be apart. On one host they share a counter, and it is nothing. On several, each is as
 * good as the clock of its host: whatever compares two of them can say no more than that allows.
 */

import type { NodeId } from '../protocol.ts';
import { type Duration, none, sum, type TrueTime } from '../time.ts';
import type { Breach } from './breaches.ts';

interface Place {
  /** Processes that share it share its true time. */
  readonly host: string;
  /** How far that may be from the true time of other hosts; infinite where nobody knows. */
  readonly within: Duration;
}

export class Hosts {
  readonly #places = new Map<NodeId, Place>();

  place(node: NodeId, place: Place): void {
    this.#places.set(node, place);
  }

  apart(a: NodeId, b: NodeId): Duration {
    const [one, other] = [this.#places.get(a), this.#places.get(b)];
    return one === undefined || other === undefined || one.host === other.host ? none : sum(one.within, other.within);
  }
}

/** What makes something undecidable that is closer to its limit than the hosts' clocks are known to be to each other. */
export const withinHosts = (of: readonly NodeId[], at: TrueTime, apart: Duration): Breach => ({
  assumption: 'common-time',
  of,
  from: at,
  until: at,
  says: `the clocks of their hosts may be ${Number.isFinite(apart) ? `${(apart / 1e3).toFixed(1)} ms` : 'any time'} apart`,
  proof: [],
});
