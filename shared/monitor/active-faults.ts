/** The faults that operators injected and that are still active, each with the command that undoes it. */
import { ends, type Overlap } from '../runtime/faults/overlap.ts';
import type { NodeFault } from '../runtime/faults/types.ts';
import type { FaultView } from './frames/live-frames.ts';

/** In microseconds. A paused node has resumed if it has reported a time this far past the start of the pause. */
const pauseGraceUs = 1_000_000;

export class ActiveFaults {
  #faults: readonly FaultView[] = [];
  readonly #keys = new WeakMap<FaultView, string | undefined>();
  #lastId = 0;
  #nowUs = 0;

  /** Returns the faults that are active at `nowUs` on the console's monotonic clock, oldest first. */
  at(nowUs: number): readonly FaultView[] {
    this.#nowUs = nowUs;
    if (this.#faults.some(({ untilUs }) => isExpired(untilUs, nowUs)))
      this.#faults = this.#faults.filter(({ untilUs }) => !isExpired(untilUs, nowUs));
    return this.#faults;
  }

  /**
   * Adds a fault and returns its number. With `overlap`, the new fault replaces each active fault that has the same
   * `overlap.key` and ends no later than the new fault. Without `overlap`, it replaces each active fault with the same
   * command and target.
   */
  begin(
    fault: Omit<FaultView, 'id' | 'sinceUs' | 'undo'> & Partial<Pick<FaultView, 'undo'>>,
    overlap?: Overlap,
  ): number {
    this.#lastId += 1;
    const isCovered = (other: FaultView): boolean =>
      overlap?.key !== undefined &&
      this.#keys.get(other) === overlap.key &&
      (other.untilUs ?? Infinity) <= (fault.untilUs ?? Infinity);
    const others =
      overlap === undefined
        ? this.#faults.filter(({ verb, args }) => verb !== fault.verb || args[0] !== fault.args[0])
        : this.#faults.filter((other) => !isCovered(other));
    const added = { undo: { verb: 'heal', args: [this.#lastId] }, ...fault, id: this.#lastId, sinceUs: this.#nowUs };
    this.#keys.set(added, overlap?.key);
    this.#faults = [...others, added];
    return this.#lastId;
  }

  end(matches: (fault: FaultView) => boolean): void {
    this.#faults = this.#faults.filter((fault) => !matches(fault));
  }

  /** Ends the faults that a command for a node ends. A timeline, which `calm` undoes, is no fault of a node. */
  endBy(command: NodeFault<string>): void {
    this.end(
      ({ verb, args: [node], undo }) => undo.verb !== 'calm' && ends(command, { verb, node } as NodeFault<string>),
    );
  }

  isPaused = (node: string): boolean => this.#has('pause', node);
  isKilled = (node: string): boolean => this.#has('kill', node);

  /**
   * Ends a node's pause if its watermark (the time up to which it has sent all its events) shows that the node runs
   * again.
   */
  handleWatermark(node: string, uptoUs: number): void {
    if (this.#faults.length === 0) return;
    this.#faults = this.#faults.filter(
      ({ verb, args, sinceUs }) => verb !== 'pause' || args[0] !== node || uptoUs < sinceUs + pauseGraceUs,
    );
  }

  #has(command: string, node: string): boolean {
    return this.at(this.#nowUs).some(({ verb, args }) => verb === command && args[0] === node);
  }

  handleRestart(node: string): void {
    this.endBy({ verb: 'restart', node });
  }
}

const isExpired = (untilUs: number | null, nowUs: number): boolean => untilUs !== null && untilUs <= nowUs;
