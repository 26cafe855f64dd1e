/**
 * What every rule of one lock looks at: who waits for the critical section, and the cluster around them. It is told of an event after the rules,
 * which therefore find it as it was just before.
 */
import type { EventOf } from '../../history.ts';
import type { MutexConfig } from '../../locks/config.ts';
import { locks } from '../../locks/index.ts';
import type { NodeId } from '../../protocol.ts';
import { type Duration, seconds } from '../../time.ts';
import type { Observer } from '../observer.ts';
import type { Fold } from '../rule.ts';

export type Requested = EventOf<'mutex.requested'>;
export type Entered = EventOf<'mutex.entered'>;

/** Which section that is, or which one writes to the ledger. */
export const sectionOf = (event: Entered | EventOf<'mutex.written' | 'ledger.accepted' | 'ledger.refused'>): string =>
  'from' in event ? `${event.from}/${event.start}/${event.request}` : `${event.node}/${event.incarnation}/${event.request}`;

/** A wait may take so many sections of each member. */
const laps = 2;
/** By then what was lost has been sent again, or a lost token been looked for. */
export const recoveryTime: Duration = seconds(2);

export type LockRun = ReturnType<typeof lockRunOf>;

/** `isRunBy`: whether a process runs this lock; one that has missed a switch, or has not left the lock before, does not yet. */
export function lockRunOf(lock: MutexConfig, observer: Observer, isRunBy: (node: NodeId) => boolean) {
  const { cluster } = observer;
  const wanting = new Map<NodeId, Requested>();
  const about = locks[lock.algorithm];
  const purposes = new Map(Object.entries(about.purposes));
  const on: Fold = {
    'node.started': ({ node }) => wanting.delete(node),
    'node.stopped': ({ node }) => wanting.delete(node),
    // A process that waits while the lock is exchanged for another waits for that one, and asks anew.
    'node.switched': ({ node, generation }) => generation !== lock.generation && wanting.delete(node),
    'mutex.requested': (event) => wanting.set(event.node, event),
    'mutex.entered': ({ node }) => wanting.delete(node),
  };
  return {
    lock,
    about,
    observer,
    cluster,
    wanting,
    on,
    /** Everyone lives, has heard of everyone, and runs this lock: a process that asks everyone finds everyone. */
    isWhole: (): boolean => cluster.down.length === 0 && cluster.allTrusted && cluster.live.every(isRunBy),
    /** So long may the sections take that others ahead spend inside. */
    queue: (): number => laps * cluster.members.size * lock.workload.longest,
    /** One of the lock's own messages, which are counted. */
    isCounted: (kind: string): boolean => purposes.has(kind),
    /** What one of those is for; `undefined` for any other, one of the lock before too. */
    purposeOf: (kind: string) => purposes.get(kind),
  };
}
