/** The event log, newest first. A repeated event is one line with a count. */

import { store, utcOffsetMinutes } from '../../state/model.ts';
import { formatTimeOfDay } from '../../text/format.ts';
import { statusIcons } from '../widgets/icons.tsx';

const tones = { plain: statusIcons.plain, good: statusIcons.good, warn: statusIcons.warn, bad: statusIcons.bad } as const;

export function EventLog() {
  const wallUs = store.hello.value?.wallUs ?? 0;
  const entries = store.log.value;
  return (
    <section class="panel log" aria-labelledby="log-title">
      <div class="panel-head">
        <h2 id="log-title">Event log</h2>
      </div>
      {/* A scrollable list must be reachable by keyboard. */}
      <ol tabIndex={0} aria-labelledby="log-title">
        {entries.map(({ id, atUs, text, tone, times, routine }) => {
          const Shape = routine && tone === 'plain' ? statusIcons.routine : tones[tone];
          return (
            <li key={id} class={`${tone} ${routine ? 'routine' : ''}`}>
              <Shape />
              <span class="text">{text}</span>
              {times > 1 && (
                <span class="times" title="Repetitions since the entry below">
                  ×{times}
                </span>
              )}
              <time>{formatTimeOfDay(wallUs + atUs, utcOffsetMinutes()).slice(0, 8)}</time>
            </li>
          );
        })}
        {entries.length === 0 && <li class="routine">Nothing yet.</li>}
      </ol>
    </section>
  );
}
