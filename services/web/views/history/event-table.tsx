/** The events and messages that the page has, up to the playhead. A click on a row moves the playhead there. */

import { useComputed, useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { messageNameOf } from '../../../../shared/core/message-names.ts';
import type { ConsoleEvent } from '../../../../shared/monitor/frames/live-frames.ts';
import { toLogSentence, toWebSentence } from '../../../../shared/monitor/sentences/events.ts';
import { formatTimeSpan } from '../../../../shared/monitor/sentences/format.ts';
import { selectMessage } from '../../components/input/message-selection.ts';
import { SelectedMessageFields } from '../../components/widgets/message-fields.tsx';
import { TableHead } from '../../components/widgets/table-head.tsx';
import type { Message } from '../../data/history/messages.ts';
import { type Row, rowsOf } from '../../data/history/rows.ts';
import { everyInterval } from '../../data/state/animation.ts';
import { hueOf, nameOf, store, timeOfDay } from '../../data/state/model.ts';
import { useAwaitsMessages } from '../../data/state/use-playhead.ts';

const rowHeights = { phone: 44, desktop: 26 };
/** The number of extra rows rendered above and below the visible ones. */
const overscanRows = 6;
const refreshMs = 1_000;

/** What a reader who recomputes the rows must know about a kind. */
const remarks: Readonly<Record<string, string>> = {
  'ledger.write': '. A WRITE either reads the value, or stores the next.',
};

function describeOutcome({ outcome, delayUs }: Message): string {
  if (outcome === 'received') return `arrived after ${formatTimeSpan(delayUs)}`;
  if (outcome === 'flying') return 'not arrived yet';
  return outcome;
}

const formatters = {
  event: (event: ConsoleEvent): string => (toLogSentence(event, nameOf) ?? toWebSentence(event, nameOf))?.text ?? '',
  message(message: Message): string {
    const { kind, from, to } = message;
    return `${nameOf(from)} sent ${messageNameOf(kind)} to ${nameOf(to)}, ${describeOutcome(message)}${remarks[kind] ?? ''}`;
  },
};

/** Rows are rebuilt whenever the playhead moves, so they are compared by key. */
const keyOf = ({ event, message }: Row): string => (event ? `e${event.seq}` : `m${message?.id} ${message?.outcome}`);

interface Props {
  /** The filters: a part of a row's text, and a node's id. An empty one lets all rows pass. */
  readonly text: string;
  readonly node: string;
  readonly hasMessages: boolean;
}

export function EventTable({ text, node, hasMessages }: Props) {
  const rows = useSignal<readonly Row[]>([]);
  const selectedRow = useSignal<Row | undefined>(undefined);
  const scrolled = useSignal({ top: 0, height: 600 });

  function refreshRows(): void {
    const query = text.toLowerCase();
    const matchesFilter = (row: Row): boolean =>
      (node === '' || `${row.node}` === node) &&
      (query === '' || `${nameOf(row.node)} ${row.kind} ${row.text}`.toLowerCase().includes(query));
    // In live mode, the time below the table advances only with the displayed state.
    const atUs = store.playback.motion.peek() === 'live' ? store.shownUs() : store.playback.at(performance.now());
    rows.value = rowsOf(
      store.events.all,
      hasMessages ? store.messages.all : undefined,
      atUs,
      formatters,
      matchesFilter,
    );
  }
  const hasState = useComputed(() => store.shown.value !== undefined).value;
  const awaitsMessages = useAwaitsMessages();
  useEffect(() => {
    store.wantsMessages.value = true;
    refreshRows();
    return everyInterval(refreshMs, () => store.playback.motion.peek() === 'still' || refreshRows());
  }, [text, node, hasMessages, store.playback.moved.value, hasState, awaitsMessages]);

  const { top, height } = scrolled.value;
  const rowHeight = innerWidth <= 560 ? rowHeights.phone : rowHeights.desktop;
  const first = Math.max(0, Math.floor(top / rowHeight) - overscanRows);
  const last = Math.min(rows.value.length, Math.ceil((top + height) / rowHeight) + overscanRows);
  const selectRow = (row: Row): void => {
    selectedRow.value = row;
    store.chosen.value = nameOf(row.node);
    if (store.snapshots.knows(row.atUs)) store.playback.seek(row.atUs);
    // Select the message too, so that the space-time diagram shows its causal past and future.
    void selectMessage(row.message);
  };
  return (
    <>
      <section
        class="rows"
        tabIndex={0}
        aria-labelledby="history-title"
        onScroll={({ currentTarget }) =>
          (scrolled.value = { top: currentTarget.scrollTop, height: currentTarget.clientHeight })
        }
      >
        <table aria-rowcount={rows.value.length}>
          <TableHead columns={['time', 'node', 'description']} />
          <tbody>
            <tr class="spacer" style={{ height: `${first * rowHeight}px` }} />
            {rows.value.slice(first, last).map((row) => (
              <tr
                key={keyOf(row)}
                class={selectedRow.value !== undefined && keyOf(row) === keyOf(selectedRow.value) ? 'chosen' : ''}
              >
                <td>{timeOfDay(row.atUs)}</td>
                <td class={`hue-${hueOf(row.node)}`}>{nameOf(row.node)}</td>
                <td>
                  <button type="button" class="link to-details" title={row.text} onClick={() => selectRow(row)}>
                    {row.text}
                  </button>
                </td>
              </tr>
            ))}
            <tr class="spacer" style={{ height: `${(rows.value.length - last) * rowHeight}px` }} />
          </tbody>
        </table>
        {rows.value.length === 0 && <p class="soft">This page has no event that matches.</p>}
      </section>
      {selectedRow.value?.message !== undefined && <SelectedMessageFields />}
    </>
  );
}
