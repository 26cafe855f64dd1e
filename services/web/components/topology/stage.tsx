/**
 * The stage: every node at its place, and what passes between them.
 *
 * Nodes are buttons, since they have focus; links are drawn beneath them. What operators do to nodes and links hangs on the same
 * places (`stage/layout.ts`).
 */
import { computed, useSignal } from '@preact/signals';
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import type { HelloFrame, NodeView, StateView } from '../../../console/protocol/live-frames.ts';
import { type Standing, standingOf } from '../../analysis/standing.ts';
import { everybody, store } from '../../state/model.ts';
import { sectionsAt, usePlayhead } from '../../state/use-playhead.ts';
import { families } from '../../styles/message-style.ts';
import { isPaused } from '../../text/faults.ts';
import { arrange, type Layout } from '../../topology/layout.ts';
import { Scissors } from '../operate/scissors.tsx';
import { ClockFace } from '../widgets/clock-face.tsx';
import { Crown, Padlock } from '../widgets/icons.tsx';
import { Flights } from './flights.tsx';
import { Links } from './links.tsx';

export function Stage() {
  const host = useRef<HTMLElement>(null);
  const size = useSignal({ width: 0, height: 0, text: 14 });
  const cluster = store.hello.value?.cluster ?? [];
  const { width, height, text } = size.value;
  const layout = useMemo(() => arrange(cluster, width, height, text), [cluster, width, height, text]);

  useLayoutEffect(() => {
    store.wantsMessages.value = true;
    const { current } = host;
    if (current === null) return;
    const resized = new ResizeObserver(() => {
      size.value = { width: current.clientWidth, height: current.clientHeight, text: Number.parseFloat(getComputedStyle(current).fontSize) };
    });
    resized.observe(current);
    return () => resized.disconnect();
  }, []);

  return (
    <section class="stage" ref={host} aria-label="Stage">
      {width > 0 && cluster.length > 0 && (
        <>
          <Links layout={layout} />
          <Scissors layout={layout} />
          <Flights layout={layout} width={width} height={height} />
          <Families />
          <ul class="nodes">
            {cluster.map((node) => (
              <StageNode key={node.name} node={node} layout={layout} />
            ))}
          </ul>
        </>
      )}
    </section>
  );
}

/** What the colours of messages say. */
const Families = () => (
  <ul class="families" aria-label="Messages by colour">
    {families.map((family) => (
      <li key={family} style={{ '--hue': `var(--${family})` }}>
        {family}
      </li>
    ))}
  </ul>
);

interface StageNodeProps {
  readonly node: HelloFrame['cluster'][number];
  readonly layout: Layout;
}

function StageNode({ node: { id, name, role }, layout: { places, radius } }: StageNodeProps) {
  const is = usePlayhead((atUs) => standingOf(store.lanes, id, atUs, sectionsAt(atUs)).is, [id]);
  const leads = usePlayhead((atUs) => standingOf(store.lanes, id, atUs).leads, [id]);
  // What stands for the same face need not be compared with it.
  const face = useMemo(() => (role === 'ledger' ? <Book /> : <ClockFace name={name} />), [role, name]);
  const place = places.get(id);
  if (place === undefined) return null;
  const hue = everybody.value.find((n) => n.id === id)?.hue ?? 0;
  return (
    <li class={`node ${role} hue-${hue} ${is}`} style={{ left: `${place.x}px`, top: `${place.y - radius}px` }}>
      <button type="button" style={{ top: `${-radius}px` }} aria-pressed={store.selected.value === name} onClick={() => (store.chosen.value = name)}>
        <span class="body" style={{ width: `${radius * 2}px`, height: `${radius * 2}px` }}>
          {face}
          {leads && <Crown />}
          {is === 'inside' && <Padlock />}
        </span>
        <span class="name">{name}</span>
        <State id={id} is={is} />
      </button>
    </li>
  );
}

/** The numbers are renewed several times a second, and the word rarely changes with them. */
function State({ id, is }: { readonly id: number; readonly is: Standing['is'] }) {
  const word = (state: StateView | undefined): string => {
    const view = state?.nodes.find((node) => node.id === id);
    return view === undefined ? '' : wordFor(is, view, state);
  };
  return <span class="state">{useMemo(() => computed(() => word(store.shown.value)), [id, is]).value}</span>;
}

/** What it is at, in a word or two. */
function wordFor(is: Standing['is'], { name, role, leader, clock }: NodeView, state: StateView | undefined): string {
  if (is === 'down' && isPaused(state, name)) return 'stands still';
  if (is !== 'idle') return words[is];
  if (role === 'ledger') return state?.ledger?.value == null ? 'empty' : `holds ${state.ledger.value}`;
  if (leader === null) return 'follows nobody';
  return clock.status !== 'synchronized' ? clock.status : Math.abs(clock.trueOffsetUs ?? 0) > farUs ? 'out of step' : 'in step';
}
/** So far from its leader a clock is in step with nobody, whatever it knows of that. */
const farUs = 100_000;
const words: Readonly<Record<Exclude<Standing['is'], 'idle'>, string>> = {
  down: 'down',
  electing: 'calls an election',
  inside: 'inside',
  wanting: 'wants to enter',
  leading: 'leads',
};

/** The ledger: what the critical section protects. */
const Book = () => (
  <svg class="book" viewBox="-50 -50 100 100" aria-hidden="true" focusable="false">
    <rect x="-34" y="-40" width="68" height="80" rx="8" />
    <path d="M-18 -18H18M-18 0H18M-18 18H6" />
  </svg>
);
