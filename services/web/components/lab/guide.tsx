/** A guided run: asks a question, plays the run step by step, and then compares the result with the user's prediction. */
import { signal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { useFocus } from '../../input/focus.ts';
import { recording } from '../../playback/run-progress.ts';
import { findStepTimes, type Guide, guides, stepDelayUs } from '../../simulation/experiment/guides.ts';
import { experiment, openRun, runResult } from '../../simulation/source.ts';
import { everyFrame } from '../../state/animation.ts';
import { store, view } from '../../state/model.ts';
import { toLogSentence } from '../../text/event-sentences.ts';
import { statusIcons } from '../widgets/icons.tsx';

interface GuideProgress {
  readonly guide: Guide;
  /** The user's prediction: `undefined` before the user answers, `null` if the user skipped the question. */
  readonly prediction: string | null | undefined;
  /** The current step, counted from 1. Zero while the question is shown. */
  readonly at: number;
}

export const guideProgress = signal<GuideProgress | undefined>(undefined);
/** Playback from one step to the next always takes this long, in seconds. */
const stepDurationS = 4;
/** The time at which playback pauses next. */
let stopUs = Number.POSITIVE_INFINITY;

function startGuide(guide: Guide): void {
  guideProgress.value = { guide, prediction: undefined, at: 0 };
  view.value = 'lab';
  openRun({ scenario: guide.name, edits: [] });
  store.playback.seek(1);
}

/** The list of guided runs. `onStart` is called before a run starts. */
export const GuideList = ({ onStart }: { readonly onStart?: () => void }) => (
  <ul class="guides">
    {guides.map((guide) => (
      <li key={guide.name}>
        <button
          type="button"
          onClick={() => {
            onStart?.();
            startGuide(guide);
          }}
        >
          {guide.title}
        </button>
      </li>
    ))}
  </ul>
);

const nameOf = (id: unknown): string => store.hello.peek()?.cluster.find((node) => node.id === id)?.name ?? `node ${id}`;

export function GuidePanel({ guide, prediction, at }: GuideProgress) {
  const result = runResult.value;
  const stops = result === undefined ? [] : findStepTimes(guide, store.events.between(0, Number.POSITIVE_INFINITY), nameOf);
  const stop = stops[at - 1];
  const goTo = (next: number, answer = prediction): void => {
    const { playback } = store;
    const nowMs = performance.now();
    const target = stops[next - 1];
    guideProgress.value = { guide, prediction: answer, at: next };
    if (target === undefined) return;
    stopUs = target.atUs + stepDelayUs;
    const fromUs = playback.at(nowMs);
    if (stopUs <= fromUs) playback.seek(stopUs);
    else playback.play(fromUs, (stopUs - fromUs) / (stepDurationS * 1e6), nowMs);
  };

  // Pause at each step, so that the user has time to look.
  useEffect(
    () =>
      everyFrame((nowMs) => {
        const { playback } = store;
        if (playback.motion.peek() === 'still' || playback.at(nowMs) < stopUs) return;
        playback.seek(stopUs);
        // Restore normal speed, in case the user resumes playback by hand.
        playback.setSpeed(1, nowMs);
        stopUs = Number.POSITIVE_INFINITY;
      }),
    [],
  );

  // Close the guide if another run is opened, because its steps and answer no longer apply.
  const isOtherRun = experiment.value.scenario !== guide.name || (result !== undefined && recording.value !== undefined);
  useEffect(() => {
    if (isOtherRun) guideProgress.value = undefined;
  }, [isOtherRun]);

  const isOver = at > stops.length;
  const host = useFocus(result === undefined, prediction, at);
  return (
    <section class="panel bench guide" aria-labelledby="guide-title" ref={result ? host : null}>
      <h3 id="guide-title">
        {guide.title}
        <span class="soft">{at === 0 ? `${guide.minutes} min` : isOver ? 'the answer' : `${at} of ${stops.length}`}</span>
      </h3>
      {result === undefined ? (
        <p class="soft">Loading…</p>
      ) : prediction === undefined ? (
        <div class="asks">
          <p class="question">{guide.question}</p>
          {guide.options.map((option) => (
            <button key={option} type="button" onClick={() => goTo(1, option)}>
              {option}
            </button>
          ))}
          <button type="button" onClick={() => goTo(1, null)}>
            Skip the question
          </button>
        </div>
      ) : isOver ? (
        <Answer guide={guide} prediction={prediction} />
      ) : (
        <div role="status">
          <p class="question">{stop?.station.text}</p>
          {stop !== undefined && <p class="soft">{toLogSentence(stop.event, nameOf)?.text}</p>}
        </div>
      )}
      <div class="ways">
        <button type="button" disabled={at < 2} onClick={() => goTo(at - 1)}>
          Back
        </button>
        <button type="button" class="onwards" disabled={prediction === undefined || isOver} onClick={() => goTo(at + 1)}>
          {at < stops.length ? 'Next' : 'Show answer'}
        </button>
        <button type="button" onClick={() => (guideProgress.value = undefined)}>
          Close
        </button>
      </div>
    </section>
  );
}

function Answer({ guide, prediction }: Pick<GuideProgress, 'guide'> & { readonly prediction: string | null }) {
  const result = runResult.value;
  if (result === undefined) return null;
  const states = store.snapshots.between(0, result.spanUs).map(({ state }) => state);
  const { is, because } = guide.answer({ outcome: result, states, events: store.events.between(0, Number.POSITIVE_INFINITY) });
  const isRight = is === prediction;
  const Shape = prediction === null ? statusIcons.plain : isRight ? statusIcons.good : statusIcons.warn;
  return (
    <div role="status">
      <p class={`question ${prediction === null ? 'plain' : isRight ? 'good' : 'warn'}`}>
        <Shape /> {is}
        {prediction !== null && (isRight ? ', as you predicted' : `; you predicted: ${prediction}`)}.
      </p>
      <p>{because}</p>
      <ul class="findings">
        {result.expectations.map(({ says, met }) => (
          <li key={says} class={met ? 'good' : 'bad'}>
            {met ? <statusIcons.good /> : <statusIcons.bad />}
            {says}
          </li>
        ))}
      </ul>
    </div>
  );
}
