/**
 * A step diagram that fills its parent, which must have a height. If the steps need more width, they scroll beside the
 * names of the nodes.
 */
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { drawStepDiagram, namesWidthOf } from '../../../../shared/diagrams/draw.ts';
import { layOutInGroups } from '../../../../shared/diagrams/in-groups.ts';
import { layOutInOrder } from '../../../../shared/diagrams/in-order.ts';
import { textWidth } from '../../../../shared/diagrams/labels.ts';
import type { StepDiagram as Diagram, Lane, Layout } from '../../../../shared/diagrams/types.ts';
import { type GroupPicture, minGroupsWidth } from '../../../../shared/monitor/steps/pictures.ts';
import { hideCutNumbers } from './cut-numbers.ts';
import { type Size, useSize } from './use-size.ts';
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

/** How far a diagram must scroll to show its last step. It scrolls on if that would cut a heading in two. */
function findEnd(
  { arrows, marks, times = [], headings = [], width }: Layout,
  plotWidth: number,
  fontSize: number,
): number {
  const texts = headings.map(({ fromX, toX, text }) => {
    const half = Math.max(toX - fromX, textWidth(text, fontSize)) / 2;
    return { fromX: (fromX + toX) / 2 - half, toX: (fromX + toX) / 2 + half };
  });
  const lastX = Math.max(0, ...[...arrows, ...texts].map(({ toX }) => toX), ...[...marks, ...times].map(({ x }) => x));
  const leastX = Math.min(width, lastX + 8 * fontSize) - plotWidth;
  if (leastX <= 0 || lastX <= 0) return 0;
  const nextX = texts.find(({ fromX }) => fromX >= leastX)?.fromX ?? leastX;
  return nextX - leastX < plotWidth / 3 ? nextX : leastX;
}

export function StepDrawing({ lanes, layOut, label, fontSize, showsEnd = true, firstTime }: DrawingProps) {
  const [box, { width, height }] = useSize<HTMLDivElement>();
  const scroller = useRef<HTMLDivElement>(null);
  const names = useRef<SVGSVGElement>(null);
  const namesWidth = namesWidthOf(lanes, fontSize);
  const { layout, drawing } = useMemo(() => {
    const laidOut = layOut(Math.max(0, width - namesWidth));
    return {
      layout: laidOut,
      drawing: drawStepDiagram(laidOut, { colour: (name) => `var(--${name})`, height, fontSize }),
    };
  }, [layOut, width, height, fontSize]);
  const scrolls = namesWidth + layout.width > width || drawing.height > height;
  const plotWidth = width - namesWidth;
  const firstX = firstTime === undefined ? 0 : (layout.times?.[firstTime]?.x ?? 0);
  const left = showsEnd ? findEnd(layout, plotWidth, fontSize) : Math.min(firstX - 60, layout.width - plotWidth);
  const handleScroll = (): void => hideCutNumbers(scroller.current as HTMLElement, names.current as Element);
  useLayoutEffect(() => {
    scroller.current?.scrollTo({ left });
    handleScroll();
  }, [layout]);
  // The markup escapes every text.
  return (
    <div class="step-diagram" ref={box}>
      <div ref={scroller} role="img" aria-label={label} tabIndex={scrolls ? 0 : undefined} onScroll={handleScroll}>
        <svg
          ref={names}
          class="names"
          width={namesWidth}
          height={drawing.height}
          aria-hidden="true"
          dangerouslySetInnerHTML={{ __html: drawing.names }}
        />
        <svg
          width={Math.max(layout.width, left + plotWidth)}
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

/** The font size for a diagram that fills a projector. The fewer lanes it has, the larger its text can be. */
export const largeFontSizeFor = ({ width, height }: Size, lanes: number): number =>
  Math.round(Math.max(12, Math.min(width > 1_500 ? 28 : 22, width / 48, height / (3.5 * lanes) + 4)));

/** The largest font size from `min` to `max` at which a diagram in groups fits, and its arrows keep their slope. */
export function fitFontSize({ diagram, groups }: GroupPicture, width: number, min: number, max: number): number {
  for (let size = max; size > min; size -= 1) {
    const plotWidth = width - namesWidthOf(diagram.lanes, size);
    const layout = layOutInGroups(diagram, groups, plotWidth, size);
    const hasSlope = layout.arrows.every(({ fromX, toX }) => toX - fromX >= 2.2 * size);
    if (layout.width <= plotWidth && layout.headingSize === size && hasSlope) return size;
  }
  return min;
}

interface GroupProps extends Pick<DrawingProps, 'label' | 'fontSize'> {
  readonly picture: GroupPicture;
}

/** Draws one group of messages after another. */
export function GroupDiagram({ picture, label, fontSize }: GroupProps) {
  const layOut = useMemo(() => {
    const { diagram, groups, count } = picture;
    const faded = groups.map((group, i) => ({
      ...group,
      arrows: group.arrows.map((arrow) => ({ ...arrow, isFaint: count !== undefined && i < count - 1 })),
    }));
    return (width: number) => layOutInGroups(diagram, faded, Math.max(minGroupsWidth, width), fontSize, count);
  }, [picture, fontSize]);
  return <StepDrawing lanes={picture.diagram.lanes} layOut={layOut} label={label} fontSize={fontSize} />;
}
