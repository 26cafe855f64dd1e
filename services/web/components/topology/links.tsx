/**
 * Draws the links between nodes. All links are faint, the links that the algorithms use are stronger, and links with
 * faults are marked. If an algorithm uses a ring, the members have only an arrow to their successor.
 */
import { computed } from '@preact/signals';
import { store } from '../../data/state/model.ts';
import { type FaultyLink, findFaultyLinks } from '../network-graph/faulty-links.ts';
import { type Layout, type Point, segmentBetween } from '../network-graph/layout.ts';
import { everyPair, type Pair, quorumOf, ringLinks, ringsOf, starLinks, treeOf } from '../network-graph/structure.ts';

/**
 * The parts of the snapshot that this component draws. Snapshots arrive four times a second, but this key rarely
 * changes.
 */
const renderKey = computed(() => {
  const { leader, setup, faults, nodes } = store.shown.value ?? {};
  return JSON.stringify([leader, setup, faults, nodes?.map(({ up }) => up)]);
});

export function Links({ layout: { positions, radius } }: { readonly layout: Layout }) {
  renderKey.value;
  const state = store.shown.peek();
  const faults = state?.faults;
  const hello = store.hello.value;
  if (faults === undefined || hello === undefined) return null;
  const members = hello.cluster.filter(({ role }) => role === 'member');
  const faulty = findFaultyLinks(faults, members);
  const connects = ({ pair: [a, b] }: FaultyLink, [c, d]: Pair): boolean =>
    (a === c && b === d) || (a === d && b === c);
  const endpointsOf = ([a, b]: Pair): readonly [Point, Point] | undefined => {
    const from = positions.get(a);
    const to = positions.get(b);
    return from && to && segmentBetween(from, to, radius + 6);
  };
  const lines = (pairs: readonly Pair[], kind: string) =>
    pairs.flatMap((pair, i) => {
      const segment = faulty.some((link) => connects(link, pair)) ? undefined : endpointsOf(pair);
      if (segment === undefined) return [];
      const [from, to] = segment;
      return [<line key={`${kind} ${i}`} class={kind} x1={from.x} y1={from.y} x2={to.x} y2={to.y} />];
    });
  const selectedMember = members.find(({ name }) => name === store.selected.value);
  const quorum = quorumOf(state, hello, selectedMember?.id);
  // The positions are in order around an ellipse, so these corners make a convex outline.
  const corners = [...positions].flatMap(([id, { x, y }]) => (quorum.includes(id) ? `${x} ${y}` : []));
  const ring = ringsOf(state, hello).flatMap(ringLinks);
  const star = (state ? starLinks(state) : []).filter(
    ([, to]) => ring.length === 0 || members.every(({ id }) => id !== to),
  );
  const degradations = [...new Set(faulty.flatMap(({ is, text }) => (is === 'worse' ? [text] : [])))];
  return (
    <>
      <svg class="links" aria-hidden="true" focusable="false">
        {corners.length > 0 && <path class="quorum" d={`M${corners.join('L')}Z`} stroke-width={2.7 * radius} />}
        {ring.length === 0 && lines(everyPair(members.map(({ id }) => id)), 'mesh')}
        {lines(star, 'used')}
        {lines(ring, 'ring')}
        <marker id="ring-arrow" viewBox="0 0 10 10" refX="7" refY="5" markerWidth="4" markerHeight="4" orient="auto">
          <path d="M0 0L10 5L0 10Z" />
        </marker>
        {lines(treeOf(state, hello), 'tree')}
        {faulty.map((link) => {
          const segment = endpointsOf(link.pair);
          return segment && <FaultyLinkLine key={link.pair.join()} link={link} from={segment[0]} to={segment[1]} />;
        })}
      </svg>
      {degradations.length > 0 && <p class="corner-note degraded">Double line: {degradations.join('; ')}</p>}
    </>
  );
}

interface FaultyLinkLineProps {
  readonly link: FaultyLink;
  readonly from: Point;
  readonly to: Point;
}

/** A cut link has a gap beside the middle, because other links cross there. A degraded link is a double line. */
function FaultyLinkLine({ link: { is }, from, to }: FaultyLinkLineProps) {
  const middle = { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 };
  const degrees = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  const gap = length / 25;
  return (
    <g class={is} transform={`translate(${middle.x.toFixed(1)} ${middle.y.toFixed(1)}) rotate(${degrees.toFixed(1)})`}>
      {is === 'cut' ? (
        <>
          <path d={`M${-length / 2} 0H${gap - 12}M${gap + 12} 0H${length / 2}`} />
          <path class="scissors-mark" transform={`translate(${gap} 0)`} d="M-5 -7L5 7M5 -7L-5 7" />
        </>
      ) : (
        <path d={`M${-length / 2} -2.5H${length / 2}M${-length / 2} 2.5H${length / 2}`} />
      )}
    </g>
  );
}
