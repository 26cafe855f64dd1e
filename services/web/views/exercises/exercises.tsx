/** The Exercises view: the list of exercises, or the one that the URL names. */
import { useEffect, useRef } from 'preact/hooks';
import { type Example, examples, formatTask } from '../../../../shared/teaching/exercises/examples.ts';
import { formatExerciseUrl, parseExerciseUrl } from '../../../../shared/teaching/exercises/url.ts';
import { exerciseText } from '../../data/state/model.ts';
import { adoptStyles } from '../../styles/adopt.ts';
import { chapterUrls } from '../../text/chapters.ts';
import { Exercise } from './exercise.tsx';
import styles from './exercises.css?inline';
import { ExerciseLink } from './link.tsx';

adoptStyles(styles);

const List = ({ title, listed }: { readonly title: string; readonly listed: readonly Example[] }) => (
  <section>
    <h2>{title}</h2>
    <ul>
      {listed.map((example) => (
        <li key={example.title}>
          <ExerciseLink to={formatExerciseUrl(example)}>
            {example.task && <span class="soft">{formatTask(example.task)} </span>}
            {example.title}
          </ExerciseLink>
        </li>
      ))}
    </ul>
  </section>
);

export function Exercises() {
  const parsed = exerciseText.value === '' ? undefined : parseExerciseUrl(exerciseText.value);
  const opened = parsed && 'exercise' in parsed ? parsed : undefined;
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
      {opened === undefined ? (
        <div class="exercise-list">
          <List title="The lab sheet" listed={examples.filter(({ task }) => task !== undefined)} />
          <List title="More exercises" listed={examples.filter(({ task }) => task === undefined)} />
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
