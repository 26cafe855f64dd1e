/** The events of one view, newest first. A repeated event is one line with a count. */

import { statusIcons } from '../../components/widgets/icons.tsx';
import { entriesAbout, type Part } from '../../data/history/log.ts';
import { store, utcOffsetMinutes } from '../../data/state/model.ts';
import { formatTimeOfDay } from '../../text/format.ts';

export function EventLog({ part }: { readonly part: Part }) {
  const wallUs = store.hello.value?.wallUs ?? 0;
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
        {entries.map(({ id, atUs, text, tone, times, routine }) => {
          const Shape = routine && tone === 'plain' ? statusIcons.routine : statusIcons[tone];
          return (
            <li key={id} class={`${tone} ${routine ? 'routine' : ''}`}>
              <time>{formatTimeOfDay(wallUs + atUs, utcOffsetMinutes()).slice(0, 8)}</time>
              <Shape />
              <span class="text">{text}</span>
              {times > 1 && (
                <span class="times" title="Repeat count; the time shown is the latest">
                  ×{times}
                </span>
              )}
            </li>
          );
        })}
        {entries.length === 0 && <li class="routine">Nothing yet.</li>}
      </ol>
    </section>
  );
}
