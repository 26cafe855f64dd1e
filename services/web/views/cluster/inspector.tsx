/** The details of the selected node: its clock, its leader and its lock state. */
import type { ComponentChildren } from 'preact';
import { formatCount } from '../../../../shared/core/text/plural.ts';
import type { NodeView } from '../../../../shared/monitor/frames/live-frames.ts';
import {
  formatEstimate,
  formatPpm,
  formatSigned,
  formatTermNumber,
  formatTrueOffset,
} from '../../../../shared/monitor/sentences/format.ts';
import { quorumOf } from '../../components/network-graph/structure.ts';
import { RecentEvents } from '../../components/panels/recent-events.tsx';
import { NodeId } from '../../components/widgets/node-id.tsx';
import { TooltipText } from '../../components/widgets/term.tsx';
import { showsClocks } from '../../data/state/display.ts';
import { clocks, nameOf, store } from '../../data/state/model.ts';
import { sectionsAt, usePlayhead } from '../../data/state/use-playhead.ts';
import { clockStateOf, stateWords } from '../../text/states.ts';
import { definitions } from '../../text/terms.ts';

export function Inspector() {
  const selected = store.selected.value;
  const view = store.shown.value?.nodes.find(({ name }) => name === selected);
  const hue = clocks.value.find(({ name }) => name === selected)?.hue ?? 0;
  const hasClock = showsClocks.value && view?.role !== 'ledger';
  return (
    <section class={`panel inspector hue-${hue}`} aria-labelledby="inspector-title" tabIndex={0}>
      <div class="panel-head">
        <h2 id="inspector-title">
          {view?.role === 'member' ? <NodeId id={view.id} /> : <span class="dot" aria-hidden="true" />}{' '}
          {selected ?? 'No node'}{' '}
          <span class="soft">
            {view !== undefined && (hasClock || !view.up) && stateWords[clockStateOf(view, store.shown.value)]}
          </span>
        </h2>
      </div>
      {view?.role === 'ledger' && <p class="note">{definitions.ledger}</p>}
      {view?.up && view.role !== 'ledger' && (
        <dl>
          {hasClock && <ClockFacts clock={view.clock} />}
          <RoleFacts view={view} />
        </dl>
      )}
      <RecentEvents />
    </section>
  );
}

interface FactProps {
  readonly term: string;
  readonly tooltip: string;
  /** Whether the value needs a whole row. */
  readonly wide?: boolean;
  readonly children: ComponentChildren;
}

const Fact = ({ term, tooltip, wide, children }: FactProps) => (
  <div class={wide ? 'wide' : ''}>
    <dt>
      <TooltipText tooltip={tooltip}>{term}</TooltipText>
    </dt>
    <dd>{children}</dd>
  </div>
);

/** The bound limits the estimated offset, so it stands beside that number and above the true offset. */
const ClockFacts = ({ clock }: Pick<NodeView, 'clock'>) => (
  <>
    <Fact term="estimated offset ± bound" tooltip={`${definitions.offset} ${definitions['error bound']}`} wide>
      {formatEstimate(clock)}
    </Fact>
    <Fact term="true offset from the leader" tooltip={definitions['true offset']} wide>
      {formatTrueOffset(clock)}
    </Fact>
    <Fact term="error against true time" tooltip={definitions.error} wide>
      {formatSigned(clock.errorUs)}
    </Fact>
    <Fact term="drift" tooltip={definitions.drift} wide>
      {formatPpm(clock.driftPpm)}
    </Fact>
  </>
);

function RoleFacts({ view: { id, leader, term: leaderTerm, mutex } }: { readonly view: NodeView }) {
  const quorum = quorumOf(store.shown.value, store.hello.value, id);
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
          <Fact term="lock" tooltip={`Whether this node wants or holds the lock. ${definitions['fencing token']}`} wide>
            <LockState id={id} />
          </Fact>
          <Fact term="waits for" tooltip="The nodes from which this node awaits a message of the lock.">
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

/**
 * Reads the lock state from `store.lanes`, as the picture of the nodes does, so that the two always agree on which node
 * holds the lock.
 */
function LockState({ id }: { readonly id: number }) {
  const labelAt = (atUs: number): string => {
    const held = store.lanes.at(id, 'held', atUs);
    if (held !== undefined) return held.label === '' ? stateWords.held : `${stateWords.held}, token ${held.label}`;
    return store.lanes.at(id, 'wanted', atUs) === undefined ? stateWords.idle : stateWords.wanted;
  };
  return <>{usePlayhead((atUs) => labelAt(sectionsAt(atUs)), [id])}</>;
}
