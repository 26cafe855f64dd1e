/** The selected node, in numbers: its clock, whom it follows, and where it stands with the critical section. */
import type { NodeView } from '../../../console/protocol/live-frames.ts';
import { clocks, nameOf, store } from '../../state/model.ts';
import { sectionsAt, usePlayhead } from '../../state/use-playhead.ts';
import { count, term } from '../../text/format.ts';
import { quorumOf } from '../../topology/structure.ts';
import { ClockFacts, Fact } from '../widgets/clock-facts.tsx';
import { Deeds } from './deeds.tsx';

export function Inspector() {
  const selected = store.selected.value;
  const view = store.shown.value?.nodes.find(({ name }) => name === selected);
  const hue = clocks.value.find(({ name }) => name === selected)?.hue ?? 7;
  return (
    <section class={`panel inspector hue-${hue}`} aria-labelledby="inspector-title">
      <div class="panel-head">
        <h2 id="inspector-title">
          <span class="dot" aria-hidden="true" />
          {selected ?? 'No node'} <span class="soft">{view?.up === false ? 'down' : (view?.clock.status ?? '')}</span>
        </h2>
      </div>
      <ClockFacts view={view}>{view?.up && <RoleFacts view={view} />}</ClockFacts>
      <Deeds />
    </section>
  );
}

function RoleFacts({ view: { id, leader, term: led, mutex } }: { readonly view: NodeView }) {
  const state = store.shown.value;
  const quorum = state === undefined ? [] : quorumOf(state, store.hello.value, id);
  return (
    <>
      <Fact term="follows" explained="Whom this node takes for the leader.">
        {leader ?? 'nobody'}
      </Fact>
      <Fact term="term" explained="The number of that leadership.">
        {term(led)}
      </Fact>
      {mutex !== null && (
        <>
          <Fact term="lock" explained="Where this node stands with the critical section.">
            <Section id={id} />
          </Fact>
          <Fact term="waits for" explained="Without whose word it cannot enter.">
            {mutex.waitingFor.join(', ') || '–'}
          </Fact>
          {quorum.length > 0 && (
            <Fact term="asks" explained="Its quorum: whose word it needs to enter." wide>
              {quorum.map(nameOf).join(', ')}
            </Fact>
          )}
          <Fact term="entries" explained="How often it was inside.">
            {count(mutex.entries)}
          </Fact>
        </>
      )}
    </>
  );
}

/** From the same bars as the stage, so that the two never show different nodes inside. */
function Section({ id }: { readonly id: number }) {
  const wordsAt = (atUs: number): string => {
    const held = store.lanes.at(id, 'held', atUs);
    if (held !== undefined) return held.label === '' ? 'inside' : `inside, ${held.label}`;
    return store.lanes.at(id, 'wanted', atUs) === undefined ? 'outside' : 'wants to enter';
  };
  return <>{usePlayhead((atUs) => wordsAt(sectionsAt(atUs)), [id])}</>;
}
