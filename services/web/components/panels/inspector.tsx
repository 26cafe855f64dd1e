/** The details of the selected node: its clock, its leader and its lock state. */
import type { NodeView } from '../../../console/protocol/live-frames.ts';
import { explainErrorAndBound } from '../../analysis/error-and-bound.ts';
import { showsClocks } from '../../state/display.ts';
import { clocks, nameOf, store } from '../../state/model.ts';
import { sectionsAt, usePlayhead } from '../../state/use-playhead.ts';
import { formatCount, formatTermNumber } from '../../text/format.ts';
import { definitions } from '../../text/terms.ts';
import { quorumOf } from '../../topology/structure.ts';
import { ClockFacts, Fact } from '../widgets/clock-facts.tsx';
import { NodeId } from '../widgets/node-id.tsx';
import { RecentEvents } from './recent-events.tsx';

export function Inspector() {
  const selected = store.selected.value;
  const view = store.shown.value?.nodes.find(({ name }) => name === selected);
  const hue = clocks.value.find(({ name }) => name === selected)?.hue ?? 7;
  const hasClock = showsClocks.value && view?.role !== 'ledger';
  const note = view?.role === 'ledger' ? definitions.ledger : hasClock ? explainErrorAndBound(view) : undefined;
  return (
    <section class={`panel inspector hue-${hue}`} aria-labelledby="inspector-title">
      <div class="panel-head">
        <h2 id="inspector-title">
          {view?.role === 'member' ? <NodeId id={view.id} /> : <span class="dot" aria-hidden="true" />} {selected ?? 'No node'}{' '}
          <span class="soft">{view?.up === false ? 'down' : hasClock && view?.clock.status}</span>
        </h2>
      </div>
      {hasClock && (
        <dl>
          <ClockFacts view={view} />
        </dl>
      )}
      {note !== undefined && <p class="note">{note}</p>}
      {view?.up && view.role !== 'ledger' && (
        <dl>
          <RoleFacts view={view} />
        </dl>
      )}
      <RecentEvents />
    </section>
  );
}

function RoleFacts({ view: { id, leader, term: leaderTerm, mutex } }: { readonly view: NodeView }) {
  const state = store.shown.value;
  const quorum = state === undefined ? [] : quorumOf(state, store.hello.value, id);
  return (
    <>
      <Fact term="leader" tooltip="The leader, according to this node.">
        {leader ?? 'none'}
      </Fact>
      <Fact term="term" tooltip={definitions.term}>
        {formatTermNumber(leaderTerm)}
      </Fact>
      {mutex !== null && (
        <>
          <Fact
            term="lock"
            tooltip={`Whether this node is inside the critical section. A number is its fencing token. ${definitions['fencing token']}`}
          >
            <LockState id={id} />
          </Fact>
          <Fact term="waits for" tooltip="The nodes whose permission this node still needs.">
            {mutex.waitingFor.join(', ') || '–'}
          </Fact>
          {quorum.length > 0 && (
            <Fact term="quorum" tooltip={definitions.quorum} wide>
              {quorum.map(nameOf).join(', ')}
            </Fact>
          )}
          <Fact term="entries" tooltip="How many times this node entered the critical section.">
            {formatCount(mutex.entries)}
          </Fact>
        </>
      )}
    </>
  );
}

/** Reads the lock state from `store.lanes`, as the picture of the nodes does, so that the two always agree on which node holds the lock. */
function LockState({ id }: { readonly id: number }) {
  const labelAt = (atUs: number): string => {
    const held = store.lanes.at(id, 'held', atUs);
    if (held !== undefined) return held.label === '' ? 'inside' : `inside, ${held.label}`;
    return store.lanes.at(id, 'wanted', atUs) === undefined ? 'outside' : 'wants to enter';
  };
  return <>{usePlayhead((atUs) => labelAt(sectionsAt(atUs)), [id])}</>;
}
