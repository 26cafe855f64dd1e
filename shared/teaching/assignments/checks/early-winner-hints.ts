/** Explains on what a node based its victory, although a stronger node was running. */
import { describeDuration } from '../../../core/text/duration.ts';
import { milliseconds } from '../../../core/time.ts';
import { maxDelayOf } from '../../../runtime/faults/delay.ts';
import { advise, joinHints } from '../hint.ts';
import { cite, phrase } from '../phrase.ts';
import { nameOf } from '../text.ts';
import { type CausalStep, causalStepsOf, originOf, senderOf, traceBack } from './causality.ts';
import { type Hint, type Observed, type Send, sendsOf } from './check.ts';
import { describeOccasion, quoteType } from './step-wording.ts';
import { rankWordsOf } from './winner.ts';

interface EarlyVictory {
  /** The step in which the node began to follow itself. */
  readonly victory: CausalStep;
  /** The running nodes that outrank it. */
  readonly rivals: readonly number[];
  /** The start of the quiet period. */
  readonly since: number;
}

const describeVictory =
  (victory: CausalStep): Hint =>
  (quote) =>
    phrase`${nameOf(victory.node)} won${cite(victory)} ${describeOccasion(victory, quote)}.`;

/** The tasks of the built-in assignments promise 30 ms, whatever delays a seed draws. */
function longestRoundTripOf({ run: { scenario } }: Observed): number {
  const delays = (scenario.links ?? []).flatMap((link) => (link.verb === 'delay' ? [link.delay] : []));
  return 2 * Math.max(milliseconds(15), ...[scenario.delay, ...delays].map(maxDelayOf));
}

/** A message decided, so what counts is the way that it has come, and what it holds. */
function explainDecidingMessage({ victory, rivals }: EarlyVictory): Hint {
  const rival = traceBack(victory, ({ node, input }) => 'message' in input && !rivals.includes(node));
  const way: Hint = () =>
    phrase`${nameOf(rival.node)} had sent or passed on a message${cite(rival)} that led to this step.`;
  if (!rivals.includes(rival.node)) return describeVictory(victory);
  return joinHints(
    describeVictory(victory),
    way,
    advise(`Check what each node puts into the message, and how ${nameOf(victory.node)} chooses the winner.`),
  );
}

/** A timer decided, so what counts is what happened while the node waited. */
function explainWait(observed: Observed, { victory, rivals, since }: EarlyVictory): Hint {
  const name = nameOf(victory.node);
  const start = originOf(victory);
  const during = causalStepsOf(observed).slice(start.index, victory.index);
  // A timer that repeats from the node's start leads back over earlier elections.
  const recent = during.filter(({ at }) => at >= Math.min(since, victory.trigger?.at ?? since));
  const receipts = recent.filter((step) => step.node === victory.node && rivals.includes(senderOf(step) ?? 0));
  const explainReceipt = (receipt: CausalStep): Hint =>
    joinHints(
      (quote) =>
        phrase`${name} had received ${quoteType(receipt, quote)} from ${nameOf(senderOf(receipt) ?? 0)}${cite(receipt)}, but it still won${cite(victory)} ${describeOccasion(victory, quote)}.`,
      advise(`Check what ${name} does with that message, and what it does when the timer expires.`),
    );
  const answer = receipts.find(({ trigger }) => trigger !== undefined && senderOf(originOf(trigger)) === victory.node);
  if (answer !== undefined) return explainReceipt(answer);
  const questionsIn = (steps: readonly CausalStep[]): readonly Send[] =>
    steps
      .filter(({ node }) => node === victory.node)
      .flatMap((step) => sendsOf([step]).filter(({ to }) => rivals.includes(to) && to !== senderOf(step)));
  const occasion = describeVictory(victory);
  const question = questionsIn(recent)[0] ?? questionsIn(during).at(-1);
  if (question === undefined && !rivals.includes(senderOf(start) ?? 0))
    return joinHints(
      occasion,
      `While it waited, it asked no running node with a ${rankWordsOf(observed).stronger} id.`,
    );
  if (receipts[0] !== undefined) return explainReceipt(receipts[0]);
  if (question === undefined) return occasion;
  const waited = victory.at - question.at;
  const roundTrip = longestRoundTripOf(observed);
  if (waited <= roundTrip)
    return (quote) =>
      phrase`${name} waited ${quote(`only ${describeDuration(waited)}`, 'too short a time')} for an answer from ${nameOf(question.to)}${cite(question.step)}. A message and its answer take up to ${describeDuration(roundTrip)} together.`;
  const afterQuestion = during.filter(({ at }) => at >= question.at);
  const sends = sendsOf(afterQuestion);
  const unanswered = afterQuestion.find(
    (step) =>
      rivals.includes(step.node) &&
      senderOf(step) === victory.node &&
      !sends.some(({ from, to }) => from === step.node && to === victory.node),
  );
  if (unanswered === undefined) return occasion;
  return joinHints(
    (quote) =>
      phrase`${nameOf(unanswered.node)} received ${quoteType(unanswered, quote)} from ${name}${cite(unanswered)}, but sent it nothing before ${name} won${cite(victory)}.`,
    advise(`Check whether ${nameOf(unanswered.node)} answers that message, and to whom.`),
  );
}

export function explainEarlyVictory(observed: Observed, early: EarlyVictory): Hint {
  // A node may announce its victory to all nodes, and follow itself only when its own copy arrives.
  const victory = traceBack(early.victory, (step) => step.input.type === 'message' && senderOf(step) === undefined);
  const facts =
    victory.input.type === 'timer'
      ? explainWait(observed, { ...early, victory })
      : explainDecidingMessage({ ...early, victory });
  const rule = `A node may win only when it knows that no ${rankWordsOf(observed).stronger} node is running.`;
  return joinHints(rule, facts);
}
