/**
 * Lays out a step diagram one group of messages after another, as a textbook draws an election. When several nodes
 * start at once, their messages cross and cannot be followed. Here each message arrives within its step, unless it misses
 * its receiver's timeout. A step still comes after every message that its sender had received.
 */
import { waitWidthOf } from './draw.ts';
import { textWidth } from './labels.ts';
import type { Arrow, Extent, Layout, Mark, StepDiagram } from './types.ts';

/** Messages with one label, or marks with one text. */
export interface DiagramStep {
  readonly kind: 'send' | Mark['kind'];
  readonly label: string;
  readonly arrows: Arrow[];
  readonly marks: Mark[];
}

/** A node's messages with one label count as one broadcast if it sent them within this time. */
const broadcastUs = 1_000;
/** In pixels. */
const stepWidths = { minInTwoRows: 10, min: 14, max: 150 };
/** Steps and headings shrink to this font size if the diagram then needs no scrolling. */
const minHeadingSize = 12;
/** The back row can read this font size. So it never shrinks, and its steps spread over any width. */
export const projectorFontSize = 20;

type Item = Pick<DiagramStep, 'kind' | 'label' | 'arrows' | 'marks'> & { readonly node: number; readonly atUs: number };

function itemsOf({ arrows, marks }: StepDiagram): readonly Item[] {
  const broadcasts: Item[] = [];
  for (const arrow of arrows.toSorted((a, b) => a.sentUs - b.sentUs)) {
    // Messages of one instant to other receivers do not split a broadcast.
    const isBeside = (item: Item): boolean =>
      item.label !== arrow.label && item.atUs === arrow.sentUs && item.arrows.every(({ to }) => to !== arrow.to);
    const last = broadcasts.findLast((item) => item.node === arrow.from && !isBeside(item));
    const isNewest = last === broadcasts.findLast(({ node }) => node === arrow.from);
    if (
      last?.label === arrow.label &&
      arrow.sentUs - last.atUs < (isNewest ? broadcastUs : 1) &&
      last.arrows.every(({ to }) => to !== arrow.to)
    )
      last.arrows.push(arrow);
    else
      broadcasts.push({
        kind: 'send',
        label: arrow.label,
        arrows: [arrow],
        marks: [],
        node: arrow.from,
        atUs: arrow.sentUs,
      });
  }
  const markItems = marks.map(
    (mark): Item => ({
      kind: mark.kind,
      label: mark.text,
      arrows: [],
      marks: [mark],
      node: mark.node,
      atUs: mark.atUs,
    }),
  );
  return [...markItems, ...broadcasts].toSorted((a, b) => a.atUs - b.atUs);
}

/** Unless `mayCross` is set, the arrows of a step lie side by side, or form one fan. */
function groupSteps(diagram: StepDiagram, mayCross: boolean): readonly DiagramStep[] {
  const rows = new Map(diagram.lanes.map(({ id }, row) => [id, row]));
  const rowsOf = ({ from, to }: Arrow): readonly number[] => [rows.get(from) ?? 0, rows.get(to) ?? 0];
  const areApart = (a: Arrow, b: Arrow): boolean =>
    Math.max(...rowsOf(a)) <= Math.min(...rowsOf(b)) || Math.max(...rowsOf(b)) <= Math.min(...rowsOf(a));
  function fits(item: Item, step: DiagramStep): boolean {
    if (step.kind !== item.kind || step.label !== item.label || step.marks.some(({ node }) => node === item.node))
      return false;
    if (item.arrows.some((a) => step.arrows.some((b) => a.from === b.from && a.to === b.to))) return false;
    const all = [...step.arrows, ...item.arrows];
    const isFan = (end: 'from' | 'to'): boolean => all.every((arrow) => arrow[end] === all[0]?.[end]);
    return (
      mayCross || isFan('from') || isFan('to') || item.arrows.every((a) => step.arrows.every((b) => areApart(a, b)))
    );
  }

  const steps: DiagramStep[] = [];
  /** Nothing moves to before a crash or a wait. */
  let barrier = -1;
  for (const item of itemsOf(diagram)) {
    const { kind, label, node, atUs } = item;
    const isCause = (step: DiagramStep): boolean =>
      step.arrows.some(({ from, to, endUs, outcome }) =>
        from === node ? step.label !== label : to === node && outcome === 'received' && endUs <= atUs,
      ) || step.marks.some((mark) => mark.node === node);
    const isBarrier = kind === 'crash' || kind === 'wait';
    const after = Math.max(steps.findLastIndex(isCause), isBarrier ? steps.length - 2 : barrier);
    const step = steps.find((other, index) => index > after && fits(item, other));
    if (step === undefined) steps.push({ kind, label, arrows: [...item.arrows], marks: [...item.marks] });
    else {
      step.arrows.push(...item.arrows);
      step.marks.push(...item.marks);
    }
    if (isBarrier) barrier = steps.length - 1;
  }
  return steps;
}

/** Returns the runs of neighbouring steps with one label. A run has one heading. */
function runsOf(steps: readonly DiagramStep[]): readonly (readonly [DiagramStep, ...DiagramStep[]])[] {
  const runs: [DiagramStep, ...DiagramStep[]][] = [];
  for (const step of steps) {
    const last = runs.at(-1);
    if (last?.[0].label === step.label && step.kind !== 'wait') last.push(step);
    else runs.push([step]);
  }
  return runs;
}

/**
 * The width that each step needs for its heading or its text, and then the width that the texts of the bars need at the
 * end. Headings that alternate between two rows can reach over their neighbours.
 */
function minWidthsOf(
  steps: readonly DiagramStep[],
  { bars }: StepDiagram,
  fontSize: number,
  hasTwoRows = false,
): readonly number[] {
  const runs = runsOf(steps);
  const headings = runs.map(([{ label }]) => textWidth(label, fontSize) + 6);
  const widths = runs.flatMap((run, i) => {
    const [{ kind, label }] = run;
    const shared = Math.max(...headings.slice(Math.max(0, i - 1), i + 2)) / 2;
    // The first heading and the last have no neighbour to reach over.
    const isOuter = i === 0 || i === runs.length - 1;
    const heading = hasTwoRows ? Math.max(shared, isOuter ? (headings[i] ?? 0) : 0) : (headings[i] ?? 0);
    const width = kind === 'wait' ? waitWidthOf(label, fontSize) : heading;
    return run.map(() => Math.max(hasTwoRows ? stepWidths.minInTwoRows : stepWidths.min, width / run.length));
  });
  return [...widths, Math.max(10, ...bars.map(({ text = '' }) => textWidth(text, fontSize) + 10))];
}

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);

/** Returns the steps without crossing arrows if those fit into `width`. */
export function stepsFor(diagram: StepDiagram, width: number, fontSize: number): readonly DiagramStep[] {
  const steps = groupSteps(diagram, false);
  return sum(minWidthsOf(steps, diagram, fontSize)) <= width ? steps : groupSteps(diagram, true);
}

/**
 * The layout fills `width` if it can. It has only the first `count` steps, at the positions that they have in the whole
 * diagram.
 */
export function layOutInGroups(
  diagram: StepDiagram,
  steps: readonly DiagramStep[],
  width: number,
  fontSize: number,
  count = steps.length,
): Layout {
  const isLarge = fontSize >= projectorFontSize;
  const fits = (all: readonly number[]): boolean =>
    sum(all) * (isLarge ? fontSize : minHeadingSize) <= width * fontSize;
  const hasTwoRows = !fits(minWidthsOf(steps, diagram, fontSize)) && fits(minWidthsOf(steps, diagram, fontSize, true));
  const needed = minWidthsOf(steps, diagram, fontSize, hasTwoRows);
  const scale = fits(needed) ? Math.min(1, width / sum(needed)) : 1;
  const minWidths = needed.map((one) => one * scale);
  const minEven = hasTwoRows ? stepWidths.minInTwoRows : stepWidths.min;
  // Spare width also goes between the headings, so that two of them do not read as one phrase.
  const gapFor = (even: number): number => Math.min(2 * fontSize, (even - minEven) / 2);
  const widthsFor = (even: number): readonly number[] =>
    minWidths.map((min, i) => (steps[i]?.kind === 'send' ? Math.max(min, even * scale) : min + gapFor(even)));
  let even = isLarge ? Math.floor(width / 2) : stepWidths.max;
  while (even > minEven && sum(widthsFor(even)) > width) even -= 1;
  const widths = widthsFor(even);
  const endX = Math.max(width, Math.floor(sum(widths)));
  const extents = steps.map(
    (_, i): Extent => ({ fromX: sum(widths.slice(0, i)) + 3, toX: sum(widths.slice(0, i + 1)) - 3 }),
  );
  const extentOf = (step: DiagramStep): Extent => extents[steps.indexOf(step)] as Extent;
  const middleOf = (step: DiagramStep): number => (extentOf(step).fromX + extentOf(step).toX) / 2;
  function arrivalXOf(step: DiagramStep, { to, sentUs, endUs, outcome }: Arrow): number {
    const isMissed = ({ kind, node, atUs }: Mark): boolean =>
      kind === 'wait' && node === to && sentUs < atUs && atUs < endUs;
    if (outcome !== 'received' || !steps.some(({ marks }) => marks.some(isMissed))) return extentOf(step).toX;
    // It arrives after the wait, and after what its receiver then sent.
    const last = steps.findLast(
      ({ arrows, marks }) => marks.some(isMissed) || arrows.some((one) => one.from === to && one.sentUs < endUs),
    );
    return Math.max(extentOf(step).toX, extentOf(last ?? step).toX + stepWidths.minInTwoRows);
  }
  const shown = steps.slice(0, count);
  const shownX = count < steps.length ? Math.max(stepWidths.min, sum(widths.slice(0, count))) : endX;

  /**
   * The position of a node's first step from this time on. If there is none, the position after the last step that
   * involves the node.
   */
  function xAt(node: number, atUs: number): number {
    if (atUs === Number.NEGATIVE_INFINITY) return 0;
    const next = steps.find(
      ({ arrows, marks }) =>
        arrows.some(({ from, sentUs }) => from === node && sentUs >= atUs) ||
        marks.some((mark) => mark.node === node && mark.atUs >= atUs && mark.kind !== 'wait'),
    );
    if (next !== undefined) return next.kind === 'send' ? extentOf(next).fromX : middleOf(next);
    const last = steps.findLast(
      ({ arrows, marks }) =>
        arrows.some(({ from, to }) => from === node || to === node) || marks.some((mark) => mark.node === node),
    );
    return last === undefined ? 0 : extentOf(last).toX;
  }

  return {
    lanes: diagram.lanes,
    width: endX,
    headingSize: fontSize * scale,
    arrows: shown.flatMap((step) =>
      step.arrows.map((arrow) => ({ ...arrow, ...extentOf(step), toX: arrivalXOf(step, arrow), label: '' })),
    ),
    marks: shown.flatMap((step) =>
      step.marks.map((mark) => ({ ...mark, x: middleOf(step), text: step.kind === 'wait' ? mark.text : '' })),
    ),
    bars: diagram.bars.flatMap((bar) => {
      const fromX = xAt(bar.node, bar.fromUs);
      const lastX = bar.untilUs === undefined ? endX : xAt(bar.node, bar.untilUs);
      // A solid lane after the last step would say that the node runs again.
      const toX = bar.kind === 'down' && fromX < shownX && lastX > shownX ? endX : Math.min(shownX, lastX);
      return fromX < toX ? [{ ...bar, fromX, toX, text: shownX === endX ? bar.text : '' }] : [];
    }),
    headings: runsOf(steps).flatMap((run, i) => {
      const [first] = run;
      if (first.kind === 'wait' || !shown.includes(first)) return [];
      const extent = { fromX: extentOf(first).fromX, toX: extentOf(run.at(-1) ?? first).toX };
      return [{ text: first.label, ...extent, isRaised: hasTwoRows && i % 2 === 0 }];
    }),
  };
}
