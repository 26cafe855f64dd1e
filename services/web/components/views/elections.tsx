/** The Elections view: the leaders over time, the last ten elections, and the messages of the last election compared with theory. */
import { parseProgramName } from '../../../../shared/model/message-names.ts';
import { replaySlowly } from '../../input/actions.ts';
import { nameOf, store, utcOffsetMinutes } from '../../state/model.ts';
import { useInstant } from '../../state/use-playhead.ts';
import { electCommandFor } from '../../text/commands.ts';
import { formatCount, formatTermNumber, formatTimeOfDay, formatTimeSpan } from '../../text/format.ts';
import { DiagramPanel } from '../panels/diagram-panel.tsx';
import { BarTimeline } from '../widgets/bar-timeline.tsx';
import { Term } from '../widgets/term.tsx';
import { Messages } from './messages.tsx';

const maxElections = 10;

function howToElect(): string {
  const command = electCommandFor(store.hello.value);
  return command === undefined ? 'Kill the leader to start one.' : `Kill the leader, or start an election: ${command}.`;
}

export function Elections() {
  return (
    <div class="two-columns">
      <section class="panel wide" aria-labelledby="led-title">
        <div class="panel-head">
          <h2 id="led-title">
            Leaders <span class="soft">in the last minute; red if two nodes led at once</span>
          </h2>
        </div>
        <BarTimeline label="Leaders in the last minute" kinds={['leads', 'election']} exclusive="leads" />
      </section>
      <div class="column">
        <RecentElections />
        <MessagesBySender />
      </div>
      <Messages />
      <DiagramPanel />
    </div>
  );
}

/** Lists the last elections. Each event in which a node becomes leader counts as one finished election. */
function RecentElections() {
  const last = store.shown.value?.elections.last ?? null;
  const atUs = useInstant();
  const wallUs = store.hello.value?.wallUs ?? 0;
  const wins = store.events.between(0, atUs).filter(({ kind, leader, node }) => kind === 'election.elected' && leader === node);
  return (
    <section class="panel" aria-labelledby="held-title">
      <div class="panel-head">
        <h2 id="held-title">Recent elections</h2>
      </div>
      <ul class="moments">
        {wins
          .slice(-maxElections)
          .reverse()
          .map((event) => (
            <li key={event.seq}>
              <time>{formatTimeOfDay(wallUs + event.trueUs, utcOffsetMinutes())}</time>
              <span class="text">
                {nameOf(event.node)} won, <Term name="term" /> {(event.term as { readonly number: number }).number}
              </span>
              <button type="button" onClick={() => replaySlowly(event.trueUs)} aria-label={`Replay slowly: ${nameOf(event.node)} won`}>
                Replay
              </button>
            </li>
          ))}
        {wins.length === 0 && last !== null && (
          <li>
            <time>{formatTimeOfDay(wallUs + last.beganUs, utcOffsetMinutes())}</time>
            <span class="text">
              {last.leader ?? 'no node'} won, term {formatTermNumber(last.term)} <span class="soft">too old to replay</span>
            </span>
          </li>
        )}
        {wins.length === 0 && last === null && <li class="soft">None yet. {howToElect()}</li>}
      </ul>
    </section>
  );
}

/** A table of the last election's retained messages, by sender and kind. */
function MessagesBySender() {
  const state = store.shown.value;
  const last = state?.elections.last ?? null;
  if (state === undefined || last === null) return null;
  const kinds = Object.keys(last.messages);
  const sent = store.messages
    .between(last.beganUs, last.beganUs + last.durationUs)
    .filter(({ kind, sentUs }) => sentUs >= last.beganUs && kinds.includes(kind));
  const members = state.nodes.filter(({ role }) => role === 'member');
  const roleOf = (name: string): string =>
    last.crashed.includes(name)
      ? 'down'
      : last.initiators.includes(name)
        ? 'initiator'
        : sent.some(({ from }) => nameOf(from) === name)
          ? 'participant'
          : 'sent nothing';
  if (sent.length === 0) return null;
  return (
    <section class="panel" aria-labelledby="said-title">
      <div class="panel-head">
        <h2 id="said-title">
          Messages sent in the last election <span class="soft">duration {formatTimeSpan(last.durationUs)}</span>
        </h2>
      </div>
      <table>
        <thead>
          <tr>
            <th scope="col">member</th>
            <th scope="col">role</th>
            {kinds.map((kind) => (
              <th key={kind} scope="col">
                {parseProgramName(kind)?.type ?? kind.split('.')[1]}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {members.map(({ id, name }) => (
            <tr key={name}>
              <th scope="row">{name}</th>
              <td>{roleOf(name)}</td>
              {kinds.map((kind) => (
                <td key={kind}>{formatCount(sent.filter((message) => message.from === id && message.kind === kind).length)}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
