/** Compares the fold of a run's history with its bars, and with the state that a page showed, at every snapshot. */
import { expect } from 'vitest';
import { Bars } from '../../../shared/diagrams/bars.ts';
import { holdersOf, isLeading } from '../../../shared/monitor/frames/leaders.ts';
import { initialClusterState, nextClusterState, stateOf } from '../../../shared/runtime/cluster-state.ts';

/** A paused node still leads in the fold. The bars and the live state have only the leaders that run. */
const inFold = (fold, id) => ({
  state: stateOf(fold, id),
  leads: stateOf(fold, id) === 'running' && fold.follows.get(id)?.leader === id,
  holds: fold.inside.has(id),
  waits: fold.waiting.has(id),
});

const inBars = (bars, id, atUs) => ({
  state: bars.stateOf(id, atUs),
  leads: bars.at(id, 'leads', atUs) !== undefined,
  holds: bars.at(id, 'held', atUs) !== undefined,
  waits: bars.at(id, 'wanted', atUs) !== undefined,
});

/** The live state does not say whether a node waits while it is paused. */
const inLiveState = (state, node) => ({
  state: node.state,
  leads: isLeading(node),
  holds: holdersOf(state).includes(node.name),
  ...(node.up && { waits: node.mutex?.state === 'wanted' }),
});

export function expectOneModel({ recorded, frames, context }) {
  // A silence is dated by the node's last report, at which the node still ran.
  const dueUsOf = ({ kind, trueUs }) => (kind === 'node.silent' ? trueUs + 1 : trueUs);
  const entries = recorded().toSorted((a, b) => dueUsOf(a) - dueUsOf(b));
  const snapshots = frames.filter(({ type }) => type === 'state' || type === 'tick');
  const bars = new Bars();
  const differences = [];
  let fold = initialClusterState;
  let next = 0;
  // Several snapshots can have one instant. The last has all its events.
  for (const [atUs, state] of new Map(snapshots.map(({ atUs, state }) => [atUs, state]))) {
    for (; next < entries.length && dueUsOf(entries[next]) <= atUs; next += 1) {
      fold = nextClusterState(fold, entries[next]);
      bars.addEvent(entries[next]);
    }
    for (const node of state.nodes) {
      const folded = inFold(fold, node.id);
      for (const [model, answers] of Object.entries({
        bars: inBars(bars, node.id, atUs),
        live: inLiveState(state, node),
      }))
        for (const [question, answer] of Object.entries(answers))
          if (answer !== folded[question])
            differences.push(`${atUs} us, ${node.name}, ${question}: fold ${folded[question]}, ${model} ${answer}`);
    }
  }
  expect(differences.slice(0, 5), context).toEqual([]);
}
