/** How the cluster is, in one sentence, and what changed last, each of which can be seen again slowly. */

import { changesIn, type Now as Sentence, sentenceOf } from '../../analysis/now.ts';
import { replay } from '../../input/actions.ts';
import { east, store } from '../../state/model.ts';
import { usePlayhead } from '../../state/use-playhead.ts';
import { timeOfDay } from '../../text/format.ts';
import { shapes } from '../widgets/icons.tsx';

const tones = { plain: shapes.plain, good: shapes.good, warn: shapes.warn, bad: shapes.bad } as const;
const changesShown = 3;

/** Nobody knows how the cluster is now. */
const lost: Sentence = { text: 'The control room is not heard any more. This is how everything was.', tone: 'warn' };

/** Messages and events reach further back than the pictures, which begin when the page is opened. */
const unpictured: Sentence = { text: 'Of this instant only events and messages are kept. The numbers are later ones.', tone: 'plain' };

/** How the cluster is at the instant that is shown. */
export function sentenceShown(): Sentence | undefined {
  const state = store.shown.value;
  if (state === undefined) return undefined;
  const atUs = store.shownUs();
  const waitsSince = (id: number): number | undefined => store.lanes.at(id, 'wanted', atUs)?.fromUs;
  return store.connection.value.is === 'reconnecting' ? lost : sentenceOf(state, waitsSince, atUs);
}

export function Now() {
  const isUnpictured = usePlayhead((atUs) => store.playback.motion.peek() !== 'live' && atUs < store.moments.sinceUs, []);
  const sentence = isUnpictured ? unpictured : sentenceShown();
  const changes = changesIn(store.log.value).slice(0, changesShown);
  const wallUs = store.hello.value?.wallUs ?? 0;
  if (sentence === undefined) return null;
  const { text, tone } = sentence;
  const Shape = tones[tone];
  return (
    <section class="panel now" aria-labelledby="now-title">
      <h2 id="now-title" class="unseen">
        Now
      </h2>
      <p class={`sentence ${tone}`}>
        <Shape />
        {text}
      </p>
      <ul>
        {changes.map((change) => (
          <li key={change.id} class={change.tone}>
            <time>{timeOfDay(wallUs + change.atUs, east()).slice(0, 8)}</time>
            <span class="text" title={change.text}>
              {change.text}
            </span>
            <button type="button" onClick={() => replay(change.atUs)} aria-label={`slow: ${change.text}`}>
              slow
            </button>
          </li>
        ))}
      </ul>
    </section>
  );
}
