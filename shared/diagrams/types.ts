/**
 * A step diagram: a space-time diagram as in a textbook. It keeps the order of the steps but not their distances. A
 * message takes milliseconds and a timeout takes seconds, so on a linear time axis the arrows would be too short for
 * their labels. Reports and exports do need such an axis, and compute their own `Layout`.
 *
 * Times are in microseconds of true time, and lengths are in pixels.
 */

/** The horizontal line of one node. `hue` selects the node's colour: 3 is `hue-3`. */
export interface Lane {
  readonly id: number;
  readonly label: string;
  readonly hue?: number | undefined;
  /** Whether a partition lies between this lane and the next. */
  readonly isCutBelow?: boolean;
}

export interface Arrow {
  readonly from: number;
  readonly to: number;
  readonly sentUs: number;
  readonly endUs: number;
  readonly label: string;
  /** A `late` message is still on its way at the end of the diagram. */
  readonly outcome: 'received' | 'lost' | 'late';
  /** Why it has not arrived, if the records say more than that. */
  readonly reason?: 'cut' | 'receiver-down' | 'sender-down' | 'undelivered' | 'paused';
  readonly isFaint?: boolean | undefined;
}

/**
 * Something that happens on one node. `text` goes above the lane, and `effect` (such as a timestamp) below it, if there
 * is space. The time of a `wait` is its end.
 */
export interface Mark {
  readonly node: number;
  readonly atUs: number;
  readonly text: string;
  readonly effect?: string | undefined;
  readonly kind: 'step' | 'crash' | 'wait';
  readonly isFaint?: boolean | undefined;
}

/** A state of one node. Without `untilUs`, it lasts to the end of the diagram. */
export interface Bar {
  readonly node: number;
  readonly fromUs: number;
  readonly untilUs?: number | undefined;
  readonly kind: 'down' | 'leads' | 'waits' | 'inside' | 'expired' | 'paused' | 'unreachable' | 'elects' | 'polls';
  readonly text?: string | undefined;
  /** For a text that names the bar's beginning. It stands as close to that as the arrows allow. */
  readonly isTextAtStart?: boolean;
}

export interface StepDiagram {
  readonly lanes: readonly Lane[];
  readonly arrows: readonly Arrow[];
  readonly marks: readonly Mark[];
  readonly bars: readonly Bar[];
}

/** The horizontal extent of a part of the diagram. */
export interface Extent {
  readonly fromX: number;
  readonly toX: number;
}

export interface ArrowStyle extends Pick<Arrow, 'outcome' | 'isFaint'> {
  /** Selects one of six arrowheads, to tell kinds of messages apart. */
  readonly head?: number;
  /** The tooltip. */
  readonly title?: string;
}

export interface PlacedArrow extends Extent, ArrowStyle, Pick<Arrow, 'from' | 'to' | 'label'> {}
export interface PlacedMark extends Omit<Mark, 'atUs'> {
  readonly x: number;
}
export interface PlacedBar extends Extent, Omit<Bar, 'fromUs' | 'untilUs'>, Pick<ArrowStyle, 'title'> {}

/** A step diagram whose parts have their horizontal positions. */
export interface Layout {
  readonly lanes: readonly Lane[];
  readonly width: number;
  readonly arrows: readonly PlacedArrow[];
  readonly marks: readonly PlacedMark[];
  readonly bars: readonly PlacedBar[];
  /**
   * For a layout that reserves no space for labels. An arrow's label then lies on the arrow, and is not repeated close
   * by. A label that has no free place is left out.
   */
  readonly isDense?: boolean;
  /** In a dense layout, arrows from different nodes keep their labels, even if those are equal. */
  readonly repeatsLabels?: boolean;
  /** Texts above the lanes. Each names what lies below it. A raised one stands in a second row. */
  readonly headings?: readonly (Extent & { readonly text: string; readonly isRaised?: boolean })[];
  /** The font size of the headings, if it is not that of the other texts. */
  readonly headingSize?: number;
  /** Texts below the lanes. The one of a violation also gets a vertical line. */
  readonly times?: readonly { readonly x: number; readonly text: string; readonly isViolation?: boolean }[];
}
