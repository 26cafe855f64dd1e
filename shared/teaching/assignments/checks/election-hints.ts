/**
 * Explains why the nodes do not agree on a running leader. A fact says what the steps show. It cannot know what a
 * message means, so it never calls a step wrong only because that step sends nothing.
 */
import { withQuotes } from '../../../runtime/program/wording.ts';
import { advise, joinHints, listUsualCauses } from '../hint.ts';
import { cite, listPhrases, type Phrase, phrase } from '../phrase.ts';
import { nameOf } from '../text.ts';
import { type CausalStep, senderOf, traceBack } from './causality.ts';
import { type Hint, type Observed, sendsOf } from './check.ts';
import { processesAt, type QuietPeriod } from './periods.ts';
import { describeLastArrival, describeOccasion, isIdle, quoteType } from './step-wording.ts';
import { outranks, rankWordsOf, strongestOf } from './winner.ts';

export interface Situation {
  readonly observed: Observed;
  /** The steps until the violation. */
  readonly steps: readonly CausalStep[];
  readonly period: QuietPeriod;
  readonly leaderOf: (node: number) => number | null;
}

const maxTypes = 5;

const follows = ({ actions }: CausalStep): boolean =>
  actions.some((action) => action.type === 'leader' && action.id !== null);
const stepsSinceStart = ({ steps, period }: Situation, id: number): readonly CausalStep[] =>
  steps.filter(({ node, at }) => node === id && at >= (period.running.get(id) ?? 0));

/** The step in which a node changed to the leader that it has now. Undefined if it has never had one. */
function findLastChange(situation: Situation, node: number): CausalStep | undefined {
  let leader: number | null = null;
  let change: CausalStep | undefined;
  for (const step of stepsSinceStart(situation, node)) {
    const named = step.actions.findLast((action) => action.type === 'leader');
    if (named === undefined || named.id === leader) continue;
    leader = named.id;
    change = step;
  }
  return change;
}

/** The strongest running node that some running node follows. */
function findWinner({ observed, period, leaderOf }: Situation): number | undefined {
  const leaders = [...period.running.keys()].map((id) => leaderOf(id) ?? 0).filter((id) => period.running.has(id));
  return leaders.length === 0 ? undefined : strongestOf(observed, leaders);
}

/**
 * The messages that may have told `node` of the winner, all from one follower of the winner, and one of each type. A
 * node may send the result before it calls `follow`, so each message of this period counts too.
 */
function findResults(situation: Situation, node: number, winner: number): readonly CausalStep[] {
  const { period, leaderOf } = situation;
  const followers = [...period.running.keys()].filter((id) => leaderOf(id) === winner);
  const changes = new Map(followers.map((id) => [id, findLastChange(situation, id)?.index ?? 0]));
  const ownChange = findLastChange(situation, node)?.index ?? -1;
  const receipts = stepsSinceStart(situation, node).filter((step) => {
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
function explainSilence(situation: Situation, node: number): Hint | undefined {
  const own = stepsSinceStart(situation, node);
  const [start] = own;
  if (start === undefined || situation.period.running.get(node) === 0 || sendsOf(own).length > 0) return undefined;
  return joinHints(
    () => phrase`${nameOf(node)} has sent nothing since it started${cite(start)}.`,
    advise('A node that starts must ask the others who leads, and a winner must tell them.'),
  );
}

/** Only a choice of this period is part of the election. */
function describeChoice(situation: Situation, node: number): Hint | undefined {
  const change = findLastChange(situation, node);
  if (change === undefined || change.at < situation.period.from) return undefined;
  const leader = situation.leaderOf(node);
  const choice = leader === null ? 'gave up its leader' : `chose ${leader === node ? 'itself' : nameOf(leader)}`;
  return (quote) => phrase`${nameOf(node)} ${choice}${cite(change)} ${describeOccasion(change, quote)}.`;
}

function describeResults(situation: Situation, node: number, winner: number): Hint {
  const name = nameOf(node);
  const results = findResults(situation, node, winner);
  const sender = results[0] && senderOf(results[0]);
  if (sender === undefined) {
    const time = describeChoice(situation, node) === undefined ? `After ${situation.period.cause}` : 'Since then';
    return `${time}, ${name} has had no message from a node that follows ${nameOf(winner)}.`;
  }
  // The winner need not learn the result from a message.
  if (node === winner) return `${name} does not follow itself.`;
  return (quote) => {
    const list = listPhrases(results.map((step) => phrase`${quoteType(step, quote)}${cite(step)}`));
    const types = quote<string | Phrase>(list, results.length === 1 ? 'a message' : 'messages');
    return phrase`${name} received ${types} from ${nameOf(sender)}, but has not followed ${nameOf(winner)} since then.`;
  };
}

/** On a ring, the result ends at a node that is down, unless its sender tries the next node. */
function findDroppedMessage({ steps, period }: Situation): CausalStep | undefined {
  const last = steps.findLast(({ at, input }) => at >= period.from && 'message' in input);
  if (last?.input.type !== 'undelivered' || last.trigger === undefined) return undefined;
  return isIdle(last) && sendsOf([last.trigger]).length === 1 ? last : undefined;
}

/** A node may give up its leader when it starts or joins an election. The mistake is then where its messages end. */
function explainStoppedElection(situation: Situation, node: number): Hint | undefined {
  const { steps, period, leaderOf } = situation;
  const start = findLastChange(situation, node);
  const last = steps.findLast(({ at, input }) => at >= period.from && 'message' in input);
  if (leaderOf(node) !== null || start === undefined || last === undefined || last === start) return undefined;
  if (traceBack(last, (step) => step !== start && 'message' in step.input) !== start) return undefined;
  const notSent = `the result is not sent to ${nameOf(node)}`;
  if (last === findDroppedMessage(situation))
    return joinHints(describeUndelivered(last), listUsualCauses('the election stops at a node that is down', notSent));
  // An answer, such as `ok`, rightly ends at the node that has asked.
  const isAnswer = last.trigger !== undefined && senderOf(last.trigger) === last.node;
  if (senderOf(last) === undefined || isAnswer || sendsOf([last]).length > 0) return undefined;
  return joinHints(
    describeLastArrival([last]),
    listUsualCauses(`${nameOf(last.node)} should pass that message on or answer it`, notSent),
  );
}

function adviseOnResult(situation: Situation, node: number, winner: number): Hint {
  const name = nameOf(node);
  const hasMessages = findResults(situation, node, winner).length > 0;
  if ((!hasMessages || node === winner) && describeChoice(situation, node) !== undefined)
    return (
      explainStoppedElection(situation, node) ??
      listUsualCauses(`that step of ${name} is wrong`, `the result is not sent to ${name} after it`)
    );
  const dropped = findDroppedMessage(situation);
  if (dropped !== undefined)
    return joinHints(
      describeUndelivered(dropped),
      listUsualCauses(
        'the result stops at a node that is down',
        `it is not sent to ${name}`,
        `${name} does not accept it`,
      ),
    );
  if (node === winner)
    return listUsualCauses('the winner does not call follow with its own id', `the result is not sent to ${name}`);
  if (!hasMessages) return advise('The result of an election must reach every node.');
  return listUsualCauses(
    `no node sends the result to ${name}`,
    `${name} receives the result but does not call follow with it`,
  );
}

/** Some nodes follow `winner`, which is running, but `node` does not. */
function explainMissedResult(situation: Situation, node: number, winner: number): Hint {
  const { observed, period, leaderOf } = situation;
  const follower = [winner, ...period.running.keys()].find((id) => leaderOf(id) === winner) ?? winner;
  // A node is right to refuse a weaker winner.
  const isStronger = observed.winner !== 'any' && outranks(observed, node, winner);
  const silence = explainSilence(situation, node) ?? explainSilence(situation, winner);
  const isExplained = isStronger || (silence !== undefined && findResults(situation, node, winner).length === 0);
  return joinHints(
    describeChoice(situation, follower) ??
      `${nameOf(follower)} follows ${follower === winner ? 'itself' : nameOf(winner)}.`,
    describeChoice(situation, node),
    isStronger
      ? `The running node with the ${rankWordsOf(observed).strongest} id must win.`
      : describeResults(situation, node, winner),
    silence,
    isExplained ? undefined : adviseOnResult(situation, node, winner),
  );
}

/** A program may only note an input, and act in a later step. So no later step of any node may have done anything. */
function explainIgnoredInput({ steps, period }: Situation, leader: number | null): Hint | undefined {
  const recent = steps.filter(({ at }) => at >= period.from);
  const cause = recent.find(
    ({ input }) => input.type === 'elect' || (input.type === 'suspect' && input.peer === leader),
  );
  if (cause === undefined || !recent.slice(recent.indexOf(cause)).every(isIdle)) return undefined;
  const event =
    cause.input.type === 'suspect' ? `began to suspect ${nameOf(cause.input.peer)}` : 'was asked to start an election';
  const handler = cause.input.type === 'suspect' ? 'on_suspect (onSuspect)' : 'on_elect (onElect)';
  return joinHints(
    () => phrase`${nameOf(cause.node)} did nothing when it ${event}${cite(cause)}, and no node has acted since.`,
    listUsualCauses(
      `the handler ${handler} is missing or empty`,
      'a variable from the last election makes it return early',
    ),
  );
}

function explainWaitForCrashed(situation: Situation, node: number): Hint | undefined {
  const { observed, period, leaderOf } = situation;
  const last = stepsSinceStart(situation, node).findLast((step) => step.input.type === 'message' || !isIdle(step));
  const sender = last && senderOf(last);
  if (last === undefined || sender === undefined || period.running.has(sender)) return undefined;
  // A message from before the crash of the node's leader belongs to an earlier election.
  const crash = processesAt(observed.run, period.from).get(leaderOf(node) ?? 0)?.stop;
  if (follows(last) || last.at < (crash?.trueUs ?? 0)) return undefined;
  return joinHints(
    (quote) =>
      phrase`${nameOf(node)} has done nothing since it handled ${quoteType(last, quote)} from ${nameOf(sender)}${cite(last)}, which is now down.`,
    advise('If it waits for another message, it needs a time-out that starts the election again.'),
  );
}

function describeUndelivered(step: CausalStep): Hint | undefined {
  if (step.input.type !== 'undelivered') return undefined;
  const peer = nameOf(step.input.peer);
  return (quote) =>
    phrase`The last message, ${quoteType(step, quote)} from ${nameOf(step.node)}, did not reach ${peer}${cite(step)}.`;
}

/** Says where the election has stopped, or that its messages go on. `advice` is for a last message that has arrived. */
function explainLastMessage({ steps, period }: Situation, advice: Hint): Hint {
  const last = steps.findLast(({ at, input }) => at >= period.from && 'message' in input);
  if (last === undefined)
    return joinHints(
      `After ${period.cause}, no message has arrived.`,
      advise('An election must start, and one node must win it.'),
    );
  if (last.input.type === 'message') return joinHints(describeLastArrival([last]), advice);
  return joinHints(describeUndelivered(last), advise('An election must go on without a node that is down.'));
}

/** The node that must win has no stronger node to ask, and a program easily forgets that case. */
function explainIdleWinner({ observed, steps, period }: Situation): Hint | undefined {
  if (observed.winner === 'any') return undefined;
  const winner = strongestOf(observed, [...period.running.keys()]);
  const recent = steps.filter(({ at }) => at >= period.from);
  const own = recent.filter(({ node }) => node === winner);
  const [first] = own;
  const atMostAnswers = (step: CausalStep): boolean =>
    step.actions.every(
      (action) => action.type !== 'set_timer' && (action.type !== 'send' || action.to === senderOf(step)),
    );
  if (first === undefined || 'message' in first.input || !own.every(atMostAnswers)) return undefined;
  if (!recent.some((step) => step.input.type === first.input.type && sendsOf([step]).length > 0)) return undefined;
  const { strongest, stronger } = rankWordsOf(observed);
  return joinHints(
    (quote) =>
      phrase`${nameOf(winner)} is the ${strongest} running node. It sent nothing and set no timer${cite(first)} ${describeOccasion(first, quote)}.`,
    advise(`Check what a node does if there is no ${stronger} node.`),
  );
}

/** `node` follows no leader, or one that is down. */
export function explainNoRunningLeader(situation: Situation, node: number): Hint {
  const { steps, period, leaderOf } = situation;
  if (!steps.some(follows))
    return joinHints(
      'No node has called follow with an id.',
      sendsOf(steps).length === 0
        ? joinHints(
            'No node has sent a message to another.',
            advise('Start an election when a node starts, and call follow on every node with the id of the winner.'),
          )
        : joinHints(
            explainIdleWinner(situation),
            explainLastMessage(
              situation,
              listUsualCauses('no node decides that it has won', 'the winner is only kept in a variable'),
            ),
          ),
    );
  const winner = findWinner(situation);
  if (winner !== undefined) return explainMissedResult(situation, node, winner);
  const hint =
    explainIgnoredInput(situation, leaderOf(node)) ??
    explainCrashedChoice(situation, node) ??
    [node, ...period.running.keys()].map((id) => explainWaitForCrashed(situation, id)).find(Boolean);
  const advice = advise('Follow the election in the trace, and find the step in which a node should have won.');
  return hint ?? joinHints('No node follows a running node.', explainLastMessage(situation, advice));
}

/** An election has ended, but with a node that was already down. */
function explainCrashedChoice({ steps, period, leaderOf }: Situation, node: number): Hint | undefined {
  const leader = leaderOf(node);
  const choice = steps.find(
    ({ at, actions }) =>
      at >= period.from && actions.some((action) => action.type === 'leader' && action.id === leader),
  );
  // The result of an election that chose a running node may still be on its way when that node crashes.
  if (leader === null || choice === undefined || (choice.trigger?.at ?? choice.at) < period.from) return undefined;
  return joinHints(
    (quote) =>
      phrase`${nameOf(choice.node)} called follow with ${nameOf(leader)}${cite(choice)}, which was already down, ${describeOccasion(choice, quote)}.`,
    advise('Find out where that id comes from.'),
  );
}

/** Both nodes follow a running node. */
export function explainTwoLeaders(situation: Situation, first: number, second: number): Hint {
  const firstLeader = situation.leaderOf(first) ?? 0;
  const secondLeader = situation.leaderOf(second) ?? 0;
  return outranks(situation.observed, firstLeader, secondLeader)
    ? explainMissedResult(situation, second, firstLeader)
    : explainMissedResult(situation, first, secondLeader);
}
