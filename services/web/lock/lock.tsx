/** The Lock view: the lock's messages, each member's state, the wait-for graph, and the order of critical sections. */

import type { StateView } from '../../console/protocol/live-frames.ts';
import { tokenPathOf } from '../analysis/token-path.ts';
import { withLockStateAt } from '../analysis/waits.ts';
import { EventLog } from '../components/panels/event-log.tsx';
import { MessageCounts } from '../components/panels/message-counts.tsx';
import { MutexPanel } from '../components/panels/mutex-panel.tsx';
import { SpaceTimeDiagram } from '../components/panels/space-time-diagram.tsx';
import { WaitForGraph } from '../components/panels/wait-for-graph.tsx';
import { BarTimeline } from '../components/widgets/bar-timeline.tsx';
import { Term } from '../components/widgets/term.tsx';
import { allNodes, nameOf, store, utcOffsetMinutes } from '../state/model.ts';
import { useInstant } from '../state/use-playhead.ts';
import { formatTimeOfDay } from '../text/format.ts';
import { usesTopology } from '../topology/structure.ts';

/**
 * The measured and the predicted cost of an entry, from the `mutex.counts` verdict. `undefined` before the first entry.
 */
function describeLockCost({ verdicts }: Pick<StateView, 'verdicts'>): string | undefined {
  const verdict = verdicts.find(({ rule }) => rule === 'mutex.counts');
  // The part after a semicolon counts the entries that were not checked. The Verdicts view shows it.
  return verdict && `${verdict.finding.replace(/;.*/, '')}.`;
}

const maxHolders = 12;
const lookBackUs = 60_000_000;

export function Lock() {
  const state = store.shown.value;
  const atUs = useInstant();
  const members = (state?.nodes ?? [])
    .filter(({ role }) => role === 'member')
    .map((node) => withLockStateAt(node, store.lanes, atUs));
  return (
    <>
      <div class="first-screen">
        <SpaceTimeDiagram />
        <MutexPanel members={members} atUs={atUs} />
        <WaitForGraph nodes={members} atUs={atUs} />
        <MessageCounts families={['lock', 'ledger']}>
          <p class="sum">{state && describeLockCost(state)}</p>
        </MessageCounts>
      </div>
      <div class="two-columns">
        <BarTimeline
          title="Critical sections"
          note="pale while a node wants the lock, red for a violation"
          kinds={['wanted', 'held', 'lapsed']}
          exclusive="held"
        />
        <EventLog part="lock" />
        <RecentHolders atUs={atUs} />
        <Quorums />
      </div>
    </>
  );
}

/** Lists the recent lock holders with their fencing tokens. */
function RecentHolders({ atUs }: { readonly atUs: number }) {
  const wallUs = store.hello.value?.wallUs ?? 0;
  const holders = allNodes.value
    .flatMap(({ id }) => store.lanes.between(id, 'held', atUs - lookBackUs, atUs))
    .sort((a, b) => b.fromUs - a.fromUs)
    .slice(0, maxHolders);
  return (
    <section class="panel" aria-labelledby="passed-title">
      <div class="panel-head">
        <h2 id="passed-title">
          Lock holders{' '}
          <span class="soft">
            newest first, with <Term name="fencing token">fencing tokens</Term>
          </span>
        </h2>
      </div>
      <ol class="passed">
        {holders.map(({ node, fromUs, label }) => (
          <li
            key={`${node} ${fromUs}`}
            class={`hue-${allNodes.value.find(({ id }) => id === node)?.hue ?? 0}`}
            title={formatTimeOfDay(wallUs + fromUs, utcOffsetMinutes())}
          >
            {nameOf(node)} <span class="soft">{label}</span>
          </li>
        ))}
        {holders.length === 0 && <li class="soft">No node has held the lock yet.</li>}
      </ol>
      <TokenPath atUs={atUs} />
    </section>
  );
}

/** The path of the token in a token-based algorithm. The token may pass through nodes that do not enter. */
function TokenPath({ atUs }: { readonly atUs: number }) {
  const path = tokenPathOf(store.messages, atUs);
  return path.length === 0 ? null : (
    <p class="soft">
      Path of the <Term name="token" />: <strong>{path.map(nameOf).join(' → ')}</strong>
    </p>
  );
}

/** Lists each member's quorum, if Maekawa's algorithm is running. */
function Quorums() {
  const { quorums = {} } = store.hello.value?.structure ?? {};
  if (!usesTopology('quorums', store.shown.value)) return null;
  return (
    <section class="panel" aria-labelledby="quorums-title">
      <div class="panel-head">
        <h2 id="quorums-title">
          <Term name="quorum">Quorums</Term>{' '}
          <span class="soft">any two share a member, which grants one request at a time</span>
        </h2>
      </div>
      <ul class="quorums">
        {Object.entries(quorums).map(([member, quorum]) => (
          <li key={member}>
            <button
              type="button"
              aria-pressed={store.selected.value === nameOf(Number(member))}
              onClick={() => (store.chosen.value = nameOf(Number(member)))}
            >
              {nameOf(Number(member))}
            </button>{' '}
            asks {quorum.map(nameOf).join(', ')}
          </li>
        ))}
      </ul>
    </section>
  );
}
