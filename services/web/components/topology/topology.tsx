/**
 * The topology: the nodes, their links and the messages between them.
 *
 * Nodes are buttons, so that they can take the focus. Links are drawn below them. All layers, including the partition tool, take their positions from
 * services/web/topology/layout.ts.
 */
import { computed, useSignal } from '@preact/signals';
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import type { HelloFrame, NodeView, StateView } from '../../../console/protocol/live-frames.ts';
import { isLeading, type NodeActivity, shownActivityOf } from '../../analysis/activity.ts';
import { showsClocks } from '../../state/display.ts';
import { allNodes, store } from '../../state/model.ts';
import { sectionsAt, usePlayhead } from '../../state/use-playhead.ts';
import { isPaused } from '../../text/faults.ts';
import { definitions } from '../../text/terms.ts';
import { computeLayout, type Layout } from '../../topology/layout.ts';
import { ringsOf } from '../../topology/structure.ts';
import { PartitionTool } from '../operate/partition-tool.tsx';
import { ClockFace } from '../widgets/clock-face.tsx';
import { Crown, Padlock } from '../widgets/icons.tsx';
import { MessageFilter } from '../widgets/message-filter.tsx';
import { NodeId } from '../widgets/node-id.tsx';
import { tooltipProps } from '../widgets/tooltip.ts';
import { Links } from './links.tsx';
import { MessageLayer } from './message-layer.tsx';

/** Snapshots arrive several times a second, but the ring changes only with the algorithms. */
const ringKey = computed(() => ringsOf(store.shown.value, store.hello.value).join());

export function Topology() {
  const host = useRef<HTMLElement>(null);
  const size = useSignal({ width: 0, height: 0, text: 14 });
  const cluster = store.hello.value?.cluster ?? [];
  const { width, height, text } = size.value;
  const ring = ringKey.value;
  const layout = useMemo(
    () => computeLayout(cluster, width, height, text, ringsOf(store.shown.peek(), store.hello.peek())[0]),
    [cluster, width, height, text, ring],
  );

  useLayoutEffect(() => {
    store.wantsMessages.value = true;
    const { current } = host;
    if (current === null) return;
    const resizeObserver = new ResizeObserver(() => {
      size.value = { width: current.clientWidth, height: current.clientHeight, text: Number.parseFloat(getComputedStyle(current).fontSize) };
    });
    resizeObserver.observe(current);
    return () => resizeObserver.disconnect();
  }, []);

  return (
    <section class="stage" ref={host} aria-label="Topology">
      {width > 0 && cluster.length > 0 && (
        <>
          <Links layout={layout} />
          <PartitionTool layout={layout} />
          <MessageLayer layout={layout} width={width} height={height} />
          <MessageFilter />
          <ul class="nodes">
            {cluster.map((node) => (
              <TopologyNode key={node.name} node={node} layout={layout} />
            ))}
          </ul>
        </>
      )}
    </section>
  );
}

interface TopologyNodeProps {
  readonly node: HelloFrame['cluster'][number];
  readonly layout: Layout;
}

function TopologyNode({ node: { id, name, role }, layout: { positions, radius } }: TopologyNodeProps) {
  const shownNode = (): NodeView | undefined => store.shown.peek()?.nodes.find((node) => node.id === id);
  const activity = usePlayhead((atUs) => shownActivityOf(shownNode(), store.lanes, atUs, sectionsAt(atUs)), [id]);
  const isLeader = usePlayhead(() => isLeading(shownNode()), [id]);
  const isNodePaused = usePlayhead(() => isPaused(store.shown.peek(), name), [name]);
  // Reusing the same element lets Preact skip the diff of the clock face.
  const hasClock = showsClocks.value;
  const face = useMemo(
    () => (role === 'ledger' ? <LedgerIcon /> : hasClock ? <ClockFace name={name} /> : <IdFace id={id} />),
    [role, name, id, hasClock],
  );
  const position = positions.get(id);
  if (position === undefined) return null;
  const hue = allNodes.value.find((n) => n.id === id)?.hue ?? 0;
  return (
    <li
      class={`node ${role} hue-${hue} ${activity}${isNodePaused ? ' paused' : ''}`}
      style={{ left: `${position.x}px`, top: `${position.y - radius}px` }}
    >
      <button
        type="button"
        style={{ top: `${-radius}px` }}
        aria-pressed={store.selected.value === name}
        onClick={() => (store.chosen.value = name)}
        {...(role === 'ledger' && tooltipProps(definitions.ledger))}
      >
        <span class="body" style={{ width: `${radius * 2}px`, height: `${radius * 2}px` }}>
          {face}
          {isLeader && <Crown />}
          {activity === 'inside' && <Padlock />}
        </span>
        <span class="caption">
          {role === 'member' && hasClock && <NodeId id={id} />}
          <span class="name">{name}</span>
        </span>
        <StatusLabel id={id} activity={activity} />
      </button>
    </li>
  );
}

/** The status label of a node. It is a computed signal, because snapshots arrive several times a second and the label rarely changes. */
function StatusLabel({ id, activity }: { readonly id: number; readonly activity: NodeActivity['is'] }) {
  const labelIn = (state: StateView | undefined): string => {
    const view = state?.nodes.find((node) => node.id === id);
    return view === undefined ? '' : formatStatus(activity, view, state);
  };
  return <span class="state">{useMemo(() => computed(() => labelIn(store.shown.value)), [id, activity]).value}</span>;
}

function formatStatus(activity: NodeActivity['is'], { name, role, leader, clock }: NodeView, state: StateView | undefined): string {
  if (activity === 'down' && isPaused(state, name)) return 'paused';
  if (activity !== 'idle') return statusLabels[activity];
  if (role === 'ledger') return state?.ledger?.value == null ? 'shared resource' : `value ${state.ledger.value}`;
  if (leader === null) return 'no leader';
  if (!showsClocks.value) return `follows ${leader}`;
  if (clock.status === 'unknown') return 'not in sync yet';
  return clock.status !== 'synchronized' ? clock.status : Math.abs(clock.trueOffsetUs ?? 0) > outOfSyncUs ? 'out of sync' : 'in sync';
}
/** A clock that is further than this from the leader's is shown as out of sync, whatever status the node reports. */
const outOfSyncUs = 100_000;
const statusLabels: Readonly<Record<Exclude<NodeActivity['is'], 'idle'>, string>> = {
  down: 'down',
  electing: 'in an election',
  inside: 'holds the lock',
  wanting: 'wants the lock',
  leading: 'leader',
};

/** Replaces a node's clock face if the clocks are hidden. */
const IdFace = ({ id }: { readonly id: number }) => (
  <svg class="face id-face" viewBox="-100 -100 200 200" role="img" aria-label={`id ${id}`}>
    <circle class="dial" r="92" />
    <text dy="0.35em">{id}</text>
    <path class="crossed" d="M-65 -65L65 65M65 -65L-65 65" />
  </svg>
);

/** The icon of the ledger, the shared resource that the critical section protects. */
const LedgerIcon = () => (
  <svg class="book" viewBox="-50 -50 100 100" aria-hidden="true" focusable="false">
    <rect x="-34" y="-40" width="68" height="80" rx="8" />
    <path d="M-18 -18H18M-18 0H18M-18 18H6" />
  </svg>
);
