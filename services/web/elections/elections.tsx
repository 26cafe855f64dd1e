/**
 * The Elections view: the last election step by step, its messages compared with theory, the last ten elections, and
 * the leaders over time.
 */
import type { ElectionView } from '../../console/protocol/live-frames.ts';
import { EventLog } from '../components/panels/event-log.tsx';
import { type Column, MessageCounts } from '../components/panels/message-counts.tsx';
import { SpaceTimeDiagram } from '../components/panels/space-time-diagram.tsx';
import { BarTimeline } from '../components/widgets/bar-timeline.tsx';
import { NodeId } from '../components/widgets/node-id.tsx';
import { Term } from '../components/widgets/term.tsx';
import { verdictStyles } from '../components/widgets/verdict-styles.ts';
import { replaySlowly } from '../input/actions.ts';
import { LastElection } from '../overview/last-election.tsx';
import { allNodes, nameOf, store, utcOffsetMinutes } from '../state/model.ts';
import { isSimulated } from '../state/simulated.ts';
import { useInstant } from '../state/use-playhead.ts';
import { withMessageNames } from '../text/algorithms.ts';
import { electCommandFor, inLockstepFolder } from '../text/commands.ts';
import { formatCount, formatLimits, formatTermNumber, formatTimeOfDay } from '../text/format.ts';

const maxElections = 10;

function howToElect(): string {
  const command = isSimulated ? undefined : electCommandFor(store.hello.value);
  return command === undefined
    ? 'Kill the leader to start one.'
    : `Kill the leader, or type “${command}” ${inLockstepFolder}.`;
}

export const Elections = () => (
  <>
    <div class="first-screen">
      <LastElection />
      <ElectionMessages />
      <RecentElections />
    </div>
    <SpaceTimeDiagram />
    <div class="two-columns">
      <BarTimeline
        title="Leaders"
        note="red if two nodes led at once"
        kinds={['leads', 'election']}
        exclusive="leads"
      />
      <EventLog part="election" />
    </div>
  </>
);

/** Lists the last elections. Each event in which a node becomes leader counts as one finished election. */
function RecentElections() {
  const last = store.shown.value?.elections.last ?? null;
  const atUs = useInstant();
  const wallUs = store.hello.value?.wallUs ?? 0;
  const wins = store.events
    .between(0, atUs)
    .filter(({ kind, leader, node }) => kind === 'election.elected' && leader === node);
  return (
    <section class="panel" aria-labelledby="held-title">
      <div class="panel-head">
        <h2 id="held-title">Recent elections</h2>
      </div>
      <ul class="moments scroll">
        {wins
          .slice(-maxElections)
          .reverse()
          .map((event) => (
            <li key={event.seq}>
              <time>{formatTimeOfDay(wallUs + event.trueUs, utcOffsetMinutes())}</time>
              <span class="text">
                {nameOf(event.node)} won, <Term name="term" /> {(event.term as { readonly number: number }).number}
              </span>
              <button
                type="button"
                onClick={() => replaySlowly(event.trueUs)}
                aria-label={`Replay slowly: ${nameOf(event.node)} won`}
              >
                Replay
              </button>
            </li>
          ))}
        {wins.length === 0 && last !== null && (
          <li>
            <time>{formatTimeOfDay(wallUs + last.beganUs, utcOffsetMinutes())}</time>
            <span class="text">
              {last.leader ?? 'no node'} won, term {formatTermNumber(last.term)}{' '}
              <span class="soft">too old to replay</span>
            </span>
          </li>
        )}
        {wins.length === 0 && last === null && <li class="soft">None yet. {howToElect()}</li>}
      </ul>
    </section>
  );
}

/** The last election's messages: as delivered, as theory predicts, and by sender. */
function ElectionMessages() {
  const last = store.shown.value?.elections.last ?? null;
  if (last === null) return <MessageCounts families={['election']} />;
  const hasTheory = last.algorithm !== 'program';
  const sent = store.messages
    .between(last.beganUs, last.beganUs + last.durationUs)
    .filter(({ sentUs }) => sentUs >= last.beganUs);
  const column = (
    group: string,
    heading: Column['heading'],
    cellOf: (counts: ElectionView['messages'][string], kind: string) => string,
  ): Column => ({
    group,
    heading,
    cellOf: (kind) => (last.messages[kind] === undefined ? '' : cellOf(last.messages[kind], kind)),
  });
  // The messages of an old election are no longer retained, so their senders are unknown.
  const senders = sent.length === 0 ? [] : allNodes.value.filter(({ role }) => role === 'member');
  const columns = [
    column('last election', 'delivered', ({ delivered }) => formatCount(delivered)),
    column('last election', 'theory', ({ expected }) => (hasTheory ? formatLimits(expected.delivered) : '')),
    ...senders.map(({ id, name, hue }) =>
      column(
        'sent in it by',
        <span class={`hue-${hue}`} title={name}>
          <NodeId id={id} />
        </span>,
        (_, kind) => formatCount(sent.filter((message) => message.from === id && message.kind === kind).length),
      ),
    ),
  ];
  const attempted = Object.values(last.messages).reduce((sum, counts) => sum + counts.attempted, 0);
  // The verdict's finding is the total, which the summary already has.
  const reason = last.verdict.detail.slice(last.verdict.finding.length + 2);
  return (
    <MessageCounts families={['election']} columns={columns}>
      <p class="sum">
        Last election: started by {last.initiators.join(', ')}; {last.leader ?? 'no node'} won term{' '}
        {formatTermNumber(last.term)}.{' '}
        <strong>
          {formatCount(last.delivered)} of {formatCount(attempted)} messages delivered
          {hasTheory && `, in theory ${formatLimits(last.expected)}: ${verdictStyles[last.verdict.verdict].text}`}
        </strong>{' '}
        {last.verdict.verdict !== 'holds' && <span class="soft">{withMessageNames(reason)}</span>}
      </p>
    </MessageCounts>
  );
}
