/** Who led when, what the last election cost beside the closed forms, who said what in it, and the last ten, to be seen again. */
import { useEffect } from 'preact/hooks';
import { replay } from '../../input/actions.ts';
import { east, nameOf, store } from '../../state/model.ts';
import { useInstant } from '../../state/use-playhead.ts';
import { count, span, term, timeOfDay } from '../../text/format.ts';
import { Ribbons } from '../widgets/ribbons.tsx';
import { Messages } from './messages.tsx';

const shown = 10;

export function Elections() {
  useEffect(() => {
    store.wantsMessages.value = true;
  }, []);
  return (
    <div class="two-columns">
      <section class="panel wide" aria-labelledby="led-title">
        <div class="panel-head">
          <h2 id="led-title">
            Who led <span class="soft">in the last minute; elections in amber, two at once in red</span>
          </h2>
        </div>
        <Ribbons label="Who led in the last minute" kinds={['leads', 'election']} exclusive="leads" />
      </section>
      <div class="column">
        <Held />
        <Said />
      </div>
      <Messages />
    </div>
  );
}

/** Each win is one election that is over. */
function Held() {
  const last = store.shown.value?.elections.last ?? null;
  const atUs = useInstant();
  const wallUs = store.hello.value?.wallUs ?? 0;
  const won = store.events.between(0, atUs).filter(({ kind, leader, node }) => kind === 'election.elected' && leader === node);
  return (
    <section class="panel" aria-labelledby="held-title">
      <div class="panel-head">
        <h2 id="held-title">The last elections</h2>
      </div>
      <ul class="moments">
        {won
          .slice(-shown)
          .reverse()
          .map((event) => (
            <li key={event.seq}>
              <time>{timeOfDay(wallUs + event.trueUs, east())}</time>
              <span class="text">
                {nameOf(event.node)} won, term {(event.term as { readonly number: number }).number}
              </span>
              <button type="button" onClick={() => replay(event.trueUs)} aria-label={`slow: ${nameOf(event.node)} won`}>
                slow
              </button>
            </li>
          ))}
        {won.length === 0 && last !== null && (
          <li>
            <time>{timeOfDay(wallUs + last.beganUs, east())}</time>
            <span class="text">
              {last.leader ?? 'nobody'} won, term {term(last.term)} <span class="soft">too long ago to be seen again</span>
            </span>
          </li>
        )}
        {won.length === 0 && last === null && <li class="soft">None yet. Kill the leader, or have a node call one: npx lockstep elect.</li>}
      </ul>
    </section>
  );
}

/** Sender by kind, of the messages of the last election that are still kept. */
function Said() {
  const state = store.shown.value;
  const last = state?.elections.last ?? null;
  if (state === undefined || last === null) return null;
  const kinds = Object.keys(last.messages);
  const said = store.messages
    .between(last.beganUs, last.beganUs + last.durationUs)
    .filter(({ kind, sentUs }) => sentUs >= last.beganUs && kinds.includes(kind));
  const members = state.nodes.filter(({ role }) => role === 'member');
  const part = (name: string): string =>
    last.crashed.includes(name)
      ? 'silent: down'
      : last.initiators.includes(name)
        ? 'called'
        : said.some(({ from }) => nameOf(from) === name)
          ? 'took part'
          : 'listened';
  if (said.length === 0) return null;
  return (
    <section class="panel" aria-labelledby="said-title">
      <div class="panel-head">
        <h2 id="said-title">
          Who said what in the last election <span class="soft">which took {span(last.durationUs)}</span>
        </h2>
      </div>
      <table>
        <thead>
          <tr>
            <th scope="col">member</th>
            <th scope="col">part</th>
            {kinds.map((kind) => (
              <th key={kind} scope="col">
                {kind.split('.')[1]}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {members.map(({ id, name }) => (
            <tr key={name}>
              <th scope="row">{name}</th>
              <td>{part(name)}</td>
              {kinds.map((kind) => (
                <td key={kind}>{count(said.filter((message) => message.from === id && message.kind === kind).length)}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
