/** The lock state of each member, and the state of the ledger. */
import type { LedgerView, NodeView } from '../../../console/protocol/live-frames.ts';
import { describeLockCost } from '../../analysis/lock-cost.ts';
import { store } from '../../state/model.ts';
import { formatCount, formatShortToken } from '../../text/format.ts';
import { Padlock, statusIcons } from '../widgets/icons.tsx';
import { Explained, Term } from '../widgets/term.tsx';

export function MutexPanel() {
  const state = store.shown.value;
  const cost = state && describeLockCost(state);
  const members = (state?.nodes ?? []).filter(({ role }) => role === 'member');
  return (
    <section class="panel mutex" aria-labelledby="mutex-title">
      <div class="panel-head">
        <h2 id="mutex-title">
          Lock state <span class="soft">{state?.mutex == null ? 'the lock is off' : `algorithm: ${state.mutex.algorithm}`}</span>
        </h2>
      </div>
      <section class="scroll" tabIndex={0} aria-labelledby="mutex-title">
        <table>
          <thead>
            <tr>
              <th scope="col">member</th>
              <th scope="col">state</th>
              <th scope="col">waits for</th>
              <th scope="col">entries</th>
            </tr>
          </thead>
          <tbody>
            {members.map((node) => (
              <tr key={node.name}>
                <th scope="row">{node.name}</th>
                <td>
                  <LockState node={node} />
                </td>
                <td>{node.mutex?.waitingFor.join(', ')}</td>
                <td>{node.mutex === null ? '–' : formatCount(node.mutex.entries)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </section>
      {state?.ledger == null ? null : (
        <p class="soft">
          <Explained text={describeLedger(state.ledger)} />
        </p>
      )}
      {cost === undefined ? null : <p class="soft">{cost}</p>}
    </section>
  );
}

function LockState({ node: { up, mutex } }: { readonly node: NodeView }) {
  if (!up)
    return (
      <>
        <statusIcons.gone /> down
      </>
    );
  switch (mutex?.state) {
    case 'held':
      return (
        <>
          <Padlock /> inside
          {mutex.token !== null && (
            <>
              , <Term name="fencing token">token</Term> {formatShortToken(mutex.token)}
            </>
          )}
        </>
      );
    case 'wanted':
      return <>wants to enter</>;
    default:
      return <>outside</>;
  }
}

function describeLedger({ value, accepted, refused, stale, overlaps }: LedgerView): string {
  const staleText = stale === 0 ? '' : ` (${formatCount(stale)} of them stale)`;
  return `The ledger holds ${value === null ? 'nothing yet' : formatCount(value)}: ${formatCount(accepted)} writes accepted${staleText}, ${formatCount(refused)} rejected. Overlaps: ${formatCount(overlaps)}.`;
}
