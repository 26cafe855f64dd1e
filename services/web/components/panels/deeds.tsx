/** What the selected node did last, up to the playhead's instant, and why it did the last of it. */
import type { ConsoleEvent } from '../../../console/protocol/live-frames.ts';
import { why } from '../../analysis/why.ts';
import { east, givesReasons, nameOf, store } from '../../state/model.ts';
import { useInstant } from '../../state/use-playhead.ts';
import { timeOfDay } from '../../text/format.ts';
import { describe } from '../../text/words.ts';

const shown = 5;
/** So far back a node that is alive has done something. */
const lookBackUs = 10_000_000;

/** The reason for an event, with the message that had just arrived. */
export function reasonFor(event: ConsoleEvent): string | undefined {
  const { node, trueUs } = event;
  const cause = store.messages
    .between(trueUs, trueUs)
    .findLast(({ to, sentUs, delayUs, fate }) => to === node && sentUs + delayUs === trueUs && fate === 'received');
  return why(event, { nameOf, cause, setup: store.shown.peek()?.setup ?? null });
}

export function Deeds() {
  const selected = store.hello.value?.cluster.find(({ name }) => name === store.selected.value);
  const atUs = useInstant();
  const wallUs = store.hello.value?.wallUs ?? 0;
  const deeds = store.events
    .between(atUs - lookBackUs, atUs)
    .flatMap((event) => {
      const sentence = event.node === selected?.id ? describe(event, nameOf) : undefined;
      return sentence === undefined ? [] : [{ event, text: sentence.text }];
    })
    .slice(-shown)
    .reverse();
  return (
    <ol class="deeds" aria-label="What it did last">
      {deeds.map(({ event, text }, i) => (
        <li key={event.seq}>
          <time>{timeOfDay(wallUs + event.trueUs, east()).slice(0, 8)}</time>
          <p>
            {text}
            {i === 0 && givesReasons.value && <span class="why">{reasonFor(event)}</span>}
          </p>
        </li>
      ))}
    </ol>
  );
}
