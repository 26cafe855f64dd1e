/** The text of a failure: what went wrong, the facts, and then the advice. */
import type { ComponentChildren } from 'preact';
import type { FactPart, Failure } from '../../../../shared/teaching/assignments/types.ts';
import { findUsualMistakes, mistakesHeading } from '../../../../shared/teaching/assignments/usual-mistakes.ts';
import { Markdown } from './markdown.tsx';
import { LetterLink } from './trace.tsx';

function linkLetters(facts: readonly FactPart[]): ComponentChildren {
  return facts.map(({ text, letter }, i) => {
    if (letter === undefined) return text;
    return (
      <LetterLink key={i} letter={letter}>
        {text}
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
  const { invariant, message, facts, advice } = failure;
  const mistakes = findUsualMistakes(task);
  return (
    <>
      <p>
        <b>{message}</b> <code>{invariant}</code>
      </p>
      {facts.length > 0 && <p>{linkLetters(facts)}</p>}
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
