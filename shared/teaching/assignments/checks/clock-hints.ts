/** Says what the steps show about two clocks that differ, and what usually causes it. */
import { describeDuration } from '../../../core/text/duration.ts';
import { milliseconds, seconds } from '../../../core/time.ts';
import { advise, joinHints, listUsualCauses } from '../hint.ts';
import { cite, phrase } from '../phrase.ts';
import { nameOf } from '../text.ts';
import {
  adjusts,
  amountOf,
  explainGrowingError,
  explainHugeAdjustment,
  explainSwappedCorrections,
  readingError,
} from './adjustment-hints.ts';
import { type CausalStep, causalStepsOf, originOf, senderOf, traceBack } from './causality.ts';
import { type Hint, type Observed, type Send, sendsOf } from './check.ts';
import type { QuietPeriod } from './periods.ts';
import { describeLastArrival, quoteType } from './step-wording.ts';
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

const becomesLeader = ({ node, input }: CausalStep): boolean => input.type === 'leader' && input.id === node;

export function explainGap(observed: Observed, gap: Gap): Hint {
  const steps = causalStepsOf(observed).filter(({ at }) => at <= gap.at);
  const recent = steps.filter(({ at }) => at >= gap.from);
  const named = steps.findLast(({ input }) => input.type === 'leader')?.input;
  const leader = (named?.type === 'leader' && named.id) || undefined;
  const situation = { ...gap, observed, steps, recent, leader };
  if (!recent.some((step) => adjusts(step) && [gap.ahead, gap.behind].includes(step.node)))
    return explainLeftOut(situation) ?? explainNoAdjustment(situation);
  return (
    explainOldLeader(situation) ??
    explainUnmovedClock(situation) ??
    explainSmallAdjustments(situation) ??
    explainOldReading(situation) ??
    (gap.isAveraged ? explainSwappedCorrections(steps) : undefined) ??
    explainDelay(situation) ??
    explainHugeAdjustment(steps) ??
    explainWrongDirection(situation) ??
    (gap.isAveraged ? undefined : explainGrowingError(steps, gap.ahead === leader ? gap.behind : gap.ahead, leader)) ??
    explainAmounts(situation)
  );
}

/** A message that was sent long ago and has not arrived was lost, or its receiver was down. */
function hasLostMessage({ steps, at }: Situation): boolean {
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

const describeUnanswered = (step: CausalStep): Hint =>
  joinHints(
    (quote) =>
      phrase`${nameOf(step.node)} received ${quoteType(step, quote)} from ${nameOf(senderOf(step) ?? 0)}${cite(step)}, and has sent it nothing since.`,
    advise('If that message needs an answer, check its handler.'),
  );

const describeSendToCrashed =
  ({ from, to, step }: Send): Hint =>
  () =>
    phrase`${nameOf(from)} sent to ${nameOf(to)}${cite(step)}, which is down.`;

/** If other clocks are adjusted, the messages between those nodes do not explain why these two differ. */
function explainLeftOut(situation: Situation): Hint | undefined {
  const { recent, ahead, behind, leader } = situation;
  const followers = [ahead, behind].filter((node) => node !== leader);
  const getsMessages = recent.some((step) => followers.includes(step.node) && senderOf(step) !== undefined);
  return recent.some(adjusts) && !getsMessages ? explainUnmovedClock(situation) : undefined;
}

function explainNoAdjustment(situation: Situation): Hint {
  const { observed, steps, from, at, period } = situation;
  const timer = explainRunningTimer(observed, { at, since: period.from, nodes: [...period.running.keys()] });
  return joinHints(
    steps.some(adjusts)
      ? `Neither node has adjusted its clock in the last ${describeDuration(at - from)}.`
      : 'No node has called adjust.',
    timer && advise('If the next synchronisation waits for this timer, choose a shorter time.'),
    explainMessages(situation) ?? explainSilence(situation, timer !== undefined),
    timer,
  );
}

/** Undefined if no node has sent a message lately. */
function explainMessages({ recent, period }: Situation): Hint | undefined {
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
    return joinHints(
      () =>
        phrase`${nameOf(answer.node)} gets answers${cite(answer)}, but none from ${nameOf(toCrashed.to)}, which is down.`,
      advise('If a round waits for all nodes, it never ends. It must go on with the answers that have arrived.'),
    );
  if (answer !== undefined)
    return joinHints(
      `${nameOf(answer.node)} gets answers.`,
      describeLastArrival(recent),
      listUsualCauses(
        'a node waits for more answers',
        'it ignores a message',
        'the call of adjust is missing or skipped',
      ),
    );
  if (toCrashed !== undefined && toCrashed === sends.at(-1))
    return joinHints(
      describeSendToCrashed(toCrashed),
      listUsualCauses('it waits for that answer', 'it still uses the old leader'),
    );
  const unanswered = findUnanswered(recent);
  if (unanswered !== undefined)
    return joinHints(describeUnanswered(unanswered), advise('If it brings a time or a correction, call adjust.'));
  return sends.length > 0 ? advise('Find the step in which a node should have called adjust.') : undefined;
}

function explainSilence(situation: Situation, isTimerRunning: boolean): Hint {
  const { steps, recent, from, at } = situation;
  const silence = `In the last ${describeDuration(at - from)}, no node has sent a message to another`;
  const timer = recent.findLast(({ input }) => input.type === 'timer');
  if (timer !== undefined)
    return joinHints(
      () => phrase`${silence}, although a timer expired${cite(timer)}.`,
      listUsualCauses(
        hasLostMessage(situation) ? 'the node waits for a reply that was lost' : 'a condition skips the request',
        'it does not know the leader',
        'the timer is not set again',
      ),
    );
  const advice =
    sendsOf(steps).length === 0
      ? 'Send a message to read another clock, and call adjust with the difference.'
      : 'A timer must start the next synchronisation, also if a reply does not come or the leader changes.';
  return joinHints(`${silence}, and no timer has expired.`, isTimerRunning ? undefined : advise(advice));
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
  return () =>
    phrase`${nameOf(old.node)} still sends corrections${cite(old)}, although ${nameOf(leader)} has replaced it as the leader. A node must stop its rounds when another node leads.`;
}

function explainUnmovedClock(situation: Situation): Hint | undefined {
  const { steps, recent, leader, ahead, behind, isAveraged, from, at } = situation;
  if (isAveraged && leader !== undefined && !steps.some((step) => step.node === leader && adjusts(step)))
    return `The leader ${nameOf(leader)} has never adjusted its own clock. It must move to the average too.`;
  const unmoved = [ahead, behind].find(
    (node) => node !== leader && !recent.some((step) => step.node === node && adjusts(step)),
  );
  if (unmoved === undefined) return undefined;
  const fact = `${nameOf(unmoved)} has not adjusted its clock in the last ${describeDuration(at - from)}.`;
  const last = recent.findLast((step) => step.node === unmoved && senderOf(step) !== undefined);
  if (last === undefined) {
    const unanswered = findUnanswered(recent, unmoved);
    const causes = listUsualCauses(
      'it is left out of the synchronisation',
      'it does not ask the leader',
      ...(hasLostMessage(situation) ? ['it waits for a message that was lost'] : []),
    );
    return joinHints(
      fact,
      'It has received no message in that time.',
      unanswered ? describeUnanswered(unanswered) : causes,
    );
  }
  return joinHints(
    (quote) =>
      phrase`${fact} The last message that it received was ${quoteType(last, quote)} from ${nameOf(senderOf(last) ?? 0)}${cite(last)}.`,
    listUsualCauses('it gets no time or correction', 'its call of adjust is missing or skipped'),
  );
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
  const example = ` The last was ${describeDuration(last.by)}, when the clock was ${describeDuration(last.distance)} from ${isAveraged ? 'the average' : 'the leader’s'}.`;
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
  return joinHints(
    (quote) =>
      `When the leader sent the corrections, its reading of ${nameOf(ahead)} was ${quote(`${describeDuration(age)} older`, 'older')} than ${behind === leader ? 'its own time' : `that of ${nameOf(behind)}`}. The clocks differ by about as much.`,
    advise(
      'Times from different moments cannot be averaged. When an answer arrives, keep its offset from the leader’s clock.',
    ),
  );
}

/** A mistake with the round trip leaves an error of about one or two delays, on one side of the leader's clock. */
function explainDelay({ observed, steps, size, leader, ahead, behind, isAveraged }: Situation): Hint | undefined {
  if (isAveraged && leader !== ahead && leader !== behind) return undefined;
  const { delay } = observed.run.scenario;
  if (delay.distribution !== 'uniform' || size < delay.least / 2 || size > 2 * delay.most) return undefined;
  const delays = steps.flatMap((step) =>
    senderOf(step) !== undefined && step.trigger ? step.at - step.trigger.at : [],
  );
  if (delays.length === 0) return undefined;
  const mean = describeDuration(Math.round(delays.reduce((a, b) => a + b) / delays.length));
  return joinHints(
    (quote) =>
      `${quote(`A message took ${mean} on average. `, '')}A clock reading is about half a round trip old when it arrives.`,
    listUsualCauses('this half is left out', 'subtracted', 'added twice'),
  );
}

function explainWrongDirection({ observed, steps }: Situation): Hint | undefined {
  const { nodes } = observed.run.scenario;
  for (const { id, offset } of nodes) {
    const first = steps.find((step) => step.node === id && adjusts(step));
    if (first === undefined) continue;
    const by = amountOf(first);
    if (Math.abs(by) > readingError && nodes.every((other) => other.id === id || (offset - other.offset) * by > 0))
      return joinHints(
        () =>
          phrase`The clock of ${nameOf(id)} started ${by > 0 ? 'ahead of' : 'behind'} all others, and its first adjustment${cite(first)} moved it further away.`,
        listUsualCauses(
          'the sign is wrong (a positive amount moves a clock forwards)',
          'the amount is meant for another node',
          'it is a time and not a difference',
        ),
      );
  }
  return undefined;
}

function explainAmounts({ steps, recent, period, isAveraged }: Situation): Hint {
  const fact = 'The clocks still differ after an adjustment.';
  const crashed = steps.findLast(({ node }) => !period.running.has(node))?.node;
  if (!isAveraged || crashed === undefined)
    return joinHints(
      fact,
      listUsualCauses(
        'the amount is not the target time minus this node’s clock',
        'it uses an old reading',
        'it is applied twice',
        ...(isAveraged ? ['it is meant for another node'] : []),
      ),
    );
  const corrections = recent.flatMap((step) => (adjusts(step) && senderOf(step) !== undefined && step.trigger) || []);
  const toCrashed = sendsOf(corrections).findLast(({ to }) => to === crashed);
  return joinHints(
    fact,
    toCrashed && describeSendToCrashed(toCrashed),
    listUsualCauses(
      `the average still uses an old reading of ${nameOf(crashed)}`,
      'the sum is divided by the wrong number of clocks',
      'a correction has the wrong amount',
    ),
  );
}
