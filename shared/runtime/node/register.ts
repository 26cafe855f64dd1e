/** The ledger node. It runs only the register: no election and no clock synchronisation. */

import { type LedgerConfig, type LedgerTypes, ledger } from '../../algorithms/ledger/ledger.ts';
import type { Input, Member, PersistentState, Reading } from '../../core/protocol.ts';
import { ignoreInput, type NodeStep } from './composition.ts';
import { partOf } from './routing.ts';
import type { LedgerNodeState, Node } from './types.ts';

export interface Register {
  start(member: Member, now: Reading, stored?: PersistentState): NodeStep<LedgerNodeState>;
  step(state: LedgerNodeState, input: Input<Node>, now: Reading): NodeStep<LedgerNodeState>;
}

export function register(config: LedgerConfig): Register {
  const protocol = ledger(config);
  return {
    start(member, now, stored) {
      const { state, effects } = protocol.start(member, now, stored);
      return { state: { role: 'ledger', ledger: state }, effects };
    },
    step(state, input, now) {
      if (input.kind !== 'message' || partOf(input.message.kind) !== 'ledger') return ignoreInput(state, input);
      const { state: next, effects } = protocol.step(state.ledger, input as Input<LedgerTypes>, now);
      return { state: { role: 'ledger', ledger: next }, effects };
    },
  };
}
