/** The text of a failure or a warning: what went wrong, the facts, and then the advice. */
import type { ComponentChildren } from 'preact';
import { factsOf } from '../../../../shared/teaching/assignments/hint.ts';
import type { Failure } from '../../../../shared/teaching/assignments/types.ts';
import { findUsualMistakes, mistakesHeading } from '../../../../shared/teaching/assignments/usual-mistakes.ts';
import { Markdown } from './markdown.tsx';
import { LetterLink } from './trace.tsx';

/** `(A)`, or `A:` for the events of a logical clock. */
const letterPattern = /(\([A-Z]\)|\b[A-Z]:)/;

function linkLetters(text: string, { steps }: Failure): ComponentChildren {
  return text.split(letterPattern).map((part, i) => {
    const letter = part.replaceAll(/[():]/g, '');
    if (i % 2 === 0 || !steps.some(({ role }) => role === letter)) return part;
    return (
      <LetterLink key={i} letter={letter}>
        {part}
      </LetterLink>
    );
  });
}

interface Props {
  readonly failure: Failure;
  /** The task as Markdown. */
  readonly task: string;
  /** What happens in the run. */
  readonly children: ComponentChildren;
}

export function Finding({ failure, task, children }: Props) {
  const { invariant, message, advice = [] } = failure;
  const facts = factsOf(failure);
  const mistakes = findUsualMistakes(task);
  return (
    <>
      <p>
        <b>{message}</b> <code>{invariant}</code>
      </p>
      {facts !== '' && <p>{linkLetters(facts, failure)}</p>}
      {advice.map(({ label, text }) => (
        <p key={label}>
          <strong>{label}:</strong> {text}
        </p>
      ))}
      <p class="soft">{children}</p>
      {mistakes !== undefined && (
        <details class="usual-mistakes soft">
          <summary>{mistakesHeading} in this assignment</summary>
          <Markdown text={mistakes} />
        </details>
      )}
    </>
  );
}
