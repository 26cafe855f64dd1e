/** The story that is told: what is seen, asked or waited for at this station, and the buttons to the next one and back, which never move. */

import { arm, armed, can } from '../../control/operator.ts';
import { useFocus } from '../../input/focus.ts';
import { store } from '../../state/model.ts';
import { back, end, forward, guess, nextStation, run } from '../../stories/teller.ts';
import { type Telling, telling } from '../../stories/telling.ts';
import { shapes } from '../widgets/icons.tsx';
import { Found, useOutcome } from './predict.tsx';

export { StoryChoice } from './story-choice.tsx';

export function Story() {
  const told = telling.value;
  return told === undefined ? null : <Told {...told} />;
}

function Told(told: Telling) {
  const { story, at, reached, phase } = told;
  const number = phase === 'seen' ? at : reached.length;
  const isLast = phase === 'seen' && at === story.stations.length - 1;
  return (
    <section class="panel story" aria-labelledby="story-title" ref={useFocus(phase, at)}>
      <h2 id="story-title">
        {story.title}{' '}
        <span class="soft">
          {number + 1} of {story.stations.length}
        </span>
      </h2>
      <div class="said" role="status">
        {phase === 'seen' && <p class="sentence">{reached[at]?.says}</p>}
        {phase === 'asks' && <Asks {...told} />}
        {phase === 'awaited' && <Awaited {...told} />}
        {told.guess !== undefined && phase === 'seen' && <Guessed {...told.guess} />}
      </div>
      <div class="ways">
        <button type="button" onClick={back} disabled={phase === 'seen' ? at <= 0 : at < 0} aria-keyshortcuts="PageUp" title="Page up">
          Back
        </button>
        <button type="button" class="onwards" onClick={forward} aria-keyshortcuts="PageDown" title="Page down">
          {isLast ? 'Done' : phase === 'asks' ? 'Go on without saying' : phase === 'awaited' ? 'Do not wait' : 'Next'}
        </button>
        <button type="button" class="leave" onClick={end}>
          Close
        </button>
      </div>
    </section>
  );
}

function Asks(told: Telling) {
  const state = store.moments.last?.state;
  const asked = state && nextStation(told)?.question?.ask(state);
  return (
    <>
      <p class="sentence">{asked?.text}</p>
      <div class="options">
        {asked?.options.map((option) => (
          <button key={option} type="button" onClick={() => guess(option)}>
            {option}
          </button>
        ))}
      </div>
    </>
  );
}

/** Where something has to be done, and nobody here does it, it is said who can. */
function Awaited(told: Telling) {
  const station = nextStation(told);
  if (station === undefined) return null;
  const isIdle = station.deeds !== undefined && !armed.value;
  return (
    <>
      <p class="sentence plain">
        <shapes.plain />
        {station.ahead(told.cast)}
      </p>
      {isIdle && can.value === null && <p class="soft">The person who operates this cluster does that. Watch.</p>}
      {isIdle && can.value !== null && (
        <p>
          <button
            type="button"
            onClick={() => {
              arm(true);
              run(station);
            }}
          >
            Turn on Operate, and do it
          </button>
        </p>
      )}
    </>
  );
}

function Guessed({ question, said, since, sinceUs }: NonNullable<Telling['guess']>) {
  const outcome = useOutcome({ question, since, sinceUs });
  return outcome === undefined ? <p class="soft">You said: {said}.</p> : <Found {...outcome} said={said} />;
}
