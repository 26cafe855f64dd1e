/**
 * Explains why two clocks differ. A hint says what the run shows. It names one cause if the run points to it, and else
 * the usual ones.
 */
import { milliseconds, seconds } from '../../../core/time.ts';
import type { Wording } from '../../../runtime/program/wording.ts';
import { formatLength, nameOf } from '../text.ts';
import { type CausalStep, causalStepsOf, originOf, senderOf, traceBack } from './causality.ts';
import { type Observed, sendsOf } from './check.ts';
import type { QuietPeriod } from './periods.ts';
import { joinHints, quoteType } from './step-wording.ts';
import { explainRunningTimer } from './timers.ts';

interface Gap {
  readonly ahead: number;
  readonly behind: number;
  readonly size: number;
  /** The clocks had the time between `from` and `at` to converge. */
  readonly from: number;
  readonly at: number;
  readonly period: QuietPeriod;
  /** Whether the clocks must meet at their average, so that the leader's moves too. */
  readonly isAveraged: boolean;
}

interface Evidence extends Gap {
  readonly observed: Observed;
  /** The steps until `at`. */
  readonly steps: readonly CausalStep[];
  /** Those since `from`. */
  readonly recent: readonly CausalStep[];
  readonly leader: number | undefined;
}

/** A correct reading of a clock may be wrong by this much. */
const readingError = milliseconds(5);

const adjusts = ({ actions }: CausalStep): boolean => actions.some(({ type }) => type === 'adjust');
const amountOf = ({ actions }: CausalStep): number =>
  actions.reduce((total, action) => total + (action.type === 'adjust' ? action.by : 0), 0);
const becomesLeader = ({ node, input }: CausalStep): boolean => input.type === 'leader' && input.id === node;

export function explainGap(observed: Observed, gap: Gap): Wording {
  const steps = causalStepsOf(observed).filter(({ at }) => at <= gap.at);
  const recent = steps.filter(({ at }) => at >= gap.from);
  const named = steps.findLast(({ input }) => input.type === 'leader')?.input;
  const leader = (named?.type === 'leader' && named.id) || undefined;
  const evidence = { ...gap, observed, steps, recent, leader };
  if (!recent.some((step) => adjusts(step) && [gap.ahead, gap.behind].includes(step.node)))
    return explainNoAdjustment(evidence);
  return (
    explainOldLeader(evidence) ??
    explainUnmovedClock(evidence) ??
    explainSmallAdjustments(evidence) ??
    explainOldReading(evidence) ??
    explainAmounts(evidence)
  );
}

/** A message that was sent long ago and has not arrived was lost, or its receiver was down. */
function hasLostMessage({ steps, at }: Evidence): boolean {
  const arrived = new Set(steps.flatMap(({ input, received }) => (input.type === 'message' ? [received] : [])));
  return steps.some((step) => step.at < at - seconds(1) && step.sent?.some((id) => !arrived.has(id)));
}

/** The first message after which its receiver has sent nothing to its sender. */
function findUnanswered(steps: readonly CausalStep[], sender?: number): CausalStep | undefined {
  const lastSends = new Map(sendsOf(steps).map(({ from, to, at }) => [`${from} ${to}`, at]));
  return steps.find((step) => {
    const from = senderOf(step);
    return from !== undefined && from === (sender ?? from) && (lastSends.get(`${step.node} ${from}`) ?? -1) < step.at;
  });
}

const describeUnanswered =
  (step: CausalStep): Wording =>
  (quote) =>
    `${nameOf(step.node)} received ${quoteType(step, quote)} from ${nameOf(senderOf(step) ?? 0)}, and has sent it nothing since. If that message needs an answer, check its handler.`;

function explainNoAdjustment(evidence: Evidence): Wording {
  const { observed, steps, recent, from, at, period } = evidence;
  const hasAdjusted = steps.some(adjusts);
  const fact = hasAdjusted
    ? `Neither node has adjusted its clock in the last ${formatLength(at - from)}.`
    : 'No node has adjusted its clock.';
  const sends = sendsOf(recent);
  const answer = recent.findLast(
    (step) => senderOf(step) !== undefined && step.trigger && senderOf(originOf(step.trigger)) === step.node,
  );
  const toCrashed = sends.findLast(({ to }) => !period.running.has(to));
  if (
    answer !== undefined &&
    toCrashed?.from === answer.node &&
    !recent.some((step) => senderOf(step) === toCrashed.to)
  )
    return `${fact} ${nameOf(answer.node)} gets answers, but none from ${nameOf(toCrashed.to)}, which is down. If a round waits for all nodes, it never ends. It must go on with the answers that have arrived.`;
  const nodes = [...period.running.keys()];
  const timer = explainRunningTimer(observed, { at, since: period.from, nodes }, 'the next synchronisation');
  if (timer !== undefined) return timer;
  const last = recent.findLast((step) => senderOf(step) !== undefined);
  if (answer !== undefined && last !== undefined)
    return (quote) =>
      `${fact} But ${nameOf(answer.node)} gets answers. The last message that arrived was ${quoteType(last, quote)} from ${nameOf(senderOf(last) ?? 0)} to ${nameOf(last.node)}. Usual causes: a node waits for more answers, it ignores a message, or the call of adjust is missing or skipped.`;
  if (toCrashed !== undefined && toCrashed === sends.at(-1))
    return `${fact} ${nameOf(toCrashed.from)} sent to ${nameOf(toCrashed.to)}, which is down. Usual causes: it waits for that answer, or it still uses the old leader.`;
  const unanswered = findUnanswered(recent);
  if (unanswered !== undefined)
    return joinHints(fact, describeUnanswered(unanswered), 'If it brings a time or a correction, call adjust.');
  if (sendsOf(steps).length === 0 && !hasAdjusted && !recent.some(({ input }) => input.type === 'timer'))
    return `${fact} Send a message to read another clock, and call adjust with the difference.`;
  if (sends.length > 0) return `${fact} Find the step in which a node should have called adjust.`;
  const silence = `In ${hasAdjusted ? 'that time' : `the last ${formatLength(at - from)}`}, no node has sent a message to another`;
  if (recent.some(({ input }) => input.type === 'timer'))
    return `${fact} ${silence}, although a timer expired. Usual causes: ${hasLostMessage(evidence) ? 'the node waits for a reply that was lost' : 'a condition skips the request'}, it does not know the leader, or the timer is not set again.`;
  return `${fact} ${silence}, and no timer has expired. A timer must start the next synchronisation, also if a reply does not come or the leader changes.`;
}

function explainOldLeader({ steps, recent, leader, isAveraged }: Evidence): Wording | undefined {
  if (!isAveraged || leader === undefined) return undefined;
  const replaced = steps.findLast(becomesLeader)?.at ?? 0;
  const late = recent.filter(adjusts).flatMap((step) => {
    const start = traceBack(step, ({ input }) => input.type === 'message');
    // A round that was open at the change may still end.
    return start.node !== step.node && start.node !== leader && start.at > replaced + milliseconds(2_000)
      ? [start.node]
      : [];
  });
  const old = steps.find((step) => becomesLeader(step) && late.includes(step.node));
  return (
    old &&
    `${nameOf(old.node)} still sends corrections, although ${nameOf(leader)} has replaced it as the leader. A node must stop its rounds when another node leads.`
  );
}

function explainUnmovedClock(evidence: Evidence): Wording | undefined {
  const { steps, recent, leader, ahead, behind, isAveraged, from, at } = evidence;
  if (isAveraged && leader !== undefined && !steps.some((step) => step.node === leader && adjusts(step)))
    return `The leader ${nameOf(leader)} has never adjusted its own clock. It must move to the average too.`;
  const unmoved = [ahead, behind].find(
    (node) => node !== leader && !recent.some((step) => step.node === node && adjusts(step)),
  );
  if (unmoved === undefined) return undefined;
  const fact = `${nameOf(unmoved)} has not adjusted its clock in the last ${formatLength(at - from)}.`;
  const last = recent.findLast((step) => step.node === unmoved && senderOf(step) !== undefined);
  if (last === undefined) {
    const unanswered = findUnanswered(recent, unmoved);
    const causes = `Usual causes: it is left out of the synchronisation, or it ${hasLostMessage(evidence) ? 'waits for a message that was lost' : 'does not ask the leader'}.`;
    return joinHints(
      fact,
      'It has received no message in that time.',
      unanswered ? describeUnanswered(unanswered) : causes,
    );
  }
  return (quote) =>
    `${fact} The last message that it received was ${quoteType(last, quote)} from ${nameOf(senderOf(last) ?? 0)}. Usual causes: it gets no time or correction, or its call of adjust is missing or skipped.`;
}

/** Fewer adjustments may fall short by chance. */
const minAdjustments = 3;
/** An adjustment that covers more than this share of the distance may fall short by chance. */
const maxShare = 0.75;

function explainSmallAdjustments({ steps, leader, ahead, behind, isAveraged }: Evidence): Wording | undefined {
  const offsets = new Map<number | undefined, number>();
  const adjustments = steps.flatMap((step) => {
    const offset = step.input.clock - step.at;
    offsets.set(step.node, offset);
    if (!adjusts(step)) return [];
    const target = isAveraged ? [...offsets.values()].reduce((a, b) => a + b) / offsets.size : offsets.get(leader);
    return [{ node: step.node, by: amountOf(step), distance: (target ?? Number.NaN) - offset }];
  });
  const last = [ahead, behind]
    .map((node) => adjustments.filter((each) => each.node === node))
    .find(
      (own) =>
        own.length >= minAdjustments && own.every(({ by, distance }) => by / distance > 0 && by / distance < maxShare),
    )
    ?.at(-1);
  if (last === undefined) return undefined;
  const example = ` The last was ${formatLength(Math.abs(last.by))}, when the clock was ${formatLength(Math.round(Math.abs(last.distance)))} from ${isAveraged ? 'the average' : 'the leader’s'}.`;
  return (quote) =>
    `Every adjustment of ${nameOf(last.node)} has the right sign, but is too small.${quote(example, '')}`;
}

/** A leader that averages times leaves each clock ahead by the age of its reading. */
function explainOldReading({ steps, leader, ahead, behind, size }: Evidence): Wording | undefined {
  function ageOf(node: number): number {
    if (node === leader) return 0;
    const correction = steps.findLast((step) => step.node === node && adjusts(step))?.trigger;
    if (correction === undefined || correction.node !== leader) return Number.NaN;
    const reading = steps.findLast(
      (step) => step.index <= correction.index && step.node === leader && senderOf(step) === node,
    );
    return correction.at - (reading?.at ?? Number.NaN);
  }
  const age = ageOf(ahead) - ageOf(behind);
  if (!(Math.abs(size - age) <= readingError)) return undefined;
  return (quote) =>
    `When the leader sent the corrections, its reading of ${nameOf(ahead)} was ${quote(`${formatLength(age)} older`, 'older')} than ${behind === leader ? 'its own time' : `that of ${nameOf(behind)}`}. The clocks differ by about as much. Times from different moments cannot be averaged: when an answer arrives, keep its offset from the leader’s clock.`;
}

function explainAmounts({ observed, steps, size }: Evidence): Wording {
  const { delay, nodes } = observed.run.scenario;
  if (delay.distribution === 'uniform' && size >= delay.least / 2 && size <= 2 * delay.most)
    return 'The difference is about the delay of a message. A clock reading is half a round trip old when it arrives. Usual causes: this half is left out, subtracted, or added twice.';
  for (const { id, offset } of nodes) {
    const first = steps.find((step) => step.node === id && adjusts(step));
    const by = first === undefined ? 0 : amountOf(first);
    if (Math.abs(by) > readingError && nodes.every((other) => other.id === id || (offset - other.offset) * by > 0))
      return `The clock of ${nameOf(id)} started ${by > 0 ? 'ahead of' : 'behind'} all others, and its first adjustment moved it further away. Usual causes: the sign is wrong (a positive amount moves a clock forwards), the amount is meant for another node, or it is a time and not a difference.`;
  }
  return 'The clocks still differ after an adjustment. Usual causes: the amount is not the target time minus this node’s clock, it uses an old reading, or it is applied twice.';
}
