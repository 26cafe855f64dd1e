/** The links between nodes: all of them faintly, those by which the algorithms work stronger, and what was done to any of them. */
import { computed } from '@preact/signals';
import { store } from '../../state/model.ts';
import { outline } from '../../topology/hull.ts';
import { between, type Layout, type Point } from '../../topology/layout.ts';
import { type ShapedLink, shapedLinks } from '../../topology/shaped.ts';
import { everyPair, type Pair, quorumOf, structure, treeOf } from '../../topology/structure.ts';

/** More names than this would cover each other. */
const mostNames = 3;

/** All of a state that is drawn here: its numbers are renewed four times a second, and this changes rarely. */
const drawn = computed(() => {
  const { leader, setup, faults, nodes } = store.shown.value ?? {};
  return JSON.stringify([leader, setup, faults, nodes?.map(({ up }) => up)]);
});

export function Links({ layout: { places, radius } }: { readonly layout: Layout }) {
  drawn.value;
  const state = store.shown.peek();
  if (state === undefined) return null;
  const members = state.nodes.filter(({ role }) => role === 'member');
  const shaped = shapedLinks(state.faults, members);
  const is = ({ pair: [a, b] }: ShapedLink, [c, d]: Pair): boolean => (a === c && b === d) || (a === d && b === c);
  const ends = ([a, b]: Pair): readonly [Point, Point] | undefined => {
    const [from, to] = [places.get(a), places.get(b)];
    return from && to && between(from, to, radius + 6);
  };
  const lines = (pairs: readonly Pair[], kind: string) =>
    pairs.flatMap((pair) => {
      const drawn = shaped.some((link) => is(link, pair)) ? undefined : ends(pair);
      if (drawn === undefined) return [];
      const [from, to] = drawn;
      return [<line key={`${kind} ${pair.join()}`} class={kind} x1={from.x} y1={from.y} x2={to.x} y2={to.y} />];
    });
  const hello = store.hello.value;
  const asking = members.find(({ name }) => name === store.selected.value);
  const quorum = quorumOf(state, hello, asking?.id).flatMap((id) => places.get(id) ?? []);
  const worse = shaped.filter(({ is }) => is === 'worse');
  return (
    <svg class="links" aria-hidden="true" focusable="false">
      {quorum.length > 0 && <path class="quorum" d={outline(quorum)} stroke-width={2.7 * radius} />}
      {lines(everyPair(members.map(({ id }) => id)), 'mesh')}
      {lines(structure(state), 'used')}
      {lines(treeOf(state, hello), 'tree')}
      {shaped.map((link) => {
        const drawn = ends(link.pair);
        return drawn && <Shaped key={link.pair.join()} link={link} from={drawn[0]} to={drawn[1]} isNamed={worse.length <= mostNames} />;
      })}
    </svg>
  );
}

interface ShapedProps {
  readonly link: ShapedLink;
  readonly from: Point;
  readonly to: Point;
  readonly isNamed: boolean;
}

/** A cut link is broken in its middle, and a worse one is doubled and says what was done to it. */
function Shaped({ link: { is, text }, from, to, isNamed }: ShapedProps) {
  const middle = { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 };
  const degrees = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  return (
    <g class={is} transform={`translate(${middle.x.toFixed(1)} ${middle.y.toFixed(1)}) rotate(${degrees.toFixed(1)})`}>
      {is === 'cut' ? (
        <>
          <path d={`M${-length / 2} 0H-12M12 0H${length / 2}`} />
          <path class="scissors-mark" d="M-5 -7L5 7M5 -7L-5 7" />
        </>
      ) : (
        <path d={`M${-length / 2} -2.5H${length / 2}M${-length / 2} 2.5H${length / 2}`} />
      )}
      {is === 'worse' && isNamed && (
        <text text-anchor="middle" transform={Math.abs(degrees) > 90 ? 'rotate(180)' : ''}>
          {/* What is done above the link, and how much beneath it, in short: both have to find room between two faces. */}
          {text.split(/ (?:constant:|uniform:)?(.*)/, 2).map((part, i) => (
            <tspan key={i} x="0" y={i === 0 ? -8 : 17}>
              {part}
            </tspan>
          ))}
        </text>
      )}
    </g>
  );
}
