/** The screen of the running lesson: one rule, and one picture that shows it acting. */

import type { ComponentProps } from 'preact';
import { LessonPicture } from '../../components/panels/lesson-picture.tsx';
import { StepScreen, Working } from '../../components/panels/step-screen.tsx';
import { StatusIcon } from '../../components/widgets/icons.tsx';
import { LoadFailure, SimulatorFailure } from '../../components/widgets/load-failure.tsx';
import { isSimulatorMissing } from '../../data/simulation/errors.ts';
import { lessonName } from '../../data/state/model.ts';
import { isSimulated, isStaticSite } from '../../data/state/simulated.ts';
import type { Lesson, LessonStep } from '../../lessons/lesson.ts';
import {
  canStart,
  endLesson,
  hasLoadFailed,
  nextStep,
  predict,
  previousStep,
  requestedLesson,
  startLesson,
} from '../../lessons/player.ts';
import { type LessonProgress, lessonProgress } from '../../lessons/progress.ts';
import { chapterUrls } from '../../text/chapters.ts';
import { inLockstepFolder } from '../../text/commands.ts';
import { saveSheet } from './save-sheet.tsx';

/** The URL of the section that names each lesson, if one does. The build finds them. */
declare const LESSON_SECTIONS: Readonly<Record<string, string>>;

export function LessonScreen() {
  const progress = lessonProgress.value;
  if (progress !== undefined) return <Progress {...progress} />;
  const lesson = requestedLesson.value;
  return (
    <Frame title={lesson?.title ?? 'Lessons'} nextLabel="Choose a lesson">
      <div class="said" role="status">
        {lesson === undefined ? (
          <p class="main">There is no lesson named “{lessonName.value}”.</p>
        ) : (
          <p class="soft">
            <StartStatus lesson={lesson} />
          </p>
        )}
      </div>
    </Frame>
  );
}

function StartStatus({ lesson }: { readonly lesson: Lesson }) {
  if (isSimulatorMissing.value) return <SimulatorFailure />;
  if (hasLoadFailed.value)
    return <LoadFailure what="The lesson could not be loaded." retry={() => void startLesson(lesson)} />;
  return isSimulated || canStart.value ? 'Loading…' : 'The lesson starts when the console answers again.';
}

type FrameProps = Omit<ComponentProps<typeof StepScreen>, 'onBack' | 'onNext' | 'onClose'>;

const Frame = (props: FrameProps) => (
  <StepScreen {...props} onBack={previousStep} onNext={nextStep} onClose={endLesson} />
);

const rulesIn = (steps: readonly LessonStep[]): readonly string[] => steps.flatMap(({ rule }) => rule ?? []);

function Progress(progress: LessonProgress) {
  const { lesson, steps, index, partIndex } = progress;
  const step = steps[index];
  const seen = steps.slice(0, index + 1);
  const isEnd = step === undefined && partIndex === lesson.parts.length;
  const total = lesson.parts.slice(partIndex).reduce((sum, { stepCount }) => sum + stepCount, steps.length + 1);
  const pictured = isEnd ? undefined : seen.findLast(({ picture }) => picture !== undefined);
  const isWaiting = step === undefined && !isEnd;
  const stepLabel = step?.options === undefined ? 'Next' : 'Skip the question';
  return (
    <Frame
      title={lesson.title}
      position={`${index + 1} of ${total} · simulated cluster`}
      chapterUrl={LESSON_SECTIONS[lesson.name] ?? chapterUrls[lesson.topic]}
      canGoBack={index > 0}
      isLast={isEnd}
      nextLabel={isWaiting ? 'Waiting…' : stepLabel}
      isWaiting={isWaiting}
    >
      <div class="said" role="status">
        {step !== undefined && <StepText step={step} ruleNumber={rulesIn(seen).length} />}
        {isWaiting && <p class="soft">Simulating what happens next…</p>}
        {isEnd && <Summary {...progress} />}
      </div>
      {pictured?.picture && <LessonPicture picture={pictured.picture} label={`Diagram: ${pictured.text}`} />}
      {!isEnd && (
        <div class="result" role="status">
          <Working lines={step?.working} />
          {step?.answer !== undefined && (
            <Answer
              answer={step.answer}
              prediction={progress.predictions[seen.findLastIndex(({ options }) => options)]}
            />
          )}
        </div>
      )}
    </Frame>
  );
}

const StepText = ({
  step: { rule, text, options },
  ruleNumber,
}: {
  readonly step: LessonStep;
  readonly ruleNumber: number;
}) => (
  <>
    {rule !== undefined && (
      <p class="main">
        <strong>Rule {ruleNumber}.</strong> {rule}
      </p>
    )}
    <p class={rule === undefined ? 'main' : ''}>{text}</p>
    {options !== undefined && (
      <div class="options">
        {options.map((option) => (
          <button key={option} type="button" onClick={() => predict(option)}>
            {option}
          </button>
        ))}
      </div>
    )}
  </>
);

function Answer({ answer, prediction }: { readonly answer: string; readonly prediction: string | undefined }) {
  const tone = prediction === undefined ? 'plain' : prediction === answer ? 'good' : 'warn';
  return (
    <p class={`verdict ${tone}`}>
      <StatusIcon tone={tone} /> Answer: <strong>{answer}</strong>.{' '}
      {{ plain: '', good: 'You were right.', warn: `You predicted: ${prediction}.` }[tone]}
    </p>
  );
}

const Summary = ({ lesson, lesson: { assignment }, steps }: LessonProgress) => (
  <>
    <p class="main">The rules of this lesson:</p>
    <ol>
      {rulesIn(steps).map((rule) => (
        <li key={rule}>{rule}</li>
      ))}
    </ol>
    <p class="main">
      Write the algorithm yourself:{' '}
      <a href={`#view=code&assignment=${assignment}`}>open the assignment “{assignment}” in the editor</a>.
    </p>
    {!isStaticSite && (
      <p>
        Or type <code>npx lockstep new {assignment}</code> {inLockstepFolder}.
      </p>
    )}
    <p>
      <button type="button" onClick={() => saveSheet(lesson, steps)}>
        Save the sheet
      </button>{' '}
      Printable questions, with the answers on a separate page.
    </p>
  </>
);
