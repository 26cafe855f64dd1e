/** A crash and a recovery: one member is killed, the others stay synchronised, and the member restarts. */

import { seconds } from '../../core/time.ts';
import { initialClusterState, nextClusterState, stateOf } from '../../runtime/cluster-state.ts';
import type { Run, Scenario } from '../scenario.ts';
import { berkeleyFour } from './berkeley-four.ts';
import { countEvents, endsSynchronised, startsUnsynchronised } from './expectations.ts';

const { labSheet, ...four } = berkeleyFour;

function eventsWhileDown({ history, scenario }: Run, name: string): Run['history'] {
  const node = scenario.nodes.find((n) => n.name === name)?.id;
  let state = initialClusterState;
  return history.filter((event) => {
    state = nextClusterState(state, event);
    return node !== undefined && stateOf(state, node) === 'down';
  });
}

export const memberReturns: Scenario = {
  ...four,
  name: 'member-returns',
  title: 'MIT is killed, the other clocks stay synchronised, and MIT restarts and synchronises again.',
  span: seconds(16),
  timeline: [
    { at: seconds(6), verb: 'kill', node: 'mit' },
    { at: seconds(9), verb: 'restart', node: 'mit' },
  ],
  expectations: [
    startsUnsynchronised,
    { says: 'mit starts twice', met: (run) => countEvents(run, 'node.started', 'mit') === 2 },
    {
      says: 'rounds continue without mit',
      met: (run) => countEvents({ ...run, history: eventsWhileDown(run, 'mit') }, 'berkeley.round-finished') > 0,
    },
    endsSynchronised,
  ],
};
