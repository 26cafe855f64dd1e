/** The Overview: three pictures, and one line each for the lock and the verdicts. */

import type { ComponentChildren } from 'preact';
import { Notices } from '../../components/operate/notices.tsx';
import { statusIcons } from '../../components/widgets/icons.tsx';
import { simulatorApi } from '../../data/connection/api.ts';
import { operatorCapabilities } from '../../data/control/operator.ts';
import { recording } from '../../data/playback/run-progress.ts';
import { openView, store } from '../../data/state/model.ts';
import { isSimulated } from '../../data/state/simulated.ts';
import { placeOf, shellCommandFor } from '../../text/commands.ts';
import { partlyKnownText } from '../../text/states.ts';
import { ClockPicture } from './clocks.tsx';
import { LastElection } from './last-election.tsx';
import { LeaderPicture } from './leader.tsx';
import { resumePlayback, useRunState, watchingNoteId } from './picture.tsx';
import { lockLineOf, verdictLineOf } from './summary-lines.ts';

export const Overview = () => (
  <div class="overview">
    <Note />
    {store.partial.value === undefined && (
      <>
        <ClockPicture />
        <LeaderPicture />
      </>
    )}
    <LastElection />
    <Summary />
  </div>
);

/** Says why the pictures do not move, why the buttons are off, or that the cluster is simulated. */
function Note() {
  const runState = useRunState();
  const { motion, speed } = store.playback;
  const hello = store.hello.value;
  const note = (text: ComponentChildren, button?: readonly [string, () => unknown]) => (
    <p class="overview-note" id={watchingNoteId}>
      <span>{text}</span>
      {button && (
        <button type="button" onClick={button[1]}>
          {button[0]}
        </button>
      )}
    </p>
  );
  if (store.partial.value !== undefined)
    return note(partlyKnownText, isSimulated ? undefined : ['Go live', resumePlayback]);
  if (store.connection.value.is === 'reconnecting')
    return note(
      <>
        Lockstep does not answer, so this is the last known state.
        {hello?.orchestrator === undefined && (
          <>
            {' '}
            If it was stopped, type <code>{hello?.world === 'docker' ? 'docker compose up' : 'npm start'}</code> again,
            and open the URL that it prints.
          </>
        )}
      </>,
    );
  if (recording.value !== undefined)
    return note(
      'This is a recorded run. It cannot be changed, so the buttons are off.',
      motion.value === 'still' ? ['Play', resumePlayback] : undefined,
    );
  if (runState !== 'runs')
    return note(
      runState === 'waits'
        ? 'The simulation waits for you. It goes on when you press one of the buttons below.'
        : 'The simulated run has ended, so the buttons are off.',
      ['Start again', () => simulatorApi.restart?.()],
    );
  if (motion.value === 'still' || speed.value !== 1 || (motion.value !== 'live' && !isSimulated))
    return note(motion.value === 'still' ? 'Playback is paused.' : 'This is a replay.', [
      isSimulated ? 'Play at normal speed' : 'Go live',
      resumePlayback,
    ]);
  if (isSimulated)
    return note(
      'This cluster is simulated in your browser. Its nodes synchronise their clocks, elect a leader and share a lock.',
    );
  if (operatorCapabilities.value !== null) return null;
  const leader = store.shown.value?.leader;
  const command = leader && shellCommandFor(hello, 'kill', leader);
  return note(
    <>
      The buttons are off, because this page has no token. To use them, open the URL with <code>#token=</code> that the
      terminal printed.
      {command && (
        <>
          {' '}
          Or type <code>{command}</code> {placeOf(command)}.
        </>
      )}
    </>,
  );
}

function Summary() {
  const state = store.shown.value;
  if (state === undefined) return null;
  const lock = lockLineOf(state);
  const verdicts = verdictLineOf(state);
  const Icon = statusIcons[verdicts.tone];
  return (
    <div class="summary-lines">
      <p class={lock.tone}>{lock.text}</p>
      <Notices />
      <p class={verdicts.tone}>
        <Icon />
        <button type="button" onClick={() => openView('verdicts')}>
          {verdicts.text}
        </button>
      </p>
    </div>
  );
}
