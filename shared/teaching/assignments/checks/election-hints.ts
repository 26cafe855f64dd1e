/**
 * Explains why the nodes do not agree on a running leader. A hint says what the steps show. It cannot know what a
 * message means, so it never calls a step wrong only because that step sends nothing.
 */
import { formatAll } from '../../../core/text/plural.ts';
import { type Wording, withQuotes } from '../../../runtime/program/wording.ts';
import { nameOf } from '../text.ts';
import { type CausalStep, senderOf } from './causality.ts';
import { type Observed, sendsOf } from './check.ts';
import type { QuietPeriod } from './periods.ts';
import { describeOccasion, type Explanation, quoteType, showMessagesOf } from './step-wording.ts';
import { outranks, rankWordsOf, strongestOf } from './winner.ts';

export interface Evidence {
  readonly observed: Observed;
  /** The steps until the violation. */
  readonly steps: readonly CausalStep[];
  readonly period: QuietPeriod;
  readonly leaderOf: (node: number) => number | null;
}

const maxTypes = 5;

const isIdle = ({ actions }: CausalStep): boolean => actions.every(({ type }) => type === 'log');
const follows = ({ actions }: CausalStep): boolean =>
  actions.some((action) => action.type === 'leader' && action.id !== null);
const stepsSinceStart = ({ steps, period }: Evidence, id: number): readonly CausalStep[] =>
  steps.filter(({ node, at }) => node === id && at >= (period.running.get(id) ?? 0));

/** The step in which a node changed to the leader that it has now. Undefined if it has never had one. */
function findLastChange(evidence: Evidence, node: number): CausalStep | undefined {
  let leader: number | null = null;
  let change: CausalStep | undefined;
  for (const step of stepsSinceStart(evidence, node)) {
    const named = step.actions.findLast((action) => action.type === 'leader');
    if (named === undefined || named.id === leader) continue;
    leader = named.id;
    change = step;
  }
  return change;
}

/** The strongest running node that some running node follows. */
function findWinner({ observed, period, leaderOf }: Evidence): number | undefined {
  const leaders = [...period.running.keys()].map((id) => leaderOf(id) ?? 0).filter((id) => period.running.has(id));
  return leaders.length === 0 ? undefined : strongestOf(observed, leaders);
}

/**
 * The messages that may have told `node` of the winner, all from one follower of the winner, and one of each type. A
 * node may send the result before it calls `follow`, so each message of this period counts too.
 */
function findResults(evidence: Evidence, node: number, winner: number): readonly CausalStep[] {
  const { period, leaderOf } = evidence;
  const followers = [...period.running.keys()].filter((id) => leaderOf(id) === winner);
  const changes = new Map(followers.map((id) => [id, findLastChange(evidence, id)?.index ?? 0]));
  const ownChange = findLastChange(evidence, node)?.index ?? -1;
  const receipts = stepsSinceStart(evidence, node).filter((step) => {
    const change = changes.get(senderOf(step) ?? 0);
    if (change === undefined || step.index <= ownChange) return false;
    return step.at >= period.from || (step.trigger?.index ?? -1) >= change;
  });
  const bySender = Map.groupBy(receipts, senderOf);
  const chosen = bySender.get(winner) ?? [...bySender.values()].at(-1) ?? [];
  const byType = Map.groupBy(chosen, (step) => withQuotes((quote) => quoteType(step, quote)));
  return [...byType.values()].flatMap((same) => same.slice(0, 1)).slice(0, maxTypes);
}

/** A node that starts with all others may rightly wait for their result. */
function explainSilence(evidence: Evidence, node: number): Wording | undefined {
  if (evidence.period.running.get(node) === 0 || sendsOf(stepsSinceStart(evidence, node)).length > 0) return undefined;
  return `${nameOf(node)} has sent nothing since it started. A node that starts must ask the others who leads, and a winner must tell them.`;
}

/** Some nodes follow `winner`, which is running, but `node` does not. */
function explainMissedResult(evidence: Evidence, node: number, winner: number): Explanation {
  const { observed, period, leaderOf } = evidence;
  const name = nameOf(node);
  // A node is right to refuse a weaker winner.
  if (observed.winner !== 'any' && outranks(observed, node, winner))
    return {
      hint:
        explainSilence(evidence, node) ??
        `A node follows ${nameOf(winner)}, although ${name} is running. The running node with the ${rankWordsOf(observed).strongest} id must win.`,
    };
  const results = findResults(evidence, node, winner);
  const notItself = `Another node follows ${name}, but ${name} does not follow itself. The winner must call follow too.`;
  if (results[0] !== undefined && node === winner) return { hint: notItself };
  if (results[0] !== undefined) {
    const sender = senderOf(results[0]) ?? 0;
    const isOne = results.length === 1;
    return {
      ...showMessagesOf(...results),
      hint(quote) {
        const types = quote(formatAll(results.map((step) => quoteType(step, quote))), isOne ? 'a message' : 'messages');
        return `${name} received ${types} from ${nameOf(sender)}, which now follows ${sender === winner ? 'itself' : nameOf(winner)}. But ${name} has not followed ${nameOf(winner)} since then. If ${isOne ? 'that message' : 'one of these messages'} brings the result, find out why ${name} does not accept it. If not, a node must send the result.`;
      },
    };
  }
  const change = findLastChange(evidence, node);
  const leader = leaderOf(node);
  if (change !== undefined && change.at >= period.from) {
    const choice = leader === null ? 'gave up its leader' : `chose ${leader === node ? 'itself' : nameOf(leader)}`;
    return {
      hint: (quote) =>
        `${name} ${choice} ${describeOccasion(change, quote)}. Since then, it has had no message from a node that follows ${nameOf(winner)}. Usual causes: that step is wrong, or the result is not sent to ${name} after it.`,
    };
  }
  const silence = explainSilence(evidence, node) ?? explainSilence(evidence, winner);
  if (silence !== undefined) return { hint: silence };
  if (node === winner) return { hint: notItself };
  return {
    hint: `After ${period.cause}, ${name} has had no message from a node that follows ${nameOf(winner)}. The result of an election must reach every node.`,
  };
}

/** A program may only note an input, and act in a later step. So no later step of any node may have done anything. */
function explainIgnoredInput({ steps, period }: Evidence, leader: number | null): Wording | undefined {
  const recent = steps.filter(({ at }) => at >= period.from);
  const cause = recent.find(
    ({ input }) => input.type === 'elect' || (input.type === 'suspect' && input.peer === leader),
  );
  if (cause === undefined || !recent.slice(recent.indexOf(cause)).every(isIdle)) return undefined;
  const event =
    cause.input.type === 'suspect' ? `began to suspect ${nameOf(cause.input.peer)}` : 'was asked to start an election';
  const handler = cause.input.type === 'suspect' ? 'on_suspect (onSuspect)' : 'on_elect (onElect)';
  return `${nameOf(cause.node)} did nothing when it ${event}, and no node has acted since. Usual causes: the handler ${handler} is missing or empty, or a variable from the last election makes it return early.`;
}

function explainWaitForCrashed(evidence: Evidence, node: number): Wording | undefined {
  const { observed, period, leaderOf } = evidence;
  const last = stepsSinceStart(evidence, node).findLast((step) => step.input.type === 'message' || !isIdle(step));
  const sender = last && senderOf(last);
  if (last === undefined || sender === undefined || period.running.has(sender)) return undefined;
  // A message from before the crash of the node's leader belongs to an earlier election.
  const crash = observed.run.history.findLast(
    ({ kind, node: id, trueUs }) => kind === 'node.stopped' && id === leaderOf(node) && trueUs <= period.from,
  );
  if (follows(last) || last.at < (crash?.trueUs ?? 0)) return undefined;
  return (quote) =>
    `${nameOf(node)} has done nothing since it handled ${quoteType(last, quote)} from ${nameOf(sender)}, which is now down. If it waits for another message, it needs a time-out that starts the election again.`;
}

/** Says where the election has stopped, or that its messages go on. */
function explainLastMessage({ steps, period }: Evidence): Explanation {
  const fact = 'No node follows a running node.';
  const recent = steps.filter(({ at }) => at >= period.from);
  const last = recent.findLast(({ node, input }) => 'message' in input && input.peer !== node);
  if (last === undefined || !('message' in last.input))
    return {
      hint: `${fact} After ${period.cause}, no message has arrived. An election must start, and one node must win it.`,
    };
  const own = nameOf(last.node);
  const peer = nameOf(last.input.peer);
  const isUndelivered = last.input.type === 'undelivered';
  return {
    hint: (quote) =>
      isUndelivered
        ? `${fact} The last message, ${quoteType(last, quote)} from ${own}, did not reach ${peer}. An election must go on without a node that is down.`
        : `${fact} The last message that arrived was ${quoteType(last, quote)} from ${peer} to ${own}. Follow the election in the trace, and find the step in which a node should have won.`,
  };
}

/** `node` follows no leader, or one that is down. */
export function explainNoRunningLeader(evidence: Evidence, node: number): Explanation {
  const { steps, period, leaderOf } = evidence;
  if (!steps.some(follows))
    return {
      hint:
        sendsOf(steps).length === 0
          ? 'No node follows a leader. Start an election when a node starts, and call follow on every node with the id of the winner.'
          : 'Messages were sent, but no node has called follow with an id. Usual causes: no node decides that it has won, or the winner is only kept in a variable.',
    };
  const winner = findWinner(evidence);
  if (winner !== undefined) return explainMissedResult(evidence, node, winner);
  const hint =
    explainIgnoredInput(evidence, leaderOf(node)) ??
    explainCrashedChoice(evidence, node) ??
    [node, ...period.running.keys()].map((id) => explainWaitForCrashed(evidence, id)).find(Boolean);
  return hint === undefined ? explainLastMessage(evidence) : { hint };
}

/** An election has ended, but with a node that was already down. */
function explainCrashedChoice({ steps, period, leaderOf }: Evidence, node: number): Wording | undefined {
  const leader = leaderOf(node);
  const choice = steps.find(
    ({ at, actions }) =>
      at >= period.from && actions.some((action) => action.type === 'leader' && action.id === leader),
  );
  // The result of an election that chose a running node may still be on its way when that node crashes.
  if (leader === null || choice === undefined || (choice.trigger?.at ?? choice.at) < period.from) return undefined;
  return (quote) =>
    `${nameOf(choice.node)} called follow with ${nameOf(leader)}, which was already down, ${describeOccasion(choice, quote)}. Find out where that id comes from.`;
}

/** Both nodes follow a running node. */
export function explainTwoLeaders(evidence: Evidence, first: number, second: number): Explanation {
  const firstLeader = evidence.leaderOf(first) ?? 0;
  const secondLeader = evidence.leaderOf(second) ?? 0;
  return outranks(evidence.observed, firstLeader, secondLeader)
    ? explainMissedResult(evidence, second, firstLeader)
    : explainMissedResult(evidence, first, secondLeader);
}
