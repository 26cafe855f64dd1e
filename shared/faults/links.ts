/**
 * The links between nodes, as one end sees them or as a simulator sees them all: what becomes of each frame, by the rules in
 * force. They can be changed while the cluster runs.
 */
import type { NodeId } from '../protocol.ts';
import { type Random, stream } from '../random.ts';
import { type Duration, later, type TrueTime } from '../time.ts';
import { directions, type LinkDeed, rulesOfDeed } from './deeds.ts';
import { applyLies, type Lie } from './lies.ts';
import { type ActiveFault, addFault, endTime, overlapOf, overriderOf } from './overlap.ts';
import { blank, judge, type Loss, type Memory, type Packet, type Rule } from './rules.ts';

/**
 * Changes what becomes of a single frame, after all chance was drawn for it: no other frame fares differently for that.
 * `fate` is when each copy arrives, or why none does.
 */
export type Intervene = (packet: Packet, now: TrueTime, fate: Fate) => Fate;
export type Fate = readonly TrueTime[] | Loss;

export class Links {
  readonly #seed: number;
  readonly #intervene: Intervene | undefined;
  readonly #streams = new Map<number, Random>();
  /** What rules that count, or have bursts, remember of each link. */
  readonly #memories = new WeakMap<Rule, Map<number, Memory>>();
  /** The configured rules, and the active faults, oldest first. */
  #configured: readonly Rule[];
  #spells: readonly Spell[] = [];
  /** All of these together, until the first spell is over. */
  #rules: readonly Rule[];
  #until = Number.POSITIVE_INFINITY;
  #lies: readonly Lie[] = [];
  /** Connections that broke, the newest first. */
  #breaks: readonly { readonly ends: readonly Pick<Rule, 'from' | 'to'>[]; readonly at: TrueTime }[] = [];

  /** Chance is drawn from a stream of its own for each directed link. */
  constructor(seed: number, rules: readonly Rule[], intervene?: Intervene) {
    this.#seed = seed;
    this.#intervene = intervene;
    this.#configured = rules;
    this.#rules = rules;
  }

  get lies(): readonly Lie[] {
    return this.#lies;
  }

  /** From now on these rules judge the frames, and nothing else that was done. */
  shape(rules: readonly Rule[]): void {
    this.#configured = rules;
    this.#inForce([]);
  }

  /** Applies a fault from `now` on. `overlap.ts` defines how it combines with the active ones. */
  suffer(deed: LinkDeed<NodeId>, now: TrueTime): void {
    if (deed.verb === 'heal') {
      this.#inForce([]);
      return;
    }
    if (deed.verb === 'break') {
      this.#breaks = [{ ends: directions(deed.links), at: now }, ...this.#breaks].slice(0, mostBreaks);
      return;
    }
    this.#inForce(addFault(this.#spells, { ...overlapOf(deed), until: endTime(deed, now), rules: rulesOfDeed(deed, now) }));
  }

  /** From now on these lies are told. */
  deceive(lies: readonly Lie[]): void {
    this.#lies = lies;
  }

  /** The message as `from` tells it to `to`. */
  applyLies<M extends object>(from: NodeId, to: NodeId, message: M): M {
    return this.#lies.length === 0 ? message : applyLies(this.#lies, from, to, message);
  }

  /** When each copy of a frame that is sent at `now` arrives, or why none does. */
  fate(packet: Packet, now: TrueTime): Fate {
    const fate = this.#judged(packet, now);
    return this.#intervene?.(packet, now, fate) ?? fate;
  }

  #judged(packet: Packet, now: TrueTime): Fate {
    if (now >= this.#until) this.#inForce(this.#spells.filter(({ until }) => until > now));
    const verdict = judge(
      this.#rules,
      packet,
      () => this.#chance(packet),
      (rule) => this.#memory(packet, rule),
    );
    if (verdict.kind === 'drop') return verdict.why;
    const { after, notBefore = now } = verdict;
    const arrival = (delay: Duration): TrueTime => Math.max(later(now, delay), notBefore) as TrueTime;
    return after.length === 1 ? [arrival(after[0] as Duration)] : after.map(arrival);
  }

  /** Whether the connection has broken since a frame was sent over it, which is lost with it. */
  lostTail({ from, to }: Pick<Packet, 'from' | 'to'>, sent: TrueTime): boolean {
    return this.#breaks.some(({ ends, at }) => at > sent && ends.some((end) => (end.from?.includes(from) ?? true) && (end.to?.includes(to) ?? true)));
  }

  #inForce(spells: readonly Spell[]): void {
    this.#spells = spells;
    this.#rules = [...spells.toReversed().flatMap((spell) => (overriderOf(spells, spell) === undefined ? spell.rules : [])), ...this.#configured];
    this.#until = spells.reduce((first, { until }) => Math.min(first, until), Number.POSITIVE_INFINITY);
  }

  /** A link gets its stream with its first draw, and a memory when a rule asks for one: a thousand nodes have a million links. */
  #chance({ from, to }: Packet): number {
    const known = this.#streams.get(numberOf(from, to));
    const random = known ?? stream(this.#seed, 'link', from, to);
    if (known === undefined) this.#streams.set(numberOf(from, to), random);
    return random();
  }

  #memory({ from, to }: Packet, rule: Rule): Memory {
    const byLink = this.#memories.get(rule) ?? new Map<number, Memory>();
    const memory = byLink.get(numberOf(from, to)) ?? blank();
    this.#memories.set(rule, byLink.set(numberOf(from, to), memory));
    return memory;
  }
}

/** So many broken connections are remembered: what is on its way arrives long before there are more. */
const mostBreaks = 64;

interface Spell extends ActiveFault {
  readonly rules: readonly Rule[];
}

/** One number for a directed link: ids are below 10,000. */
const numberOf = (from: NodeId, to: NodeId): number => from * 65_536 + to;
