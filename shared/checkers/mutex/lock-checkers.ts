/**
 * The invariant checkers of one lock. A running cluster can change its lock algorithm. These checkers run from when
 * this lock starts to admit nodes until the next lock does.
 */
import type { MutexConfig } from '../../algorithms/locks/config.ts';
import type { NodeId } from '../../core/protocol.ts';
import type { Duration, TrueTime } from '../../core/time.ts';
import { combineCheckers, routeTo } from '../invariant-checker.ts';
import type { Observer } from '../observer/observer.ts';
import { pastViolations } from '../verdict.ts';
import { checkBypass } from './bypass.ts';
import { checkMessageCost } from './cost.ts';
import { trackDeadlocks } from './deadlocks.ts';
import { checkEntries } from './entries.ts';
import { checkRequestOrder } from './order.ts';
import { checkProgress } from './progress.ts';
import { createLockRun, type LockChecker } from './run.ts';
import { trackTokens } from './tokens.ts';
import { checkVotes } from './votes.ts';

export type LockCheckers = ReturnType<typeof createLockCheckers>;

export function createLockCheckers(
  lock: MutexConfig,
  observer: Observer,
  heartbeat: Duration,
  isRunBy: (node: NodeId) => boolean,
) {
  const run = createLockRun(lock, observer, isRunBy);
  const { basis, fairness, topology } = run.descriptor;
  const tokens = basis === 'token' ? trackTokens(run) : undefined;
  const deadlocks = topology === 'quorums' ? trackDeadlocks(run) : undefined;
  const bypassChecker = checkBypass(run);
  const costChecker = checkMessageCost(run, tokens);
  const specific = [
    fairness === 'request-order' ? checkRequestOrder(run) : undefined,
    deadlocks && checkVotes(run, deadlocks),
    tokens,
  ].filter((checker) => checker !== undefined);
  const progress = checkProgress(run, tokens, heartbeat);
  const checkers: readonly LockChecker[] = [progress, bypassChecker, checkEntries(run), ...specific, costChecker];
  const { handlers, verdicts } = combineCheckers(checkers);
  return {
    algorithm: lock.algorithm,
    route: routeTo([...handlers, deadlocks?.on ?? {}, run.on]),
    verdicts,
    tokens,
    resume: progress.resume,
    bypass: bypassChecker.figures,
    cost: costChecker.sum,
    /** Ends the checks: a node that is still waiting now waits for the next lock. */
    close(at: TrueTime): void {
      for (const checker of checkers) checker.close?.(at);
      run.requests.clear();
    },
    /** The violations to report after this lock was replaced. */
    pastViolations: (at: TrueTime) => pastViolations(verdicts(at), lock.algorithm),
  };
}
