/**
 * The faults that can be injected into a cluster. Scenarios, tests with random clusters, the command line and the
 * console share these types in every runtime.
 *
 * A link fault affects the messages between its ends; `heal` reverts all link faults and restores the configured links.
 * A node fault affects a process or its raw clock, and ends when the process ends. `shared/runtime/faults/overlap.ts` defines
 * how faults combine.
 */
import type { ClockFault } from '../../algorithms/clocks/oscillator.ts';
import type { NodeId } from '../../core/protocol.ts';
import { type Duration, later, none, seconds, type TrueTime } from '../../core/time.ts';
import type { Delay } from './delay.ts';
import type { FrameFilter, LinkRule } from './link-rules.ts';

/** `N` identifies a node: by name in a scenario, by id on the links. The field `verb` is the command's name. */
export type FaultAction<N> = LinkFault<N> | NodeFault<N>;

export type LinkFault<N> =
  | LastingLinkFault<N>
  /** Breaks the connection: messages in flight are lost, and later messages are delivered. */
  | { readonly verb: 'break'; readonly links: LinkEnds<N> }
  | { readonly verb: 'heal' };

/** A link fault that stays active until it ends or is healed. */
export type LastingLinkFault<N> = Partition<N> | ShapingFault<N>;

export interface Partition<N> extends Timed {
  readonly verb: 'partition';
  readonly sides: readonly (readonly N[])[];
  /** Cuts only the messages from the first side to the second. */
  readonly oneWay?: boolean;
}

export type ShapingFault<N> = Timed & { readonly links: LinkEnds<N> } & Pick<FrameFilter, 'message' | 'nth'> &
  (
    | { readonly verb: 'delay'; readonly delay: Delay }
    | { readonly verb: 'lose' | 'duplicate' | 'reorder' | 'corrupt'; readonly probability: number }
    | { readonly verb: 'burst'; readonly begins: number; readonly ends: number }
    /** Holds back all messages, and delivers them together when the fault ends. */
    | { readonly verb: 'hold'; readonly lasts: Duration }
  );

export type NodeFault<N> = { readonly node: N } & (
  | (Timed & { readonly verb: 'kill' | 'wipe' | 'pause' })
  | { readonly verb: 'restart' | 'resume' | 'stop' | 'crash' }
  /** The node blocks its own event loop. */
  | { readonly verb: 'stall'; readonly lasts: Duration }
  /** The node runs `factor` times slower; 1 is normal speed. */
  | (Timed & { readonly verb: 'slow'; readonly factor: number })
  | (Timed & { readonly verb: 'clock'; readonly fault: ClockFault })
  /**
   * The node adds `by` to the clock readings that it sends to the nodes in `to` (default: all). Zero ends all its lies.
   */
  | (Timed & { readonly verb: 'lie'; readonly by: Duration; readonly to?: readonly N[] })
);

interface Timed {
  /** The duration. Without it, the fault is active until it is reverted. */
  readonly lasts?: Duration;
}

/** Selects links by their ends. An omitted end matches every node. */
export interface LinkEnds<N> {
  readonly from?: readonly N[];
  readonly to?: readonly N[];
  /** Also selects the reverse direction. */
  readonly both?: boolean;
}

/** The commands for a node, each with the arguments that follow the node. */
export const nodeCommandSyntax = {
  kill: '[TIME]',
  wipe: '[TIME]',
  restart: '',
  pause: '[TIME]',
  resume: '',
  stop: '',
  crash: '',
  stall: 'TIME',
  slow: 'FACTOR [TIME]',
  step: 'OFFSET',
  leap: '',
  flip: 'BIT',
  strobe: 'OFFSET [TIME]',
  drift: 'RATE',
  wander: 'RATE [TIME]',
  sine: 'RATE [PERIOD] [TIME]',
  freeze: '[TIME]',
  thaw: '',
  steady: '',
  lie: 'OFFSET [LISTENERS] [TIME]',
} as const;
export type NodeCommandName = keyof typeof nodeCommandSyntax;
export const nodeCommandNames = Object.keys(nodeCommandSyntax) as readonly NodeCommandName[];

export const linkCommandNames = [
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
] as const satisfies readonly LinkFault<unknown>['verb'][];
export type LinkCommandName = (typeof linkCommandNames)[number];
export const isLinkCommandName = (commandName: string): commandName is LinkCommandName =>
  (linkCommandNames as readonly string[]).includes(commandName);
export const isLinkFault = <N>(fault: { readonly verb: string } | LinkFault<N>): fault is LinkFault<N> =>
  isLinkCommandName(fault.verb);

/** The maximum duration of a fault in a running cluster, so that a fault that the user has forgotten expires. */
export const maxFaultDuration = seconds(600);

/** The wait for a process command that has begun. The launcher and the agent give up sooner, so their result arrives. */
export const finishWithinMs = 75_000;

/** The fault as it lasts until it is undone. A `hold` and a `stall` cannot do that. */
export function withoutDuration<F extends FaultAction<string>>(fault: F): F {
  const { lasts, ...rest }: Timed & { readonly verb: string } = fault;
  return fault.verb === 'hold' || fault.verb === 'stall' ? fault : (rest as F);
}

/** The link rules for a fault injected at `now`. `heal` and `break` add no rules. */
export function rulesOfFault(fault: LinkFault<NodeId>, now: TrueTime = 0 as TrueTime): readonly LinkRule[] {
  switch (fault.verb) {
    case 'heal':
    case 'break':
      return [];
    case 'partition':
      return cutsOf(fault).map((ends) => ({ ...ends, does: 'cut' }));
    default: {
      const { message, nth } = fault;
      const filter = { ...(message === undefined ? {} : { message }), ...(nth === undefined ? {} : { nth }) };
      return directionsOf(fault.links).map((ends): LinkRule => ({ ...ends, ...filter, ...effectOf(fault, now) }));
    }
  }
}

function effectOf(fault: ShapingFault<NodeId>, now: TrueTime) {
  switch (fault.verb) {
    case 'delay':
      return { does: 'delay', delay: fault.delay } as const;
    case 'burst':
      return { does: 'burst', begins: fault.begins, ends: fault.ends } as const;
    case 'hold':
      return { does: 'hold', until: later(now, fault.lasts) } as const;
    default:
      return { does: fault.verb, probability: fault.probability } as const;
  }
}

/** One direction of the links between some nodes. */
type Direction<N> = Omit<LinkEnds<N>, 'both'>;

export const cutsOf = <N>({ sides, oneWay = false }: Partition<N>): readonly Direction<N>[] =>
  sides.flatMap((from, i) => sides.flatMap((to, j) => (i === j || (oneWay && i !== 0) ? [] : [{ from, to }])));

export function directionsOf<N>({ from, to, both = false }: LinkEnds<N>): readonly Direction<N>[] {
  const direction = (a: LinkEnds<N>['from'], b: LinkEnds<N>['to']) => ({
    ...(a && { from: a }),
    ...(b && { to: b }),
  });
  return both ? [direction(from, to), direction(to, from)] : [direction(from, to)];
}

/** Converts the node identifiers in a fault, for example from names to ids. */
export function mapFaultNodes<A, B>(fault: LinkFault<A>, name: (node: A) => B): LinkFault<B> {
  switch (fault.verb) {
    case 'heal':
      return fault;
    case 'partition':
      return { ...fault, sides: fault.sides.map((side) => side.map(name)) };
    default: {
      const { from, to, ...both } = fault.links;
      return { ...fault, links: { ...both, ...(from && { from: from.map(name) }), ...(to && { to: to.map(name) }) } };
    }
  }
}

/** The action that reverts a timed node fault when it expires. */
export function undoActionOf<N>(fault: NodeFault<N>): NodeFault<N> | undefined {
  if (!('lasts' in fault) || fault.lasts === undefined) return undefined;
  const { node } = fault;
  switch (fault.verb) {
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
      return { verb: 'clock', node, fault: { fault: fault.fault.fault === 'freeze' ? 'thaw' : 'steady' } };
    case 'stall':
      return undefined;
  }
}
