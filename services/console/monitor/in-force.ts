/** What operators did to the cluster that is still in force, and the command that undoes each of it. */
import type { Overlap } from '../../../shared/faults/overlap.ts';
import type { FaultView } from '../protocol/live-frames.ts';

/** A node that is heard of an instant so long after it was paused, in microseconds, has gone on. */
const pauseBegins = 1_000_000;

export class InForce {
  #faults: readonly FaultView[] = [];
  readonly #keys = new WeakMap<FaultView, string | undefined>();
  #last = 0;
  #nowUs = 0;

  /** What was not undone, and whose time is not over at `nowUs` of the console's monotonic clock; the oldest first. */
  at(nowUs: number): readonly FaultView[] {
    this.#nowUs = nowUs;
    if (this.#faults.some(({ untilUs }) => isOver(untilUs, nowUs))) this.#faults = this.#faults.filter(({ untilUs }) => !isOver(untilUs, nowUs));
    return this.#faults;
  }

  /** Returns the fault's number. With `overlap`, it replaces only the faults of its key that cannot outlast it; otherwise any of its verb and target. */
  begin(fault: Omit<FaultView, 'id' | 'sinceUs' | 'undo'> & Partial<Pick<FaultView, 'undo'>>, overlap?: Overlap): number {
    this.#last += 1;
    const isCovered = (other: FaultView): boolean =>
      overlap?.key !== undefined && this.#keys.get(other) === overlap.key && (other.untilUs ?? Infinity) <= (fault.untilUs ?? Infinity);
    const others =
      overlap === undefined
        ? this.#faults.filter(({ verb, args }) => verb !== fault.verb || args[0] !== fault.args[0])
        : this.#faults.filter((other) => !isCovered(other));
    const added = { undo: { verb: 'heal', args: [this.#last] }, ...fault, id: this.#last, sinceUs: this.#nowUs };
    this.#keys.set(added, overlap?.key);
    this.#faults = [...others, added];
    return this.#last;
  }

  end(is: (fault: FaultView) => boolean): void {
    this.#faults = this.#faults.filter((fault) => !is(fault));
  }

  paused = (node: string): boolean => this.#has('pause', node);
  killed = (node: string): boolean => this.#has('kill', node);

  /** A node has told everything up to this instant: one that was paused goes on. */
  heard(node: string, uptoUs: number): void {
    if (this.#faults.length === 0) return;
    this.#faults = this.#faults.filter(({ verb, args, sinceUs }) => verb !== 'pause' || args[0] !== node || uptoUs < sinceUs + pauseBegins);
  }

  #has(done: string, node: string): boolean {
    return this.at(this.#nowUs).some(({ verb, args }) => verb === done && args[0] === node);
  }

  /** A node has started anew: it is down no longer, and what was wrong with its process ended with that. */
  started(node: string): void {
    this.end(({ undo, args }) => undo.verb !== 'heal' && args[0] === node);
  }
}

const isOver = (untilUs: number | null, nowUs: number): boolean => untilUs !== null && untilUs <= nowUs;
