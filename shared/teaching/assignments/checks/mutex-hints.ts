/** Explains a wrong or a missing entry from what the node has sent and received since its request. */
import { formatAll } from '../../../core/text/plural.ts';
import type { Wording } from '../../../runtime/program/wording.ts';
import { nameOf } from '../text.ts';
import type { TimedExchange } from '../types.ts';
import { type Send, sendsOf, type Violation } from './check.ts';

/** The steps of one node from its `want` to the violation. */
type Steps = readonly TimedExchange[];

export function stepsOfRequest(steps: Steps, node: number, at: number): Steps {
  const own = steps.filter((step) => step.node === node && step.at <= at);
  const want = own.findLastIndex(({ input }) => input.type === 'want');
  return want < 0 ? [] : own.slice(want);
}

const receiptsOf = (steps: Steps) =>
  steps.flatMap(({ node, input, received }) =>
    input.type === 'message' && input.peer !== node ? [{ from: input.peer, type: input.message.type, received }] : [],
  );

type Explanation = Pick<Violation, 'hint' | 'messages'>;
type Entry = { readonly node: number; readonly entered: number };

/** `second` has entered while `first` was inside. The wrong entry may be either one. */
export function explainOverlap(all: Steps, first: Entry, second: Entry): Explanation {
  const stepsOf = ({ node, entered }: Entry): Steps => stepsOfRequest(all, node, entered);
  const cause = causeOfEntry(stepsOf(second))?.type;
  if (cause === 'timer' || cause === 'suspect')
    return {
      hint: 'A node that does not answer may only be slow, and may be inside. Neither a time-out nor a suspicion gives permission.',
    };
  return (
    explainExtraReply(stepsOf(second), second.node, first.node) ??
    explainExtraReply(stepsOf(first), first.node, second.node) ?? {
      hint:
        cause === 'want'
          ? `${nameOf(second.node)} entered as soon as it wanted to, and waited for no message. Find out why it took the lock to be free.`
          : `Find the step that allowed ${nameOf(second.node)} to enter. Either that was no permission, or its sender should have waited.`,
    }
  );
}

const causeOfEntry = (steps: Steps): TimedExchange['input'] | undefined =>
  steps.findLast(({ actions }) => actions.some(({ type }) => type === 'enter'))?.input;

/** A node that counts replies takes a second one from one node for that of its rival. */
function explainExtraReply(steps: Steps, node: number, rival: number): Explanation | undefined {
  const cause = causeOfEntry(steps);
  if (cause?.type !== 'message') return undefined;
  const { type } = cause.message;
  const bySender = Map.groupBy(
    receiptsOf(steps).filter((receipt) => receipt.type === type),
    ({ from }) => from,
  );
  const repeated = [...bySender].find(([, { length }]) => length > 1);
  if (repeated === undefined || bySender.has(rival)) return undefined;
  const [sender, receipts] = repeated;
  return {
    hint: (quote) =>
      `${nameOf(node)} entered after ${quote(`${receipts.length} messages ${JSON.stringify(type)}`, 'several messages of one type')} from ${nameOf(sender)}, and none from ${nameOf(rival)}. Usual causes: ${nameOf(sender)} answers a request twice, or still remembers a request that it has answered.`,
    messages: receipts.flatMap(({ received }) => received ?? []),
  };
}

/** Whether the receiver of a request has sent anything but a request of its own. */
const isAnswered = (steps: Steps, { to, type }: Send): boolean =>
  receiptsOf(steps).some((receipt) => receipt.from === to && receipt.type !== type);

/** A request that got no answer before its receiver restarted, and that was not repeated. */
export function explainLostRequest(steps: Steps): Wording | undefined {
  for (const [i, { node, input }] of steps.entries()) {
    if (input.type !== 'reset') continue;
    const { peer } = input;
    const request = sendsOf(steps.slice(0, i)).find(({ to }) => to === peer);
    if (request === undefined) continue;
    const isRepeated = sendsOf(steps.slice(i)).some(({ to, type }) => to === peer && type === request.type);
    if (isAnswered(steps, request) || isRepeated) continue;
    return (quote) =>
      `${nameOf(peer)} has restarted, and has forgotten ${quote(JSON.stringify(request.type), 'the message')} from ${nameOf(node)}. ${nameOf(node)} got reset, but did not send that message again. Repeat the request in on_reset (onReset).`;
  }
  return undefined;
}

export function explainWait(steps: Steps, node: number, hasAnyEntered: boolean): Wording {
  const name = nameOf(node);
  const advice = `Find the message that ${name} is waiting for, and the node that should have sent it.`;
  // A reply to another node's request, or a token, may be sent later.
  const requests = sendsOf(steps.slice(0, 1));
  if (requests.length === 0)
    return hasAnyEntered || sendsOf(steps).length > 0
      ? advice
      : 'No node has entered. After want, ask the other nodes for permission, and call enter when you have it.';
  const silent = new Set(requests.flatMap((request) => (isAnswered(steps, request) ? [] : [nameOf(request.to)])));
  const hasHeard = receiptsOf(steps).some(({ from }) => silent.has(nameOf(from)));
  const rest = hasHeard ? ', unless an answer has the same type as its request' : '';
  return silent.size > 0
    ? `${name} has asked ${formatAll([...silent])}, and has got no answer${rest}. ${advice}`
    : `${name} has an answer from every node that it asked, but has not called enter. Usual causes: one answer is not a permission, ${name} waits for one too many, or the call is missing.`;
}
