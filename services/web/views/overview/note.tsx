import type { ComponentChildren } from 'preact';
import { resumePlayback, useRunState, watchingNoteId } from '../../components/pictures/picture.tsx';
import { simulatorApi } from '../../data/connection/api.ts';
import { operatorCapabilities } from '../../data/control/operator.ts';
import { recording, runProgress } from '../../data/playback/run-progress.ts';
import { isLecture, store, view } from '../../data/state/model.ts';
import { isSimulated } from '../../data/state/simulated.ts';

const note = (text: ComponentChildren, ...buttons: readonly (readonly [string, () => unknown] | false)[]) => (
  <p class="page-note" id={watchingNoteId}>
    <span>{text}</span>
    {buttons.map(
      (button) =>
        button && (
          <button key={button[0]} type="button" onClick={button[1]}>
            {button[0]}
          </button>
        ),
    )}
  </p>
);

/** Says why the pictures do not move, why the buttons are off, or that the cluster is simulated. */
export function Note() {
  const runState = useRunState();
  const { motion, speed } = store.playback;
  const hello = store.hello.value;
  if (runState !== 'runs' && recording.value === undefined)
    return note(
      runState === 'waits'
        ? 'The simulation is waiting for you. Press one of the buttons below to continue.'
        : 'The simulated run has ended.',
      simulatorApi.canExtend?.(runProgress.uptoUs) === true && [
        'Simulate one more minute',
        () => simulatorApi.extend?.(),
      ],
      ['Start again', () => simulatorApi.restart?.()],
    );
  // Only these views have buttons that can be off.
  if (!['home', 'clocks', 'elections', 'lock'].includes(view.value)) return null;
  const lacksPlayback = view.value === 'home';
  if (store.connection.value.is === 'outdated') return note('This is the last known state.');
  if (store.connection.value.is === 'reconnecting')
    return note(
      <>
        Lockstep is not responding, so this is the last known state.
        {hello?.can != null && hello.orchestrator === undefined && (
          <>
            {' '}
            If it was stopped, type <code>{hello?.world === 'docker' ? 'docker compose up' : 'npm start'}</code> again
            and open the URL it prints.
          </>
        )}
      </>,
    );
  if (recording.value !== undefined)
    return note(
      'This is a recorded run. It cannot be changed, so the buttons are disabled.',
      lacksPlayback && motion.value === 'still' && ['Play', resumePlayback],
    );
  if (lacksPlayback && (motion.value === 'still' || speed.value !== 1 || (motion.value !== 'live' && !isSimulated)))
    return note(motion.value === 'still' ? 'Playback is paused.' : 'This is a replay.', [
      isSimulated ? 'Play at normal speed' : 'Go live',
      resumePlayback,
    ]);
  if (isSimulated && view.value === 'home' && !isLecture.value)
    return note(
      'This cluster is simulated in your browser. Its nodes synchronise their clocks, elect a leader and share a lock.',
    );
  if (isSimulated || operatorCapabilities.value !== null) return null;
  return note(
    <>
      The buttons are disabled because this page has no token. If the cluster is yours, open its URL with{' '}
      <code>#token=</code>.
    </>,
  );
}
