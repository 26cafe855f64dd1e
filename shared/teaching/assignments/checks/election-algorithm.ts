/**
 * Checks that a leader comes from an election, and from the election that the assignment asks for. These checks read
 * only the causal order of the steps. They run if the nodes have agreed.
 */

import { advise, joinHints } from '../hint.ts';
import { nameOf } from '../text.ts';
import { type CausalStep, causalStepsOf, happenedBefore, senderOf, traceBack } from './causality.ts';
import type { Check, Observed, Violation } from './check.ts';
import { type Elections, electionPeriodsOf, electionTime } from './election.ts';
import { describeRingOrder, ringOf } from './ring.ts';
import { outranks, rankWordsOf } from './winner.ts';

/** The result of the start, or of the faults since the previous result. */
interface Election {
  /** The start, or the first of those faults. */
  readonly since: number;
  readonly deadline: number;
  /** The steps from `since` to `deadline`. */
  readonly steps: readonly CausalStep[];
  readonly running: ReadonlyMap<number, number>;
  readonly winner: number;
  /** The step in which the winner began to follow itself. */
  readonly victory: CausalStep;
  /** For each other node that changed its leader, the step in which it began to follow the winner. */
  readonly decisions: readonly CausalStep[];
  /** Whether the previous leader is down. Otherwise the election is the first, or follows a restart. */
  readonly isSuccession: boolean;
}

const leaderNamedIn = ({ actions }: CausalStep): number | null | undefined =>
  actions.findLast((action) => action.type === 'leader')?.id;

function electionsOf(observed: Observed, which: Elections): readonly Election[] {
  const all = causalStepsOf(observed);
  let since = 0;
  let previous: number | undefined;
  return electionPeriodsOf(observed).flatMap(({ from, until, running }) => {
    const deadline = from + electionTime;
    const changes = new Map<number, CausalStep>();
    for (const step of all.filter(({ at, node }) => at <= deadline && running.has(node))) {
      const named = leaderNamedIn(step);
      const last = changes.get(step.node);
      if (step.input.type === 'init' || (named !== undefined && named !== (last && leaderNamedIn(last))))
        changes.set(step.node, step);
    }
    const [winner, ...others] = new Set([...changes.values()].map(leaderNamedIn));
    const victory = others.length === 0 && typeof winner === 'number' ? changes.get(winner) : undefined;
    const election = victory && {
      since,
      deadline,
      steps: all.filter(({ at }) => at >= since && at <= deadline),
      running,
      winner: victory.node,
      victory,
      decisions: [...changes.values()].filter((step) => step.at >= since && step !== victory),
      isSuccession: previous !== undefined && !running.has(previous),
    };
    since = until;
    previous = victory?.node;
    return election !== undefined && (from === 0) === (which === 'first') ? [election] : [];
  });
}

const checkElections =
  (check: (election: Election, observed: Observed) => Violation | undefined) =>
  (which: Elections): Check =>
  (observed) =>
    electionsOf(observed, which)
      .map((election) => check(election, observed))
      .find((violation) => violation !== undefined);

/**
 * Whether a chain from the winner has reached the step. After a crash of the leader, only a chain that began after the
 * crash counts.
 */
const hasHeard = (step: CausalStep, { winner, running, since, isSuccession }: Election): boolean =>
  (step.known.get(winner)?.at ?? -1) >= (isSuccession ? since : (running.get(winner) ?? 0));

function describeUninformed(decision: CausalStep, { winner, isSuccession }: Election): Violation {
  const { at, node } = decision;
  return {
    invariant: 'election.causality',
    message: `${nameOf(node)} followed ${nameOf(winner)}, but it had no message from ${nameOf(winner)}${isSuccession ? ' since the old leader crashed' : ''}, directly or through other nodes.`,
    hint: joinHints(
      'The list of ids and the failure detector do not elect a leader. A message must bring the result.',
      advise('Call follow when that message arrives.'),
    ),
    at,
    evidence: [decision],
    nodes: [node, winner],
  };
}

/**
 * Checks that a chain from the winner reaches each follower. A node may guess the winner first, for example the highest
 * id at the start.
 */
export const checkWinnerIsHeard = checkElections((election) => {
  const decision = election.decisions.find(
    ({ node }) => !election.steps.some((step) => step.node === node && hasHeard(step, election)),
  );
  return decision && describeUninformed(decision, election);
});

/**
 * Whether a step only tells its node of a crash. An undelivered message does so, unless the node was passing on the
 * message of another node.
 */
function isCrashNotice(step: CausalStep): boolean {
  const first = traceBack(step, ({ input }) => input.type === 'undelivered');
  return first === step ? !['message', 'timer'].includes(step.input.type) : first.input.type !== 'message';
}

/**
 * Checks that a node follows the successor of a crashed leader only after it has heard from that successor. Regular
 * messages such as heartbeats would satisfy this by chance. So a node that decides on the notice of a crash must
 * already know of the victory.
 */
export const checkDecisions = checkElections((election) => {
  const { decisions, isSuccession, victory, winner } = election;
  if (!isSuccession) return undefined;
  const uninformed = decisions.find((step) => !hasHeard(step, election));
  if (uninformed !== undefined) return describeUninformed(uninformed, election);
  const early = decisions.find((step) => isCrashNotice(step) && !happenedBefore(victory, step));
  return (
    early && {
      invariant: 'election.causality',
      message: `${nameOf(early.node)} followed ${nameOf(winner)} as soon as it noticed a crash, and did not wait for the result of an election.`,
      hint: joinHints(
        'A crash only starts an election. A message must bring the result.',
        advise('Call follow when that message arrives.'),
      ),
      at: early.at,
      evidence: [early],
      nodes: [early.node, winner],
    }
  );
});

/** Checks that each follower gets a message from the winner itself. */
export const checkWinnerTells = checkElections(
  ({ decisions, steps, winner, victory, since, deadline, isSuccession }, observed) => {
    if (since > 0 && !isSuccession) return undefined;
    const missed = decisions.find(({ node }) => !steps.some((step) => step.node === node && senderOf(step) === winner));
    return (
      missed && {
        invariant: 'bully.announcement',
        message: `${nameOf(winner)} won the election, but it sent no message to ${nameOf(missed.node)}.`,
        hint: `In the Bully algorithm, the winner itself sends the result to every ${rankWordsOf(observed).weaker} node.`,
        at: deadline,
        evidence: [victory, missed],
        nodes: [winner, missed.node],
      }
    );
  },
);

/**
 * Checks that the failure detector alone does not choose the winner. If the winner reacted to the detector, the nodes
 * that it warned too must have reacted: with a message, or with a timer that delays their election.
 */
export const checkLosersTakePart = checkElections(
  ({ steps, decisions, winner, victory, since, isSuccession }, observed) => {
    if (!isSuccession || traceBack(victory, ({ at }) => at >= since).input.type !== 'suspect') return undefined;
    const undecided = steps.filter((step) =>
      decisions.some(({ node, index }) => node === step.node && index > step.index),
    );
    const warned = undecided.find(({ input }) => input.type === 'suspect' && outranks(observed, input.peer, winner));
    const hasReacted = undecided.some(({ actions }) =>
      actions.some(({ type }) => type === 'send' || type === 'set_timer'),
    );
    if (warned === undefined || hasReacted) return undefined;
    return {
      invariant: 'bully.challenge',
      message: `${nameOf(warned.node)} noticed the crash of the leader, but started no election. Only the failure detector chose ${nameOf(winner)}.`,
      hint: `A node that notices the crash of the leader sends election to the ${rankWordsOf(observed).stronger} nodes, also if it does not expect to win.`,
      at: warned.at,
      evidence: [warned],
      nodes: [warned.node, winner],
    };
  },
);

/** Whether each message of a step goes to all other nodes of `ids`. */
function sendsOnlyToAll({ node, actions }: CausalStep, ids: readonly number[]): boolean {
  const sends = actions.filter((action) => action.type === 'send');
  const byMessage = Map.groupBy(sends, ({ message }) => JSON.stringify(message));
  return [...byMessage.values()].every((same) => ids.every((id) => id === node || same.some(({ to }) => to === id)));
}

/** On a ring of three nodes, all other nodes are neighbours. */
const isBroadcast = (step: CausalStep, ring: readonly number[]): boolean =>
  ring.length > 3 && sendsOnlyToAll(step, ring);

/**
 * Whether a chain goes from each node of `ring` to the next, until it is back at its first node. Broadcasts would form
 * such a chain by chance, so only the last message may be one.
 */
function hasRound(steps: readonly CausalStep[], ring: readonly number[]): boolean {
  /** The length of the longest such chain that has reached a node. */
  const atNode = new Map<number, number>();
  /** The same for a step. */
  const atStep = new Map<CausalStep | undefined, number>();
  return steps.some((step) => {
    const isHop = senderOf(step) === ring.at(ring.indexOf(step.node) - 1);
    const arriving = isHop ? (atStep.get(step.trigger) ?? -1) + 1 : 0;
    const hops = Math.max(
      atNode.get(step.node) ?? 0,
      isHop && step.trigger !== undefined && isBroadcast(step.trigger, ring) ? 0 : arriving,
    );
    atNode.set(step.node, hops);
    atStep.set(step, hops);
    return arriving >= ring.length;
  });
}

/**
 * Checks that an election goes round the ring, in either direction. A node that restarts may ask for the leader in any
 * way. If a node crashed after it had taken part, the ring changed during the election, and no round need be complete.
 */
export const checkRound = checkElections(
  ({ steps, running, winner, victory, since, deadline, isSuccession }, { run }) => {
    const ring = ringOf(run).filter((id) => running.has(id));
    const hasChanged = steps.some(({ node, sent = [] }) => !running.has(node) && sent.length > 0);
    if ((since > 0 && !isSuccession) || ring.length < 2 || hasChanged) return undefined;
    if (hasRound(steps, ring) || hasRound(steps, ring.toReversed())) return undefined;
    return {
      invariant: 'ring.round',
      message: `${nameOf(winner)} became the leader, but no message went round the ring.`,
      hint: `Each node passes the election on to the next running node, ${describeRingOrder(run)}, until it is back at the node that started it.`,
      at: deadline,
      evidence: [victory],
      nodes: ring,
    };
  },
);
