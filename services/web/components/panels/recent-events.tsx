import { toLogSentence } from '../../../../shared/monitor/sentences/events.ts';
import { nameOf, store, timeOfDay } from '../../data/state/model.ts';
import { useInstant } from '../../data/state/use-playhead.ts';

const maxEvents = 5;
/** A running node records at least one event in this time. */
const lookBackUs = 10_000_000;

export function RecentEvents() {
  const selected = store.hello.value?.cluster.find(({ name }) => name === store.selected.value);
  const atUs = useInstant();
  const recent = store.events
    .between(atUs - lookBackUs, atUs)
    .flatMap((event) => {
      const sentence = event.node === selected?.id ? toLogSentence(event, nameOf) : undefined;
      return sentence === undefined ? [] : [{ event, text: sentence.text }];
    })
    .slice(-maxEvents)
    .reverse();
  return (
    <ol class="recent-events" aria-label="Recent events of this node">
      {recent.map(({ event, text }) => (
        <li key={event.seq}>
          <time>{timeOfDay(event.trueUs).slice(0, 8)}</time>
          <p>{text}</p>
        </li>
      ))}
    </ol>
  );
}
