/**
 * What can be done to a cluster: one vocabulary for scenarios, swarms, the command line and the control plane, in every world.
 *
 * Deeds to links shape what their ends say to each other: `heal` undoes all of them, so that links are as the cluster was configured.
 * Deeds to nodes are done to a process or to its raw clock, and end with the process. `overlap.ts` defines how faults combine.
 */
import type { ClockFault } from '../clocks/oscillator.ts';
import type { NodeId } from '../protocol.ts';
import { type Duration, later, none, seconds, type TrueTime } from '../time.ts';
import type { Delay } from './delay.ts';
import type { Matching, Rule } from './rules.ts';

/** Nodes are named by `N`: by name in a scenario, by id on the links. */
export type Deed<N> = LinkDeed<N> | NodeDeed<N>;

export type LinkDeed<N> =
  | Partition<N>
  | Shaping<N>
  /** The connection breaks: what is on its way is lost, and what is said afterwards is not. */
  | { readonly verb: 'break'; readonly links: Ends<N> }
  | { readonly verb: 'heal' };

export interface Partition<N> extends Spell {
  readonly verb: 'partition';
  readonly sides: readonly (readonly N[])[];
  /** Only what the first side says to the second is cut. */
  readonly oneWay?: boolean;
}

export type Shaping<N> = Spell & { readonly links: Ends<N> } & Pick<Matching, 'message' | 'nth'> &
  (
    | { readonly verb: 'delay'; readonly delay: Delay }
    | { readonly verb: 'lose' | 'duplicate' | 'reorder' | 'corrupt'; readonly probability: number }
    | { readonly verb: 'burst'; readonly begins: number; readonly ends: number }
    /** All that is said meanwhile arrives at the end, at once. */
    | { readonly verb: 'hold'; readonly lasts: Duration }
  );

export type NodeDeed<N> = { readonly node: N } & (
  | (Spell & { readonly verb: 'kill' | 'wipe' | 'pause' })
  | { readonly verb: 'restart' | 'resume' | 'stop' | 'crash' }
  /** Its event loop stands still, from inside. */
  | { readonly verb: 'stall'; readonly lasts: Duration }
  /** It gets one `factor`th of the time; 1 is all of it. */
  | (Spell & { readonly verb: 'slow'; readonly factor: number })
  | (Spell & { readonly verb: 'clock'; readonly fault: ClockFault })
  /** The node tells a clock that is `by` ahead of its own, to everyone or to the nodes named; nought is the truth again. */
  | (Spell & { readonly verb: 'lie'; readonly by: Duration; readonly to?: readonly N[] })
);

interface Spell {
  /** How long it lasts; until it is undone, where nothing is said. */
  readonly lasts?: Duration;
}

/** Links by their two ends; without an end, from or to anybody. */
export interface Ends<N> {
  readonly from?: readonly N[];
  readonly to?: readonly N[];
  /** The way back as well. */
  readonly both?: boolean;
}

export const linkVerbs = [
  'partition',
  'delay',
  'lose',
  'burst',
  'duplicate',
  'reorder',
  'corrupt',
  'hold',
  'break',
  'heal',
] as const satisfies readonly LinkDeed<unknown>['verb'][];
export type LinkVerb = (typeof linkVerbs)[number];
export const isLinkVerb = (verb: string): verb is LinkVerb => (linkVerbs as readonly string[]).includes(verb);
export const isLinkDeed = <N>(deed: { readonly verb: string } | LinkDeed<N>): deed is LinkDeed<N> => isLinkVerb(deed.verb);

/** Nobody takes back all that he did to a live cluster: it ends by itself after this long. */
export const longestSpell = seconds(600);

/** The rules that a deed of `now` puts before those in force; none for `heal`, which takes them away, and for what is over at once. */
export function rulesOfDeed(deed: LinkDeed<NodeId>, now: TrueTime = 0 as TrueTime): readonly Rule[] {
  switch (deed.verb) {
    case 'heal':
    case 'break':
      return [];
    case 'partition':
      return cuts(deed);
    default: {
      const { message, nth } = deed;
      const which = { ...(message === undefined ? {} : { message }), ...(nth === undefined ? {} : { nth }) };
      return directions(deed.links).map((ends): Rule => ({ ...ends, ...which, ...effectOf(deed, now) }));
    }
  }
}

function effectOf(deed: Shaping<NodeId>, now: TrueTime) {
  switch (deed.verb) {
    case 'delay':
      return { does: 'delay', delay: deed.delay } as const;
    case 'burst':
      return { does: 'burst', begins: deed.begins, ends: deed.ends } as const;
    case 'hold':
      return { does: 'hold', until: later(now, deed.lasts) } as const;
    default:
      return { does: deed.verb, probability: deed.probability } as const;
  }
}

const cuts = ({ sides, oneWay = false }: Partition<NodeId>): readonly Rule[] =>
  sides.flatMap((from, i) => sides.flatMap((to, j): readonly Rule[] => (i === j || (oneWay && i !== 0) ? [] : [{ from, to, does: 'cut' }])));

export function directions({ from, to, both = false }: Ends<NodeId>): readonly Pick<Rule, 'from' | 'to'>[] {
  const way = (a: Ends<NodeId>['from'], b: Ends<NodeId>['to']) => ({ ...(a && { from: a }), ...(b && { to: b }) });
  return both ? [way(from, to), way(to, from)] : [way(from, to)];
}

/** The same deed, with its nodes named otherwise. */
export function renamed<A, B>(deed: LinkDeed<A>, name: (node: A) => B): LinkDeed<B> {
  switch (deed.verb) {
    case 'heal':
      return deed;
    case 'partition':
      return { ...deed, sides: deed.sides.map((side) => side.map(name)) };
    default: {
      const { from, to, ...both } = deed.links;
      return { ...deed, links: { ...both, ...(from && { from: from.map(name) }), ...(to && { to: to.map(name) }) } };
    }
  }
}

/** What undoes a deed to a node when its time is over. */
export function endOf<N>(deed: NodeDeed<N>): NodeDeed<N> | undefined {
  if (!('lasts' in deed) || deed.lasts === undefined) return undefined;
  const { node } = deed;
  switch (deed.verb) {
    case 'kill':
    case 'wipe':
      return { verb: 'restart', node };
    case 'pause':
      return { verb: 'resume', node };
    case 'slow':
      return { verb: 'slow', node, factor: 1 };
    case 'lie':
      return { verb: 'lie', node, by: none };
    case 'clock':
      return { verb: 'clock', node, fault: { fault: deed.fault.fault === 'freeze' ? 'thaw' : 'steady' } };
    case 'stall':
      return undefined;
  }
}
