/** Says what a node has sent and received since its request. These hints hold for every kind of lock. */
import { formatAll } from '../../../core/text/plural.ts';
import { advise, joinHints, listUsualCauses } from '../hint.ts';
import { cite, listPhrases, phrase } from '../phrase.ts';
import { nameOf } from '../text.ts';
import type { TimedExchange } from '../types.ts';
import { type CausalStep, senderOf } from './causality.ts';
import { type Hint, type Send, sendsOf } from './check.ts';
import { describeLastArrival, describeOccasion, quoteType } from './step-wording.ts';

type Steps = readonly CausalStep[];

const maxTypes = 3;

export const enters = ({ actions }: TimedExchange): boolean => actions.some(({ type }) => type === 'enter');
const typeOf = ({ input }: TimedExchange): string | undefined =>
  input.type === 'message' ? input.message.type : undefined;
const listNodes = (ids: readonly number[]): string =>
  formatAll([...new Set(ids)].toSorted((a, b) => a - b).map(nameOf));

/** The steps of one node from its last `want` until `at`. */
export function stepsOfRequest(steps: Steps, node: number, at: number): Steps {
  const own = steps.filter((step) => step.node === node && step.at <= at);
  const want = own.findLastIndex(({ input }) => input.type === 'want');
  return want < 0 ? [] : own.slice(want);
}

/** If several nodes sent the kind of message on which a node entered, that of its rival is the one that counts. */
export function explainEntry(request: Steps, rival: number): Hint | undefined {
  const entry = request.find(enters);
  if (entry === undefined) return undefined;
  const name = nameOf(entry.node);
  const alike = request.filter((step) => step.index <= entry.index && typeOf(step) === typeOf(entry));
  const fromRival = alike.findLast((step) => senderOf(step) === rival);
  const { trigger: send } = fromRival ?? entry;
  if (entry.input.type !== 'message' || send === undefined)
    return (quote) => phrase`${name} entered${cite(entry)} ${describeOccasion(entry, quote)}.`;
  const repeated = [...Map.groupBy(alike, senderOf)].find(([, { length }]) => length > 1);
  if (fromRival === undefined && repeated !== undefined) {
    const [sender = entry.node, receipts] = repeated;
    return (quote) => {
      const count = quote(`${receipts.length} messages ${quoteType(entry, quote)}`, 'several messages of one type');
      const marks = receipts.slice(0, 2).flatMap(cite);
      return phrase`${name} entered${cite(entry)} after ${count} from ${nameOf(sender)}${marks}, and none from ${nameOf(rival)}.`;
    };
  }
  return (quote) =>
    phrase`${name} entered${cite(entry)} after ${quoteType(entry, quote)} from ${nameOf(send.node)}, which was sent${cite(send)} ${describeOccasion(send, quote, nameOf(send.node))}.`;
}

/** A request that got no answer before its receiver restarted, and that was not repeated. */
export function explainLostRequest(steps: Steps): Hint | undefined {
  for (const [i, reset] of steps.entries()) {
    if (reset.input.type !== 'reset') continue;
    const { peer } = reset.input;
    const request = sendsOf(steps.slice(0, i)).find(({ to }) => to === peer);
    if (request === undefined) continue;
    const isAnswered = steps.some((step) => senderOf(step) === peer && typeOf(step) !== request.type);
    const isRepeated = sendsOf(steps.slice(i)).some(({ to, type }) => to === peer && type === request.type);
    if (isAnswered || isRepeated) continue;
    return joinHints(
      (quote) =>
        phrase`${nameOf(reset.node)} sent ${quote(JSON.stringify(request.type), 'a message')} to ${nameOf(peer)}${cite(request.step)}, which has restarted. ${nameOf(reset.node)} got reset${cite(reset)}, but did not send that message again.`,
      advise('A node that restarts forgets what it has received. Repeat the request in on_reset (onReset).'),
    );
  }
  return undefined;
}

function describeReceipts([want, ...later]: Steps): Hint | undefined {
  if (want === undefined) return undefined;
  const receipts = later.filter(({ input }) => input.type === 'message');
  const byType = [...Map.groupBy(receipts, typeOf)];
  if (byType.length > maxTypes) return undefined;
  const sendersOf = (steps: Steps): readonly number[] => steps.map((step) => senderOf(step) ?? step.node);
  const lists = byType.map(([type, same]) => `${JSON.stringify(type)} from ${listNodes(sendersOf(same))}`);
  return (quote) => {
    const received =
      receipts.length === 0
        ? 'no message'
        : quote(lists.join(', and '), `messages from ${listNodes(sendersOf(receipts))}`);
    return phrase`Since it wanted to enter${cite(want)}, ${nameOf(want.node)} has received ${received}.`;
  };
}

const findLastReset = (request: Steps, { to }: Send): number =>
  request.findLastIndex(({ input }) => input.type === 'reset' && input.peer === to);

/** What a node has received from the receiver of its request, since that receiver last restarted. */
const listReceiptsFrom = (request: Steps, question: Send): Steps =>
  request.slice(findLastReset(request, question) + 1).filter((step) => senderOf(step) === question.to);

/** The question as it was asked since its receiver last restarted. Undefined if it was not repeated. */
const findCurrent = (request: Steps, question: Send): Send | undefined =>
  sendsOf(request.slice(Math.max(0, findLastReset(request, question)))).find(
    ({ to, type }) => to === question.to && type === question.type,
  );

/** The steps cannot show whether the node still counts an answer from before the restart. */
function explainOldAnswer(request: Steps, question: Send): Hint | undefined {
  const reset = request[findLastReset(request, question)];
  const answer = request.findLast((step) => senderOf(step) === question.to && typeOf(step) !== question.type);
  if (reset === undefined || answer === undefined || findCurrent(request, question) !== undefined) return undefined;
  const name = nameOf(question.from);
  return joinHints(
    () =>
      phrase`${nameOf(question.to)} answered${cite(answer)}, and then restarted. ${name} got reset${cite(reset)}, and has not asked it again.`,
    advise(`If ${name} no longer counts that answer, it must repeat the request in on_reset (onReset).`),
  );
}

/** A node asks with the messages that it sends at `want`. A message of any other type counts as an answer. */
function describeAnswers(steps: Steps, request: Steps): Hint | undefined {
  const questions = sendsOf(request.slice(0, 1));
  const open = questions.filter((send) => listReceiptsFrom(request, send).every((step) => typeOf(step) === send.type));
  if (open.length === 0)
    return questions.length === 0 || steps.some(enters) ? undefined : explainUnusedAnswers(request);
  const oldAnswers = open.map((send) => explainOldAnswer(request, send));
  const unanswered = open.flatMap((send, i) => (oldAnswers[i] ? [] : (findCurrent(request, send) ?? send)));
  return joinHints(oldAnswers.find(Boolean), describeUnanswered(steps, request, unanswered));
}

function describeUnanswered(steps: Steps, request: Steps, open: readonly Send[]): Hint | undefined {
  const [first] = open;
  if (first === undefined) return undefined;
  const arrival = steps.findLast(
    (step) =>
      step.node === first.to && senderOf(step) === first.from && typeOf(step) === first.type && step.at >= first.at,
  );
  const hasHeard = open.some((send) => listReceiptsFrom(request, send).length > 0);
  return (quote) => {
    const asked = [...new Set(open.map(({ to }) => to))];
    const names = listPhrases(asked.map((to) => phrase`${nameOf(to)}${to === arrival?.node ? cite(arrival) : ''}`));
    const rest = hasHeard ? `, only ${quote(JSON.stringify(first.type), 'the same type of message')}` : '';
    return phrase`${nameOf(first.from)} has asked ${names}, and has got no answer${rest}.`;
  };
}

function explainUnusedAnswers(request: Steps): Hint | undefined {
  const last = request.findLast((step) => senderOf(step) !== undefined);
  if (last === undefined) return undefined;
  const name = nameOf(last.node);
  return joinHints(
    () => phrase`${name} has an answer from every node that it asked${cite(last)}.`,
    listUsualCauses(
      'one answer is not a permission',
      `${name} waits for one answer too many`,
      'the call of enter is missing',
    ),
  );
}

/** The first exit of a node that has been asked and tells the waiting node nothing, or else the last exit. */
function findExit(steps: Steps, want: CausalStep): CausalStep | undefined {
  const exits = steps.filter(({ input }) => input.type === 'release');
  const asked = steps.filter((step) => senderOf(step) === want.node && (step.trigger ?? step).index >= want.index);
  const isSilent = (exit: CausalStep): boolean =>
    asked.some(({ node, index }) => node === exit.node && index < exit.index) &&
    sendsOf([exit]).every(({ to }) => to !== want.node);
  return exits.find(isSilent) ?? exits.at(-1);
}

function describeExit(steps: Steps, [want]: Steps): Hint | undefined {
  const exit = want && findExit(steps, want);
  if (exit === undefined) return undefined;
  const sends = exit.actions.filter((action) => action.type === 'send');
  const types = formatAll([...new Set(sends.map(({ message }) => JSON.stringify(message.type)))]);
  return (quote) => {
    const sent = sends.length === 0 ? 'nothing' : `${quote(`${types} `, '')}to ${listNodes(sends.map(({ to }) => to))}`;
    return phrase`${nameOf(exit.node)} left${cite(exit)}, and sent ${sent} in that step.`;
  };
}

/** `steps` are those of all nodes until the violation. `waiting` includes the node of `request`. */
export function explainWait(steps: Steps, request: Steps, waiting: readonly number[]): Hint {
  const noEntry = steps.some(enters) ? undefined : 'No node has called enter.';
  if (!steps.some(({ actions }) => actions.some(({ type }) => type === 'send')))
    return joinHints(noEntry, 'No node has sent a message.');
  return joinHints(
    noEntry,
    waiting.length > 1 ? `${listNodes(waiting)} ${waiting.length === 2 ? 'both' : 'all'} wait.` : undefined,
    describeReceipts(request),
    describeAnswers(steps, request),
    describeExit(steps, request),
    request.some(({ input }) => input.type === 'message') ? undefined : describeLastArrival(steps),
  );
}
