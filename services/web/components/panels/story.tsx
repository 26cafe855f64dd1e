/** The panel of the running story: the result, question or pending event of the current step. The Back and Next buttons never move. */

import { isOperating, operatorCapabilities, setOperating } from '../../control/operator.ts';
import { useFocus } from '../../input/focus.ts';
import { store } from '../../state/model.ts';
import { advanceStory, endStory, nextStoryStep, recordPrediction, rewindStory, runStoryStep } from '../../stories/player.ts';
import { type StoryProgress, storyProgress } from '../../stories/progress.ts';
import { statusIcons } from '../widgets/icons.tsx';
import { PredictionResult, useAnswer } from './predict.tsx';

export { StoryChoice } from './story-choice.tsx';

export function Story() {
  const progress = storyProgress.value;
  return progress === undefined ? null : <StoryStepPanel {...progress} />;
}

function StoryStepPanel(progress: StoryProgress) {
  const { story, stepIndex, results, phase } = progress;
  const number = phase === 'seen' ? stepIndex : results.length;
  const isLast = phase === 'seen' && stepIndex === story.steps.length - 1;
  return (
    <section class="panel story" aria-labelledby="story-title" ref={useFocus(phase, stepIndex)}>
      <h2 id="story-title">
        {story.title}{' '}
        <span class="soft">
          {number + 1} of {story.steps.length}
        </span>
      </h2>
      <div class="said" role="status">
        {phase === 'seen' && <p class="sentence">{results[stepIndex]?.text}</p>}
        {phase === 'asks' && <StepQuestion {...progress} />}
        {phase === 'awaited' && <PendingStep {...progress} />}
        {progress.guess !== undefined && phase === 'seen' && <PredictionStatus {...progress.guess} />}
      </div>
      <div class="ways">
        <button
          type="button"
          onClick={rewindStory}
          disabled={phase === 'seen' ? stepIndex <= 0 : stepIndex < 0}
          aria-keyshortcuts="PageUp"
          title="Page up"
        >
          Back
        </button>
        <button type="button" class="onwards" onClick={advanceStory} aria-keyshortcuts="PageDown" title="Page down">
          {isLast ? 'Done' : phase === 'asks' ? 'Skip the question' : phase === 'awaited' ? 'Do not wait' : 'Next'}
        </button>
        <button type="button" class="leave" onClick={endStory}>
          Close
        </button>
      </div>
    </section>
  );
}

function StepQuestion(progress: StoryProgress) {
  const state = store.snapshots.last?.state;
  const asked = state && nextStoryStep(progress)?.question?.ask(state);
  return (
    <>
      <p class="sentence">{asked?.text}</p>
      <div class="options">
        {asked?.options.map((option) => (
          <button key={option} type="button" onClick={() => recordPrediction(option)}>
            {option}
          </button>
        ))}
      </div>
    </>
  );
}

/** Shows the event that the story is waiting for. If the step needs commands and Operate is off, it explains how they can be run. */
function PendingStep(progress: StoryProgress) {
  const step = nextStoryStep(progress);
  if (step === undefined) return null;
  const needsOperator = step.commands !== undefined && !isOperating.value;
  return (
    <>
      <p class="sentence plain">
        <statusIcons.plain />
        {step.preview(progress.roles)}
      </p>
      {needsOperator && operatorCapabilities.value === null && <p class="soft">Wait for the cluster’s operator to do this.</p>}
      {needsOperator && operatorCapabilities.value !== null && (
        <p>
          <button
            type="button"
            onClick={() => {
              setOperating(true);
              runStoryStep(step);
            }}
          >
            Turn on Operate and run this step
          </button>
        </p>
      )}
    </>
  );
}

function PredictionStatus({ question, prediction, since, sinceUs }: NonNullable<StoryProgress['guess']>) {
  const outcome = useAnswer({ question, since, sinceUs });
  return outcome === undefined ? <p class="soft">You predicted: {prediction}.</p> : <PredictionResult {...outcome} prediction={prediction} />;
}
