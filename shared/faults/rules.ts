/**
 * The fate of each frame, decided between driver and transport: the same rules in the simulator and on real links.
 *
 * Every rule that matches a frame applies, whatever their order, except that only the first delay does. A cut counts before a loss, and a loss
 * before corruption. Each copy of a duplicated frame draws its own delay. A frame that matches no rule is delivered at once.
 */
import type { NodeId } from '../protocol.ts';
import { between, type Random } from '../random.ts';
import { type Duration, milliseconds, none, sum, type TrueTime } from '../time.ts';
import { type Delay, draw } from './delay.ts';

export interface Packet {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly kind: string;
}

/** Why a frame does not arrive; a corrupted one arrives, and is refused. */
export type Loss = 'lost' | 'cut' | 'corrupted';

export type Verdict =
  | { readonly kind: 'drop'; readonly why: Loss }
  /** One copy after each of these delays, but none earlier than the instant until which the link holds them back. */
  | { readonly kind: 'deliver'; readonly after: readonly Duration[]; readonly notBefore: TrueTime | undefined };

/** Which frames a rule is for: all of them, where nothing is said. */
export interface Matching {
  readonly from?: readonly NodeId[];
  readonly to?: readonly NodeId[];
  /** Only messages of this kind. */
  readonly message?: string;
  /** Only the first, second ... of them on each directed link. */
  readonly nth?: number;
}

export type Rule = Matching &
  (
    | { readonly does: 'delay'; readonly delay: Delay }
    | { readonly does: 'lose' | 'duplicate' | 'reorder' | 'corrupt'; readonly probability: number }
    /** Loses everything while a burst lasts: the probability that a frame begins one, and that one ends it (Gilbert 1960). */
    | { readonly does: 'burst'; readonly begins: number; readonly ends: number }
    /** Holds everything back until then, as TCP does that waits for a lost segment. */
    | { readonly does: 'hold'; readonly until: TrueTime }
    | { readonly does: 'cut' }
  );

/** What a rule remembers of one directed link. */
export interface Memory {
  matched: number;
  delayed: number;
  inBurst: boolean;
}
export const blank = (): Memory => ({ matched: 0, delayed: 0, inBurst: false });

/** A frame that is to be overtaken takes up to so much longer. */
const heldBack = milliseconds(100);

export function judge(rules: readonly Rule[], packet: Packet, random: Random, memoryOf: (rule: Rule) => Memory = blank): Verdict {
  let copies = 1;
  let longer = none;
  let notBefore: TrueTime | undefined;
  let delay: Extract<Rule, { does: 'delay' }> | undefined;
  let isCut = false;
  let isLost = false;
  let isCorrupted = false;
  // No early return: rules that count frames or have bursts must see the frames that other rules drop.
  for (const rule of rules) {
    if (!matches(rule, packet, memoryOf)) continue;
    const happens: boolean = 'probability' in rule && !isCut && !isLost && random() < rule.probability;
    switch (rule.does) {
      case 'delay':
        delay ??= rule;
        break;
      case 'lose':
        isLost ||= happens;
        break;
      case 'corrupt':
        isCorrupted ||= happens;
        break;
      case 'burst':
        isLost = isInBurst(memoryOf(rule), rule, random) || isLost;
        break;
      case 'duplicate':
        copies += Number(happens);
        break;
      case 'reorder':
        if (happens) longer = sum(longer, Math.round(between(random, 0, heldBack)) as Duration);
        break;
      case 'hold':
        notBefore = Math.max(rule.until, notBefore ?? 0) as TrueTime;
        break;
      case 'cut':
        isCut = true;
    }
  }
  if (isCut || isLost) return { kind: 'drop', why: isCut ? 'cut' : 'lost' };
  if (isCorrupted) return { kind: 'drop', why: 'corrupted' };
  if (delay === undefined) return delivered(copies, notBefore, () => longer);
  const distribution = delay.delay;
  const frame = distribution.distribution === 'trace' ? memoryOf(delay).delayed++ : 0;
  return delivered(copies, notBefore, () => sum(longer, draw(distribution, random, frame)));
}

function isInBurst(memory: Memory, { begins, ends }: Extract<Rule, { does: 'burst' }>, random: Random): boolean {
  memory.inBurst = memory.inBurst ? random() >= ends : random() < begins;
  return memory.inBurst;
}

/** Nearly always there is one copy. */
const delivered = (copies: number, notBefore: TrueTime | undefined, delay: () => Duration): Verdict => ({
  kind: 'deliver',
  after: copies === 1 ? [delay()] : Array.from({ length: copies }, delay),
  notBefore,
});

const matches = (rule: Rule, packet: Packet, memoryOf: (rule: Rule) => Memory): boolean =>
  (rule.from?.includes(packet.from) ?? true) &&
  (rule.to?.includes(packet.to) ?? true) &&
  (rule.message === undefined || rule.message === packet.kind) &&
  (rule.nth === undefined || ++memoryOf(rule).matched === rule.nth);

/** Frames between the sides are cut, in both directions; frames within a side pass. */
export const partition = (sides: readonly (readonly NodeId[])[]): readonly Rule[] =>
  sides.flatMap((from, i) => sides.filter((_, j) => j !== i).map((to): Rule => ({ from, to, does: 'cut' })));
