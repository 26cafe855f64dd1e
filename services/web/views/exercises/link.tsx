import type { ComponentChildren } from 'preact';
import { openExercise } from '../../data/state/model.ts';

/** A plain click does not follow the URL, because a new URL would start the simulated cluster again. */
export const ExerciseLink = ({ to, children }: { readonly to: string; readonly children: ComponentChildren }) => (
  <a
    href={`#view=exercises${to && `&${to}`}`}
    onClick={(event) => {
      if (event.ctrlKey || event.metaKey || event.shiftKey) return;
      event.preventDefault();
      openExercise(to);
    }}
  >
    {children}
  </a>
);
