/** The step in which a node reads a value from its fitted line. The drift is taken out, so the line is level. */

import type { Fit } from '../../journal/episodes.ts';
import type { Cast, StoryStep } from '../story.ts';

/** What the line gives, such as an `offset`. `text` is the value as the other steps have it. */
interface Result {
  readonly name: string;
  readonly us: number;
  readonly text: string;
}

export const describeExchanges = ({ exchanges }: Fit): string =>
  exchanges === 1 ? 'its last exchange' : `its last ${exchanges} exchanges`;

/** `name` is what the node reads, such as `the offset`. */
export const describeResult = ({ isLimited }: Fit, name: string, text: string): string =>
  isLimited
    ? `Its fit misses a bar, so it moves the line to ${text}. That is ${name}.`
    : `The line gives ${name}: ${text}.`;

/** `marked` is the index of the exchange that the earlier steps have shown. */
export function drawFit(fit: Fit, { name, us, text }: Result, cast: Cast, marked = -1): Omit<StoryStep, 'text'> {
  const { of, exchanges, readings } = fit;
  const hue = cast.nodes.find(({ id }) => id === of)?.hue ?? 0;
  const positionOf = (index: number): number => (index + 0.5) / readings.length;
  const drawn = readings.length < exchanges ? ` The picture has ${readings.length} dots.` : '';
  return {
    picture: {
      kind: 'chart',
      title: `${name} from each exchange`,
      namesAt: 'end',
      lines: [{ name: text, hue, isDevice: false, points: [0, 1].map((position) => ({ position, us })) }],
      dots: readings.map(([aboveUs, boundUs], i) => ({ position: positionOf(i), us: us + aboveUs, boundUs })),
      times: [
        { position: 0, text: 'oldest' },
        { position: 1, text: 'newest' },
      ],
      marks: marked < 0 ? [] : [{ position: positionOf(marked), text: 'this exchange' }],
    },
    note: `A dot is one exchange, allowing for later drift and adjustments. Its bar is ±RTT / 2, so a slow one says little.${drawn}`,
  };
}
