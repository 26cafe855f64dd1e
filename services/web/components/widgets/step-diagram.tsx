/**
 * A step diagram that fills its parent, which must have a height. If the steps need more width, they scroll beside the
 * names of the nodes.
 */
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { drawStepDiagram, namesWidthOf } from '../../../../shared/simulation/diagram/draw.ts';
import { layOutInOrder } from '../../../../shared/simulation/diagram/in-order.ts';
import type { StepDiagram as Diagram, Lane, Layout } from '../../../../shared/simulation/diagram/types.ts';
import { useSize } from './use-size.ts';
import './step-diagram.css';

interface DrawingProps {
  readonly lanes: readonly Lane[];
  /** Lays the diagram out for a width. The diagram is drawn again whenever this is another function. */
  readonly layOut: (width: number) => Layout;
  /** Describes the diagram to screen readers. */
  readonly label: string;
  readonly fontSize: number;
  /** Whether a diagram that scrolls shows its last step at first. */
  readonly showsEnd?: boolean;
  /** If it does not show its end: the index of the time that it shows first. */
  readonly firstTime?: number;
}

export function StepDrawing({ lanes, layOut, label, fontSize, showsEnd = true, firstTime }: DrawingProps) {
  const [box, { width, height }] = useSize<HTMLDivElement>();
  const scroller = useRef<HTMLDivElement>(null);
  const namesWidth = namesWidthOf(lanes, fontSize);
  const { layout, drawing } = useMemo(() => {
    const laidOut = layOut(Math.max(0, width - namesWidth));
    return {
      layout: laidOut,
      drawing: drawStepDiagram(laidOut, { colour: (name) => `var(--${name})`, height, fontSize }),
    };
  }, [layOut, width, height, fontSize]);
  const scrolls = namesWidth + layout.width > width || drawing.height > height;
  useLayoutEffect(() => {
    const lastX = Math.max(
      0,
      ...layout.arrows.map(({ toX }) => toX),
      ...layout.marks.map(({ x }) => x),
      ...(layout.times ?? []).map(({ x }) => x),
    );
    const firstX = firstTime === undefined ? 0 : (layout.times?.[firstTime]?.x ?? 0);
    scroller.current?.scrollTo({ left: showsEnd ? namesWidth + lastX + 60 - width : firstX - 60 });
  }, [layout]);
  // The markup escapes every text.
  return (
    <div class="step-diagram" ref={box}>
      <div ref={scroller} role="img" aria-label={label} tabIndex={scrolls ? 0 : undefined}>
        <svg
          class="names"
          width={namesWidth}
          height={drawing.height}
          aria-hidden="true"
          dangerouslySetInnerHTML={{ __html: drawing.names }}
        />
        <svg
          width={layout.width}
          height={drawing.height}
          aria-hidden="true"
          dangerouslySetInnerHTML={{ __html: drawing.plot }}
        />
      </div>
    </div>
  );
}

interface Props {
  readonly diagram: Diagram;
  readonly label: string;
  /** Hides what comes later. The rest keeps its place. */
  readonly untilUs?: number | undefined;
  readonly fontSize?: number;
  readonly showsEnd?: boolean;
}

/** Draws every node's events in their order. */
export function StepDiagram({ diagram, label, untilUs, fontSize = 14, showsEnd = true }: Props) {
  const layOut = useMemo(
    () => (width: number) => layOutInOrder(diagram, width, fontSize, untilUs),
    [diagram, untilUs, fontSize],
  );
  return <StepDrawing lanes={diagram.lanes} layOut={layOut} label={label} fontSize={fontSize} showsEnd={showsEnd} />;
}
