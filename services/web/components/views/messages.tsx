/** Message counts by kind and outcome. For the last election, the table also shows the counts that theory predicts. */
import { displayNameOf, parseProgramName } from '../../../../shared/model/message-names.ts';
import type { ElectionView, VerdictView } from '../../../console/protocol/live-frames.ts';
import { store } from '../../state/model.ts';
import { formatCount, formatLimits, formatTermNumber } from '../../text/format.ts';
import { verdictStyles } from './verdicts.tsx';

export function Messages() {
  const last = store.shown.value?.elections.last ?? null;
  /** The message kinds of the last election, and those that a user's program sends, are listed first. */
  const isPrimary = (kind: string): boolean => last?.messages[kind] !== undefined || parseProgramName(kind) !== undefined;
  const sortKey = (kind: string): string => `${isPrimary(kind) ? 0 : 1} ${kind}`;
  const kinds = Object.entries(store.shown.value?.messages ?? {})
    .filter(([kind, { attempted }]) => attempted > 0 || parseProgramName(kind) === undefined)
    .sort(([a], [b]) => (sortKey(a) < sortKey(b) ? -1 : 1));
  return (
    <section class="panel messages" aria-labelledby="messages-title">
      <div class="panel-head">
        <h2 id="messages-title">
          Messages <span class="soft">measured and theoretical counts</span>
        </h2>
      </div>
      {last === null ? null : (
        <p class="sum">
          Last election: started by {last.initiators.join(', ')}; {last.leader ?? 'no node'} won term {formatTermNumber(last.term)}.{' '}
          <strong>
            {formatCount(last.delivered)} messages delivered
            {last.algorithm !== 'program' && `, in theory ${formatLimits(last.expected)}: ${verdictStyles[last.verdict.verdict].text}`}
          </strong>{' '}
          {last.verdict.verdict !== 'holds' && <span class="soft">{reasonOf(last.verdict)}</span>}
        </p>
      )}
      <section class="scroll" tabIndex={0} aria-labelledby="messages-title">
        <table>
          <thead>
            <tr>
              <th scope="col">kind</th>
              <th scope="col">attempted</th>
              <th scope="col">delivered</th>
              <th scope="col">dropped</th>
              <th scope="col">unanswered</th>
              <th scope="col">last election</th>
              <th scope="col">theory</th>
            </tr>
          </thead>
          <tbody>
            {kinds.map(([kind, counts]) => (
              <tr key={kind} class={isPrimary(kind) ? '' : 'soft'}>
                <th scope="row" title={kind}>
                  {displayNameOf(kind)}
                </th>
                <td>{formatCount(counts.attempted)}</td>
                <td>{formatCount(counts.delivered)}</td>
                <td>{formatCount(counts.dropped)}</td>
                <td>{formatCount(counts.unanswered)}</td>
                <td>{formatDelivered(last, kind)}</td>
                <td>{formatExpected(last, kind)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </section>
    </section>
  );
}

/** Returns the verdict's detail without its first part, the total, which the panel already shows. */
const reasonOf = ({ detail }: VerdictView): string => detail.split('; ').slice(1).join('; ');

/** Counts delivered messages only, as the formulas for the theoretical counts do. */
const formatDelivered = (last: ElectionView | null, kind: string): string => {
  const counted = last?.messages[kind];
  return counted === undefined ? '' : formatCount(counted.delivered);
};

const formatExpected = (last: ElectionView | null, kind: string): string => {
  const counted = last?.messages[kind];
  return counted === undefined || last?.algorithm === 'program' ? '' : formatLimits(counted.expected.delivered);
};
