/** The Overview: three pictures, and one line each for the lock and the verdicts. */

import { ClockPicture } from '../../components/clock-chart/clocks.tsx';
import { LastElection } from '../../components/leader/last-election.tsx';
import { LeaderPicture } from '../../components/leader/leader.tsx';
import { isReportOpen } from '../../components/report/open-report.ts';
import { StatusIcon } from '../../components/widgets/icons.tsx';
import { lockLineOf, violationLineOf } from '../../data/analysis/summary-lines.ts';
import { openView, store } from '../../data/state/model.ts';

export const Overview = () => (
  <div class="overview">
    <ClockPicture isInOverview />
    <LeaderPicture />
    <LastElection />
    <Summary />
  </div>
);

function Summary() {
  const state = store.shown.value;
  if (state === undefined) return null;
  const lock = lockLineOf(state);
  const violation = violationLineOf(state);
  return (
    <div class="summary-lines">
      <p class={lock.tone}>{lock.text}</p>
      {violation && (
        <p class={violation.tone}>
          <StatusIcon tone={violation.tone} />
          <button type="button" class="link" onClick={() => openView('verdicts')}>
            {violation.text}
          </button>
        </p>
      )}
      <button type="button" onClick={() => (isReportOpen.value = true)}>
        Save a report
      </button>
    </div>
  );
}
