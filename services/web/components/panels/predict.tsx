/** Predict, then run: a question, what the viewer expects, and what the cluster then did. */
import { useSignal } from '@preact/signals';
import type { StateView } from '../../../console/protocol/live-frames.ts';
import { type Outcome, type Question, questions } from '../../analysis/questions.ts';
import { useFocus } from '../../input/focus.ts';
import { isPredicting, nameOf, store } from '../../state/model.ts';
import { shapes } from '../widgets/icons.tsx';

interface Asked {
  readonly question: Question;
  readonly since: StateView;
  readonly sinceUs: number;
  readonly said: string;
}

export function Predict() {
  const asked = useSignal<Asked | undefined>(undefined);
  const host = useFocus(asked.value);
  const state = store.shown.value;
  if (!isPredicting.value || state === undefined) return null;
  return (
    <section class="panel predict" aria-label="Predict" ref={host}>
      {asked.value === undefined ? (
        <Questions
          state={state}
          choose={(question, said) => {
            asked.value = { question, said, since: state, sinceUs: store.shownUs() };
          }}
        />
      ) : (
        <Answer {...asked.value} again={() => (asked.value = undefined)} />
      )}
    </section>
  );
}

interface QuestionsProps {
  readonly state: StateView;
  readonly choose: (question: Question, said: string) => void;
}

function Questions({ state, choose }: QuestionsProps) {
  const at = useSignal(0);
  const possible = questions.filter((question) => question.ask(state) !== undefined);
  const question = possible[at.value % Math.max(1, possible.length)];
  const asked = question?.ask(state);
  if (question === undefined || asked === undefined) return <p>Nothing can be asked while nobody leads.</p>;
  return (
    <>
      <p class="question">{asked.text}</p>
      <div class="options">
        {asked.options.map((option) => (
          <button key={option} type="button" onClick={() => choose(question, option)}>
            {option}
          </button>
        ))}
      </div>
      <p class="soft">
        Say what you expect, then watch.{' '}
        <button type="button" onClick={() => (at.value += 1)}>
          Another question
        </button>
      </p>
    </>
  );
}

function Answer({ again, ...asked }: Asked & { readonly again: () => void }) {
  const { question, since, said } = asked;
  const outcome = useOutcome(asked);
  return (
    <>
      <p class="soft">{question.ask(since)?.text}</p>
      {outcome === undefined ? (
        <p class="question plain" role="status">
          <shapes.plain />
          You said: {said}. {question.todo}
        </p>
      ) : (
        <Found {...outcome} said={said} />
      )}
      <p>
        <button type="button" onClick={again}>
          {outcome === undefined ? 'Never mind' : 'Another question'}
        </button>
      </p>
    </>
  );
}

/** What came out, as soon as the playhead has come to it. The first outcome is the answer, whatever happens afterwards. */
export function useOutcome({ question, since, sinceUs }: Pick<Asked, 'question' | 'since' | 'sinceUs'>): Outcome | undefined {
  const found = useSignal<{ readonly of: number; readonly is: Outcome | undefined }>({ of: sinceUs, is: undefined });
  // The first changes as the playhead moves, the second where it comes to stand between two pictures.
  store.shown.value;
  store.playback.moved.value;
  const atUs = store.playback.at(performance.now());
  // What happened at this very instant is in the first picture after it.
  const state = store.moments.between(atUs, atUs).at(-1)?.state;
  const known = found.value.of === sinceUs ? found.value.is : undefined;
  const is = known ?? (state && question.answer(since, state, store.events.between(sinceUs, atUs), nameOf));
  if (is !== known) found.value = { of: sinceUs, is };
  return is;
}

export const Found = ({ is, because, said }: Outcome & { readonly said: string }) => (
  <p class={`question ${is === said ? 'good' : 'warn'}`} role="status">
    {is === said ? <shapes.good /> : <shapes.warn />}
    {is === said ? 'As you said' : `You said ${said}`}. {because}
  </p>
);
