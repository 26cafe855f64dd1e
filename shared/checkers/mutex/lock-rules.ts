/** The rules of one lock, from the moment at which it opens until the next one does. */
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
  const { by, fairness, topology } = run.about;
  const tokens = by === 'token' ? trackTokens(run) : undefined;
  const [passing, paid] = [bypass(run), costs(run, tokens)];
  const own = [fairness === 'request-order' ? order(run) : undefined, topology === 'quorums' ? votes(run) : undefined, tokens].filter(
    (rule) => rule !== undefined,
  );
  const { folds, verdicts } = together([progress(run, tokens, heartbeat), passing, entries(run), ...own, paid]);
  return {
    observe: telling([...folds, run.on]),
    verdicts,
    tokens,
    bypass: passing.figures,
    cost: paid.sum,
    /** A process that waits from now on waits for another lock. */
    close(at: TrueTime): void {
      verdicts(at);
      run.wanting.clear();
    },
    /** What is said of it once it is over. */
    violated: (at: TrueTime) => violated(verdicts(at), lock.algorithm),
  };
}
