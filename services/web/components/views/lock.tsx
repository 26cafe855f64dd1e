/** The Lock view: the wait-for graph, the order and duration of critical sections, and the state of the ledger. */

import { tokenPathOf } from '../../analysis/token-path.ts';
import { waitingNodes } from '../../analysis/waits.ts';
import { allNodes, nameOf, store, utcOffsetMinutes } from '../../state/model.ts';
import { formatTimeOfDay, formatTimeSpan } from '../../text/format.ts';
import { usesTopology } from '../../topology/structure.ts';
import { DiagramPanel } from '../panels/diagram-panel.tsx';
import { MutexPanel } from '../panels/mutex-panel.tsx';
import { WaitForGraph } from '../panels/wait-for-graph.tsx';
import { BarTimeline } from '../widgets/bar-timeline.tsx';
import { Term } from '../widgets/term.tsx';

const maxHolders = 12;
/** Must match `.queue` in services/web/styles/views.css. */
const queueColumns = 3;
const lookBackUs = 60_000_000;

export const Lock = () => (
  <div class="two-columns">
    <section class="panel wide" aria-labelledby="sections-title">
      <div class="panel-head">
        <h2 id="sections-title">
          <Term name="critical section">Critical sections</Term>{' '}
          <span class="soft">in the last minute; pale while waiting, red if two nodes held the lock at once</span>
        </h2>
      </div>
      <BarTimeline label="Critical sections of the last minute" kinds={['wanted', 'held', 'lapsed']} exclusive="held" />
    </section>
    <div class="column">
      <MutexPanel />
      <RecentHolders />
      <Quorums />
    </div>
    <div class="column">
      <WaitForGraph />
      <Queue />
    </div>
    <DiagramPanel />
  </div>
);

/** Lists the waiting members, longest wait first. */
function Queue() {
  const atUs = store.shownUs();
  const members = store.hello.value?.cluster.filter(({ role }) => role === 'member') ?? [];
  const waiting = waitingNodes(store.shown.value?.nodes ?? [])
    .map(({ id, name }) => ({ name, sinceUs: store.lanes.at(id, 'wanted', atUs)?.fromUs ?? atUs }))
    .sort((a, b) => a.sinceUs - b.sinceUs);
  return (
    <section class="panel" aria-labelledby="queue-title">
      <div class="panel-head">
        <h2 id="queue-title">
          Waiting <span class="soft">longest wait first</span>
        </h2>
      </div>
      <ol class="moments queue" style={{ '--rows': Math.ceil(members.length / queueColumns) }}>
        {waiting.map(({ name, sinceUs }) => (
          <li key={name}>
            <span class="text">{name}</span>
            <span class="soft">{formatTimeSpan(atUs - sinceUs)}</span>
          </li>
        ))}
        {waiting.length === 0 && <li class="soft">No node is waiting.</li>}
      </ol>
    </section>
  );
}

/** Lists the recent lock holders with their fencing tokens. */
function RecentHolders() {
  store.shown.value;
  const atUs = store.shownUs();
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
          <Term name="quorum">Quorums</Term> <span class="soft">any two share a member, which grants one request at a time</span>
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
