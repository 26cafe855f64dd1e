/** Over the stage, while the switch is on: a line that is drawn across it divides the nodes, and one across a link cuts that link. */
import { useSignal } from '@preact/signals';
import { useRef } from 'preact/hooks';
import { partition } from '../../control/deeds.ts';
import { armed, asked, perform } from '../../control/operator.ts';
import { linksBetween } from '../../control/sides.ts';
import { type Meaning, meaningOf, type Stroke } from '../../control/stroke.ts';
import { store } from '../../state/model.ts';
import type { Layout, Point } from '../../topology/layout.ts';

export function Scissors({ layout: { places, radius } }: { readonly layout: Layout }) {
  const stroke = useSignal<Stroke | undefined>(undefined);
  const canvas = useRef<SVGSVGElement>(null);
  if (!armed.value) return null;
  const cluster = store.hello.value?.cluster ?? [];
  const members = cluster.filter(({ role }) => role === 'member');
  const links = members.flatMap((a, i) => members.slice(i + 1).map((b) => [a.id, b.id] as const));
  const named = (ids: readonly number[]): readonly string[] => cluster.filter(({ id }) => ids.includes(id)).map(({ name }) => name);
  const drawn = stroke.value;
  const meaning = drawn && meaningOf(drawn, places, links);

  const at = (event: PointerEvent): Point => {
    const box = canvas.current?.getBoundingClientRect();
    return { x: event.clientX - (box?.left ?? 0), y: event.clientY - (box?.top ?? 0) };
  };
  function finish(): void {
    stroke.value = undefined;
    if (meaning?.cuts === 'nodes') asked.value = { about: 'partition', beyond: named(meaning.beyond) };
    else if (meaning?.cuts === 'link') {
      const [a, b] = meaning.ends.map((id) => named([id]));
      if (a !== undefined && b !== undefined) perform(partition([a, b], '30s', false));
    }
  }

  return (
    <>
      <svg
        ref={canvas}
        class="scissors"
        aria-hidden="true"
        onPointerDown={(event) => {
          if (event.button !== 0) return;
          event.currentTarget.setPointerCapture(event.pointerId);
          stroke.value = { from: at(event), to: at(event) };
        }}
        onPointerMove={(event) => {
          if (stroke.value !== undefined) stroke.value = { from: stroke.value.from, to: at(event) };
        }}
        onPointerUp={finish}
        onPointerCancel={() => (stroke.value = undefined)}
      >
        {drawn !== undefined && <line x1={drawn.from.x} y1={drawn.from.y} x2={drawn.to.x} y2={drawn.to.y} />}
        {meaning?.cuts === 'nodes' &&
          meaning.beyond.map((id) => {
            const place = places.get(id);
            return place && <circle key={id} cx={place.x} cy={place.y} r={radius + 6} />;
          })}
      </svg>
      {meaning !== undefined && (
        <p class="stroke-says">
          {said(meaning).map((line) => (
            <span key={line}>{line}</span>
          ))}
        </p>
      )}
    </>
  );

  /** In lines: what stands on either side, and how many links are cut. */
  function said(what: Meaning): readonly string[] {
    if (what.cuts === 'link') return [`cuts ${named(what.ends).join(' from ')} for 30 s`];
    const beyond = cluster.filter(({ id }) => what.beyond.includes(id));
    const rest = cluster.filter(({ id }) => !what.beyond.includes(id));
    const names = [rest, beyond].map((side) => side.map(({ name }) => name).join(', '));
    return [...names, `cuts ${linksBetween(rest, beyond)} links`];
  }
}
