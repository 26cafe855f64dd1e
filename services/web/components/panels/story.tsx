/** The panel of the running story: the result, question or pending event of the current step. The Back and Next buttons never move. */

import { arm, armed, can } from '../../control/operator.ts';
import { useFocus } from '../../input/focus.ts';
import { store } from '../../state/model.ts';
import { back, end, forward, guess, nextStation, run } from '../../stories/teller.ts';
import { type Telling, telling } from '../../stories/telling.ts';
import { shapes } from '../widgets/icons.tsx';
import { Found, useOutcome } from './predict.tsx';

export { StoryChoice } from './story-choice.tsx';

export function Story() {
  const progress = telling.value;
  return progress === undefined ? null : <StoryStepPanel {...progress} />;
}

function StoryStepPanel(progress: Telling) {
  const { story, stepIndex: at, results: reached, phase } = progress;
  const number = phase === 'seen' ? at : reached.length;
  const isLast = phase === 'seen' && at === story.steps.length - 1;
  return (
    <section class="panel story" aria-labelledby="story-title" ref={useFocus(phase, at)}>
      <h2 id="story-title">
        {story.title}{' '}
        <span class="soft">
          {number + 1} of {story.steps.length}
        </span>
      </h2>
      <div class="said" role="status">
        {phase === 'seen' && <p class="sentence">{reached[at]?.text}</p>}
        {phase === 'asks' && <StepQuestion {...progress} />}
        {phase === 'awaited' && <PendingStep {...progress} />}
        {progress.guess !== undefined && phase === 'seen' && <PredictionStatus {...progress.guess} />}
      </div>
      <div class="ways">
        <button type="button" onClick={back} disabled={phase === 'seen' ? at <= 0 : at < 0} aria-keyshortcuts="PageUp" title="Page up">
          Back
        </button>
        <button type="button" class="onwards" onClick={forward} aria-keyshortcuts="PageDown" title="Page down">
          {isLast ? 'Done' : phase === 'asks' ? 'Skip the question' : phase === 'awaited' ? 'Do not wait' : 'Next'}
        </button>
        <button type="button" class="leave" onClick={end}>
          Close
        </button>
      </div>
    </section>
  );
}

function StepQuestion(progress: Telling) {
  const state = store.snapshots.last?.state;
  const asked = state && nextStation(progress)?.question?.ask(state);
  return (
    <>
      <p class="sentence">{asked?.text}</p>
      <div class="options">
        {asked?.options.map((option) => (
          <button key={option} type="button" onClick={() => guess(option)}>
            {option}
          </button>
        ))}
      </div>
    </>
  );
}

/** Shows the event that the story is waiting for. If the step needs commands and Operate is off, it explains how they can be run. */
function PendingStep(progress: Telling) {
  const step = nextStation(progress);
  if (step === undefined) return null;
  const needsOperator = step.commands !== undefined && !armed.value;
  return (
    <>
      <p class="sentence plain">
        <shapes.plain />
        {step.preview(progress.roles)}
      </p>
      {needsOperator && can.value === null && <p class="soft">Wait for the cluster’s operator to do this.</p>}
      {needsOperator && can.value !== null && (
        <p>
          <button
            type="button"
            onClick={() => {
              arm(true);
              run(step);
            }}
          >
            Turn on Operate and run this step
          </button>
        </p>
      )}
    </>
  );
}

function PredictionStatus({ question, prediction, since, sinceUs }: NonNullable<Telling['guess']>) {
  const outcome = useOutcome({ question, since, sinceUs });
  return outcome === undefined ? <p class="soft">You predicted: {prediction}.</p> : <Found {...outcome} prediction={prediction} />;
}
