/**
 * Finds the changes between two states that are rare enough to announce: a new leader, and a node's new state.
 * The changes are found in the states and not in the history, because a crashed node emits no event.
 */
import type { NodeState } from '../../../shared/core/node-state.ts';
import type { StateView } from '../../../shared/monitor/frames/live-frames.ts';
import type { Tone } from './event-sentences.ts';
import { formatTermNumber } from './format.ts';

export interface Change {
  readonly text: string;
  readonly tone: Tone;
  readonly kind: 'node-state' | 'no-leader' | 'new-leader';
  /** When it happened, if that is known. */
  readonly atUs?: number | undefined;
}

const tones: Readonly<Record<NodeState, Tone>> = {
  starting: 'plain',
  running: 'good',
  paused: 'bad',
  unreachable: 'bad',
  down: 'bad',
};

export function changesBetween(before: StateView, after: StateView): readonly Change[] {
  const earlier = new Map(before.nodes.map(({ name, state }) => [name, state]));
  const nodeChanges = after.nodes
    .filter(({ name, state }) => earlier.has(name) && earlier.get(name) !== state)
    .map(
      ({ name, state, stateSinceUs }): Change => ({
        text: `${name} is ${state}`,
        tone: tones[state],
        kind: 'node-state',
        atUs: [state, earlier.get(name)].every((one) => one === 'starting' || one === 'down')
          ? undefined
          : stateSinceUs,
      }),
    );
  return [...nodeChanges, ...leaderChanges(before, after)];
}

function leaderChanges(before: StateView, after: StateView): readonly Change[] {
  if (before.leader === after.leader && formatTermNumber(before.term) === formatTermNumber(after.term)) return [];
  const former = after.nodes.find(({ name }) => name === before.leader);
  // A node that has just restarted can win before the console hears from it.
  if (after.leader === null && former?.up && former.leader !== null && former.leader !== former.name) return [];
  if (after.leader === null)
    return [
      {
        text: 'There is no leader',
        tone: 'warn',
        kind: 'no-leader',
        atUs: former?.up ? undefined : former?.stateSinceUs,
      },
    ];
  return [
    {
      text: `${after.leader} is the leader, term ${formatTermNumber(after.term)}`,
      tone: 'good',
      kind: 'new-leader',
    },
  ];
}
