/** Explains why the nodes do not agree on a running leader. `steps` are those until the violation. */
import type { Wording } from '../../../runtime/program/wording.ts';
import { nameOf } from '../text.ts';
import type { TimedExchange } from '../types.ts';
import { sendsOf } from './check.ts';
import type { QuietPeriod } from './periods.ts';

type Steps = readonly TimedExchange[];

const isIdle = ({ actions }: TimedExchange): boolean => actions.every(({ type }) => type === 'log');
const follows = ({ actions }: TimedExchange): boolean =>
  actions.some((action) => action.type === 'leader' && action.id !== null);
const sinceStart = (steps: Steps, { running }: QuietPeriod, id: number): Steps =>
  steps.filter(({ node, at }) => node === id && at >= (running.get(id) ?? 0));

/** A program may only note an input, and act in a later step. */
function explainIgnoredInput(steps: Steps, { from }: QuietPeriod, leader: number): Wording | undefined {
  const recent = steps.filter(({ at }) => at >= from);
  const cause = recent.find(
    ({ input }) => input.type === 'elect' || (input.type === 'suspect' && input.peer === leader),
  );
  if (cause === undefined || !recent.slice(recent.indexOf(cause)).every(isIdle)) return undefined;
  const [event, handler] =
    cause.input.type === 'elect'
      ? ['was asked to start an election', 'on_elect (onElect)']
      : [`began to suspect ${nameOf(leader)}`, 'on_suspect (onSuspect)'];
  return `${nameOf(cause.node)} did nothing when it ${event}. Usual causes: the handler ${handler} is missing or empty, or a variable from the last election makes it return early.`;
}

export function explainNoLeader(steps: Steps, period: QuietPeriod, node: number): Wording {
  if (!steps.some(follows))
    return sendsOf(steps).length === 0
      ? 'No node follows a leader. Start an election when a node starts, and call follow on every node with the id of the winner.'
      : 'Messages were sent, but no node has called follow with an id. Usual causes: no node decides that it has won, or the winner is only kept in a variable.';
  const own = sinceStart(steps, period, node);
  if (!own.some(follows))
    return `${nameOf(node)} has not called follow with an id since it started. Usual causes: no node tells it the result, it ignores that message, or it has won and does not follow itself.`;
  const fact = `${nameOf(node)} gave up its leader, and found no new one.`;
  const last = own.findLast((step) => step.input.type === 'message' || !isIdle(step))?.input;
  if (last?.type !== 'message' || period.running.has(last.peer))
    return `${fact} Usual causes: no new election starts, the election waits for a node that is down, or its result does not reach ${nameOf(node)}.`;
  return (quote) =>
    `${fact} It has done nothing since it handled ${quote(JSON.stringify(last.message.type), 'a message')} from ${nameOf(last.peer)}, which is now down. If it waits for another message, it needs a time-out that starts the election again.`;
}

export const explainCrashedLeader = (steps: Steps, period: QuietPeriod, leader: number): Wording =>
  explainIgnoredInput(steps, period, leader) ??
  'An election must start, and it must end even if a node that it needs is down. Look for a node that waits for a message that never comes.';

export function explainTwoLeaders(steps: Steps, period: QuietPeriod, nodes: readonly number[]): Wording {
  const silent = nodes.find((node) => sendsOf(sinceStart(steps, period, node)).length === 0);
  return silent === undefined
    ? 'Usual causes: the result of the election is not sent to every node, a node ignores it, or an older message or timer replaces it.'
    : `${nameOf(silent)} has sent nothing since it started. A node that starts must ask the others who leads, and a winner must tell them.`;
}
