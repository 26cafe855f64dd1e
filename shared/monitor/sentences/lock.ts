/** The sentences for the episodes of the lock, and for each step after a fault. */

import { describeDuration } from '../../core/text/duration.ts';
import type { NameOf } from '../../core/text/names.ts';
import { formatAll, pluralise } from '../../core/text/plural.ts';
import type { Crash, Crowd, LockEntry, LockStep, Overlap } from '../journal/episodes.ts';
import { findRecovery, hasEntered } from '../journal/lock-record.ts';
import { formatTimeSpan } from './format.ts';
import { describeWaits } from './waits.ts';

export const listNodes = (entries: readonly LockEntry[], nameOf: NameOf): string =>
  formatAll(entries.map(({ node }) => nameOf(node)));

/** With more nodes, the order of entry has their ids. */
const maxNames = 5;

/** `the entry order was kmc, sols and mit` */
export function describeOrder({ own }: Crowd, nameOf: NameOf): string {
  const entered = own.filter(hasEntered).sort((a, b) => a.enterUs - b.enterUs);
  if (entered.length < own.length) return `${entered.length} of the ${own.length} entered`;
  const order = own.length > maxNames ? entered.map(({ node }) => node).join(', ') : listNodes(entered, nameOf);
  return `the entry order was ${order}`;
}

export function describeOverlap({ own, count, isPartitioned }: Overlap, nameOf: NameOf): string {
  const holders = `${listNodes(own, nameOf)} held the lock at the same time${isPartitioned ? ', during a partition' : ''}`;
  return count === 1 ? holders : `${holders}; ${pluralise(count - 1, 'more overlap')} followed`;
}

/** How the lock went on after a crash, as clauses. */
export function describeAftermath({ node, fromUs, steps, interruptedUs }: Crash, nameOf: NameOf): readonly string[] {
  const { recovery, entry } = findRecovery(steps);
  const waiters = new Set(steps.flatMap((step) => (step.kind === 'waited' ? step.waits.map((wait) => wait.node) : [])));
  const waited = waiters.size === 0 ? [] : [`${formatAll([...waiters])} had to wait for ${nameOf(node)}`];
  if (interruptedUs !== undefined)
    return [
      ...waited,
      `the lock had not recovered by the next change, ${formatTimeSpan(interruptedUs - fromUs)} later`,
    ];
  if (entry === undefined || (waiters.size > 0 && recovery === undefined)) return waited;
  const [name, after] = [nameOf(entry.node), formatTimeSpan(entry.atUs - fromUs)];
  const isFirst = entry === steps.find(({ kind }) => kind === 'entered');
  return [
    ...waited,
    isFirst ? `${name} entered ${after} later` : `the lock recovered after ${after}, when ${name} entered`,
  ];
}

export function describeCrash({ node, how, phase, role, hadToken }: Crash, nameOf: NameOf): string {
  if (how === 'still-down') return `${nameOf(node)} was still down`;
  const who = role === 'follower' ? nameOf(node) : `${nameOf(node)}, the ${role},`;
  if (phase === 'held') return `${who} ${how} while holding the lock`;
  if (phase === 'wanted') return `${who} ${how} while waiting for the lock`;
  if (hadToken) return `${who} ${how} while holding the TOKEN`;
  return role === 'follower' ? `${who} ${how} while not using the lock` : `${who} ${how}`;
}

const reclaimReasons = {
  lease: 'its lease had expired',
  restart: 'it had restarted',
  suspicion: 'it seemed to be down',
} as const;

export function describeLockStep(step: LockStep, nameOf: NameOf): string {
  const name = nameOf(step.node);
  switch (step.kind) {
    case 'restarted':
      return `${name} restarted.`;
    case 'leader':
      return `${name} became the leader and asked who has the TOKEN.`;
    case 'coordinator':
      return `${name} was elected and took over. A new coordinator grants nothing for ${describeDuration(step.graceUs)}, because a node may still be inside.`;
    case 'undelivered':
      return `${step.message === 'TOKEN' ? 'The TOKEN' : 'A GRANT'} from ${name} went to ${nameOf(step.to)}, which was down.`;
    case 'reclaimed': {
      const { from, why, grantedUs, atUs } = step;
      const when =
        why === 'lease' && grantedUs !== null
          ? `, ${describeDuration(atUs - grantedUs, 100_000)} after the last GRANT`
          : '';
      return `${name} took the lock back from ${nameOf(from)}${when}: ${reclaimReasons[why]}.`;
    }
    case 'regenerated':
      return step.isFirst
        ? `The lock started without a TOKEN, so ${name} created the first one.`
        : `The leader, ${name}, asked who had the TOKEN. No node that replied had it, so ${name} created a new one.`;
    case 'lapsed':
      return `${name}’s lease expired while it was in the critical section.`;
    case 'fenced':
      return `The ledger rejected ${name}’s write: it had seen a newer fencing token.`;
    case 'skipped':
      return step.isOnRing
        ? `${name} skipped ${nameOf(step.past)} and passed the TOKEN to the next node.`
        : `${name} stopped waiting for ${nameOf(step.past)}, which it suspected.`;
    case 'waited':
      return `${describeWaits(step.waits, 'past').join('; ')}.`;
    case 'entered':
      return `${name} got the lock next.`;
  }
}
