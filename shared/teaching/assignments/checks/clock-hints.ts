/** Says what the steps show about two clocks that differ. */
import { milliseconds } from '../../../core/time.ts';
import { formatLength, nameOf } from '../text.ts';
import { type CausalStep, causalStepsOf, originOf, senderOf, traceBack } from './causality.ts';
import { type Hint, type Observed, sendsOf } from './check.ts';
import type { QuietPeriod } from './periods.ts';
import { describeLastArrival, joinHints, quoteType } from './step-wording.ts';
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

interface Situation extends Gap {
  readonly observed: Observed;
  /** The steps until `at`. */
  readonly steps: readonly CausalStep[];
  /** Those since `from`. */
  readonly recent: readonly CausalStep[];
  readonly leader: number | undefined;
}

/** A correct reading of a clock may be wrong by this much. */
const readingError = milliseconds(5);

export const adjusts = ({ actions }: Pick<CausalStep, 'actions'>): boolean =>
  actions.some(({ type }) => type === 'adjust');
const amountOf = ({ actions }: CausalStep): number =>
  actions.reduce((total, action) => total + (action.type === 'adjust' ? action.by : 0), 0);
const becomesLeader = ({ node, input }: CausalStep): boolean => input.type === 'leader' && input.id === node;

export function explainGap(observed: Observed, gap: Gap): Hint {
  const steps = causalStepsOf(observed).filter(({ at }) => at <= gap.at);
  const recent = steps.filter(({ at }) => at >= gap.from);
  const named = steps.findLast(({ input }) => input.type === 'leader')?.input;
  const leader = (named?.type === 'leader' && named.id) || undefined;
  const situation = { ...gap, observed, steps, recent, leader };
  if (!recent.some((step) => adjusts(step) && [gap.ahead, gap.behind].includes(step.node)))
    return explainNoAdjustment(situation);
  return (
    explainOldLeader(situation) ??
    explainUnmovedClock(situation) ??
    explainSmallAdjustments(situation) ??
    explainOldReading(situation) ??
    explainAmounts(situation)
  );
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
  (step: CausalStep): Hint =>
  (quote, cite) =>
    `${nameOf(step.node)} received ${quoteType(step, quote)} from ${nameOf(senderOf(step) ?? 0)}${cite(step)}, and has sent it nothing since.`;

function explainNoAdjustment(situation: Situation): Hint {
  const { observed, steps, from, at, period } = situation;
  return joinHints(
    steps.some(adjusts)
      ? `Neither node has adjusted its clock in the last ${formatLength(at - from)}.`
      : 'No node has called adjust.',
    describeMessages(situation),
    explainRunningTimer(observed, { at, since: period.from, nodes: [...period.running.keys()] }),
  );
}

function describeMessages({ recent, from, at, period }: Situation): Hint | undefined {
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
    return (_, cite) =>
      `${nameOf(answer.node)} gets answers${cite(answer)}, but none from ${nameOf(toCrashed.to)}, which is down.`;
  if (answer !== undefined) return joinHints(`${nameOf(answer.node)} gets answers.`, describeLastArrival(recent));
  if (toCrashed !== undefined && toCrashed === sends.at(-1))
    return (_, cite) =>
      `${nameOf(toCrashed.from)} sent to ${nameOf(toCrashed.to)}${cite(toCrashed.step)}, which is down.`;
  const unanswered = findUnanswered(recent);
  if (unanswered !== undefined) return describeUnanswered(unanswered);
  if (sends.length > 0) return undefined;
  const timer = recent.findLast(({ input }) => input.type === 'timer');
  return (_, cite) =>
    `In the last ${formatLength(at - from)}, no node has sent a message to another, ${timer === undefined ? 'and no timer has expired' : `although a timer expired${cite(timer)}`}.`;
}

function explainOldLeader({ steps, recent, leader, isAveraged }: Situation): Hint | undefined {
  if (!isAveraged || leader === undefined) return undefined;
  const replaced = steps.findLast(becomesLeader)?.at ?? 0;
  const late = recent.filter(adjusts).flatMap((step) => {
    const start = traceBack(step, ({ input }) => input.type === 'message');
    // A round that was open at the change may still end.
    return start.node !== step.node && start.node !== leader && start.at > replaced + milliseconds(2_000)
      ? [start]
      : [];
  });
  const old = late.findLast(({ node }) => steps.some((step) => step.node === node && becomesLeader(step)));
  if (old === undefined) return undefined;
  return (_, cite) =>
    `${nameOf(old.node)} still sends corrections${cite(old)}, although ${nameOf(leader)} has replaced it as the leader. A node must stop its rounds when another node leads.`;
}

function explainUnmovedClock(situation: Situation): Hint | undefined {
  const { steps, recent, leader, ahead, behind, isAveraged, from, at } = situation;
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
    return joinHints(fact, 'It has received no message in that time.', unanswered && describeUnanswered(unanswered));
  }
  return (quote, cite) =>
    `${fact} The last message that it received was ${quoteType(last, quote)} from ${nameOf(senderOf(last) ?? 0)}${cite(last)}.`;
}

/** Fewer adjustments may fall short by chance. */
const minAdjustments = 3;
/** An adjustment that covers more than this share of the distance may fall short by chance. */
const maxShare = 0.75;

function explainSmallAdjustments({ steps, leader, ahead, behind, isAveraged }: Situation): Hint | undefined {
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
function explainOldReading({ steps, leader, ahead, behind, size }: Situation): Hint | undefined {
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
    `When the leader sent the corrections, its reading of ${nameOf(ahead)} was ${quote(`${formatLength(age)} older`, 'older')} than ${behind === leader ? 'its own time' : `that of ${nameOf(behind)}`}. The clocks differ by about as much.`;
}

function explainAmounts({ observed, steps, size }: Situation): Hint {
  const { delay, nodes } = observed.run.scenario;
  if (delay.distribution === 'uniform' && size >= delay.least / 2 && size <= 2 * delay.most)
    return 'The difference is about the delay of a message. Any time in a message is that old when it arrives.';
  for (const { id, offset } of nodes) {
    const first = steps.find((step) => step.node === id && adjusts(step));
    if (first === undefined) continue;
    const by = amountOf(first);
    if (Math.abs(by) > readingError && nodes.every((other) => other.id === id || (offset - other.offset) * by > 0))
      return (_, cite) =>
        `The clock of ${nameOf(id)} started ${by > 0 ? 'ahead of' : 'behind'} all others, and its first adjustment${cite(first)} moved it further away. A positive amount moves a clock forwards.`;
  }
  return 'The clocks still differ after an adjustment. The amount of an adjustment must be the target time minus the node’s own clock.';
}
