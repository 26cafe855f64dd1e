/** The counts of one view's messages since the start, by kind and outcome. The running algorithm comes first. */

import { messageNameOf, parseProgramName } from '../../../../shared/core/message-names.ts';
import { formatCount } from '../../../../shared/core/text/plural.ts';
import { senderOf, titleOf } from '../../../../shared/monitor/sentences/algorithms.ts';
import { store } from '../../data/state/model.ts';
import { type Family, familyOf } from '../../styles/message-style.ts';
import { TableHead } from '../widgets/table-head.tsx';

const outcomes = ['attempted', 'delivered', 'dropped', 'unanswered'] as const;
const algorithmOf = (kind: string): string => kind.slice(0, kind.indexOf('.'));

export function MessageCounts({ families }: { readonly families: readonly Family[] }) {
  if (store.shown.value === undefined) return null;
  const { messages, setup } = store.shown.value;
  const isRunning = (kind: string): boolean => Object.values(setup ?? {}).includes(algorithmOf(kind));
  const positionOf = (kind: string): number => Object.keys(senderOf(kind)?.purposes ?? {}).indexOf(kind);
  const kinds = Object.entries(messages)
    .filter(
      ([kind, { attempted }]) =>
        families.includes(familyOf(kind)) && (attempted > 0 || parseProgramName(kind) === undefined),
    )
    .sort(
      ([a], [b]) =>
        Number(isRunning(b)) - Number(isRunning(a)) ||
        algorithmOf(a).localeCompare(algorithmOf(b)) ||
        positionOf(a) - positionOf(b),
    );
  return (
    <section class="panel messages" aria-labelledby="messages-title">
      <div class="panel-head">
        <h2 id="messages-title">
          Messages <span class="soft">since the start</span>
        </h2>
      </div>
      <section class="scroll" tabIndex={0} aria-labelledby="messages-title">
        <table>
          <TableHead columns={['message', ...outcomes]} />
          <tbody>
            {kinds.map(([kind, counts]) => (
              <tr key={kind}>
                <th scope="row" title={kind}>
                  {messageNameOf(kind)}
                  {!isRunning(kind) && <span class="soft"> {titleOf(algorithmOf(kind))}</span>}
                </th>
                {outcomes.map((outcome) => (
                  <td key={outcome}>{formatCount(counts[outcome])}</td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </section>
    </section>
  );
}
