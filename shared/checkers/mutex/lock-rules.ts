/** The invariant checkers of one lock. They run from when the lock opens until the next one opens. */
import type { MutexConfig } from '../../locks/config.ts';
import type { NodeId } from '../../protocol.ts';
import type { Duration, TrueTime } from '../../time.ts';
import type { Observer } from '../observer.ts';
import { telling, together } from '../rule.ts';
import { violated } from '../verdict.ts';
import { bypass } from './bypass.ts';
import { costs } from './cost.ts';
import { entries } from './entries.ts';
import { order } from './order.ts';
import { progress } from './progress.ts';
import { lockRunOf } from './run.ts';
import { trackTokens } from './tokens.ts';
import { votes } from './votes.ts';

export type LockRules = ReturnType<typeof lockRules>;

export function lockRules(lock: MutexConfig, observer: Observer, heartbeat: Duration, isRunBy: (node: NodeId) => boolean) {
  const run = lockRunOf(lock, observer, isRunBy);
  const { basis, fairness, topology } = run.descriptor;
  const tokens = basis === 'token' ? trackTokens(run) : undefined;
  const [bypassChecker, costChecker] = [bypass(run), costs(run, tokens)];
  const specific = [fairness === 'request-order' ? order(run) : undefined, topology === 'quorums' ? votes(run) : undefined, tokens].filter(
    (checker) => checker !== undefined,
  );
  const { handlers, verdicts } = together([progress(run, tokens, heartbeat), bypassChecker, entries(run), ...specific, costChecker]);
  return {
    observe: telling([...handlers, run.on]),
    verdicts,
    tokens,
    bypass: bypassChecker.figures,
    cost: costChecker.sum,
    /** Ends the checks: a node that is still waiting now waits for the next lock. */
    close(at: TrueTime): void {
      verdicts(at);
      run.waiting.clear();
    },
    /** The violations to report after this lock was replaced. */
    pastViolations: (at: TrueTime) => violated(verdicts(at), lock.algorithm),
  };
}
