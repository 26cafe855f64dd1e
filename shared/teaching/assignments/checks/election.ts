/**
 * Checks the leaders that a program names. Each quiet period (one in which no fault starts or ends, and the links work)
 * is checked separately, so that a later election cannot hide a failed election.
 */

import { seconds } from '../../../core/time.ts';
import type { Wording } from '../../../runtime/program/wording.ts';
import type { Scenario } from '../../../scenarios/scenario.ts';
import { advise, joinHints, listCitedSteps, listUsualCauses } from '../hint.ts';
import { cite, phrase } from '../phrase.ts';
import { nameOf } from '../text.ts';
import type { TimedExchange } from '../types.ts';
import { type CausalStep, causalStepsOf, senderOf, traceBack } from './causality.ts';
import type { Check, Hint, Observed, Send, Violation } from './check.ts';
import { explainEarlyVictory } from './early-winner-hints.ts';
import { explainNoRunningLeader, explainTwoLeaders, type Situation } from './election-hints.ts';
import { describeTime, type QuietPeriod, quietPeriodsOf, runningAt } from './periods.ts';
import { areNeighbours, describeRingOrder, ringOf } from './ring.ts';
import { describeOccasion, isIdle } from './step-wording.ts';
import { explainRunningTimer } from './timers.ts';
import { outranks, rankWordsOf, strongestOf } from './winner.ts';

/** The time that an election may take, including the detection of a crash. */
export const electionTime = seconds(10);

/** The elections that a check reads: the one after the start, or those after faults. */
export type Elections = 'first' | 'later';

interface Choice {
  /** The position of its step. */
  readonly index: number;
  readonly at: number;
  readonly node: number;
  readonly leader: number | null;
}

/** Each change of a node's leader. A node that has just started has no leader. */
export function choicesOf(steps: readonly TimedExchange[]): readonly Choice[] {
  const current = new Map<number, number | null>();
  return steps.flatMap(({ at, node, input, actions }, index) => {
    const named = actions.findLast((action) => action.type === 'leader');
    if (input.type !== 'init' && (named === undefined || named.id === current.get(node))) return [];
    current.set(node, named?.id ?? null);
    return [{ index, at, node, leader: named?.id ?? null }];
  });
}

/** If the last period of a run begins within the time for a commanded election, returns the time of that command. */
export function findInterruptedElect(
  { timeline, span }: Pick<Scenario, 'timeline' | 'span'>,
  { from, until }: QuietPeriod,
): number | undefined {
  const at = Math.max(...timeline.flatMap((entry) => (entry.verb === 'elect' ? [entry.at] : [])));
  return until > span && at <= from && from < at + electionTime ? at : undefined;
}

/**
 * Whether a commanded election must end in this period, although a fault has interrupted it. If the election chose a
 * node that has crashed since, no node can notice that.
 */
function continuesElection({ run, steps }: Observed, period: QuietPeriod): boolean {
  const commanded = findInterruptedElect(run.scenario, period);
  if (commanded === undefined) return false;
  const candidates = runningAt(run, commanded);
  const choices = choicesOf(steps);
  return [...period.running.keys()].every((id) => {
    const leader = choices.findLast(({ node }) => node === id)?.leader ?? id;
    return period.running.has(leader) || !candidates.has(leader);
  });
}

/**
 * The periods that are long enough for an election. Without a failure detector, nodes cannot react to a crash until a
 * node is asked to start an election.
 */
export function electionPeriodsOf(observed: Observed): readonly QuietPeriod[] {
  const hasDetector = observed.run.scenario.election?.begins !== 'manual';
  return quietPeriodsOf(observed.run).filter(
    (period) =>
      period.from + electionTime < period.until &&
      (hasDetector || period.isStartOrElect || continuesElection(observed, period)),
  );
}

/** The node that must win in the period. If any node may win, it is the one that leads when the time is up. */
function winnerOf(observed: Observed, { from, running }: QuietPeriod): number {
  const claims = observed.winner === 'any' ? choicesOf(observed.steps) : [];
  const last = claims.findLast(({ at, node, leader }) => at <= from + electionTime && node === leader);
  return last?.node ?? strongestOf(observed, [...running.keys()]);
}

const rankInvariantOf = ({ winner }: Observed): Violation['invariant'] =>
  winner === 'lowest' ? 'election.lowest' : 'election.highest';

interface Finding extends Pick<Violation, 'invariant' | 'nodes'> {
  readonly text: string;
  readonly hint: Hint;
  /** The nodes whose last choice proves it. */
  readonly choosers: readonly number[];
}

function findDisagreement(situation: Situation): Finding | undefined {
  const { period, leaderOf } = situation;
  const nodes = [...period.running.keys()];
  const found = { invariant: 'election.agreement', nodes } as const;
  const undecided = nodes.find((node) => leaderOf(node) === null);
  if (undecided !== undefined)
    return {
      ...found,
      text: `${nameOf(undecided)} has no leader`,
      choosers: [undecided],
      hint: explainNoRunningLeader(situation, undecided),
    };
  const follows = (node: number): string =>
    `follows ${leaderOf(node) === node ? 'itself' : nameOf(leaderOf(node) ?? 0)}`;
  const orphan = nodes.find((node) => !period.running.has(leaderOf(node) ?? 0));
  if (orphan !== undefined) {
    const text = `${nameOf(orphan)} still ${follows(orphan)}, which is down`;
    return { ...found, text, choosers: [orphan], hint: explainNoRunningLeader(situation, orphan) };
  }
  const last = Math.max(...nodes);
  const other = nodes.find((node) => leaderOf(node) !== leaderOf(last));
  if (other === undefined) return undefined;
  const text = `${nameOf(other)} ${follows(other)}, but ${nameOf(last)} ${follows(last)}`;
  return { ...found, text, choosers: [other, last], hint: explainTwoLeaders(situation, other, last) };
}

function findWrongWinner(
  observed: Observed,
  period: QuietPeriod,
  leaderOf: (node: number) => number | null,
): Finding | undefined {
  const strongest = winnerOf(observed, period);
  const leader = leaderOf(strongest);
  if (leader === strongest) return undefined;
  return {
    invariant: rankInvariantOf(observed),
    text: `all nodes follow ${nameOf(leader ?? 0)}, but ${nameOf(strongest)} is the ${rankWordsOf(observed).strongest} running node`,
    hint: `The running node with the ${rankWordsOf(observed).strongest} id must win, also if it has just restarted.`,
    choosers: [strongest],
    nodes: [...period.running.keys()],
  };
}

/** A choice from before the period belongs to an earlier election, and proves nothing about this one. */
function findEvidence(
  steps: readonly CausalStep[],
  { from }: QuietPeriod,
  choices: readonly (Choice | undefined)[],
  hint: Hint,
): Violation['evidence'] {
  const recent = steps.filter(({ at }) => at >= from);
  const chosen = recent.filter(({ index }) => choices.some((choice) => choice?.index === index));
  if (listCitedSteps(hint).length > 0) return chosen.filter(namesLeader);
  return chosen.length > 0 ? chosen : [recent.findLast((step) => !isIdle(step)) ?? recent.at(-1)];
}

/** If any node may win, the algorithm may need votes. So only periods in which a majority is running are checked. */
export const checkAgreement: Check = (observed) => {
  const { winner } = observed;
  const choices = choicesOf(observed.steps);
  for (const period of electionPeriodsOf(observed)) {
    if (period.running.size <= (winner === 'any' ? observed.run.scenario.nodes.length / 2 : 0)) continue;
    const first = period.from + electionTime;
    for (const at of [
      first,
      ...choices.map((choice) => choice.at).filter((time) => time > first && time < period.until),
    ]) {
      const choiceOf = (node: number): Choice | undefined =>
        choices.findLast((choice) => choice.node === node && choice.at <= at);
      const leaderOf = (node: number): number | null => choiceOf(node)?.leader ?? null;
      const steps = causalStepsOf(observed).filter((step) => step.at <= at);
      const found =
        findDisagreement({ observed, steps, period, leaderOf }) ??
        (winner === 'any' ? undefined : findWrongWinner(observed, period, leaderOf));
      if (found === undefined) continue;
      const { invariant, nodes, text, hint, choosers } = found;
      const message: Wording = (quote) => `${describeTime(at, period, electionTime, quote)}, ${text}.`;
      const timer = at === first ? explainRunningTimer(observed, { at, since: period.from, nodes }) : undefined;
      const timerAdvice = timer && advise('If the election waits for this timer, choose a shorter time.');
      const evidence = findEvidence(steps, period, choosers.map(choiceOf), hint);
      return { invariant, message, hint: joinHints(timerAdvice, hint, timer), at, nodes, evidence };
    }
  }
  return undefined;
};

/**
 * Checks that no node wins while a higher node is running. A node that has just restarted does not count, because the
 * others may not know yet that it is back.
 */
export const checkNoEarlyWinner =
  (which: Elections): Check =>
  (observed) => {
    const { run, steps } = observed;
    const periods = quietPeriodsOf(run).filter(({ from }) => (from === 0) === (which === 'first'));
    for (const { index, at, node, leader } of choicesOf(steps)) {
      const period = periods.find(({ from, until }) => from <= at && at < until);
      if (leader !== node || period === undefined) continue;
      const rivals = [...period.running].flatMap(([id, started]) =>
        outranks(observed, id, node) && (started === 0 || started + electionTime <= at) ? [id] : [],
      );
      const stronger = rivals.at(-1);
      const victory = causalStepsOf(observed)[index];
      if (stronger === undefined || victory === undefined) continue;
      return {
        invariant: rankInvariantOf(observed),
        message: `${nameOf(node)} made itself the leader while ${nameOf(stronger)}, which has a ${rankWordsOf(observed).stronger} id, was running.`,
        hint: explainEarlyVictory(observed, { victory, rivals, since: period.from }),
        at,
        evidence: [victory],
        nodes: [node, stronger],
      };
    }
    return undefined;
  };

interface Message extends Send {
  readonly step: CausalStep;
  readonly arrival: CausalStep;
}

/** The messages that reached another node, in the order in which they were sent. */
const messagesOf = (observed: Observed): readonly Message[] =>
  causalStepsOf(observed)
    .flatMap((arrival) => {
      const { node: to, input, trigger: departure } = arrival;
      if (input.type !== 'message' || input.peer === to || departure === undefined) return [];
      return [{ at: departure.at, from: input.peer, to, type: input.message.type, step: departure, arrival }];
    })
    .toSorted((a, b) => a.step.index - b.step.index);

const namesLeader = ({ actions }: CausalStep): boolean => actions.some(({ type }) => type === 'leader');
const receiversOf = ({ node, actions }: CausalStep): readonly number[] =>
  actions.flatMap((action) => (action.type === 'send' && action.to !== node ? [action.to] : []));

/**
 * Whether a step receives a ping or its answer. A program may detect crashes with its own pings, which are no part of
 * an election. A ping is sent on a timer, and its receiver at most answers it.
 */
function isPing(arrival: CausalStep): boolean {
  if (arrival.trigger === undefined || namesLeader(arrival)) return false;
  const departure = traceBack(arrival.trigger, ({ input }) => input.type === 'undelivered');
  const receivers = receiversOf(arrival);
  if (senderOf(departure) === arrival.node) return receivers.length === 0 && isPing(departure);
  return (
    senderOf(departure) === undefined &&
    departure.input.type === 'timer' &&
    receivers.every((to) => to === senderOf(arrival))
  );
}

/** Says whether a timer or only other messages led to a message that is one too many. */
function explainSurplus({ step }: Message, since: number): Hint {
  const first = traceBack(step, (each) => each.at >= since && 'message' in each.input);
  const { at, node, input } = first;
  const isTimer = at >= since && input.type === 'timer';
  const causes = isTimer
    ? listUsualCauses('that timer is too short', 'it stays set after the election')
    : listUsualCauses('no node stops a message', 'a message starts the election again');
  if (first === step || !isTimer)
    return joinHints(
      (quote) => phrase`${nameOf(step.node)} sent the last message${cite(step)} ${describeOccasion(step, quote)}.`,
      causes,
    );
  return joinHints(
    (quote) =>
      phrase`${quote(`The timer ${JSON.stringify(input.name)}`, 'A timer')} of ${nameOf(node)}${cite(first)} led to the last message${cite(step)}.`,
    causes,
  );
}

function findEndlessElection(observed: Observed, period: QuietPeriod): Violation | undefined {
  const leader = winnerOf(observed, period);
  const isLate = ({ at }: { readonly at: number }): boolean => at >= period.from + electionTime && at < period.until;
  // A repeated Bully election can look like pings, but it makes the leader win again.
  const winsAgain = causalStepsOf(observed).some((step) => {
    if (step.node !== leader || !isLate(step) || !namesLeader(step)) return false;
    return isLate(traceBack(step, (each) => isLate(each) && senderOf(each) === undefined));
  });
  const late = messagesOf(observed).find(
    (message) =>
      isLate(message) &&
      message.from !== leader &&
      message.to !== leader &&
      period.running.has(message.to) &&
      (winsAgain || namesLeader(message.step) || !isPing(message.arrival)),
  );
  return (
    late && {
      invariant: 'election.termination',
      message: (quote) =>
        `The election does not end: ${describeTime(late.at, period, electionTime, quote)}, ${nameOf(late.from)} still sends ${quote(JSON.stringify(late.type), 'a message')} to ${nameOf(late.to)}.`,
      hint: explainSurplus(late, late.at - seconds(1)),
      at: late.at,
      evidence: [late.step],
      nodes: [...period.running.keys()],
    }
  );
}

/**
 * Checks that the messages stop after an election. Pings are allowed, and so are all messages to and from the leader.
 */
export const checkTermination: Check = (observed) =>
  electionPeriodsOf(observed)
    .map((period) => findEndlessElection(observed, period))
    .find((violation) => violation !== undefined);

/**
 * If already the first election does not end, the mistake is not about the stage's faults, and other stages report it.
 */
export const checkTerminationAfterFaults: Check = (observed) => {
  const [first] = electionPeriodsOf(observed);
  const violation = checkTermination(observed);
  return violation !== undefined && first?.from === 0 && violation.at < first.until ? undefined : violation;
};

/**
 * Checks that messages go only to neighbours on the ring. Both directions are allowed: the ring may run either way, and
 * a node may acknowledge a message. Any node may ping the leader.
 */
export const checkNeighbours: Check = (observed) => {
  const messages = messagesOf(observed);
  for (const period of electionPeriodsOf(observed)) {
    const ring = ringOf(observed.run).filter((id) => period.running.has(id));
    const winner = winnerOf(observed, period);
    const sends = messages.filter(({ from, to, arrival }) => !(isPing(arrival) && [from, to].includes(winner)));
    const isShortcut = (from: number, to: number): boolean => ring.includes(to) && !areNeighbours(ring, from, to);
    const send = sends.find(({ at, from, to }) => at >= period.from && at < period.until && isShortcut(from, to));
    if (send === undefined) continue;
    return {
      invariant: 'ring.neighbours',
      message: (quote) =>
        `${nameOf(send.from)} sent ${quote(JSON.stringify(send.type), 'a message')} to ${nameOf(send.to)}, which is not its neighbour on the ring.`,
      hint: `Each message must go to the next node ${describeRingOrder(observed.run)}. Only a node that is down may be skipped.`,
      at: send.at,
      evidence: [send.step],
      nodes: [send.from, send.to],
    };
  }
  return undefined;
};

/**
 * The limit admits the most expensive textbook variant: every id goes round the ring, then the result, and each message
 * is acknowledged.
 */
export const checkRingCost: Check = (observed) => {
  const { length } = observed.run.scenario.nodes;
  const limit = 2 * length * (length + 1);
  // The copies of a duplicated message have the same id.
  const byId = new Map(messagesOf(observed).map((message) => [message.arrival.received, message]));
  const sends = [...byId.values()].filter(({ arrival }) => !isPing(arrival));
  for (const period of electionPeriodsOf(observed).filter(({ from }) => from > 0)) {
    const counted = sends.filter(({ at, to }) => at >= period.from && at < period.until && period.running.has(to));
    const surplus = counted[limit];
    if (surplus === undefined) continue;
    return {
      invariant: 'program.cost',
      message: `One election took more than ${limit} messages, which is the limit for a ring of ${length} nodes.`,
      hint: joinHints(
        'An election needs one round to find the winner and one to announce it.',
        explainSurplus(surplus, period.from),
      ),
      at: surplus.at,
      evidence: [counted[0]?.step, surplus.step],
      nodes: [...period.running.keys()],
    };
  }
  return undefined;
};
