/** How a Berkeley leader gets its offsets, in a round in which each comes from one exchange. */

import { formatAll } from '../../../core/text/plural.ts';
import { type Formatter, formatterFor } from '../../sentences/arithmetic.ts';
import type { Cast, StoryStep } from '../story.ts';
import type { CorrectionOf } from './explanation.ts';

const fineUnitUs = 10;
const fine = formatterFor(fineUnitUs);

/** Returns an empty text if no poll was repeated. */
export function describeRepeats({ event, clocks, repeats = [] }: CorrectionOf<'round'>, { nameOf }: Cast): string {
  if (repeats.length === 0) return '';
  const counts = repeats.map(({ of, polls }) => `${nameOf(of)} ${polls} times`);
  const unread = repeats.filter(({ of }) => clocks.every(({ id }) => id !== of)).map(({ of }) => nameOf(of));
  return [
    `${nameOf(event.node)} repeats a POLL if its REPORT is slow or missing, so it polls ${formatAll(counts)}.`,
    ...(unread.length < repeats.length ? ['It uses the shortest round trip.'] : []),
    ...(unread.length > 0 ? [`It gets no usable REPORT from ${formatAll(unread)}.`] : []),
  ].join(' ');
}

/**
 * The textbook's formula for each offset. The leader records an offset and its round trip. If times count from the
 * poll, these two give the reported time and the leader's own. `formatter` is that of the round's other numbers.
 */
export function workOutOffsets(
  { event, clocks }: CorrectionOf<'round'>,
  formatter: Formatter,
  { nameOf }: Cast,
): Pick<StoryStep, 'working' | 'note'> {
  const lines = clocks
    .filter(({ id }) => id !== event.node)
    .map(({ id, us, roundTripUs }) => {
      const halfUs = fine.round(roundTripUs / 2);
      // Rounding twice must not give another offset than rounding once.
      const isSafe = formatter.round(fine.round(us)) === formatter.round(us);
      const offsetUs = isSafe ? fine.round(us) : fine.round(us) - Math.sign(us) * fineUnitUs;
      const roundTrip = fine.number(2 * halfUs);
      const terms = `${fine.number(offsetUs + halfUs)} + ${roundTrip} / 2 − ${roundTrip}`;
      const exact = fine.signed(offsetUs);
      const result = formatter.signed(us);
      if (result === exact) return `${nameOf(id)}: ${terms} = ${result}`;
      return `${nameOf(id)}: ${terms}${formatter.unit === fine.unit ? '' : ` = ${exact}`} ≈ ${result}`;
    });
  return {
    working: ['offset = reported time + RTT / 2 − own time', ...lines],
    note: `Times count from when ${nameOf(event.node)} sent the POLL, so its own time equals the RTT.`,
  };
}
