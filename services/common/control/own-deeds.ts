/**
 * What is done to a node from inside its process: to its raw clock, to what it tells of it, and to the time that it gets.
 *
 * A process that stands still does so whole: `Atomics.wait` blocks its only thread, as a long computation would, but leaves the core to
 * others. One that is slow stands still for most of each tenth of a second, as under a limit of the kernel's scheduler (CFS bandwidth).
 */
import type { ClockFault } from '../../../shared/clocks/oscillator.ts';
import { longestSpell, type NodeDeed } from '../../../shared/faults/deeds.ts';
import { NodeFaults } from '../../../shared/faults/node-faults.ts';
import { groupOf } from '../../../shared/faults/overlap.ts';
import type { NodeId } from '../../../shared/protocol.ts';
import { type Duration, later, type TrueTime } from '../../../shared/time.ts';
import { trueNow } from '../clock.ts';

export type OwnDeed = Extract<NodeDeed<NodeId>, { verb: 'clock' | 'lie' | 'slow' | 'stall' }>;

/** What the node lets be done to it. */
export interface Sufferer {
  disturb(fault: ClockFault): void;
  lie(by: Duration, to: readonly NodeId[] | undefined): void;
  at(due: TrueTime, run: () => void): void;
}

/** By then the answer to a command has left the process. */
export const answeredMs = 20;
const periodMs = 100;
const cell = new Int32Array(new SharedArrayBuffer(4));

const standStill = (ms: number): void => void Atomics.wait(cell, 0, 0, ms);

export class OwnDeeds {
  readonly #node: Sufferer;
  readonly #faults = new NodeFaults<NodeId>();
  #throttle: NodeJS.Timeout | undefined;

  constructor(node: Sufferer) {
    this.#node = node;
  }

  /** What has an end is undone then, also where nobody is there any more who did it. */
  suffer(asked: OwnDeed): void {
    const deed: OwnDeed = lingers(asked) ? { lasts: longestSpell, ...asked } : asked;
    this.#do(deed);
    const now = trueNow();
    this.#faults.record(deed, now);
    if (deed.lasts === undefined) return;
    const end = later(now, deed.lasts);
    this.#node.at(end, () => {
      for (const next of this.#faults.expire(end)) this.#do(next as OwnDeed);
    });
  }

  stop(): void {
    clearTimeout(this.#throttle);
  }

  #do(deed: OwnDeed): void {
    switch (deed.verb) {
      case 'clock':
        this.#node.disturb(deed.fault);
        break;
      case 'lie':
        this.#node.lie(deed.by, deed.to);
        break;
      case 'slow':
        this.#slow(deed.factor);
        break;
      case 'stall':
        setTimeout(() => standStill(deed.lasts / 1_000), answeredMs);
        break;
    }
  }

  #slow(factor: number): void {
    clearTimeout(this.#throttle);
    if (factor === 1) return;
    const runsMs = periodMs / factor;
    const period = (): void => {
      this.#throttle = setTimeout(() => {
        standStill(periodMs - runsMs);
        period();
      }, runsMs);
    };
    period();
  }
}

/** Whether the deed starts a fault that lasts until it is undone. */
export const lingers = (deed: OwnDeed): boolean => groupOf(deed)?.undoes === false;
