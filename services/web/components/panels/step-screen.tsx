/** The screen of a lesson and of Step through: one sentence, one picture, and buttons that never move. */

import type { ComponentChildren } from 'preact';
import { keyNames } from '../../text/platform.ts';
import { useFocus } from '../input/focus.ts';

interface Props {
  readonly title: string;
  readonly chapterUrl?: string;
  readonly position?: string;
  readonly canGoBack?: boolean;
  readonly nextLabel: string;
  readonly isWaiting?: boolean;
  readonly onBack: () => void;
  readonly onNext: () => void;
  readonly onClose: () => void;
  readonly children: ComponentChildren;
}

export const StepScreen = ({
  title,
  chapterUrl,
  position,
  canGoBack = false,
  nextLabel,
  isWaiting = false,
  onBack,
  onNext,
  onClose,
  children,
}: Props) => (
  <section class="panel lesson" aria-labelledby="lesson-title" ref={useFocus(position, nextLabel)}>
    <h2 id="lesson-title">
      {title} <span class="soft">{position}</span>
    </h2>
    {children}
    <div class="ways">
      <button type="button" onClick={onBack} disabled={!canGoBack} aria-keyshortcuts="PageUp" title={keyNames.pageUp}>
        Back
      </button>
      <button
        type="button"
        class="onwards"
        onClick={onNext}
        aria-disabled={isWaiting}
        aria-keyshortcuts="PageDown"
        title={keyNames.pageDown}
      >
        {nextLabel}
      </button>
      <button type="button" class="leave" onClick={onClose}>
        Close
      </button>
      {chapterUrl !== undefined && (
        // biome-ignore lint/security/noBlankTarget: the lesson must keep its step, and the new tab needs a copy of the token.
        <a href={chapterUrl} target="_blank" rel="opener">
          Chapter
        </a>
      )}
    </div>
  </section>
);

/** The calculations below a step's picture. */
export const Working = ({ lines = [] }: { readonly lines: readonly string[] | undefined }) => (
  <ul class="working">
    {lines.map((line) => (
      <li key={line}>{line}</li>
    ))}
  </ul>
);
