/** The text of a failure or a warning: what went wrong, the facts, and then the advice. */
import type { ComponentChildren } from 'preact';
import { factsOf } from '../../../../shared/teaching/assignments/hint.ts';
import type { Failure } from '../../../../shared/teaching/assignments/types.ts';
import { findUsualMistakes, mistakesHeading } from '../../../../shared/teaching/assignments/usual-mistakes.ts';
import { splitAtLetters } from './letters.ts';
import { Markdown } from './markdown.tsx';
import { LetterLink } from './trace.tsx';

function linkLetters(facts: string, { steps }: Failure): ComponentChildren {
  return splitAtLetters(facts).map(({ text, letter }, i) => {
    if (letter === undefined || !steps.some(({ role }) => role === letter)) return text;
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
