/**
 * Injects faults into a node from inside its process: clock faults, wrong time reports (lies), stalls and slowdowns.
 *
 * A stall stops the whole process: `Atomics.wait` blocks its only thread, like a long computation, but uses no CPU. A
 * slow process stalls for most of every 100 ms, as it would under a CPU limit of the kernel (CFS bandwidth control).
 */
import type { ClockFault } from '../../../shared/algorithms/clocks/oscillator.ts';
import type { NodeId } from '../../../shared/core/protocol.ts';
import { type Duration, later, type TrueTime } from '../../../shared/core/time.ts';
import { FaultTracker } from '../../../shared/runtime/faults/intervals.ts';
import { isLasting } from '../../../shared/runtime/faults/overlap.ts';
import { maxFaultDuration, type NodeFault } from '../../../shared/runtime/faults/types.ts';
import { blockThread } from '../block-thread.ts';
import { trueNow } from '../clock.ts';

export type LocalFault = Extract<NodeFault<NodeId>, { verb: 'clock' | 'lie' | 'slow' | 'stall' }>;

/** The operations that a node provides for fault injection. */
export interface LocalFaultTarget {
  applyClockFault(fault: ClockFault): void;
  lie(by: Duration, to: readonly NodeId[] | undefined): void;
  at(due: TrueTime, run: () => void): void;
}

/**
 * The time that the response to a command needs to leave the process. A fault that stops the process is delayed by this
 * long.
 */
export const responseDelayMs = 20;
const periodMs = 100;

export class LocalFaultInjector {
  readonly #node: LocalFaultTarget;
  readonly #faults = new FaultTracker<NodeId>();
  #throttle: NodeJS.Timeout | undefined;

  constructor(node: LocalFaultTarget) {
    this.#node = node;
  }

  /** Applies the fault and schedules its end, so that it is reverted even if the operator has disconnected. */
  applyFault(requested: LocalFault): void {
    const fault: LocalFault = isLasting(requested) ? { lasts: maxFaultDuration, ...requested } : requested;
    this.#inject(fault);
    const now = trueNow();
    this.#faults.record(fault, now);
    if (fault.lasts === undefined) return;
    const end = later(now, fault.lasts);
    this.#node.at(end, () => {
      for (const next of this.#faults.expire(end)) this.#inject(next as LocalFault);
    });
  }

  stop(): void {
    clearTimeout(this.#throttle);
  }

  #inject(fault: LocalFault): void {
    switch (fault.verb) {
      case 'clock':
        this.#node.applyClockFault(fault.fault);
        break;
      case 'lie':
        this.#node.lie(fault.by, fault.to);
        break;
      case 'slow':
        this.#slow(fault.factor);
        break;
      case 'stall':
        setTimeout(() => blockThread(fault.lasts / 1_000), responseDelayMs);
        break;
    }
  }

  #slow(factor: number): void {
    clearTimeout(this.#throttle);
    if (factor === 1) return;
    const runsMs = periodMs / factor;
    const schedulePeriod = (): void => {
      this.#throttle = setTimeout(() => {
        blockThread(periodMs - runsMs);
        schedulePeriod();
      }, runsMs);
    };
    schedulePeriod();
  }
}
