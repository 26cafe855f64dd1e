/**
 * Puts the ring's token at the lowest process when the requests are made, as in the textbook. In a cluster the highest
 * process creates the token, which then never stops, so a student could not work out where it is.
 */

import type { Protocol } from '../../core/protocol.ts';
import { type Duration, microseconds, milliseconds, sum } from '../../core/time.ts';
import { constantDelay } from '../../runtime/faults/delay.ts';
import type { Node } from '../../runtime/node/node.ts';
import type { Scenario } from '../../scenarios/scenario.ts';

/** In the simulator, the first rest of the token at the lowest process lasts until after the requests. */
export const withTokenAtLowest = (protocol: Protocol<Node>, requestsAt: Duration): Protocol<Node> => ({
  ...protocol,
  step(state, input, now) {
    const step = protocol.step(state, input, now);
    const member = state.role === 'member' ? state.mutex?.contender.member : undefined;
    if (member === undefined || member.self !== member.members[0] || now.mono >= requestsAt) return step;
    const untilRequests = microseconds(requestsAt - now.mono);
    const effects = step.effects.map((effect) =>
      effect.kind === 'set-timer' && effect.timer === 'token-ring.rest'
        ? { ...effect, after: sum(untilRequests, effect.after) }
        : effect,
    );
    return { ...step, effects };
  },
});

/** Long enough for the requests to reach the nodes of a busy machine meanwhile. */
const slowPass = milliseconds(600);
/** The switch takes about 200 ms. The search for a token then crosses the slow link twice, and the new token half way. */
const switchLead = microseconds(milliseconds(200) + 2.5 * slowPass);

/**
 * A real node cannot be made to keep the token, and starts at a time that no scenario controls. So the nodes switch to the
 * token ring at a known time, and the requests come during a slow pass from the highest to the lowest process.
 */
export const withSlowFirstPass = (scenario: Scenario, requestsAt: Duration): Scenario => ({
  ...scenario,
  mutex: { ...scenario.mutex, algorithm: 'central' },
  links: [
    {
      verb: 'delay',
      links: {
        from: scenario.nodes.slice(-1).map(({ name }) => name),
        to: scenario.nodes.slice(0, 1).map(({ name }) => name),
      },
      delay: constantDelay(slowPass),
    },
  ],
  timeline: [
    { at: microseconds(requestsAt - switchLead), verb: 'switch', choice: { mutex: 'token-ring' } },
    ...scenario.timeline,
  ],
});
