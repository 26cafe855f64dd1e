/** The Exercises view: the list of exercises, or the one that the URL names. */
import { useEffect, useRef } from 'preact/hooks';
import { moreExamples } from '../../../../shared/teaching/exercises/examples.ts';
import { formatExerciseUrl, parseExerciseUrl } from '../../../../shared/teaching/exercises/url.ts';
import { ExerciseLink } from '../../coursework/lab-record/link.tsx';
import { remembered, storageWarnings } from '../../coursework/lab-record/sheet.ts';
import { drafts } from '../../coursework/programs/session.ts';
import { exerciseText } from '../../data/state/model.ts';
import { adoptStyles } from '../../styles/adopt.ts';
import { chapterUrls } from '../../text/chapters.ts';
import { Exercise } from './exercise.tsx';
import styles from './exercises.css?inline';
import { SheetList } from './sheet-list.tsx';

adoptStyles(styles);

const MoreExercises = () => (
  <section>
    <h2>More exercises</h2>
    <ul>
      {moreExamples.map((example) => (
        <li key={example.title}>
          <ExerciseLink to={formatExerciseUrl(example)}>{example.title}</ExerciseLink>
        </li>
      ))}
    </ul>
  </section>
);

export function Exercises() {
  const parsed = exerciseText.value === '' ? undefined : parseExerciseUrl(exerciseText.value);
  const opened = parsed && 'exercise' in parsed ? parsed : undefined;
  const { problem = drafts.listUnsaved().length > 0 ? 'refused' : undefined } = remembered.state.value;
  const panel = useRef<HTMLElement>(null);
  // The link that had the focus has gone.
  useEffect(() => {
    if (document.activeElement === document.body) panel.current?.focus({ preventScroll: true });
    scrollTo(0, 0);
  }, [opened?.exercise]);
  return (
    <section class="panel exercises" aria-label="Exercises" tabIndex={-1} ref={panel}>
      {parsed && 'error' in parsed && (
        <p class="error-box warn" role="alert">
          {parsed.error}
        </p>
      )}
      {problem !== undefined && (opened === undefined || opened.task !== undefined) && (
        <p class="error-box warn" role="alert">
          {storageWarnings[problem]}
        </p>
      )}
      {opened === undefined ? (
        <div class="exercise-list">
          <SheetList />
          <MoreExercises />
          <p>
            <a href={chapterUrls.first}>Read the chapters</a>
          </p>
        </div>
      ) : (
        <Exercise key={opened.exercise} url={opened} />
      )}
    </section>
  );
}
