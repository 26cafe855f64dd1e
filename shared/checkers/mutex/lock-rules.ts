/** The rules of one lock, from the moment at which it opens until the next one does. */
import type { MutexAlgorithm, MutexConfig } from '../../locks/config.ts';
import { locks } from '../../locks/index.ts';
import type { NodeId } from '../../protocol.ts';
import type { Duration, TrueTime } from '../../time.ts';
import type { Observer } from '../observer.ts';
import { type Rule, telling, together } from '../rule.ts';
import { violated } from '../verdict.ts';
import { bypass } from './bypass.ts';
import { census } from './census.ts';
import { costs } from './cost.ts';
import { entries } from './entries.ts';
import { order } from './order.ts';
import { progress } from './progress.ts';
import { type Scene, sceneOf } from './scene.ts';
import { votes } from './votes.ts';

/** What one lock promises and others do not. */
const promises: Readonly<Partial<Record<MutexAlgorithm, (scene: Scene) => Rule>>> = { lamport: order, 'ricart-agrawala': order, maekawa: votes };

export type LockRules = ReturnType<typeof lockRules>;

export function lockRules(lock: MutexConfig, observer: Observer, heartbeat: Duration, isRunBy: (node: NodeId) => boolean) {
  const scene = sceneOf(lock, observer, isRunBy);
  const tokens = locks[lock.algorithm].by === 'token' ? census(scene) : undefined;
  const [passing, paid] = [bypass(scene), costs(scene, tokens)];
  const own = [promises[lock.algorithm]?.(scene), tokens].filter((rule) => rule !== undefined);
  const { folds, verdicts } = together([progress(scene, tokens, heartbeat), passing, entries(scene), ...own, paid]);
  return {
    observe: telling([...folds, scene.on]),
    verdicts,
    tokens,
    bypass: passing.figures,
    cost: paid.sum,
    /** A process that waits from now on waits for another lock. */
    close(at: TrueTime): void {
      verdicts(at);
      scene.wanting.clear();
    },
    /** What is said of it once it is over. */
    violated: (at: TrueTime) => violated(verdicts(at), lock.algorithm),
  };
}
