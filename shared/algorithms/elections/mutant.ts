/**
 * A mutant is an algorithm with a deliberate, realistic bug in one method. Whole clusters run it, and a checker must
 * report the bug. This shows that the checker can fail.
 */
import type { Algorithm, AlgorithmTypes } from './algorithm.ts';
import type { ElectionOptions } from './options.ts';

export interface Mutant<P = Algorithm<AlgorithmTypes>> {
  readonly name: string;
  /** A description of the bug. */
  readonly says: string;
  /** The invariant that must report the bug. */
  readonly rule: string;
  readonly plant: (algorithm: P) => P;
  /**
   * The cluster that shows the bug. By default: ten nodes, the highest has crashed, and the fifth starts the election.
   */
  readonly where?: MutantSetting;
}

/** A cluster with members 1 to `nodes`, and the nodes that start an election. */
export interface MutantSetting {
  readonly nodes?: number;
  readonly down?: readonly number[];
  readonly initiators?: readonly number[];
  readonly options?: Partial<ElectionOptions>;
}
