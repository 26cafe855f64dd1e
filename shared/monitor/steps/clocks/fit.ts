/** The step in which a node reads a value from its fitted line. The drift is taken out, so the line is level. */

import type { Fit } from '../../facts/episodes.ts';
import { formatterOfRound } from '../../sentences/arithmetic.ts';
import type { Fact } from '../../sentences/facts.ts';
import type { Draft, NodeLabels } from '../story.ts';

/** What the line gives: the offset of the node `of`, or else an adjustment. */
interface Result {
  readonly of?: number;
  readonly us: number;
  readonly unitUs: number;
}

/** `opening` says who fits the line. `marked` is the index of the exchange that the earlier steps have shown. */
export function draftFit(opening: Fact, fit: Fit, result: Result, nodeLabels: NodeLabels, marked = -1): Draft {
  const { us, unitUs } = result;
  const name = result.of === undefined ? 'adjustment' : `${nodeLabels.nameOf(result.of)}’s offset`;
  const text = formatterOfRound(unitUs).signed(us);
  const { of, exchanges, readings, isLimited } = fit;
  const hue = nodeLabels.nodes.find(({ id }) => id === of)?.hue ?? 0;
  const positionOf = (index: number): number => (index + 0.5) / readings.length;
  const shown: readonly Fact[] = readings.length < exchanges ? [{ kind: 'dots-shown', count: readings.length }] : [];
  return {
    text: [opening, { kind: 'line-result', ...result, isLimited }],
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
    note: [{ kind: 'dots-key' }, ...shown],
  };
}
