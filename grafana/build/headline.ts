/** Stat panels that appear at the top of several dashboards. */
import { neutralSteps, orNone } from './expressions.ts';
import { stat } from './panels.ts';

export const leader = stat({
  title: 'Leader',
  description:
    'The node that considers itself the leader. Two names mean a network partition, or a change of leader that has not reached every node.',
  queries: [{ expr: orNone('lockstep_election_is_leader == 1'), legend: '{{node}}' }],
  steps: neutralSteps,
  shows: 'name',
});

export const term = stat({
  title: 'Term',
  description: 'The highest term number that any node has accepted. It increases with each new leader.',
  queries: [{ expr: 'max(lockstep_election_term)', legend: 'term' }],
  steps: neutralSteps,
});
