/** The line that says, in every view, that a simulation has reached its end. */
import { simulatorApi } from '../../data/connection/api.ts';
import { recording, runProgress } from '../../data/playback/run-progress.ts';
import { useRunState, watchingNoteId } from './picture.tsx';

export function EndNote() {
  const runState = useRunState();
  if (runState === 'runs' || recording.value !== undefined) return null;
  return (
    <p class="overview-note" id={watchingNoteId}>
      <span>
        {runState === 'waits'
          ? 'The simulation waits for you. It goes on when you press one of the buttons below.'
          : 'The simulated run has ended, so the buttons are off.'}
      </span>
      {simulatorApi.canExtend?.(runProgress.uptoUs) && (
        <button type="button" onClick={() => simulatorApi.extend?.()}>
          Simulate one more minute
        </button>
      )}
      <button type="button" onClick={() => simulatorApi.restart?.()}>
        Start again
      </button>
    </p>
  );
}
