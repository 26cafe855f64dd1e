/**
 * The one word that the web UI has for each state of a node, its clock and its lock. docs/reference/glossary.md
 * defines each of them.
 */
import { shownStatusOf } from '../../../shared/report/sync-status.ts';
import type { NodeView, StateView } from '../../console/protocol/live-frames.ts';
import { isPaused } from './faults.ts';

/** The keys of a clock's and a lock's states are their values in JSON. */
export const stateWords = {
  down: 'down',
  paused: 'paused',
  electing: 'in an election',
  held: 'holds the lock',
  wanted: 'wants the lock',
  idle: 'idle',
  synchronized: 'in sync',
  'catching-up': 'catching up',
  'free-running': 'free-running',
  disrupted: 'disrupted',
  unknown: 'not in sync',
} as const;

/** The state of a node that does not answer. */
export const absenceOf = (state: Pick<StateView, 'faults'> | undefined, name: string): 'paused' | 'down' =>
  isPaused(state, name) ? 'paused' : 'down';

export const clockStateOf = (
  node: NodeView,
  state: StateView | undefined,
): NodeView['clock']['status'] | 'paused' | 'down' =>
  node.up ? shownStatusOf(node, state) : absenceOf(state, node.name);
