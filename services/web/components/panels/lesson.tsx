/** The panel of the running lesson. It shows a question, an event to wait for, a result or the assignment. The Back and Next buttons never move. */
import type { ComponentChildren } from 'preact';
import { isOperating, operatorCapabilities, setOperating } from '../../control/operator.ts';
import { useFocus } from '../../input/focus.ts';
import { type EventStep, type Lesson, obstacleOf, type QuestionStep } from '../../lessons/lesson.ts';
import { endLesson, nextStep, predict, previousStep, repeatCommands, requestedLesson } from '../../lessons/player.ts';
import { type LessonProgress, lessonProgress } from '../../lessons/progress.ts';
import { lessonName, store } from '../../state/model.ts';
import { isSimulated } from '../../state/simulated.ts';
import { statusIcons } from '../widgets/icons.tsx';
import { Explained } from '../widgets/term.tsx';
import { SimulationLink } from './lesson-list.tsx';

export function LessonScreen() {
  const progress = lessonProgress.value;
  if (progress !== undefined) return <Step {...progress} />;
  if (lessonName.value === undefined) return null;
  const lesson = requestedLesson.value;
  return (
    <Frame title={lesson?.title ?? 'Lessons'} nextLabel="Choose a lesson">
      {lesson === undefined ? <p class="sentence">There is no lesson with the name “{lessonName.value}”.</p> : <Obstacle lesson={lesson} />}
    </Frame>
  );
}

interface FrameProps {
  readonly title: string;
  readonly position?: string;
  readonly canGoBack?: boolean;
  readonly nextLabel: string;
  readonly children: ComponentChildren;
}

const Frame = ({ title, position, canGoBack = false, nextLabel, children }: FrameProps) => (
  <section class="panel lesson" aria-labelledby="lesson-title" ref={useFocus(position, nextLabel)}>
    <h2 id="lesson-title">
      {title} <span class="soft">{position}</span>
    </h2>
    <div class="said" role="status">
      {children}
    </div>
    <div class="ways">
      <button type="button" onClick={previousStep} disabled={!canGoBack} aria-keyshortcuts="PageUp" title="Page up">
        Back
      </button>
      <button type="button" class="onwards" onClick={nextStep} aria-keyshortcuts="PageDown" title="Page down">
        {nextLabel}
      </button>
      <button type="button" class="leave" onClick={endLesson}>
        Close
      </button>
    </div>
  </section>
);

/** Explains why the lesson has not started. */
function Obstacle({ lesson }: { readonly lesson: Lesson }) {
  const state = store.shown.value;
  const obstacle = isSimulated || state === undefined ? undefined : obstacleOf(lesson, state);
  return obstacle === undefined ? (
    <p class="soft">Loading…</p>
  ) : (
    <p class="sentence">
      This lesson needs {obstacle}. <SimulationLink lesson={lesson}>Play it on a simulated cluster in a new tab</SimulationLink>.
    </p>
  );
}

function Step(progress: LessonProgress) {
  const { lesson, records, index } = progress;
  const [step, record] = [lesson.steps[index], records[index]];
  const nextLabel = step === undefined ? 'Done' : record !== undefined ? 'Next' : 'ask' in step ? 'Skip the question' : 'Do not wait';
  return (
    <Frame title={lesson.title} position={`${index + 1} of ${lesson.steps.length + 1}`} canGoBack={index > 0} nextLabel={nextLabel}>
      {step === undefined ? (
        <Assignment name={lesson.assignment} />
      ) : record !== undefined ? (
        <>
          <p class="sentence">
            <Explained text={record.text} />
          </p>
          <Prediction {...progress} />
        </>
      ) : 'ask' in step ? (
        <Question {...step.ask(progress.roles)} />
      ) : (
        <AwaitedEvent step={step} progress={progress} />
      )}
    </Frame>
  );
}

const Question = ({ text, options }: ReturnType<QuestionStep['ask']>) => (
  <>
    <p class="sentence">{text}</p>
    <div class="options">
      {options.map((option) => (
        <button key={option} type="button" onClick={() => predict(option)}>
          {option}
        </button>
      ))}
    </div>
  </>
);

/** Shows the user's prediction for the last question. When a step of the lesson answers that question, shows the answer. */
function Prediction({ lesson, records, index }: LessonProgress) {
  const questionIndex = lesson.steps.findLastIndex((step, i) => i <= index && 'ask' in step);
  const prediction = records[questionIndex]?.prediction;
  const answer = records[index]?.answer;
  if (answer === undefined) {
    const isAnswered = records.slice(questionIndex, index).some((record) => record.answer !== undefined);
    return prediction === undefined || isAnswered ? null : <p class="verdict soft">You predicted: {prediction}.</p>;
  }
  const tone = prediction === undefined ? 'plain' : prediction === answer ? 'good' : 'warn';
  const Icon = statusIcons[tone];
  return (
    <p class={`verdict ${tone}`}>
      <Icon />
      <span>
        Answer: <strong>{answer}</strong>. {{ plain: '', good: 'You were right.', warn: `You predicted: ${prediction}.` }[tone]}
      </span>
    </p>
  );
}

/** Shows the event that the lesson waits for. If the step needs commands and the Operate switch is off, explains how to run the commands. */
function AwaitedEvent({ step, progress: { lesson, roles } }: { readonly step: EventStep; readonly progress: LessonProgress }) {
  const needsOperator = step.commands !== undefined && !isSimulated && !isOperating.value;
  const operate = (): void => {
    setOperating(true);
    repeatCommands();
  };
  return (
    <>
      <p class="sentence plain">
        <statusIcons.plain />
        {step.preview(roles)}
      </p>
      {needsOperator && operatorCapabilities.value === null && (
        <p class="soft">
          Wait for the cluster’s operator to do this, or <SimulationLink lesson={lesson}>play the lesson on a simulated cluster</SimulationLink>.
        </p>
      )}
      {needsOperator && operatorCapabilities.value !== null && (
        <div class="options">
          <button type="button" onClick={operate}>
            Turn on Operate and run this step
          </button>
        </div>
      )}
    </>
  );
}

const Assignment = ({ name }: { readonly name: string }) => (
  <>
    <p class="sentence">
      Write the algorithm yourself: <a href={`#view=code&assignment=${name}`}>open the assignment “{name}” in the editor</a>.
    </p>
    <p class="verdict">
      <span>
        Or start it in a terminal: <code>npx lockstep new {name}</code>
      </span>
    </p>
  </>
);
