/** The lock: who waits for whom, in which order they are let in, how long they were inside, and what the ledger made of it. */

import { tokenWay } from '../../analysis/token-path.ts';
import { waitingOf } from '../../analysis/waits.ts';
import { east, everybody, nameOf, store } from '../../state/model.ts';
import { span, timeOfDay } from '../../text/format.ts';
import { runsOn } from '../../topology/structure.ts';
import { MutexPanel } from '../panels/mutex-panel.tsx';
import { Waits } from '../panels/waits.tsx';
import { Ribbons } from '../widgets/ribbons.tsx';

const passed = 12;
const lookBackUs = 60_000_000;

export const Lock = () => (
  <div class="two-columns">
    <section class="panel wide" aria-labelledby="sections-title">
      <div class="panel-head">
        <h2 id="sections-title">
          Critical sections <span class="soft">in the last minute; pale while waiting, red where two were inside at once</span>
        </h2>
      </div>
      <Ribbons label="Critical sections of the last minute" kinds={['wanted', 'held', 'lapsed']} exclusive="held" />
    </section>
    <div class="column">
      <MutexPanel />
      <Passed />
      <Quorums />
    </div>
    <div class="column">
      <Waits />
      <Queue />
    </div>
  </div>
);

/** Each member that waits, the longest first. */
function Queue() {
  const atUs = store.shownUs();
  const waiting = waitingOf(store.shown.value?.nodes ?? [])
    .map(({ id, name }) => ({ name, sinceUs: store.lanes.at(id, 'wanted', atUs)?.fromUs ?? atUs }))
    .sort((a, b) => a.sinceUs - b.sinceUs);
  return (
    <section class="panel" aria-labelledby="queue-title">
      <div class="panel-head">
        <h2 id="queue-title">
          Waiting <span class="soft">the longest first</span>
        </h2>
      </div>
      <ol class="moments">
        {waiting.map(({ name, sinceUs }) => (
          <li key={name}>
            <span class="text">{name}</span>
            <span class="soft">{span(atUs - sinceUs)}</span>
          </li>
        ))}
        {waiting.length === 0 && <li class="soft">Nobody waits at this instant.</li>}
      </ol>
    </section>
  );
}

/** The way of the lock from one holder to the next, with the fencing token that each had. */
function Passed() {
  store.shown.value;
  const atUs = store.shownUs();
  const wallUs = store.hello.value?.wallUs ?? 0;
  const holders = everybody.value
    .flatMap(({ id }) => store.lanes.between(id, 'held', atUs - lookBackUs, atUs))
    .sort((a, b) => b.fromUs - a.fromUs)
    .slice(0, passed);
  return (
    <section class="panel" aria-labelledby="passed-title">
      <div class="panel-head">
        <h2 id="passed-title">
          From hand to hand <span class="soft">the newest first, with fencing tokens</span>
        </h2>
      </div>
      <ol class="passed">
        {holders.map(({ node, fromUs, label }) => (
          <li
            key={`${node} ${fromUs}`}
            class={`hue-${everybody.value.find(({ id }) => id === node)?.hue ?? 0}`}
            title={timeOfDay(wallUs + fromUs, east())}
          >
            {nameOf(node)} <span class="soft">{label}</span>
          </li>
        ))}
        {holders.length === 0 && <li class="soft">Nobody was inside yet.</li>}
      </ol>
      <Token atUs={atUs} />
    </section>
  );
}

/** Where a token lets in, it may pass by others on its way. */
function Token({ atUs }: { readonly atUs: number }) {
  const way = tokenWay(store.messages, atUs);
  return way.length === 0 ? null : (
    <p class="soft">
      The token itself: <strong>{way.map(nameOf).join(' → ')}</strong>
    </p>
  );
}

/** Whom each member asks, where Maekawa's lock runs. */
function Quorums() {
  const { quorums = {} } = store.hello.value?.structure ?? {};
  if (!runsOn('quorums', store.shown.value)) return null;
  return (
    <section class="panel" aria-labelledby="quorums-title">
      <div class="panel-head">
        <h2 id="quorums-title">
          Quorums <span class="soft">any two have a member in common, who lets one in at a time</span>
        </h2>
      </div>
      <ul class="quorums">
        {Object.entries(quorums).map(([member, asked]) => (
          <li key={member}>
            <button
              type="button"
              aria-pressed={store.selected.value === nameOf(Number(member))}
              onClick={() => (store.chosen.value = nameOf(Number(member)))}
            >
              {nameOf(Number(member))}
            </button>{' '}
            asks {asked.map(nameOf).join(', ')}
          </li>
        ))}
      </ul>
    </section>
  );
}
