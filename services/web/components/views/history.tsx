/** The history as a table: filtered, read back from the playhead, and saved for other programs. */
import { useSignal } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import type { ConsoleEvent } from '../../../console/protocol/live-frames.ts';
import { why } from '../../analysis/why.ts';
import type { Message } from '../../history/messages.ts';
import { type Row, rowsOf } from '../../history/rows.ts';
import { choose } from '../../input/choice.ts';
import { east, everybody, nameOf, store } from '../../state/model.ts';
import { every } from '../../state/motion.ts';
import { span, timeOfDay } from '../../text/format.ts';
import { describe } from '../../text/words.ts';
import { reasonFor } from '../panels/deeds.tsx';
import { SaveHistory } from '../panels/save-history.tsx';

const rowHeights = { phone: 44, otherwise: 26 };
/** Rows that are drawn above and below what is seen. */
const spare = 6;
const renewMs = 1_000;

const wordsOf = {
  event: (event: ConsoleEvent): string => describe(event, nameOf)?.text ?? why(event, { nameOf, cause: undefined, setup: null }) ?? '',
  message: ({ to, delayUs, fate }: Message): string => `to ${nameOf(to)}, ${fate === 'received' ? `arrived after ${span(delayUs)}` : fate}`,
};

/** Rows are made anew whenever the playhead moves. */
const keyOf = ({ event, message }: Row): string => (event ? `e${event.seq}` : `m${message?.id} ${message?.fate}`);

export function History() {
  const text = useSignal('');
  const node = useSignal('');
  const withMessages = useSignal(true);
  const rows = useSignal<readonly Row[]>([]);
  const chosen = useSignal<Row | undefined>(undefined);
  const scrolled = useSignal({ top: 0, height: 600 });
  const host = useRef<HTMLElement>(null);

  function renew(): void {
    const sought = text.peek().toLowerCase();
    const isWanted = (row: Row): boolean =>
      (node.peek() === '' || `${row.node}` === node.peek()) &&
      (sought === '' || `${nameOf(row.node)} ${row.kind} ${row.text}`.toLowerCase().includes(sought));
    const messages = withMessages.peek() ? store.messages.all : undefined;
    rows.value = rowsOf(store.events.all, messages, store.playback.at(performance.now()), wordsOf, isWanted);
  }
  useEffect(() => {
    store.wantsMessages.value = true;
    return every(renewMs, () => store.playback.motion.peek() !== 'still' && renew());
  }, []);
  // Another instant, or another filter, shows at once.
  useEffect(renew, [text.value, node.value, withMessages.value, store.playback.moved.value]);

  const wallUs = store.hello.value?.wallUs ?? 0;
  const { top, height } = scrolled.value;
  const rowHeight = innerWidth <= 560 ? rowHeights.phone : rowHeights.otherwise;
  const first = Math.max(0, Math.floor(top / rowHeight) - spare);
  const last = Math.min(rows.value.length, Math.ceil((top + height) / rowHeight) + spare);
  const hueOf = (id: number): number => everybody.value.find((one) => one.id === id)?.hue ?? 0;
  const show = (row: Row): void => {
    chosen.value = row;
    store.chosen.value = nameOf(row.node);
    store.playback.seek(row.atUs);
    // The room then shows what it has to do with the others.
    void choose(row.message);
  };
  return (
    <section class="panel history" aria-labelledby="history-title">
      <div class="panel-head">
        <h2 id="history-title">
          History <span class="soft">back from the playhead</span>
        </h2>
        <input type="search" placeholder="Filter" aria-label="Filter" value={text.value} onInput={(e) => (text.value = e.currentTarget.value)} />
        <select aria-label="Node" value={node.value} onChange={(e) => (node.value = e.currentTarget.value)}>
          <option value="">everybody</option>
          {everybody.value.map(({ id, name }) => (
            <option key={name} value={id}>
              {name}
            </option>
          ))}
        </select>
        <label>
          <input type="checkbox" checked={withMessages.value} onChange={(e) => (withMessages.value = e.currentTarget.checked)} /> messages
        </label>
        <SaveHistory />
      </div>
      <section
        ref={host}
        class="rows"
        tabIndex={0}
        aria-labelledby="history-title"
        onScroll={({ currentTarget }) => (scrolled.value = { top: currentTarget.scrollTop, height: currentTarget.clientHeight })}
      >
        <table aria-rowcount={rows.value.length}>
          <thead>
            <tr>
              <th scope="col">time</th>
              <th scope="col">node</th>
              <th scope="col">kind</th>
              <th scope="col">what</th>
            </tr>
          </thead>
          <tbody>
            <tr class="spacer" style={{ height: `${first * rowHeight}px` }} />
            {rows.value.slice(first, last).map((row) => (
              <tr key={keyOf(row)} class={chosen.value !== undefined && keyOf(row) === keyOf(chosen.value) ? 'chosen' : ''}>
                <td>
                  <button type="button" onClick={() => show(row)} title="The playhead goes there">
                    {timeOfDay(wallUs + row.atUs, east())}
                  </button>
                </td>
                <td class={`hue-${hueOf(row.node)}`}>{nameOf(row.node)}</td>
                <td>{row.kind}</td>
                <td>{row.text}</td>
              </tr>
            ))}
            <tr class="spacer" style={{ height: `${(rows.value.length - last) * rowHeight}px` }} />
          </tbody>
        </table>
        {rows.value.length === 0 && <p class="soft">Nothing of that kind is kept.</p>}
      </section>
      {chosen.value !== undefined && <Details row={chosen.value} />}
    </section>
  );
}

function Details({ row: { event, message } }: { readonly row: Row }) {
  const reason = event === undefined ? undefined : reasonFor(event);
  return (
    <aside class="details" aria-label="The chosen event">
      {reason !== undefined && <p>{reason}</p>}
      <code>{JSON.stringify(event ?? message)}</code>
    </aside>
  );
}
