/** A guided run: first a question, then the run from one station to the next, and at the end what came out beside what was said. */
import { signal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { useFocus } from '../../input/focus.ts';
import { recording } from '../../playback/reach.ts';
import { afterUs, type Guide, guides, instantsOf } from '../../simulation/experiment/guides.ts';
import { experiment, open, outcome } from '../../simulation/source.ts';
import { store, view } from '../../state/model.ts';
import { everyFrame } from '../../state/motion.ts';
import { describe } from '../../text/words.ts';
import { shapes } from '../widgets/icons.tsx';

interface Telling {
  readonly guide: Guide;
  /** What the viewer expects; nothing before the question is answered or passed over. */
  readonly said: string | null | undefined;
  /** How many stations were gone to. */
  readonly at: number;
}

export const telling = signal<Telling | undefined>(undefined);
/** From one station to the next it takes so long, in seconds, whatever lies between them. */
const lastsS = 4;
/** Where the playhead is to stop next. */
let stopUs = Number.POSITIVE_INFINITY;

function tell(guide: Guide): void {
  telling.value = { guide, said: undefined, at: 0 };
  view.value = 'lab';
  open({ scenario: guide.name, edits: [] });
  store.playback.seek(1);
}

/** `first` is done before one begins. */
export const Guides = ({ first }: { readonly first?: () => void }) => (
  <ul class="guides">
    {guides.map((guide) => (
      <li key={guide.name}>
        <button
          type="button"
          onClick={() => {
            first?.();
            tell(guide);
          }}
        >
          {guide.title}
        </button>
      </li>
    ))}
  </ul>
);

const nameOf = (id: unknown): string => store.hello.peek()?.cluster.find((node) => node.id === id)?.name ?? `node ${id}`;

export function Told({ guide, said, at }: Telling) {
  const found = outcome.value;
  const stops = found === undefined ? [] : instantsOf(guide, store.events.between(0, Number.POSITIVE_INFINITY), nameOf);
  const stop = stops[at - 1];
  const goTo = (next: number, answer = said): void => {
    const { playback } = store;
    const nowMs = performance.now();
    const goal = stops[next - 1];
    telling.value = { guide, said: answer, at: next };
    if (goal === undefined) return;
    stopUs = goal.atUs + afterUs;
    const fromUs = playback.at(nowMs);
    if (stopUs <= fromUs) playback.seek(stopUs);
    else playback.play(fromUs, (stopUs - fromUs) / (lastsS * 1e6), nowMs);
  };

  // It stops where the station is, for there to be time to look.
  useEffect(
    () =>
      everyFrame((nowMs) => {
        const { playback } = store;
        if (playback.motion.peek() === 'still' || playback.at(nowMs) < stopUs) return;
        playback.seek(stopUs);
        // A viewer who plays on from here is on no way to a station.
        playback.setSpeed(1, nowMs);
        stopUs = Number.POSITIVE_INFINITY;
      }),
    [],
  );

  // Neither the stations nor the answer are those of another run.
  const isOther = experiment.value.scenario !== guide.name || (found !== undefined && recording.value !== undefined);
  useEffect(() => {
    if (isOther) telling.value = undefined;
  }, [isOther]);

  const isOver = at > stops.length;
  const host = useFocus(found === undefined, said, at);
  return (
    <section class="panel bench guide" aria-labelledby="guide-title" ref={found ? host : null}>
      <h3 id="guide-title">
        {guide.title}
        <span class="soft">{at === 0 ? `${guide.minutes} min` : isOver ? 'the answer' : `${at} of ${stops.length}`}</span>
      </h3>
      {found === undefined ? (
        <p class="soft">One moment…</p>
      ) : said === undefined ? (
        <div class="asks">
          <p class="question">{guide.ask}</p>
          {guide.options.map((option) => (
            <button key={option} type="button" onClick={() => goTo(1, option)}>
              {option}
            </button>
          ))}
          <button type="button" onClick={() => goTo(1, null)}>
            I would rather watch
          </button>
        </div>
      ) : isOver ? (
        <Answer guide={guide} said={said} />
      ) : (
        <div role="status">
          <p class="question">{stop?.station.says}</p>
          {stop !== undefined && <p class="soft">{describe(stop.event, nameOf)?.text}</p>}
        </div>
      )}
      <div class="ways">
        <button type="button" disabled={at < 2} onClick={() => goTo(at - 1)}>
          Back
        </button>
        <button type="button" class="onwards" disabled={said === undefined || isOver} onClick={() => goTo(at + 1)}>
          {at < stops.length ? 'Next' : 'The answer'}
        </button>
        <button type="button" onClick={() => (telling.value = undefined)}>
          Close
        </button>
      </div>
    </section>
  );
}

function Answer({ guide, said }: Pick<Telling, 'guide'> & { readonly said: string | null }) {
  const found = outcome.value;
  if (found === undefined) return null;
  const states = store.moments.between(0, found.spanUs).map(({ state }) => state);
  const { is, because } = guide.answer({ outcome: found, states, told: store.events.between(0, Number.POSITIVE_INFINITY) });
  const isRight = is === said;
  const Shape = said === null ? shapes.plain : isRight ? shapes.good : shapes.warn;
  return (
    <div role="status">
      <p class={`question ${said === null ? 'plain' : isRight ? 'good' : 'warn'}`}>
        <Shape /> {is}
        {said !== null && (isRight ? ', as you said' : `; you said: ${said}`)}.
      </p>
      <p>{because}</p>
      <ul class="findings">
        {found.expectations.map(({ says, met }) => (
          <li key={says} class={met ? 'good' : 'bad'}>
            {met ? <shapes.good /> : <shapes.bad />}
            {says}
          </li>
        ))}
      </ul>
    </div>
  );
}
