/**
 * The commit wait experiment: transactions run one at a time on different nodes, each with a timestamp from its node's
 * clock. With commit wait, a transaction waits until its timestamp is certainly in the past, so the timestamps must
 * match the real order. Without commit wait, clock skew puts some timestamps in the wrong order.
 */
import { isPast } from '../../algorithms/clocks/estimation/interval.ts';
import type { NodeId } from '../../core/protocol.ts';
import { type ClockTime, elapsed, milliseconds, seconds } from '../../core/time.ts';
import { commitPollInterval, timeIntervalOf } from '../../runtime/driver/commit.ts';
import type { Simulator } from './simulator.ts';
import type { Sliced } from './slices.ts';

export interface CommitWaitFigures {
  readonly transactions: number;
  /** The number of transactions whose timestamp is not later than that of the previous transaction. */
  readonly inversions: number;
  /** The mean wait of a transaction, and the mean of twice its node's error bound. */
  readonly waitedUs: number;
  readonly twiceBoundUs: number;
}

/** The experiment ends early if no node has an error bound for this long, as when every message is lost. */
const maxTimeWithoutBound = seconds(3_600);
const attemptsPerSlice = 16;

/** Runs `transactions` on `nodes` in turn, with or without commit wait. Skips nodes that have no error bound. */
export function* measureCommitWait(
  sim: Simulator,
  nodes: readonly NodeId[],
  transactions: number,
  wait: boolean,
): Sliced<CommitWaitFigures> {
  let lastCommit = sim.now();
  let last = Number.NEGATIVE_INFINITY as ClockTime;
  let done = 0;
  let inversions = 0;
  let totalWait = 0;
  let totalTwiceBound = 0;
  for (let attempt = 0; done < transactions && elapsed(lastCommit, sim.now()) < maxTimeWithoutBound; attempt++) {
    if (attempt % attemptsPerSlice === 0 && (yield done / transactions)) break;
    const node = nodes[attempt % nodes.length] as NodeId;
    const began = sim.now();
    const first = timeIntervalOf(sim.process(node));
    if (first === undefined) {
      sim.run(commitPollInterval);
      continue;
    }
    const timestamp = first.latest;
    for (
      let now = timeIntervalOf(sim.process(node));
      wait && now !== undefined && !isPast(timestamp, now);
      now = timeIntervalOf(sim.process(node))
    )
      sim.run(commitPollInterval);
    if (timestamp <= last) inversions += 1;
    last = timestamp;
    totalWait += elapsed(began, sim.now());
    totalTwiceBound += first.latest - first.earliest;
    done += 1;
    lastCommit = sim.now();
    // A short gap of true time between a commit and the next transaction.
    sim.run(milliseconds(1));
  }
  const meanOf = (total: number): number => Math.round(total / Math.max(1, done));
  return { transactions: done, inversions, waitedUs: meanOf(totalWait), twiceBoundUs: meanOf(totalTwiceBound) };
}
