/** Names the message or the input of a step in a hint. */
import type { Quote } from '../../../runtime/program/wording.ts';
import { cite, phrase } from '../phrase.ts';
import { nameOf } from '../text.ts';
import { describeMessage, shorten } from '../trace.ts';
import type { TimedExchange } from '../types.ts';
import type { Hint } from './check.ts';

const maxMessageLength = 64;

export const isIdle = ({ actions }: TimedExchange): boolean => actions.every(({ type }) => type === 'log');

/** The type of the message that a step receives, or that comes back to it undelivered. */
export const quoteType = ({ input }: TimedExchange, quote: Quote): string =>
  quote('message' in input ? JSON.stringify(input.message.type) : '', 'a message');

/** Completes a sentence such as "n1 called follow ...". */
export function describeOccasion(step: TimedExchange, quote: Quote, subject = 'it'): string {
  const { input } = step;
  switch (input.type) {
    case 'init':
      return `when ${subject} started`;
    case 'elect':
      return `when ${subject} was asked to start an election`;
    case 'want':
      return `when ${subject} wanted to enter`;
    case 'release':
      return `when ${subject} left`;
    case 'timer':
      return `when ${quote(`${subject === 'it' ? 'its' : 'the'} timer ${JSON.stringify(input.name)}`, 'a timer')} expired`;
    case 'undelivered':
      return `when ${subject} learned that ${quoteType(step, quote)} had not reached ${nameOf(input.peer)}`;
    case 'message': {
      const hasFields = Object.keys(input.message).length > 1;
      const text = hasFields
        ? quote(shorten(describeMessage(input.message), maxMessageLength), 'a message')
        : quoteType(step, quote);
      return `when ${subject} handled ${text} from ${nameOf(input.peer)}`;
    }
    default:
      return `when ${subject} got the input ${input.type}${'peer' in input ? ` ${nameOf(input.peer)}` : ''}`;
  }
}

export function describeLastArrival(steps: readonly TimedExchange[]): Hint | undefined {
  const last = steps.findLast(({ input }) => input.type === 'message');
  if (last?.input.type !== 'message') return undefined;
  const sender = nameOf(last.input.peer);
  return (quote) =>
    phrase`The last message that arrived was ${quote(`${quoteType(last, quote)} `, '')}from ${sender} to ${nameOf(last.node)}${cite(last)}.`;
}
