/** A small chart with a title, two labelled axes and a caption. */
import type { ComponentChildren } from 'preact';

/** The size of the area between the axes, in SVG units. */
export const figureWidth = 320;
export const figureHeight = 130;
const margins = { left: 76, top: 26, right: 4, bottom: 36 };

export interface Axis {
  readonly title: string;
  /** Two or more, at even distances from the low end of the axis to its high end. */
  readonly ticks: readonly string[];
}

interface Props {
  readonly title: string;
  readonly caption: string;
  /** What the lines mean. */
  readonly legend?: string;
  /** Without axes, there is nothing to draw, and the caption says why. */
  readonly axes?: { readonly x: Axis; readonly y: Axis };
  readonly children?: ComponentChildren;
}

export function Figure({ title, caption, legend, axes, children }: Props) {
  const { left, top, right, bottom } = margins;
  return (
    <figure>
      <h3>{title}</h3>
      {axes && (
        <svg
          viewBox={`${-left} ${-top} ${left + figureWidth + right} ${top + figureHeight + bottom}`}
          role="img"
          aria-label={caption}
        >
          {children}
          <rect class="frame" width={figureWidth} height={figureHeight} />
          <text class="axis-title" x={-left} y={-12}>
            {axes.y.title}
          </text>
          {axes.y.ticks.map((text, i, { length }) => (
            <text key={i} x={-5} y={figureHeight * (1 - i / (length - 1)) + 4} text-anchor="end">
              {text}
            </text>
          ))}
          {axes.x.ticks.map((text, i, { length }) => (
            <text
              key={i}
              x={(figureWidth * i) / (length - 1)}
              y={figureHeight + 15}
              text-anchor={i === 0 ? 'start' : i === length - 1 ? 'end' : 'middle'}
            >
              {text}
            </text>
          ))}
          <text class="axis-title" x={figureWidth / 2} y={figureHeight + 30} text-anchor="middle">
            {axes.x.title}
          </text>
        </svg>
      )}
      <figcaption>
        {caption} {legend}
      </figcaption>
    </figure>
  );
}
