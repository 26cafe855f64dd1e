/**
 * Sections do not overlap in true time: the one promise that all locks make. A crash ends a section, a pause does not.
 *
 * What an overlap may be blamed on is a matter of whose word let the two in: a coordinator of some term, a token of some epoch. Where it is the same
 * one, nothing excuses it that it let two in, apart from what it takes for a crash. Where it is not, the later one was made, or elected, while
 * somebody was inside by the earlier one, and whatever hid that is to blame.
 */
import type { MutexAlgorithm, MutexConfig } from '../../locks/config.ts';
import { locks } from '../../locks/index.ts';
import { quorumsOf } from '../../locks/maekawa/quorums.ts';
import type { Assumption } from '../../model/assumptions.ts';
import { kindFor } from '../../model/descriptor.ts';
import { compareTerms, type NodeId, type Term } from '../../protocol.ts';
import { elapsed, milliseconds, minus, type TrueTime } from '../../time.ts';
import { type Cause, ms, pair } from '../breaches.ts';
import type { Elected } from '../cluster.ts';
import type { Observer } from '../observer.ts';
import { linkFaults, restsOf, switching } from '../rests.ts';
import type { Fold } from '../rule.ts';
import type { Entered } from './run.ts';
import { hiding, type Tokens } from './tokens.ts';

interface Section {
  readonly entered: Entered;
  /** When it began to want. */
  readonly since: TrueTime;
  readonly algorithm: MutexAlgorithm;
  /** Of the coordinator or the token by which it is inside. */
  readonly term: Term | undefined;
}

const mostLed = 20;

export type Exclusion = ReturnType<typeof exclusion>;

/** `runs`: the lock of a process. `tokens`: where those of the present lock are, if it has any. */
export function exclusion(config: MutexConfig, observer: Observer, runs: (node: NodeId) => MutexAlgorithm, tokens: () => Tokens | undefined) {
  const { cluster, breaches } = observer;
  const findings = observer.findings('mutex.exclusion', restsOf(config).safety);
  const sections = new Map<NodeId, Section>();
  /** What the last overlap of any two may be blamed on. */
  const causes = new Map<string, Cause>();
  /** Leaderships that began, in that order. */
  let led: readonly Elected[] = [];
  /** How many entries there were, and how many of them found somebody else inside. */
  const figures = { entries: 0, overlaps: 0 };

  /** `b` entered while `a` was inside. */
  function causeOf(a: Section, b: Section): Cause {
    const { algorithm } = b;
    const when = { at: b.entered.trueUs, since: Math.min(a.since, b.since) as TrueTime };
    const generations = a.entered.generation - b.entered.generation;
    if (generations !== 0 || a.algorithm !== algorithm) return { ...when, about: [(generations <= 0 ? a : b).entered.node], rests: switching };
    const rests = restsOf({ ...config, algorithm }).safety;
    const both = [a.entered.node, b.entered.node];
    const { by } = locks[algorithm];
    if (locks[algorithm].topology === 'quorums') return suspected([a, b], when) ?? forgotten([a, b], when);
    if (by === 'permission') return { ...when, of: both, rests };
    if (a.term === undefined || b.term === undefined) return { ...when, rests };
    const order = compareTerms(a.term, b.term);
    if (by === 'token') return order === 0 ? { ...when, rests: [] } : { ...when, rests, ...renewed(a, b) };
    const of = [...both, a.term.node, b.term.node];
    if (order === 0) return { ...when, of, rests: rests.filter((assumption) => withinTerm(config, algorithm).includes(assumption)) };
    const [earlier, next] = order < 0 ? [a, b.term] : [b, a.term];
    const began = hasLeases(algorithm) ? undefined : led.find(({ term }) => compareTerms(term, next) === 0);
    const isUnheard = began !== undefined && earlier.entered.trueUs < began.trueUs && !hasWaited(began.trueUs, when.at);
    return isUnheard ? { ...when, rests: [] } : { ...when, of, rests };
  }

  /**
   * A fault of fair-loss links, if there was one and `cause` explains nothing. Ricart-Agrawala and Roucairol-Carvalho are safe in any
   * order of messages, and for Lamport's lock `cause` says exactly which reorderings matter.
   */
  function orLinkFault(cause: Cause, algorithm: MutexAlgorithm): Cause {
    const isBroken = (found: Cause): boolean => breaches.before(found.rests ?? [], found) !== undefined;
    const isSafeInAnyOrder = algorithm === 'ricart-agrawala' || algorithm === 'roucairol-carvalho';
    const ofLinks = linkFaults(config, cause.at, isSafeInAnyOrder || cause.rests?.includes('fifo') ? [] : ['fifo']);
    return ofLinks !== undefined && !isBroken(cause) && isBroken(ofLinks) ? ofLinks : cause;
  }

  /** A token was made while there was another, by which somebody was inside or was to enter. */
  function renewed(a: Section, b: Section): Partial<Cause> {
    const made = [
      { made: tokens()?.apart(a.term, b.term), other: b.entered },
      { made: tokens()?.apart(b.term, a.term), other: a.entered },
    ].toSorted((x, y) => (x.made?.event.trueUs ?? 0) - (y.made?.event.trueUs ?? 0));
    const last = made[1];
    return last?.made === undefined ? {} : hiding(last.made, last.other.node, last.other.trueUs);
  }

  /** A coordinator that is to grant from `since` on lets nobody in for a while, in which it hears who is inside. That rests on nothing. */
  const hasWaited = (since: TrueTime, at: TrueTime): boolean => elapsed(since, at) >= minus(config.grace, milliseconds(1));

  /** The arbiters that both sections needed. */
  function sharedArbiters(both: readonly Section[]): readonly NodeId[] {
    const quorums = quorumsOf(config.quorums, cluster.ids);
    const [one = [], other = []] = both.map(({ entered }) => quorums[cluster.ids.indexOf(entered.node)]);
    return one.filter((id) => other.includes(id));
  }

  /** With `onCrash: suspect`, a wrong suspicion between one of the two and a shared arbiter voids a grant. */
  function suspected(both: readonly Section[], when: Pick<Cause, 'at' | 'since'>): Cause | undefined {
    if (config.onCrash !== 'suspect') return undefined;
    const causes = sharedArbiters(both).flatMap((arbiter) =>
      both.map(({ entered }) => ({ ...when, of: [arbiter, entered.node], rests: ['accurate-detector'] as const })),
    );
    return causes.find((cause) => breaches.before(cause.rests, cause) !== undefined);
  }

  /**
   * Of the arbiters that both needed, those that have started anew may not have heard of a process that asked before: it is inside, or enters
   * yet, by a grant of the start before.
   */
  function forgotten(both: readonly Section[], { at, since }: Pick<Cause, 'at' | 'since'>): Cause {
    const anew = sharedArbiters(both)
      .flatMap((id) => breaches.before(['no-restart'], { at, since, about: [id] }) ?? [])
      .filter(({ until }) => both.some((section) => section.since < until));
    const unheard = both.filter((section) => anew.some(({ until }) => section.since < until));
    const of = [...unheard.map(({ entered }) => entered.node), ...anew.flatMap((breach) => breach.of)];
    return { at, since: at, of, rests: anew.every(({ until }) => hasWaited(until, at)) ? ['no-long-pause', 'accurate-detector', 'no-loss'] : [] };
  }

  function enter(event: Entered): void {
    const { node, trueUs, token } = event;
    const term = token?.term ?? cluster.follows.get(node)?.term;
    const section = { entered: event, since: cluster.requested.get(node)?.trueUs ?? trueUs, algorithm: runs(node), term };
    const others = [...cluster.inside.keys()].flatMap((id) => (id === node ? [] : (sections.get(id) ?? [])));
    sections.set(node, section);
    figures.entries += 1;
    if (others.length > 0) figures.overlaps += 1;
    for (const other of others) {
      const { entered: before } = other;
      const cause = orLinkFault(causeOf(other, section), section.algorithm);
      causes.set(pair(before.node, node).join(), cause);
      const says = `${cluster.name(node)} entered, and ${cluster.name(before.node)} was inside for ${ms(trueUs - before.trueUs)} by then`;
      findings.violated({ ...cause, says, proof: [before, event] });
    }
  }

  const on: Fold = {
    'mutex.entered': enter,
    'election.elected': (event) => {
      if (event.leader === event.node) led = [...led.slice(-mostLed), event];
    },
  };
  return {
    on,
    verdicts(at: TrueTime) {
      const { entries, overlaps } = figures;
      return findings.verdicts(at, entries, overlaps === 0 ? `entries: ${entries}, no overlap` : `overlaps: ${overlaps} in ${entries} entries`);
    },
    figures,
    /** What the last overlap of these two may be blamed on. */
    causeOf: (a: NodeId, b: NodeId) => causes.get(pair(a, b).join()),
    /** This lock is run from now on. */
    open: (algorithm: MutexAlgorithm) => findings.restOn(restsOf({ ...config, algorithm }).safety),
  };
}

const hasLeases = (algorithm: MutexAlgorithm): boolean => kindFor(locks[algorithm], 'lease') !== undefined;

/** What a coordinator may be wrong about within one term: that somebody has crashed, or that a lease is over. */
const withinTerm = ({ onCrash }: MutexConfig, algorithm: MutexAlgorithm): readonly Assumption[] => {
  if (hasLeases(algorithm)) return ['no-long-pause', 'bounded-drift', 'bounded-delay', 'unexpired-lease'];
  return onCrash === 'suspect' ? ['no-long-pause', 'accurate-detector'] : [];
};
