/**
 * Applies the active link rules (delay, loss, partitions and so on) to each frame, which is one transmission of a
 * message. In a real cluster, each node has a `Links` object for its own links. The simulator has one `Links` object
 * for all links. The rules can change while the cluster runs.
 */
import { linkKey, type NodeId } from '../../core/protocol.ts';
import { type Random, stream } from '../../core/random.ts';
import { type Duration, later, type TrueTime } from '../../core/time.ts';
import { applyLies, type Lie } from './lies.ts';
import {
  applyLinkRules,
  type DropReason,
  type LinkRule,
  type LinkRuleState,
  newRuleState,
  type Packet,
  withAllFields,
} from './link-rules.ts';
import { type ActiveFault, addFault, endTime, overlapOf, overriderOf } from './overlap.ts';
import { directionsOf, type LinkFault, rulesOfFault } from './types.ts';

/**
 * Overrides the outcome of one frame. It runs after all random numbers for the frame were drawn, so the outcomes of
 * other frames do not change. `outcome` is the arrival time of each copy, or the reason for the drop.
 */
export type OutcomeOverride = (packet: Packet, now: TrueTime, outcome: FrameOutcome) => FrameOutcome;
export type FrameOutcome = readonly TrueTime[] | DropReason;

export class Links {
  readonly #seed: number;
  readonly #intervene: OutcomeOverride | undefined;
  readonly #streams = new Map<number, Random>();
  /** Per-link state of the rules that count frames or have bursts. */
  readonly #ruleStates = new WeakMap<LinkRule, Map<number, LinkRuleState>>();
  /** The configured rules, and the active faults, oldest first. */
  #configured: readonly LinkRule[];
  #faults: readonly ActiveLinkFault[] = [];
  /**
   * The rules of the active faults and the configured rules. This list is valid until the first fault expires, at
   * `#until`.
   */
  #rules: readonly LinkRule[];
  #until = Number.POSITIVE_INFINITY;
  #lies: readonly Lie[] = [];
  /** Connection breaks, newest first. */
  #breaks: readonly { readonly ends: readonly Pick<LinkRule, 'from' | 'to'>[]; readonly at: TrueTime }[] = [];
  /**
   * The link of the frame that is being decided. `#nextRandom` and `#ruleState` read it, so that no frame needs
   * closures of its own.
   */
  #from = 0 as NodeId;
  #to = 0 as NodeId;
  /** The stream of that link, once the frame has drawn a number. */
  #random: Random | undefined;

  /** Each directed link has its own stream of random numbers. */
  constructor(seed: number, rules: readonly LinkRule[], intervene?: OutcomeOverride) {
    this.#seed = seed;
    this.#intervene = intervene;
    this.#configured = rules.map(withAllFields);
    this.#rules = this.#configured;
  }

  get lies(): readonly Lie[] {
    return this.#lies;
  }

  /** Replaces the configured rules and reverts all active link faults. */
  setRules(rules: readonly LinkRule[]): void {
    this.#configured = rules.map(withAllFields);
    this.#setActiveFaults([]);
  }

  /** Applies a fault from `now` on. `shared/runtime/faults/overlap.ts` defines how it combines with the active ones. */
  applyFault(fault: LinkFault<NodeId>, now: TrueTime): void {
    if (fault.verb === 'heal') {
      this.#setActiveFaults([]);
      return;
    }
    if (fault.verb === 'break') {
      this.#breaks = [{ ends: directionsOf(fault.links), at: now }, ...this.#breaks].slice(0, maxBreaks);
      return;
    }
    const rules = rulesOfFault(fault, now).map(withAllFields);
    this.#setActiveFaults(addFault(this.#faults, { ...overlapOf(fault), until: endTime(fault, now), rules }));
  }

  setLies(lies: readonly Lie[]): void {
    this.#lies = lies;
  }

  applyLies<M extends object>(from: NodeId, to: NodeId, message: M): M {
    return this.#lies.length === 0 ? message : applyLies(this.#lies, from, to, message);
  }

  /** The arrival time of each copy of a frame sent at `now`, or the reason for the drop. */
  decideOutcome(packet: Packet, now: TrueTime): FrameOutcome {
    const outcome = this.#applyRules(packet, now);
    return this.#intervene?.(packet, now, outcome) ?? outcome;
  }

  #applyRules(packet: Packet, now: TrueTime): FrameOutcome {
    if (now >= this.#until) this.#removeExpiredFaults(now);
    this.#from = packet.from;
    this.#to = packet.to;
    this.#random = undefined;
    const decision = applyLinkRules(this.#rules, packet, this.#nextRandom, this.#ruleState);
    if (decision.kind === 'drop') return decision.why;
    const { after, notBefore = now } = decision;
    return after.length === 1 ? [arrivalOf(now, after[0] as Duration, notBefore)] : arrivalsOf(now, after, notBefore);
  }

  /** Whether the connection broke after `sent`. If so, the frame was lost when the connection broke. */
  hasBrokenSince({ from, to }: Pick<Packet, 'from' | 'to'>, sent: TrueTime): boolean {
    if (this.#breaks.length === 0) return false;
    for (const { ends, at } of this.#breaks) {
      if (at <= sent) break;
      for (const end of ends) if ((end.from?.includes(from) ?? true) && (end.to?.includes(to) ?? true)) return true;
    }
    return false;
  }

  #removeExpiredFaults(now: TrueTime): void {
    this.#setActiveFaults(this.#faults.filter(({ until }) => until > now));
  }

  #setActiveFaults(faults: readonly ActiveLinkFault[]): void {
    this.#faults = faults;
    this.#rules = [
      ...faults.toReversed().flatMap((active) => (overriderOf(faults, active) === undefined ? active.rules : [])),
      ...this.#configured,
    ];
    this.#until = faults.reduce((first, { until }) => Math.min(first, until), Number.POSITIVE_INFINITY);
  }

  readonly #nextRandom = (): number => {
    this.#random ??= this.#streams.get(linkKey(this.#from, this.#to)) ?? this.#addStream();
    return this.#random();
  };

  /** Streams and rule states are created on first use, because a thousand nodes have a million links. */
  #addStream(): Random {
    const random = stream(this.#seed, 'link', this.#from, this.#to);
    this.#streams.set(linkKey(this.#from, this.#to), random);
    return random;
  }

  readonly #ruleState = (rule: LinkRule): LinkRuleState => {
    const key = linkKey(this.#from, this.#to);
    const byLink = this.#ruleStates.get(rule) ?? new Map<number, LinkRuleState>();
    const state = byLink.get(key) ?? newRuleState();
    this.#ruleStates.set(rule, byLink.set(key, state));
    return state;
  };
}

/**
 * How many connection breaks are remembered. Older ones do not matter: a frame in flight arrives long before this many
 * more breaks occur.
 */
const maxBreaks = 64;

interface ActiveLinkFault extends ActiveFault {
  readonly rules: readonly LinkRule[];
}

const arrivalOf = (now: TrueTime, delay: Duration, notBefore: TrueTime): TrueTime =>
  Math.max(later(now, delay), notBefore) as TrueTime;
const arrivalsOf = (now: TrueTime, delays: readonly Duration[], notBefore: TrueTime): readonly TrueTime[] =>
  delays.map((delay) => arrivalOf(now, delay, notBefore));
