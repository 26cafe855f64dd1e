/** The Elections view: the last election step by step, the leaders over time, and the messages compared with theory. */

import { messageNameOf } from '../../../../shared/core/message-names.ts';
import { formatAll, formatCount, pluralise } from '../../../../shared/core/text/plural.ts';
import { leadersOf } from '../../../../shared/monitor/frames/leaders.ts';
import type { LimitsView, StateView } from '../../../../shared/monitor/frames/live-frames.ts';
import { describeLastRejoin } from '../../../../shared/monitor/sentences/changes.ts';
import { formatLimits, formatTermNumber } from '../../../../shared/monitor/sentences/format.ts';
import { LastElection } from '../../components/leader/last-election.tsx';
import { KillLeaderButton } from '../../components/leader/leader.tsx';
import { describeLeaders } from '../../components/leader/leader-layout.ts';
import { PartitionButton } from '../../components/operate/partition.tsx';
import { SpaceTimeDiagram } from '../../components/panels/space-time-diagram.tsx';
import { AlgorithmChoice } from '../../components/part-view/algorithm-choice.tsx';
import { BarTimeline } from '../../components/part-view/bar-timeline.tsx';
import { PartView } from '../../components/part-view/part-view.tsx';
import { RestartButton } from '../../components/part-view/restart-button.tsx';
import { Picture, useCoarseInstant, useIsWatching } from '../../components/pictures/picture.tsx';
import { TableHead } from '../../components/widgets/table-head.tsx';
import { nameOf, store } from '../../data/state/model.ts';
import './elections.css';

export function Elections() {
  const state = store.shown.value;
  const rejoin = describeLastRejoin(store.journal, useCoarseInstant(), nameOf);
  const isWatching = useIsWatching();
  return (
    <PartView
      part="election"
      problem={state?.leader === null ? 'There is no leader' : undefined}
      summary="message timeline and earlier elections"
      details={<SpaceTimeDiagram />}
    >
      <LastElection />
      <Picture
        name="leaders"
        title={state ? describeLeadership(state) : 'Leader history'}
        sentence={rejoin && `After the restart, ${rejoin}.`}
        button={
          state && (
            <div class="buttons">
              {!store.hello.value?.hasFixedLeader && <AlgorithmChoice part="election" />}
              <RestartButton state={state} />
              {!isWatching && <PartitionButton>Partition</PartitionButton>}
              <KillLeaderButton leader={state.leader} />
            </div>
          )
        }
      >
        <BarTimeline kinds={['leads']} exclusive="leads" />
      </Picture>
      {state && <Counts state={state} />}
    </PartView>
  );
}

function describeLeadership(state: StateView): string {
  const leaders = leadersOf(state);
  return `${describeLeaders(leaders)}${leaders.length === 1 ? ` (term ${formatTermNumber(state.term)})` : ''}`;
}

/** The textbook's formula is the upper limit. The lower limit matters only if the count is below it. */
function formatExpected(limits: LimitsView, delivered: number): string {
  const { least, most } = limits;
  return most !== null && least < most && delivered >= least ? `at most ${formatCount(most)}` : formatLimits(limits);
}

/** The last election's messages, beside the formula's. */
function Counts({ state }: { readonly state: StateView }) {
  const atUs = useCoarseInstant();
  const { last, next } = state.elections;
  // The totals arrive only once a second, so the diagram can show a newer election.
  if (last === null || next !== null || (store.journal.lastAt('election', atUs)?.fromUs ?? 0) > last.beganUs)
    return (
      <Picture name="counts" title="No message counts yet" sentence="Messages are counted when an election ends." />
    );
  const { cause, isViolated } = last.verdict;
  const hasTheory = last.algorithm !== 'program' && !(isViolated && cause);
  const starters = last.initiators.length > 4 ? `${last.initiators.length} nodes` : formatAll(last.initiators);
  const sentence =
    isViolated && cause
      ? `The textbook’s count does not apply because ${cause.description}.`
      : `Started by ${starters}.`;
  const delivered = `${formatCount(last.delivered)} ${last.delivered === 1 ? 'message' : 'messages'} delivered`;
  return (
    <Picture
      name="counts"
      title={hasTheory ? `${delivered} (${formatExpected(last.expected, last.delivered)} expected)` : delivered}
      sentence={sentence}
    >
      <div class="drawing">
        <table>
          <TableHead columns={['message', 'sent', 'delivered', ...(hasTheory ? ['formula'] : [])]} />
          <tbody>
            {Object.entries(last.messages).map(([kind, counts]) => (
              <tr key={kind}>
                <th scope="row">{messageNameOf(kind)}</th>
                <td>{formatCount(counts.attempted)}</td>
                <td>{formatCount(counts.delivered)}</td>
                {hasTheory && <td>{formatExpected(counts.expected.delivered, counts.delivered)}</td>}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      {last.late > 0 && (
        <p class="key">Not counted: {pluralise(last.late, 'late message')} from an earlier election.</p>
      )}
    </Picture>
  );
}
