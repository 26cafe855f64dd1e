/** Checks how a program reads other clocks. The checks run if the clocks agree. */

import { advise, joinHints } from '../hint.ts';
import { nameOf } from '../text.ts';
import { type CausalStep, causalStepsOf, originOf, senderOf } from './causality.ts';
import type { Check, Violation } from './check.ts';

/** Covers the rounding of a time in seconds to microseconds. */
const rounding = 2;

/**
 * Whether a step sets its clock to the sender's clock as it was at the send, although its node did not ask for that
 * message.
 */
function copiesClock(step: CausalStep, by: number): boolean {
  const { node, input, trigger } = step;
  if (trigger === undefined || senderOf(step) === undefined || senderOf(originOf(trigger)) === node) return false;
  return Math.abs(input.clock + by - trigger.input.clock) <= rounding;
}

const describe = (step: CausalStep, text: string): Violation => ({
  invariant: 'clock.causality',
  message: `${nameOf(step.node)} adjusted its clock without a round trip: ${text}.`,
  hint: joinHints(
    'A message in one direction does not show its delay.',
    advise('Send a request, and measure the time until the reply arrives.'),
  ),
  at: step.at,
  evidence: [step],
  nodes: [step.node, senderOf(step) ?? step.node],
});

/**
 * Checks that a follower adjusts its clock after a round trip: a chain of messages that leaves the node and returns to
 * it. One such adjustment is enough, because a program may also set a clock roughly, or apply a correction in parts.
 */
export const checkRoundTrip: Check = (observed) => {
  const byNode = Map.groupBy(causalStepsOf(observed), ({ node }) => node);
  for (const [node, steps] of byNode) {
    let leads = false;
    let hasRoundTrip = false;
    let isMeasured = false;
    let violation: Violation | undefined;
    for (const step of steps) {
      const { input, actions, trigger = step } = step;
      if (input.type === 'leader') leads = input.id === node;
      hasRoundTrip ||= senderOf(step) !== undefined && trigger.known.has(node);
      const by = actions.find((action) => action.type === 'adjust')?.by;
      if (by === undefined || leads) continue;
      if (hasRoundTrip && !copiesClock(step, by)) isMeasured = true;
      else if (by !== 0)
        violation ??= describe(
          step,
          copiesClock(step, by)
            ? 'it copied the time from a message that it had not asked for'
            : 'no message of its own had been answered',
        );
    }
    if (violation !== undefined && !isMeasured) return violation;
  }
  return undefined;
};
