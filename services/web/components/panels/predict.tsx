/** The Predict panel: asks a question, records the user's prediction, and compares it with the cluster's behaviour. */
import { useSignal } from '@preact/signals';
import type { StateView } from '../../../console/protocol/live-frames.ts';
import { type Outcome, type Question, questions } from '../../analysis/questions.ts';
import { useFocus } from '../../input/focus.ts';
import { isPredicting, nameOf, store } from '../../state/model.ts';
import { statusIcons } from '../widgets/icons.tsx';

interface PendingPrediction {
  readonly question: Question;
  readonly since: StateView;
  readonly sinceUs: number;
  readonly prediction: string;
}

export function Predict() {
  const pending = useSignal<PendingPrediction | undefined>(undefined);
  const host = useFocus(pending.value);
  const state = store.shown.value;
  if (!isPredicting.value || state === undefined) return null;
  return (
    <section class="panel predict" aria-label="Predict" ref={host}>
      {pending.value === undefined ? (
        <Questions
          state={state}
          choose={(question, prediction) => {
            pending.value = { question, prediction, since: state, sinceUs: store.shownUs() };
          }}
        />
      ) : (
        <Answer {...pending.value} reset={() => (pending.value = undefined)} />
      )}
    </section>
  );
}

interface QuestionsProps {
  readonly state: StateView;
  readonly choose: (question: Question, prediction: string) => void;
}

function Questions({ state, choose }: QuestionsProps) {
  const index = useSignal(0);
  const available = questions.filter((question) => question.ask(state) !== undefined);
  const question = available[index.value % Math.max(1, available.length)];
  const prompt = question?.ask(state);
  if (question === undefined || prompt === undefined) return <p>No question is available while there is no leader.</p>;
  return (
    <>
      <p class="question">{prompt.text}</p>
      <div class="options">
        {prompt.options.map((option) => (
          <button key={option} type="button" onClick={() => choose(question, option)}>
            {option}
          </button>
        ))}
      </div>
      <p class="soft">
        Make a prediction, then watch.{' '}
        <button type="button" onClick={() => (index.value += 1)}>
          Another question
        </button>
      </p>
    </>
  );
}

function Answer({ reset, ...pending }: PendingPrediction & { readonly reset: () => void }) {
  const { question, since, prediction } = pending;
  const outcome = useAnswer(pending);
  return (
    <>
      <p class="soft">{question.ask(since)?.text}</p>
      {outcome === undefined ? (
        <p class="question plain" role="status">
          <statusIcons.plain />
          You predicted: {prediction}. {question.todo}
        </p>
      ) : (
        <PredictionResult {...outcome} prediction={prediction} />
      )}
      <p>
        <button type="button" onClick={reset}>
          {outcome === undefined ? 'Cancel' : 'Another question'}
        </button>
      </p>
    </>
  );
}

/** Returns the answer to the question once the playhead has reached it. The first answer is final; later events do not change it. */
export function useAnswer({ question, since, sinceUs }: Pick<PendingPrediction, 'question' | 'since' | 'sinceUs'>): Outcome | undefined {
  const cached = useSignal<{ readonly sinceUs: number; readonly answer: Outcome | undefined }>({ sinceUs, answer: undefined });
  // Subscribe to both signals. The first changes as the playhead moves, the second if it stops between two snapshots.
  store.shown.value;
  store.playback.moved.value;
  const atUs = store.playback.at(performance.now());
  // An event at exactly this time appears in the next snapshot.
  const state = store.snapshots.between(atUs, atUs).at(-1)?.state;
  const known = cached.value.sinceUs === sinceUs ? cached.value.answer : undefined;
  const answer = known ?? (state && question.answer(since, state, store.events.between(sinceUs, atUs), nameOf));
  if (answer !== known) cached.value = { sinceUs, answer };
  return answer;
}

export const PredictionResult = ({ is, because, prediction }: Outcome & { readonly prediction: string }) => (
  <p class={`question ${is === prediction ? 'good' : 'warn'}`} role="status">
    {is === prediction ? <statusIcons.good /> : <statusIcons.warn />}
    {is === prediction ? 'Correct' : `You predicted ${prediction}`}. {because}
  </p>
);
