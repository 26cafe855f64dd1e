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
          ? 'The simulation is waiting for you. Press one of the buttons below to continue.'
          : 'The simulated run has ended, so the buttons are disabled.'}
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
