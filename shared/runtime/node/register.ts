/** The ledger node. It runs only the register: no election and no clock synchronisation. */

import { type LedgerConfig, type LedgerTypes, ledger } from '../../algorithms/ledger/ledger.ts';
import type { Input } from '../../core/protocol.ts';
import { ignoreInput, type RoleProtocol } from './composition.ts';
import { partOf } from './routing.ts';
import type { LedgerNodeState } from './types.ts';

export function register(config: LedgerConfig): RoleProtocol<LedgerNodeState> {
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
