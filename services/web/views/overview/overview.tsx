/** The Overview: three pictures, and one line each for the lock and the verdicts. */

import { ClockPicture } from '../../components/clock-chart/clocks.tsx';
import { invitationToKill, LastElection } from '../../components/leader/last-election.tsx';
import { LeaderPicture } from '../../components/leader/leader.tsx';
import { hasFailedSince } from '../../components/leader/manual-election.tsx';
import { useCoarseInstant } from '../../components/pictures/picture.tsx';
import { isReportOpen } from '../../components/report/open-report.ts';
import { StatusIcon } from '../../components/widgets/icons.tsx';
import { lockLineOf, violationLineOf } from '../../data/analysis/summary-lines.ts';
import { openView, store } from '../../data/state/model.ts';
import { ConvergencePicture } from './convergence.tsx';
import { findLatestConvergence } from './latest.ts';

export const Overview = () => (
  <div class="overview">
    <ClockPicture isInOverview />
    <LeaderPicture />
    <Latest />
    <Summary />
  </div>
);

/** What happened last: the start, a jump of clocks, or an election. */
function Latest() {
  const atUs = useCoarseInstant();
  const state = store.shown.value;
  const hello = store.hello.value;
  const convergence = hello?.hasIdleClocks ? undefined : findLatestConvergence(store.journal, atUs);
  const needsElection =
    state !== undefined && hello?.hasManualElections && hasFailedSince(state, store.journal.lastAt('election', atUs));
  if (convergence === undefined || needsElection) return <LastElection />;
  const invitation = state?.leader && !hello?.hasFixedLeader ? invitationToKill : undefined;
  return <ConvergencePicture convergence={convergence} atUs={atUs} invitation={invitation} />;
}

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
