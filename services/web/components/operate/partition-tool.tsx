/**
 * The partition tool, which lies over the topology (the picture of the nodes and their links) while the Operate switch
 * is on. Dragging a line between the nodes partitions them. A line across a single link cuts that link.
 */
import { useSignal } from '@preact/signals';
import { useRef } from 'preact/hooks';
import { partitionCommand } from '../../data/control/commands.ts';
import { isOperating, openDialog, requestCommand } from '../../data/control/operator.ts';
import { countLinksBetween } from '../../data/control/sides.ts';
import { store } from '../../data/state/model.ts';
import type { Layout, Point } from '../network-graph/layout.ts';
import { interpretStroke, type Stroke, type StrokeCut } from './stroke.ts';

export function PartitionTool({ layout: { positions, radius } }: { readonly layout: Layout }) {
  const stroke = useSignal<Stroke | undefined>(undefined);
  const canvas = useRef<SVGSVGElement>(null);
  if (!isOperating.value) return null;
  const cluster = store.hello.value?.cluster ?? [];
  const members = cluster.filter(({ role }) => role === 'member');
  const links = members.flatMap((a, i) => members.slice(i + 1).map((b) => [a.id, b.id] as const));
  const namesOf = (ids: readonly number[]): readonly string[] =>
    cluster.filter(({ id }) => ids.includes(id)).map(({ name }) => name);
  const currentStroke = stroke.value;
  const cut = currentStroke && interpretStroke(currentStroke, positions, links);

  const pointOf = (event: PointerEvent): Point => {
    const box = canvas.current?.getBoundingClientRect();
    return { x: event.clientX - (box?.left ?? 0), y: event.clientY - (box?.top ?? 0) };
  };
  function finish(): void {
    stroke.value = undefined;
    if (cut?.cuts === 'nodes') openDialog.value = { kind: 'partition', initialSide: namesOf(cut.beyond) };
    else if (cut?.cuts === 'link') {
      const [a, b] = cut.ends.map((id) => namesOf([id]));
      if (a !== undefined && b !== undefined) requestCommand(partitionCommand([a, b], '30s', false));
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
          stroke.value = { from: pointOf(event), to: pointOf(event) };
        }}
        onPointerMove={(event) => {
          if (stroke.value !== undefined) stroke.value = { from: stroke.value.from, to: pointOf(event) };
        }}
        onPointerUp={finish}
        onPointerCancel={() => (stroke.value = undefined)}
      >
        {currentStroke !== undefined && (
          <line x1={currentStroke.from.x} y1={currentStroke.from.y} x2={currentStroke.to.x} y2={currentStroke.to.y} />
        )}
        {cut?.cuts === 'nodes' &&
          cut.beyond.map((id) => {
            const place = positions.get(id);
            return place && <circle key={id} cx={place.x} cy={place.y} r={radius + 6} />;
          })}
      </svg>
      {cut !== undefined && (
        <p class="stroke-says">
          {describeCut(cut).map((line) => (
            <span key={line}>{line}</span>
          ))}
        </p>
      )}
    </>
  );

  /** Returns the lines of the preview: the nodes on each side, and the number of links that would be cut. */
  function describeCut(preview: StrokeCut): readonly string[] {
    if (preview.cuts === 'link') return [`cuts ${namesOf(preview.ends).join(' from ')} for 30 s`];
    const farSide = cluster.filter(({ id }) => preview.beyond.includes(id));
    const nearSide = cluster.filter(({ id }) => !preview.beyond.includes(id));
    const names = [nearSide, farSide].map((side) => side.map(({ name }) => name).join(', '));
    return [...names, `cuts ${countLinksBetween(nearSide, farSide)} links`];
  }
}
