/**
 * Checks mutual exclusion: critical sections do not overlap in true time. Every lock guarantees this. A crash ends a
 * critical section, but a pause does not.
 *
 * Which broken assumptions can explain an overlap depends on what admitted the two nodes: the coordinator of a term, or
 * the token of an epoch (each regenerated token starts a new epoch). If the same coordinator or token admitted both,
 * the only explanation is that the first node was wrongly treated as crashed. Otherwise the later coordinator or token
 * appeared while a node was still inside, and the explanation is the fault that kept the new coordinator or the token's
 * creator from knowing of that node.
 */

import type { MutexAlgorithm, MutexConfig } from '../../algorithms/locks/config.ts';
import { locks } from '../../algorithms/locks/index.ts';
import { quorumsOf } from '../../algorithms/locks/maekawa/quorums.ts';
import type { Assumption } from '../../core/assumptions.ts';
import { kindFor } from '../../core/descriptor.ts';
import { compareTerms, type NodeId, type Term } from '../../core/protocol.ts';
import { amount, clause, type Text } from '../../core/text/clause.ts';
import { pluralise } from '../../core/text/plural.ts';
import { elapsed, milliseconds, minus, type TrueTime } from '../../core/time.ts';
import type { Elected, Entered } from '../../runtime/cluster-state.ts';
import { type Cause, forever, sortedPair } from '../broken-assumptions.ts';
import type { Violation } from '../findings.ts';
import { assumptionsOf, switchAssumptions } from '../invariant-assumptions.ts';
import type { EventHandlers } from '../invariant-checker.ts';
import { maxLeaderships } from '../limits.ts';
import type { Observer } from '../observer/observer.ts';
import { hiddenHolderCause, type TokenTracker } from './tokens.ts';

interface Section {
  readonly entered: Entered;
  /** The time of the request. */
  readonly since: TrueTime;
  readonly algorithm: MutexAlgorithm;
  /** The term of the coordinator, or the epoch of the token, that admitted the node. */
  readonly term: Term | undefined;
}

/** `note` continues the description of the overlap. */
type Overlap = Cause & Pick<Violation, 'or'> & { readonly note?: Text };

export type ExclusionChecker = ReturnType<typeof checkExclusion>;

/**
 * `algorithmOf` gives the lock that a node runs. `tokens` gives the token tracker of the current lock, if it uses a
 * token.
 */
export function checkExclusion(
  config: MutexConfig,
  observer: Observer,
  algorithmOf: (node: NodeId) => MutexAlgorithm,
  tokens: () => TokenTracker | undefined,
) {
  const { cluster, brokenAssumptions } = observer;
  const findings = observer.createFindings('mutex.exclusion', assumptionsOf(config).safety);
  const sections = new Map<NodeId, Section>();
  /** The possible cause of the latest overlap of each pair of nodes. */
  const causes = new Map<string, Cause>();
  /** The most recent events in which a node became leader, oldest first. */
  let leaderships: readonly Elected[] = [];
  /** The number of entries, and how many of them found another node in the critical section. */
  const figures = { entries: 0, overlaps: 0 };
  /** The latest overlap, and the broken assumption under which the lock admits two nodes again and again. */
  let latest: { readonly violation: Violation; readonly split: Assumption } | undefined;

  /** The possible cause of an overlap in which `b` entered while `a` was inside. */
  function causeOf(a: Section, b: Section): Overlap {
    const { algorithm } = b;
    const when = { at: b.entered.trueUs, since: Math.min(a.since, b.since) as TrueTime };
    const generations = a.entered.generation - b.entered.generation;
    if (generations !== 0 || a.algorithm !== algorithm)
      return { ...when, about: [(generations <= 0 ? a : b).entered.node], assumptions: switchAssumptions };
    const assumptions = assumptionsOf({ ...config, algorithm }).safety;
    const both = [a.entered.node, b.entered.node];
    const { basis } = locks[algorithm];
    if (locks[algorithm].topology === 'quorums')
      return suspicionCause([a, b], when) ?? arbiterRestartCause([a, b], when);
    if (basis === 'permission') return { ...when, of: both, assumptions };
    if (a.term === undefined || b.term === undefined) return { ...when, assumptions };
    const order = compareTerms(a.term, b.term);
    if (basis === 'token')
      return order === 0 ? { ...when, assumptions: [] } : tokenCause(a, b, { ...when, assumptions });
    const of = [...both, a.term.node, b.term.node];
    if (order === 0) {
      const possible = assumptions.filter((assumption) => sameTermAssumptions(config, algorithm).includes(assumption));
      const general = { ...when, of, assumptions: possible };
      // The coordinator has given up on the first node, so a fault of these two is the most direct cause.
      return { ...general, of: [a.entered.node, a.term.node], or: general };
    }
    const [earlier, next] = order < 0 ? [a, b.term] : [b, a.term];
    const began = leaderships.find(({ term }) => compareTerms(term, next) === 0);
    const wasInside = began !== undefined && earlier.entered.trueUs < began.trueUs;
    const general = { ...when, of, assumptions };
    if (!hasLeases(algorithm))
      return wasInside && !hasWaited(began.node, began.trueUs, when.at) ? { ...when, assumptions: [] } : general;
    // A new coordinator waits for the leases from before its term. Any other lease is no protection against two
    // coordinators, so it does not matter what else has happened to its holder.
    const expiry = brokenAssumptions.findExplanation(['unexpired-lease'], { ...when, of: [earlier.entered.node] });
    const coordinators = [a.term.node, b.term.node];
    const bothLead = a.term.node !== b.term.node && coordinators.every((id) => cluster.leaders.includes(id));
    return bothLead && !(wasInside && expiry?.until === forever)
      ? { ...when, of: coordinators, assumptions: ['no-long-pause', 'one-coordinator'], or: general }
      : general;
  }

  /** Finds the token that was regenerated while the old one still existed and admitted a node. */
  function findRegeneration(a: Section, b: Section) {
    const last = [
      { fork: tokens()?.findFork(a.term, b.term), other: b.entered },
      { fork: tokens()?.findFork(b.term, a.term), other: a.entered },
    ]
      .flatMap(({ fork, other }) => (fork === undefined ? [] : { fork, other }))
      .toSorted((x, y) => x.fork.event.trueUs - y.fork.event.trueUs)
      .at(-1);
    if (last === undefined) return undefined;
    const { fork, other } = last;
    return {
      creator: fork.event.node,
      holder: other.node,
      cause: hiddenHolderCause(fork, other.node, other.trueUs, observer.limits.aftermath),
    };
  }

  function tokenCause(a: Section, b: Section, general: Cause): Overlap {
    const regeneration = findRegeneration(a, b);
    if (regeneration === undefined) return general;
    const { creator, holder } = regeneration;
    const cause = { ...general, ...regeneration.cause };
    // A fault between the creator and the holder of the old token is the most direct cause.
    return {
      ...cause,
      of: [creator, holder],
      or: cause,
      note: clause`, after ${cluster.name(creator)} had created a second token`,
    };
  }

  /**
   * Whether a new coordinator, or a restarted arbiter, has waited for its grace period before granting the lock. It
   * must always wait, by its own timers: no broken assumption explains an early grant.
   */
  const hasWaited = (node: NodeId, since: TrueTime, at: TrueTime): boolean =>
    elapsed(since, at) >= minus(observer.faults.timerLengthOf(node, config.grace), milliseconds(1));

  /** The arbiters that are in the quorums of both nodes. */
  function sharedArbiters(both: readonly Section[]): readonly NodeId[] {
    const quorums = quorumsOf(config.quorums, cluster.ids);
    const [one = [], other = []] = both.map(({ entered }) => quorums[cluster.ids.indexOf(entered.node)]);
    return one.filter((id) => other.includes(id));
  }

  /**
   * With `onCrash: suspect`, a suspected node is treated as crashed. So a false suspicion between one of the two nodes
   * and a shared arbiter cancels a grant.
   */
  function suspicionCause(both: readonly Section[], when: Pick<Cause, 'at' | 'since'>): Cause | undefined {
    if (config.onCrash !== 'suspect') return undefined;
    const causes = sharedArbiters(both).flatMap((arbiter) =>
      both.map(({ entered }): Cause => ({ ...when, of: [arbiter, entered.node], assumptions: ['accurate-detector'] })),
    );
    return causes.find((cause) => brokenAssumptions.findExplanation(['accurate-detector'], cause) !== undefined);
  }

  /**
   * A shared arbiter that has restarted may not know of an earlier request. The node that made that request is inside,
   * or may still enter, with a grant from the arbiter's previous incarnation.
   */
  function arbiterRestartCause(both: readonly Section[], { at, since }: Pick<Cause, 'at' | 'since'>): Cause {
    const restarts = sharedArbiters(both)
      .flatMap((id) => brokenAssumptions.findExplanation(['no-restart'], { at, since, about: [id] }) ?? [])
      .filter(({ until }) => both.some((section) => section.since < until));
    if (restarts.length === 0)
      return { at, since, of: [], assumptions: config.onCrash === 'suspect' ? ['accurate-detector'] : [] };
    const unknownToArbiter = both.filter((section) => restarts.some(({ until }) => section.since < until));
    const of = [...unknownToArbiter.map(({ entered }) => entered.node), ...restarts.flatMap((restart) => restart.of)];
    return {
      at,
      since: at,
      of,
      assumptions: restarts.every(({ of: arbiters, until }) => arbiters.every((id) => hasWaited(id, until, at)))
        ? ['no-long-pause', 'accurate-detector', 'no-loss']
        : [],
    };
  }

  function handleEntry(event: Entered): void {
    const { node, trueUs, token } = event;
    const term = token?.term ?? cluster.follows.get(node)?.term;
    const section = {
      entered: event,
      since: cluster.requested.get(node)?.trueUs ?? trueUs,
      algorithm: algorithmOf(node),
      term,
    };
    const others =
      cluster.inside.size === 0
        ? []
        : [...cluster.inside.keys()].flatMap((id) => (id === node ? [] : (sections.get(id) ?? [])));
    sections.set(node, section);
    figures.entries += 1;
    if (others.length > 0) figures.overlaps += 1;
    for (const other of others) {
      const { entered: before } = other;
      const { note = '', ...cause } = causeOf(other, section);
      causes.set(sortedPair(before.node, node).join(), cause.or ?? cause);
      const description = clause`${cluster.name(node)} entered when ${cluster.name(before.node)} had been in the critical section for ${amount(trueUs - before.trueUs)}${note}`;
      const violation: Violation = {
        kind: 'conflict',
        ...cause,
        ...suspicionBetween([other, section]),
        description,
        proof: [before, event],
      };
      findings.record(violation);
      const split = locks[section.algorithm].basis === 'coordinator' ? 'one-coordinator' : 'accurate-detector';
      latest = { violation, split };
    }
  }

  /**
   * An overlap lasts while two nodes are inside. If it came with a second coordinator or a false suspicion, more will
   * follow, so it lasts until the cluster has recovered from that.
   */
  function findOngoing(now: TrueTime): readonly Violation[] | undefined {
    if (latest === undefined) return undefined;
    const { violation, split } = latest;
    const isSplit = brokenAssumptions.findExplanation([split], { at: violation.at, since: now }) !== undefined;
    return isSplit || cluster.inside.size > 1 ? [violation] : undefined;
  }

  const on: EventHandlers = {
    'mutex.entered': handleEntry,
    'election.elected': (event) => {
      if (event.leader === event.node) leaderships = [...leaderships.slice(-maxLeaderships), event];
    },
  };
  return {
    on,
    verdicts(at: TrueTime) {
      const { entries, overlaps } = figures;
      const total = pluralise(entries, 'entry', 'entries');
      return findings.verdicts(
        at,
        entries,
        overlaps === 0
          ? `mutual exclusion held in ${total}, with no overlap`
          : `mutual exclusion was violated in ${overlaps} of ${total}`,
        findOngoing(at),
      );
    },
    figures,
    /** The possible cause of the latest overlap of these two nodes. */
    causeOf: (a: NodeId, b: NodeId) => causes.get(sortedPair(a, b).join()),
    /** Switches to the assumptions of a new lock. */
    open: (algorithm: MutexAlgorithm) => findings.setAssumptions(assumptionsOf({ ...config, algorithm }).safety),
  };
}

/** Two coordinators arise when the later one suspects the earlier one. What their clients suspect does not matter. */
function suspicionBetween(both: readonly Section[]): Pick<Violation, 'suspicion'> {
  const [earlier, later] = both
    .flatMap(({ algorithm, term }) => (locks[algorithm].basis === 'coordinator' && term) || [])
    .sort(compareTerms);
  return earlier && later ? { suspicion: [later.node, earlier.node] } : {};
}

const hasLeases = (algorithm: MutexAlgorithm): boolean => kindFor(locks[algorithm], 'lease') !== undefined;

/**
 * The broken assumptions that can explain an overlap within one term: the coordinator wrongly believes that a node has
 * crashed, or that a node has left because its lease has expired.
 */
const sameTermAssumptions = ({ onCrash }: MutexConfig, algorithm: MutexAlgorithm): readonly Assumption[] => {
  if (hasLeases(algorithm)) return ['no-long-pause', 'bounded-drift', 'bounded-delay', 'unexpired-lease'];
  return onCrash === 'suspect' ? ['no-long-pause', 'accurate-detector'] : [];
};
