/**
 * Link rules decide the outcome of each frame (one transmission of a message), after a node has sent it and before the
 * network carries it. The simulator and real links use the same rules.
 *
 * Every matching rule applies, in any order, except that only the first delay applies. A cut (a partition) takes
 * precedence over a loss, and a loss over corruption. Each copy of a duplicated frame samples its own delay. A frame
 * that matches no rule is delivered at once.
 */
import { selectsMessage } from '../../core/message-names.ts';
import type { NodeId } from '../../core/protocol.ts';
import { between, type Random } from '../../core/random.ts';
import { type Duration, milliseconds, none, sum, type TrueTime } from '../../core/time.ts';
import { type Delay, sampleDelay } from './delay.ts';

export interface Packet {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly kind: string;
}

/** The reason why a frame is dropped. A corrupted frame arrives, but the receiver rejects it. */
export type DropReason = 'lost' | 'cut' | 'corrupted';

export type LinkDecision =
  | { readonly kind: 'drop'; readonly why: DropReason }
  /** One copy arrives after each delay in `after`, but not earlier than `notBefore`, the end of a `hold`. */
  | { readonly kind: 'deliver'; readonly after: readonly Duration[]; readonly notBefore: TrueTime | undefined };

/** Selects the frames that a rule applies to. An omitted field matches all frames. */
export interface FrameFilter {
  readonly from?: readonly NodeId[];
  readonly to?: readonly NodeId[];
  /** Only messages of this kind, or with this full name (`shared/core/message-names.ts`). */
  readonly message?: string;
  /** Only the nth matching frame on each directed link, counted from 1. */
  readonly nth?: number;
}

export type LinkRule = FrameFilter &
  (
    | { readonly does: 'delay'; readonly delay: Delay }
    | { readonly does: 'lose' | 'duplicate' | 'reorder' | 'corrupt'; readonly probability: number }
    /**
     * Drops every frame during a burst. `begins` and `ends` are the probabilities that a frame starts or ends a burst
     * (Gilbert 1960).
     */
    | { readonly does: 'burst'; readonly begins: number; readonly ends: number }
    /**
     * Holds back every frame until `until`. TCP holds back later data in the same way while it waits for a lost packet
     * to be retransmitted.
     */
    | { readonly does: 'hold'; readonly until: TrueTime }
    | { readonly does: 'cut' }
  );

/**
 * The same rule, with the fields of all kinds of rule. JavaScript engines read a list fastest if all its objects have
 * the same fields.
 */
export const withAllFields = (rule: LinkRule): LinkRule => ({ ...unsetFields, ...rule }) as LinkRule;
const unsetFields: object = Object.fromEntries(
  ['does', 'from', 'to', 'message', 'nth', 'delay', 'probability', 'begins', 'ends', 'until'].map((field) => [
    field,
    undefined,
  ]),
);

/** The state of one rule on one directed link. */
export interface LinkRuleState {
  matched: number;
  delayed: number;
  inBurst: boolean;
}
export const newRuleState = (): LinkRuleState => ({ matched: 0, delayed: 0, inBurst: false });

/** The maximum extra delay of a reordered frame. */
export const maxReorderDelay = milliseconds(100);

export function applyLinkRules(
  rules: readonly LinkRule[],
  packet: Packet,
  random: Random,
  stateOf: (rule: LinkRule) => LinkRuleState = newRuleState,
): LinkDecision {
  let copies = 1;
  let extraDelay = none;
  let notBefore: TrueTime | undefined;
  let delay: Extract<LinkRule, { does: 'delay' }> | undefined;
  let isCut = false;
  let isLost = false;
  let isCorrupted = false;
  // No early return: rules that count frames or have bursts must see the frames that other rules drop.
  for (let i = 0; i < rules.length; i += 1) {
    const rule = rules[i] as LinkRule;
    if (!matches(rule, packet, stateOf)) continue;
    const isDropped: boolean = isCut || isLost;
    switch (rule.does) {
      case 'delay':
        delay ??= rule;
        break;
      case 'lose':
        if (!isDropped && random() < rule.probability) isLost = true;
        break;
      case 'corrupt':
        if (!isDropped && random() < rule.probability) isCorrupted = true;
        break;
      case 'burst':
        isLost = isInBurst(stateOf(rule), rule, random) || isLost;
        break;
      case 'duplicate':
        if (!isDropped && random() < rule.probability) copies += 1;
        break;
      case 'reorder':
        if (!isDropped && random() < rule.probability)
          extraDelay = sum(extraDelay, Math.round(between(random, 0, maxReorderDelay)) as Duration);
        break;
      case 'hold':
        if (notBefore === undefined || rule.until > notBefore) notBefore = rule.until;
        break;
      case 'cut':
        isCut = true;
    }
  }
  if (isCut || isLost) return { kind: 'drop', why: isCut ? 'cut' : 'lost' };
  if (isCorrupted) return { kind: 'drop', why: 'corrupted' };
  const frame = delay?.delay.distribution === 'trace' ? stateOf(delay).delayed++ : 0;
  const after = [delayOfCopy(delay?.delay, extraDelay, random, frame)];
  while (after.length < copies) after.push(delayOfCopy(delay?.delay, extraDelay, random, frame));
  return { kind: 'deliver', after, notBefore };
}

function isInBurst(
  state: LinkRuleState,
  { begins, ends }: Extract<LinkRule, { does: 'burst' }>,
  random: Random,
): boolean {
  state.inBurst = state.inBurst ? random() >= ends : random() < begins;
  return state.inBurst;
}

const delayOfCopy = (delay: Delay | undefined, extra: Duration, random: Random, frame: number): Duration =>
  delay === undefined ? extra : ((extra + sampleDelay(delay, random, frame)) as Duration);

const matches = (rule: LinkRule, packet: Packet, stateOf: (rule: LinkRule) => LinkRuleState): boolean =>
  (rule.from?.includes(packet.from) ?? true) &&
  (rule.to?.includes(packet.to) ?? true) &&
  (rule.message === undefined || selectsMessage(rule.message, packet.kind)) &&
  (rule.nth === undefined || ++stateOf(rule).matched === rule.nth);
