/** A few ordinary rounds, with the measured spread beside the textbook's bound. */

import { formatElapsed } from '../../../core/text/duration.ts';
import type { CloseUp } from '../../journal/episodes.ts';
import { titleOf } from '../../sentences/algorithms.ts';
import { formatterFor } from '../../sentences/arithmetic.ts';
import { unbroken } from '../../sentences/format.ts';
import type { ChartPicture } from '../pictures.ts';
import type { Cast, StoryStep } from '../story.ts';
import { offsetTitle, ticksOf } from './charts.ts';

const { round, number, operand, ms } = formatterFor(100);

export const closeUpKey =
  'The black bar is the measured spread of the members. ρ is the assumed drift, and T is the period. The errors of the readings add to 2ρT.';

function chartOfCloseUp({ fromUs, toUs, limits, lines, rounds, widest }: CloseUp, { nodes }: Cast): ChartPicture {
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

/** `startUs` is the start of the run. */
export function explainCloseUp(closeUp: CloseUp, cast: Cast, startUs: number): StoryStep & { picture: ChartPicture } {
  const { fromUs, setup, limits, widest } = closeUp;
  const spreadUs = round(widest.highUs) - round(widest.lowUs);
  const period = unbroken(`${limits.periodUs / 1e6} s`);
  const method = setup.discipline === 'offset' ? '' : ' with rate correction';
  const when = `${unbroken(formatElapsed(fromUs - startUs, 0))} after the start`;
  const result = `the members were at most ${ms(spreadUs)} apart, and 2ρT is ${ms(limits.driftUs)}`;
  return {
    text: `${titleOf(setup.clock)}${method}, every ${period}: ${result}.`,
    picture: chartOfCloseUp(closeUp, cast),
    working: [
      `measured spread = ${number(widest.highUs)} − ${operand(widest.lowUs)} = ${ms(spreadUs)}`,
      `2ρT = 2 × ${limits.rhoPpm / 1e6} × ${period} = ${ms(limits.driftUs)}`,
    ],
    note: `The close-up begins ${when}.`,
  };
}
