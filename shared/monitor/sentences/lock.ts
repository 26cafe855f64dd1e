/** The headlines of the lock's episodes, their steps, and their notes. */

import { describeDuration } from '../../core/text/duration.ts';
import type { NameOf } from '../../core/text/names.ts';
import { formatAll, formatCount, pluralise } from '../../core/text/plural.ts';
import type { Crash, LockStep } from '../facts/episodes.ts';
import { describeRule } from './algorithms.ts';
import { sumMessages } from './election.ts';
import { formatTimeSpan } from './format.ts';
import { describeHolders, describeWaits } from './waits.ts';
import type { Ids, Wordings } from './wordings.ts';

type Crashed = Pick<Crash, 'node' | 'how' | 'phase' | 'role' | 'hadToken'>;

/** How a crash ended. `entered`: the first entry after it. `recovered`: a later one, for which the lock had to recover. */
export type CrashOutcome =
  | { readonly kind: 'entered' | 'recovered'; readonly node: number; readonly afterUs: number }
  | { readonly kind: 'interrupted'; readonly afterUs: number };

interface EntryCost {
  /** One name for each delivered message. */
  readonly names: readonly string[];
  readonly lost: number;
  /** A token that is passed on at the exit counts for the next entry. A program's messages may serve other entries. */
  readonly of: 'entry' | 'entry-and-exit' | 'any-entry';
}

interface Entered {
  readonly node: number;
  /** `null` if its request is not known. */
  readonly waitUs: number | null;
  readonly end: 'inside' | 'crashed' | 'left';
  readonly cost: EntryCost | undefined;
}

/** With more nodes, the order of entry has their ids. */
const maxNames = 5;

const listNames = (ids: Ids, nameOf: NameOf): string => formatAll(ids.map(nameOf));

export function describeCrash({ node, how, phase, role, hadToken }: Crashed, nameOf: NameOf): string {
  if (how === 'still-down') return `${nameOf(node)} was still down`;
  const who = role === 'follower' ? nameOf(node) : `${nameOf(node)}, the ${role},`;
  if (phase === 'held') return `${who} ${how} while holding the lock`;
  if (phase === 'wanted') return `${who} ${how} while waiting for the lock`;
  if (hadToken) return `${who} ${how} while holding the TOKEN`;
  return role === 'follower' ? `${who} ${how} while not using the lock` : `${who} ${how}`;
}

function describeOutcome(outcome: CrashOutcome, nameOf: NameOf): string {
  const after = formatTimeSpan(outcome.afterUs);
  if (outcome.kind === 'interrupted') return `the lock had not recovered by the next change, ${after} later`;
  const name = nameOf(outcome.node);
  return outcome.kind === 'entered'
    ? `${name} entered ${after} later`
    : `the lock recovered after ${after}, when ${name} entered`;
}

/** `3 messages: REQUEST, GRANT and RELEASE`, or `8 messages: 4 REQUEST and 4 REPLY` */
function listMessages(names: readonly string[]): string {
  const kinds = [...Map.groupBy(names, (name) => name)];
  if (names.length === 0) return 'no messages';
  const terms = kinds.map(([name, { length }]) => (kinds.length === names.length ? name : `${length} ${name}`));
  return kinds.length === 1 && names.length > 1
    ? `${terms[0]} messages`
    : `${pluralise(names.length, 'message')}: ${formatAll(terms)}`;
}

function describeCost({ names, lost, of }: EntryCost): string {
  const messages = `${listMessages(names)}${lost === 0 ? '' : `, not counting ${pluralise(lost, 'lost message')}`}`;
  if (of === 'any-entry') return `Before leaving, it sent or received ${messages}`;
  return of === 'entry' ? `The entry took ${messages}` : `Entry and exit took ${messages}`;
}

const reclaimReasons = {
  lease: 'its lease had expired',
  restart: 'it had restarted',
  suspicion: 'it seemed to be down',
} as const;

function describeStep(step: LockStep, nameOf: NameOf): string {
  const name = nameOf(step.node);
  switch (step.kind) {
    case 'restarted':
      return `${name} restarted`;
    case 'leader':
      return `${name} became the leader and asked who has the TOKEN`;
    case 'coordinator':
      return `${name} was elected and took over. A new coordinator grants nothing for ${describeDuration(step.graceUs)}, because a node may still be inside`;
    case 'undelivered':
      return `${step.message === 'TOKEN' ? 'The TOKEN' : 'A GRANT'} from ${name} went to ${nameOf(step.to)}, which was down`;
    case 'reclaimed': {
      const { from, why, grantedUs, atUs } = step;
      const when =
        why === 'lease' && grantedUs !== null
          ? `, ${describeDuration(atUs - grantedUs, 100_000)} after the last GRANT`
          : '';
      return `${name} took the lock back from ${nameOf(from)}${when}: ${reclaimReasons[why]}`;
    }
    case 'regenerated':
      return step.isFirst
        ? `The lock started without a TOKEN, so ${name} created the first one`
        : `The leader, ${name}, asked who had the TOKEN. No node that replied had it, so ${name} created a new one`;
    case 'lapsed':
      return `${name}’s lease expired while it was in the critical section`;
    case 'fenced':
      return `The ledger rejected ${name}’s write: it had seen a newer fencing token`;
    case 'skipped':
      return step.isOnRing
        ? `${name} skipped ${nameOf(step.past)} and passed the TOKEN to the next node`
        : `${name} stopped waiting for ${nameOf(step.past)}, which it suspected`;
    case 'waited':
      return describeWaits(step.waits, 'past').join('; ');
    case 'entered':
      return `${name} got the lock next`;
  }
}

export const lockWordings = {
  /** `waiters` are the names of the members that only its restart could help. */
  crash(crash: Crashed & { waiters: readonly string[]; outcome: CrashOutcome | undefined }, nameOf) {
    const { node, waiters, outcome } = crash;
    const clauses = [describeCrash(crash, nameOf)];
    if (waiters.length > 0) clauses.push(`${formatAll(waiters)} had to wait for ${nameOf(node)}`);
    if (outcome !== undefined) clauses.push(describeOutcome(outcome, nameOf));
    return clauses.join('; ');
  },
  /** `order` has those that entered. */
  crowd({ count, order }: { count: number; order: Ids }, nameOf) {
    const competed = `${count} nodes competed for the lock`;
    if (order.length < count) return `${competed}; ${order.length} of the ${count} entered`;
    return `${competed}; the entry order was ${count > maxNames ? order.join(', ') : listNames(order, nameOf)}`;
  },
  overlap({ nodes, count, isPartitioned }: { nodes: Ids; count: number; isPartitioned: boolean }, nameOf) {
    const holders = describeHolders(nodes.map(nameOf), { isPast: true });
    const first = isPartitioned ? `${holders}, during a partition` : holders;
    return count === 1 ? first : `${first}; ${pluralise(count - 1, 'more overlap')} followed`;
  },
  'still-waiting': ({ node }: { node: number }, nameOf) => `${nameOf(node)} is still waiting for the lock it requested`,
  'entered-beside': ({ node, others }: { node: number; others: Ids }, nameOf) =>
    `${nameOf(node)} held the lock at the same time as ${listNames(others, nameOf)}`,
  entered({ node, waitUs, end, cost }: Entered, nameOf) {
    const when = waitUs === 0 ? 'at once' : `after ${formatTimeSpan(waitUs)}`;
    const entered = waitUs === null ? `${nameOf(node)} entered` : `${nameOf(node)} entered ${when}`;
    if (end === 'inside') return `${entered} and still holds the lock`;
    if (end === 'crashed') return `${entered} and crashed in the critical section`;
    return cost === undefined ? entered : `${entered}. ${describeCost(cost)}`;
  },

  'lock-at-first'({ inside, waiting }: { inside: Ids; waiting: Ids }, nameOf) {
    const holders = `${listNames(inside, nameOf)} ${inside.length > 1 ? 'hold' : 'holds'} the lock`;
    const queue = `${listNames(waiting, nameOf)} ${waiting.length > 1 ? 'are' : 'is'} waiting`;
    if (inside.length > 0) return waiting.length > 0 ? `At first, ${holders}, and ${queue}` : `At first, ${holders}`;
    return waiting.length > 0 ? `At first, ${queue}` : 'At first, nobody holds the lock or is waiting for it';
  },
  'has-token': ({ node }: { node: number }, nameOf) => `${nameOf(node)} has the TOKEN`,
  'lock-step': ({ step }: { step: LockStep }, nameOf) => describeStep(step, nameOf),
  'nobody-enters': ({ us }: { us: number }) => `For ${formatTimeSpan(us)} after the crash, nobody enters`,
  'holders-now': ({ nodes }: { nodes: Ids }, nameOf) => `Now ${describeHolders(nodes.map(nameOf))}`,

  'step-after-crash': ({ step, afterUs }: { step: LockStep; afterUs: number }, nameOf) =>
    `+${formatTimeSpan(afterUs)}: ${describeStep(step, nameOf)}.`,
  'lock-messages': ({ names }: { names: readonly string[] }) => `delivered in this time: ${sumMessages(names)}`,
  timestamps: ({ requests }: { requests: readonly { node: number; timestamp: number }[] }, nameOf) =>
    `request timestamps: ${requests.map(({ node, timestamp }) => `${nameOf(node)} ${timestamp}`).join(', ')}`,

  'lock-rule': ({ algorithm }: { algorithm: string }) => describeRule(algorithm).replace(/\.$/, ''),
  resent: ({ node, name, peer }: { node: number; name: string; peer: number }, nameOf) =>
    `${nameOf(node)} resent its ${name} because ${nameOf(peer)} had gone down`,
  'is-coordinator': () => 'The coordinator does not send messages to itself',
  'timestamp-key': () => 'A request is (timestamp, id). The lowest goes first',
  'timestamp-base': ({ base }: { base: number }) =>
    `Each timestamp is the node’s Lamport clock minus ${formatCount(base)}`,
  'diagram-part': ({ number }: { number: number }) => `Part ${number} of the same diagram`,
  'later-steps-hidden': () => 'Later steps are not shown',
  'messages-unknown': () => 'Some messages are unknown',
  'grey-messages-key': () => 'Grey messages belong to other entries',
  'other-messages-hidden': () => 'Some messages of other entries are hidden',
} satisfies Wordings;

export const describeLockStep = (step: LockStep, nameOf: NameOf): string => `${describeStep(step, nameOf)}.`;
