/** The pictures of a lesson as data, and functions that build a step diagram from a history. */

import { messageNameOf } from '../../core/message-names.ts';
import type { DiagramStep } from '../../diagrams/in-groups.ts';
import type { Arrow, Bar, Mark, StepDiagram } from '../../diagrams/types.ts';
import type { RecordedMessage as Message } from '../facts/episodes.ts';

export interface LessonNode {
  readonly id: number;
  readonly name: string;
  /** The name with the id, for algorithms that compare ids. Only members have an id in it. */
  readonly label: string;
  readonly hue: number;
}

export type Picture = DiagramPicture | GroupPicture | RingPicture | OffsetPicture | ChartPicture;

export interface DiagramPicture extends StepDiagram {
  readonly kind: 'diagram';
  /** Hides what comes later. The rest keeps its place. */
  readonly untilUs?: number;
}

/** A diagram that is drawn one group of messages after another. */
export interface GroupPicture {
  readonly kind: 'groups';
  readonly diagram: StepDiagram;
  readonly groups: readonly DiagramStep[];
  /** Shows only this many groups, and all but the last of them faintly. */
  readonly count?: number;
}

/** On a narrower screen a diagram in groups scrolls. In pixels. */
export const minGroupsWidth = 760;

/** On a circle of more nodes, the labels of the arrows would cover each other or the nodes. */
export const maxLabelledSize = 6;

/** Nodes on a circle, clockwise from the top. */
export interface RingPicture {
  readonly kind: 'ring';
  readonly nodes: readonly (LessonNode & {
    readonly state?: 'down' | 'leader' | 'token' | 'inside' | 'waits' | undefined;
    /** The text beside the node, in place of its state. */
    readonly caption?: string;
    /** A second line below the caption. */
    readonly detail?: string;
  })[];
  /** A narrow picture has the `shortLabel` of an arrow. */
  readonly arrows: readonly (Pick<Arrow, 'from' | 'to' | 'label' | 'outcome' | 'isFaint'> & {
    readonly shortLabel?: string;
  })[];
  /** Set if the nodes only stand on a circle, and form no ring. */
  readonly isUnlinked?: boolean;
  /** The node that has the token. */
  readonly tokenAt?: number | undefined;
  /** A queue above the ring, with its first node on the left. */
  readonly queue?: { readonly title: string; readonly nodes: readonly LessonNode[] } | undefined;
  /** A text in the middle of the ring. */
  readonly centre?: string | undefined;
}

/** Clocks on a number line, one in each row. A value is the distance from a reference clock, in microseconds. */
export interface OffsetPicture {
  readonly kind: 'offsets';
  /** The name of the reference clock. */
  readonly reference: string;
  /** Names the zero above the rows, where another picture with another zero is in sight. */
  readonly heading?: string;
  /** The number line covers at least this range. */
  readonly minRangeUs?: number;
  readonly rows: readonly OffsetRow[];
  readonly mean?: { readonly us: number; readonly text: string };
}

export interface OffsetRow {
  readonly label: string;
  readonly hue: number;
  readonly us: number;
  readonly text: string;
  /** An arrow leads to this value. */
  readonly toUs?: number;
  /** Set if the clock may not have reached `toUs` yet. */
  readonly isUnderWay?: boolean;
  readonly boundUs?: number | undefined;
  readonly isLeftOut?: boolean;
}

/** The clocks over time. A `position` goes from 0 to 1 along the time axis. */
export interface ChartPicture {
  readonly kind: 'chart';
  /** The names of the vertical axis and of the time axis. */
  readonly title: string;
  readonly timeTitle?: string;
  /** The vertical axis covers at least this range. */
  readonly rangeUs?: number;
  /** A vertical bar between two offsets. */
  readonly spread?: { readonly position: number; readonly lowUs: number; readonly highUs: number };
  /** The end of the lines at which their names stand. */
  readonly namesAt: 'start' | 'end';
  readonly lines: readonly ChartLine[];
  /** Single readings, each with a bar of its error bound. One at the position of a mark stands out. */
  readonly dots?: readonly { readonly position: number; readonly us: number; readonly boundUs: number }[];
  /** The labels of the time axis. Of two that would touch, the earlier one in this list stays. */
  readonly times: readonly ChartLabel[];
  /** What was done to the cluster. */
  readonly marks: readonly ChartLabel[];
}

export interface ChartLabel {
  readonly position: number;
  readonly text: string;
}

export interface ChartLine {
  readonly name: string;
  /** Replaces the name where there is space. */
  readonly label?: string;
  readonly hue: number;
  readonly isDevice: boolean;
  /** `us` is `null` where the clock does not run, or is not known. */
  readonly points: readonly { readonly position: number; readonly us: number | null }[];
}

/** What one step adds to a diagram. */
export type Layer = Partial<Omit<StepDiagram, 'lanes'>>;

/** Draws layers on the lanes of some nodes. The last layer is the subject of the step, and the others are faint. */
export function diagramOf(nodes: readonly LessonNode[], ...layers: readonly Layer[]): DiagramPicture {
  const hasLane = (node: number): boolean => nodes.some(({ id }) => id === node);
  const collect = <T>(partsOf: (layer: Layer) => readonly T[] | undefined): T[] =>
    layers.flatMap((layer, i) => (partsOf(layer) ?? []).map((part) => ({ ...part, isFaint: i < layers.length - 1 })));
  return {
    kind: 'diagram',
    lanes: nodes.map(({ id, label, hue }) => ({ id, label, hue })),
    arrows: collect(({ arrows }) => arrows).filter(({ from, to }) => hasLane(from) && hasLane(to)),
    marks: collect(({ marks }) => marks).filter(({ node }) => hasLane(node)),
    bars: layers.flatMap(({ bars }) => bars ?? []).filter(({ node }) => hasLane(node)),
  };
}

/** Removes the names of a layer's messages and steps. In a busy diagram, they would hide those of a later layer. */
export const withoutNames = ({ arrows = [], marks = [], bars = [] }: Layer): Layer => ({
  arrows: arrows.map((arrow) => ({ ...arrow, label: '' })),
  marks: marks.filter(({ kind }) => kind === 'wait'),
  bars,
});

/** Leaves the ids out of the labels, for an algorithm that does not compare them. */
export const withoutIds = (nodes: readonly LessonNode[]): readonly LessonNode[] =>
  nodes.map((node) => ({ ...node, label: node.name }));

/** The textbook's name of a message: `bully.ok` is OK. */
export const messageName = ({ kind }: Pick<Message, 'kind'>): string => messageNameOf(kind);

export const markAt = (node: number, atUs: number, text: string, kind: Mark['kind'] = 'step'): Mark => ({
  node,
  atUs,
  text,
  kind,
});

export const barOf = (kind: Bar['kind'], node: number, text: string, fromUs: number, untilUs?: number): Bar => ({
  kind,
  node,
  text,
  fromUs,
  untilUs,
});

/** Turns a circle of nodes, so that one of them is at the top. */
export function startingWith<T extends LessonNode>(nodes: readonly T[], first: number | undefined): readonly T[] {
  const index = Math.max(
    0,
    nodes.findIndex(({ id }) => id === first),
  );
  return [...nodes.slice(index), ...nodes.slice(0, index)];
}
