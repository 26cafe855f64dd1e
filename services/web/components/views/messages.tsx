/** How many messages of each kind were sent, and what became of them; of the last election also what it should have cost. */
import type { ElectionView, VerdictView } from '../../../console/protocol/live-frames.ts';
import { store } from '../../state/model.ts';
import { allowed, count, term } from '../../text/format.ts';
import { words } from './verdicts.tsx';

export function Messages() {
  const last = store.shown.value?.elections.last ?? null;
  /** Those of the last election first. */
  const place = (kind: string): string => `${last?.messages[kind] === undefined ? 1 : 0} ${kind}`;
  const kinds = Object.entries(store.shown.value?.messages ?? {}).sort(([a], [b]) => (place(a) < place(b) ? -1 : 1));
  return (
    <section class="panel messages" aria-labelledby="messages-title">
      <div class="panel-head">
        <h2 id="messages-title">
          Messages <span class="soft">counted, and what theory allows</span>
        </h2>
      </div>
      {last === null ? null : (
        <p class="sum">
          Last election: {last.initiators.join(', ')} called, {last.leader ?? 'nobody'} leads in term {term(last.term)}.{' '}
          <strong>
            {count(last.delivered)} messages delivered, in theory {allowed(last.expected)}: {words[last.verdict.verdict].text}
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
            {kinds.map(([kind, c]) => (
              <tr key={kind} class={last?.messages[kind] === undefined ? 'soft' : ''}>
                <th scope="row">{kind}</th>
                <td>{count(c.attempted)}</td>
                <td>{count(c.delivered)}</td>
                <td>{count(c.dropped)}</td>
                <td>{count(c.unanswered)}</td>
                <td>{delivered(last, kind)}</td>
                <td>{theory(last, kind)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </section>
    </section>
  );
}

/** What the checker says behind the sum, which is said already. */
const reasonOf = ({ detail }: VerdictView): string => detail.split('; ').slice(1).join('; ');

/** Delivered, as the forms count it. */
const delivered = (last: ElectionView | null, kind: string): string => {
  const counted = last?.messages[kind];
  return counted === undefined ? '' : count(counted.delivered);
};

const theory = (last: ElectionView | null, kind: string): string => {
  const counted = last?.messages[kind];
  return counted === undefined ? '' : allowed(counted.expected.delivered);
};
