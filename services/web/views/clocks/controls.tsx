/** The settings of the running synchronisation. Each control shows what runs, because a switch may yet be refused. */

import { formatTimeSpan } from '../../../../shared/monitor/sentences/format.ts';
import { AlgorithmChoice } from '../../components/part-view/algorithm-choice.tsx';
import { useIsWatching, watchingNoteId } from '../../components/pictures/picture.tsx';
import { SendButton } from '../../components/widgets/send-button.tsx';
import { periodCommand, rateCorrectionCommand, syncCommand } from '../../data/control/commands.ts';
import { requestCommand } from '../../data/control/operator.ts';
import { store } from '../../data/state/model.ts';

const periodsUs = [1, 2, 5, 10, 20, 30, 60].map((s) => s * 1e6);

export function ClockControls() {
  const isWatching = useIsWatching();
  const state = store.shown.value;
  if (state?.setup == null || store.hello.value?.hasIdleClocks) return null;
  const { clock, discipline, sync } = state.setup;
  const { periodUs } = state.clockLimits;
  const correctsRate = discipline !== 'offset';
  const isStopped = sync === 'off';
  const choosePeriod = (list: HTMLSelectElement): void => {
    const chosenUs = Number(list.value);
    list.value = `${periodUs}`;
    requestCommand(periodCommand(chosenUs, periodUs));
  };
  const toggleRateCorrection = (box: HTMLInputElement): void => {
    box.checked = correctsRate;
    requestCommand(rateCorrectionCommand(!correctsRate, discipline));
  };
  return (
    <div class="clock-controls">
      <AlgorithmChoice part="clock" />
      {clock !== 'program' && (
        <>
          <label>
            Period
            <select
              value={periodUs}
              disabled={isWatching}
              onChange={({ currentTarget }) => choosePeriod(currentTarget)}
            >
              {[...new Set([...periodsUs, periodUs])]
                .sort((a, b) => a - b)
                .map((us) => (
                  <option key={us} value={us}>
                    {formatTimeSpan(us)}
                  </option>
                ))}
            </select>
          </label>
          <label>
            <input
              type="checkbox"
              checked={correctsRate}
              disabled={isWatching}
              onChange={({ currentTarget }) => toggleRateCorrection(currentTarget)}
            />
            Rate correction
          </label>
          <SendButton
            commands={isWatching ? [] : [syncCommand(isStopped)]}
            aria-describedby={isWatching ? watchingNoteId : undefined}
          >
            {isStopped ? 'Resume' : 'Stop'} synchronising
          </SendButton>
        </>
      )}
    </div>
  );
}
