/** The Overview: three pictures, and one line each for the lock and the verdicts. */

import { Notices } from '../../components/operate/notices.tsx';
import { StatusIcon } from '../../components/widgets/icons.tsx';
import { openView, store } from '../../data/state/model.ts';
import { isReportOpen } from '../report/open-report.ts';
import { ClockPicture } from './clocks.tsx';
import { LastElection } from './last-election.tsx';
import { LeaderPicture } from './leader.tsx';
import { lockLineOf, violationLineOf } from './summary-lines.ts';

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
      <Notices />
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
