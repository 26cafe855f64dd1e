/** The chart of a few ordinary rounds. */

import type { CloseUp } from '../../facts/episodes.ts';
import type { ChartPicture } from '../pictures.ts';
import type { NodeLabels } from '../story.ts';
import { offsetTitle, ticksOf } from './charts.ts';

export function chartOfCloseUp(
  { fromUs, toUs, limits, lines, rounds, widest }: CloseUp,
  { nodes }: NodeLabels,
): ChartPicture {
  const positionOf = (atUs: number): number => (atUs - fromUs) / (toUs - fromUs);
  return {
    kind: 'chart',
    title: offsetTitle,
    timeTitle: 'time since the start of the close-up',
    namesAt: 'end',
    // Teeth that rate correction has flattened must not be enlarged again.
    rangeUs: limits.driftUs,
    lines: nodes.flatMap(({ id, name, hue, role }) => {
      const corners = lines.find(({ node }) => node === id)?.corners;
      const points = corners?.map(([atUs, us]) => ({ position: positionOf(atUs), us }));
      return points === undefined ? [] : { name, hue, isDevice: role === 'device', points };
    }),
    times: ticksOf(toUs - fromUs, limits.periodUs),
    marks: rounds.map((one) => ({ position: positionOf(one.atUs), text: `round ${one.round}` })),
    spread: { position: positionOf(widest.atUs), lowUs: widest.lowUs, highUs: widest.highUs },
  };
}
