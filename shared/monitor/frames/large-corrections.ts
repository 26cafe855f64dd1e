/**
 * The last corrections that moved a clock by more than the limit of agreement, with the readings that explain them. The
 * monitor and the web UI keep them at any age, because hours of tiny corrections may follow.
 */
import { maxInSyncUs } from '../../runtime/clock-agreement.ts';
import type { ConsoleEvent, ConsoleEventOf } from './live-frames.ts';

type Reading = ConsoleEventOf<'berkeley.sampled' | 'cristian.sampled' | 'marzullo.sampled'>;

/** A round or a selection reads many nodes. But every node may run Cristian's algorithm, which takes at most 64 samples. */
const maxReadingsOf = ({ kind }: Reading): number => (kind === 'cristian.sampled' ? 64 : 200);

const isFar = (us: number): boolean => Math.abs(us) > maxInSyncUs;

export class LargeCorrections {
  readonly #maxEvents: number;
  /** Each node's readings since its last correction. */
  readonly #readings = new Map<number, Reading[]>();
  /** The nodes whose last correction was large. */
  readonly #moved = new Set<number>();
  #events: readonly ConsoleEvent[] = [];

  constructor(maxEvents: number) {
    this.#maxEvents = maxEvents;
  }

  /** In the order of their arrival. It is a new list after each change. */
  get events(): readonly ConsoleEvent[] {
    return this.#events;
  }

  /** Takes every event of each node in order, and returns whether it is a large correction. */
  add(event: ConsoleEvent): boolean {
    switch (event.kind) {
      case 'berkeley.sampled':
      case 'cristian.sampled':
      case 'marzullo.sampled':
        this.#readings.set(event.node, [...this.#readingsOf(event).slice(1 - maxReadingsOf(event)), event]);
        return false;
      case 'berkeley.round-finished': {
        const peersUs = this.#readingsOf(event).flatMap((one) => (one.kind === 'berkeley.sampled' ? one.offset : []));
        const offsetsUs = [...peersUs, 0].slice(-event.heard);
        return this.#finish(
          event,
          offsetsUs.some((us) => isFar(event.average - us)),
        );
      }
      case 'berkeley.adjusted':
      case 'cristian.read':
      case 'marzullo.selected':
      case 'program.adjusted':
        return this.#finish(event, isFar(event.by));
      case 'cristian.compared':
        if (this.#moved.has(event.node)) this.#keep([event]);
        return false;
      default:
        return false;
    }
  }

  clear(): void {
    this.#readings.clear();
    this.#moved.clear();
    this.#events = [];
  }

  #readingsOf({ node }: ConsoleEvent): readonly Reading[] {
    return this.#readings.get(node) ?? [];
  }

  #finish(correction: ConsoleEvent, isLarge: boolean): boolean {
    if (isLarge) {
      this.#keep([...this.#readingsOf(correction), correction]);
      this.#moved.add(correction.node);
    } else this.#moved.delete(correction.node);
    this.#readings.delete(correction.node);
    return isLarge;
  }

  #keep(events: readonly ConsoleEvent[]): void {
    this.#events = [...this.#events, ...events].slice(-this.#maxEvents);
  }
}
