/** Builds the parts of a node's `/state` response. All values belong to one instant. */

import type { LedgerConfig } from '../../../shared/algorithms/ledger/ledger.ts';
import { formatTerm, formatToken } from '../../../shared/core/protocol.ts';
import { type Choice, type State, syncStateOf } from '../../../shared/runtime/node/node.ts';
import type { LocalSnapshot } from '../runtime.ts';

/** The algorithms that a member currently runs, and the number of the switch that selected them. */
export function setupOf({ state }: Pick<LocalSnapshot, 'state'>): {
  readonly setup?: Choice & { readonly number: number };
} {
  if (state.role !== 'member') return {};
  const { number, election, mode, clock, discipline, mutex } = state.setup;
  return { setup: { number, election, mode, clock, discipline, mutex } };
}

export const generationOf = ({ state }: Pick<LocalSnapshot, 'state'>): { readonly generation?: number } =>
  state.role === 'member' ? { generation: state.setup.since.mutex } : {};

export function describeNodeState(snapshot: LocalSnapshot, nameOf: (id: number) => string) {
  const { line, clock, reading, state } = snapshot;
  const { leader, term } = syncStateOf(state);
  return {
    leader: leader === undefined ? null : nameOf(leader),
    term: term === undefined ? null : formatTerm(term),
    ...setupOf(snapshot),
    status: line.status,
    offsetFromLeaderUs: clock.offsetFromLeaderUs,
    boundUs: clock.boundUs,
    clock: {
      ...clock,
      clockUs: reading.clock,
      status: line.status,
      driftPpm: line.driftPpm,
      pendingUs: line.pendingUs,
      slewing: line.slewing,
    },
  };
}

/** The content of the ledger's register; empty for other nodes. */
export function registerOf(state: State, fencing: LedgerConfig = { fencing: true }) {
  if (state.role !== 'ledger') return {};
  const { value, generation, highest } = state.ledger;
  return { register: { value, generation, highest: highest === null ? null : formatToken(highest), ...fencing } };
}
