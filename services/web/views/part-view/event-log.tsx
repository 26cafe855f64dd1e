/** The events of one view, newest first. A repeated event is one line with a count. */

import { StatusIcon } from '../../components/widgets/icons.tsx';
import { entriesAbout, type Part } from '../../data/history/log.ts';
import { store, timeOfDay } from '../../data/state/model.ts';

export function EventLog({ part }: { readonly part: Part }) {
  const entries = entriesAbout(store.log.value, part);
  return (
    <section class="panel log" aria-labelledby="log-title">
      <div class="panel-head">
        <h2 id="log-title">
          Event log <span class="soft">newest first</span>
        </h2>
      </div>
      {/* A scrollable list must be reachable by keyboard. */}
      <ol tabIndex={0} aria-labelledby="log-title">
        {entries.map(({ id, atUs, text, tone, times, routine }) => (
          <li key={id} class={`${tone} ${routine ? 'routine' : ''}`}>
            <time>{timeOfDay(atUs).slice(0, 8)}</time>
            <StatusIcon tone={routine && tone === 'plain' ? 'routine' : tone} />
            <span class="text">{text}</span>
            {times > 1 && (
              <span class="times" title="Repeat count; the time shown is the latest">
                ×{times}
              </span>
            )}
          </li>
        ))}
        {entries.length === 0 && <li class="routine">Nothing yet.</li>}
      </ol>
    </section>
  );
}
