/** The screen of the running lesson: one rule, and one picture that shows it acting. */

import { useSignal } from '@preact/signals';
import type { ComponentProps } from 'preact';
import { useEffect } from 'preact/hooks';
import { download } from '../../components/input/download.ts';
import { Notices } from '../../components/operate/notices.tsx';
import { LessonPicture } from '../../components/panels/lesson-picture.tsx';
import { StepScreen, Working } from '../../components/panels/step-screen.tsx';
import { StatusIcon, statusIcons } from '../../components/widgets/icons.tsx';
import { everyInterval } from '../../data/state/animation.ts';
import { lessonName, store } from '../../data/state/model.ts';
import { isSimulated, isStaticSite } from '../../data/state/simulated.ts';
import type { Lesson, Part, Step } from '../../lessons/lesson.ts';
import { endLesson, nextStep, predict, previousStep, requestedLesson, skipPart } from '../../lessons/player.ts';
import { type LessonProgress, lessonProgress } from '../../lessons/progress.ts';
import { chapterUrls } from '../../text/chapters.ts';
import { inLockstepFolder } from '../../text/commands.ts';
import { liveObstacleOf, SimulationLink } from './list.tsx';

/** The URL of the section that names each lesson, if one does. The build finds them. */
declare const LESSON_SECTIONS: Readonly<Record<string, string>>;

export function LessonScreen() {
  // Nothing here is animated, but the lessons' requirements are tested against the displayed state.
  useEffect(() => everyInterval(500, () => store.updateDisplay(performance.now())), []);
  const progress = lessonProgress.value;
  if (progress !== undefined) return <Progress {...progress} />;
  const lesson = requestedLesson.value;
  return (
    <Frame title={lesson?.title ?? 'Lessons'} nextLabel="Choose a lesson">
      <div class="said" role="status">
        {lesson === undefined ? (
          <p class="main">There is no lesson named “{lessonName.value}”.</p>
        ) : (
          <Obstacle lesson={lesson} />
        )}
      </div>
    </Frame>
  );
}

type FrameProps = Omit<ComponentProps<typeof StepScreen>, 'onBack' | 'onNext' | 'onClose'>;

const Frame = ({ children, ...props }: FrameProps) => (
  <StepScreen {...props} onBack={previousStep} onNext={nextStep} onClose={endLesson}>
    {children}
    {!isSimulated && <Notices />}
  </StepScreen>
);

/** Explains why the lesson has not started. */
function Obstacle({ lesson }: { readonly lesson: Lesson }) {
  const obstacle = liveObstacleOf(lesson);
  if (store.connection.value.is === 'refused')
    return <p class="main">Access denied. Open the URL that the console printed at start-up.</p>;
  return obstacle === undefined ? (
    <p class="soft">Loading…</p>
  ) : (
    <p class="main">
      This lesson needs {obstacle}.{' '}
      <SimulationLink lesson={lesson}>Play it on a simulated cluster in a new tab</SimulationLink>.
    </p>
  );
}

const rulesIn = (steps: readonly Step[]): readonly string[] => steps.flatMap(({ rule }) => rule ?? []);

function Progress(progress: LessonProgress) {
  const { lesson, steps, index, partIndex, commands } = progress;
  const step = steps[index];
  const part = lesson.parts[partIndex];
  const seen = steps.slice(0, index + 1);
  const isEnd = step === undefined && part === undefined;
  const total = lesson.parts.slice(partIndex).reduce((sum, { stepCount }) => sum + stepCount, steps.length + 1);
  const pictured = isEnd ? undefined : seen.findLast(({ picture }) => picture !== undefined);
  const isWaiting = step === undefined && !isEnd && commands !== 'refused';
  const stepLabel = step?.options === undefined ? 'Next' : 'Skip the question';
  return (
    <Frame
      title={lesson.title}
      position={`${index + 1} of ${total}${isSimulated ? ' · simulated cluster' : ''}`}
      chapterUrl={LESSON_SECTIONS[lesson.name] ?? chapterUrls[lesson.topic]}
      canGoBack={index > 0}
      nextLabel={isEnd ? 'Done' : isWaiting ? 'Waiting…' : step === undefined ? 'Try again' : stepLabel}
      isWaiting={isWaiting}
    >
      <div class="said" role="status">
        {step !== undefined && <StepText step={step} ruleNumber={rulesIn(seen).length} />}
        {step === undefined &&
          (part === undefined ? (
            <Summary {...progress} />
          ) : (
            <AwaitedPart key={partIndex} part={part} progress={progress} />
          ))}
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
  readonly step: Step;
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

/** The events of every part happen within this time, unless something else disturbs the cluster. */
const overdueMs = 20_000;

/** Shows what the lesson waits for. */
function AwaitedPart({
  part,
  progress: { roles, commands },
}: {
  readonly part: Part;
  readonly progress: LessonProgress;
}) {
  const isOverdue = useSignal(false);
  useEffect(() => {
    const timer = setTimeout(() => (isOverdue.value = true), overdueMs);
    return () => clearTimeout(timer);
  }, []);
  return (
    <>
      <p class="main plain">
        <statusIcons.plain /> {commands === 'refused' ? 'This has not happened yet: ' : ''}
        {part.preview(roles)}
      </p>
      {isOverdue.value && (
        <div class="options">
          <button type="button" onClick={skipPart}>
            Skip this part of the lesson
          </button>
        </div>
      )}
    </>
  );
}

async function saveSheet(lesson: Lesson, steps: readonly Step[]): Promise<void> {
  const { writeSheet } = await import('../../lessons/sheet.ts');
  download(writeSheet(lesson, steps), `lesson-${lesson.name}.html`, 'text/html');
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
      <button type="button" onClick={() => void saveSheet(lesson, steps)}>
        Save the sheet
      </button>{' '}
      Printable questions, with the answers on a second page.
    </p>
  </>
);
