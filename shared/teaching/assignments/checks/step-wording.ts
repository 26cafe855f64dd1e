/** Names the message or the input of a step in a hint. */
import type { Quote, Wording } from '../../../runtime/program/wording.ts';
import { nameOf } from '../text.ts';
import { describeMessage, shorten } from '../trace.ts';
import type { TimedExchange } from '../types.ts';
import type { Violation } from './check.ts';

export type Explanation = Pick<Violation, 'messages'> & { readonly hint: Wording };

const maxMessageLength = 64;

export const joinHints =
  (...hints: readonly Wording[]): Wording =>
  (quote) =>
    hints.map((hint) => (typeof hint === 'string' ? hint : hint(quote))).join(' ');

/** The type of the message that a step receives, or that comes back to it undelivered. */
export const quoteType = ({ input }: TimedExchange, quote: Quote): string =>
  quote('message' in input ? JSON.stringify(input.message.type) : '', 'a message');

/** Completes a sentence such as "n1 called follow ...". */
export function describeOccasion(step: TimedExchange, quote: Quote): string {
  const { input } = step;
  switch (input.type) {
    case 'init':
      return 'when it started';
    case 'elect':
      return 'when it was asked to start an election';
    case 'timer':
      return `when ${quote(`its timer ${JSON.stringify(input.name)}`, 'a timer')} expired`;
    case 'undelivered':
      return `when it learned that ${quoteType(step, quote)} had not reached ${nameOf(input.peer)}`;
    case 'message': {
      const hasFields = Object.keys(input.message).length > 1;
      const text = hasFields
        ? quote(shorten(describeMessage(input.message), maxMessageLength), 'a message')
        : quoteType(step, quote);
      return `when it handled ${text} from ${nameOf(input.peer)}`;
    }
    default:
      return `when it got the input ${input.type}${'peer' in input ? ` ${nameOf(input.peer)}` : ''}`;
  }
}

/** Makes the trace show where the messages of these steps were sent and received. */
export const showMessagesOf = (...steps: readonly TimedExchange[]): Pick<Violation, 'messages'> => ({
  messages: steps.flatMap(({ received }) => received ?? []),
});
