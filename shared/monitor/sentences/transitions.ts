import type { Transition } from '../frames/transitions.ts';
import { describeSplitBrain } from './alerts.ts';

/** One line of a log. */
export function describeTransition(transition: Transition): string {
  switch (transition.kind) {
    case 'node':
      return transition.state === 'running'
        ? `${transition.name} is up and running`
        : `${transition.name} is ${transition.state}`;
    case 'no-leader':
      return 'there is no leader';
    case 'leader':
      return `the leader is ${transition.name}${transition.term === undefined ? '' : ` (term ${transition.term})`}`;
    case 'split-brain':
      return `there are ${describeSplitBrain(transition)}`;
  }
}
