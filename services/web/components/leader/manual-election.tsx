/** In a cluster whose elections start only on command, this stands in place of the last election until the user starts one. */

import type { Election } from '../../../../shared/monitor/facts/episodes.ts';
import type { StateView } from '../../../../shared/monitor/frames/live-frames.ts';
import { describeRule } from '../../../../shared/monitor/sentences/algorithms.ts';
import { describeAbsent } from '../../data/analysis/conditions.ts';
import { electCommand } from '../../data/control/commands.ts';
import { CommandButton, Picture } from '../pictures/picture.tsx';
import { absentMembersOf } from './leader.tsx';

/** On the lab sheet, this process notices the crash. */
const sheetInitiatorId = 5;

/** Whether a member has failed after the last election, or before the first. */
export function hasFailedSince(state: StateView, last: Election | undefined): boolean {
  const endUs = last === undefined ? Number.NEGATIVE_INFINITY : last.fromUs + last.durationUs;
  return absentMembersOf(state).some(({ stateSinceUs }) => stateSinceUs !== undefined && stateSinceUs > endUs);
}

export function ManualElection({ state }: { readonly state: StateView }) {
  const absences = describeAbsent({ nodes: absentMembersOf(state) });
  const running = state.nodes.filter(({ role, up }) => role === 'member' && up);
  const initiator = running.find(({ id }) => id === sheetInitiatorId) ?? running[0];
  return (
    <Picture
      name="election"
      title={[...absences, 'In this cluster, you start each election'].join('. ')}
      sentence={state.setup && describeRule(state.setup.election, state.setup.mode)}
    >
      <p class="waiting">
        {absences.length === 0 && <strong>First, kill the leader.</strong>}
        {absences.length > 0 && initiator !== undefined && (
          <CommandButton commands={[electCommand(initiator.name)]}>
            {`Start the election from process ${initiator.id} (${initiator.name})`}
          </CommandButton>
        )}
      </p>
    </Picture>
  );
}
