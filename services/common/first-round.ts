/**
 * Writes out the arithmetic of a Berkeley round that takes the mean or the median of all clocks, so that a student can check it by
 * hand. That is the first round, and the one after a scramble. The leader logs it, and `up`, `demo` and `scramble` print it.
 */
import type { HistoryEvent } from '../../shared/runtime/history.ts';

/**
 * Returns the function to call with each event. That function returns `undefined` unless the event finishes a round.
 * For such an event it returns the sentences, or none if the round took another average, or did not record its clocks.
 */
export function firstRoundExplainer(
  nameOf: (id: number) => string,
  { showsAdjustments = false } = {},
): (event: HistoryEvent) => readonly string[] | undefined {
  return (event) => {
    if (event.kind !== 'berkeley.round-finished') return undefined;
    const { node, round, rule, counted, average } = event;
    if ((rule !== 'mean' && rule !== 'median') || counted === undefined) return [];
    // The sum is calculated from the rounded offsets, so that it is exactly what a reader gets.
    const terms = counted.map(({ of, offset }) => ({ name: nameOf(of), tenths: Math.round(offset / 100) }));
    const total = terms.reduce((sum, { tenths }) => sum + tenths, 0);
    const offsets = terms.map(({ name, tenths }) => `${name} ${formatSigned(tenths)}`).join(', ');
    const sum = terms
      .map(({ tenths }, i) =>
        i === 0 ? formatTenths(tenths) : `${tenths < 0 ? '-' : '+'} ${formatTenths(Math.abs(tenths))}`,
      )
      .join(' ');
    const result =
      rule === 'mean' ? Math.sign(total) * Math.round(Math.abs(total) / terms.length) : Math.round(average / 100);
    const working = rule === 'mean' ? `(${sum}) / ${terms.length} = ${formatTenths(total)} / ${terms.length} = ` : '';
    const adjustments = terms.map(({ name, tenths }) => `${name} ${formatSigned(result - tenths)}`).join(', ');
    return [
      `Berkeley round ${round}: each clock minus ${nameOf(node)}'s clock, in ms: ${offsets}`,
      `Berkeley round ${round}: the ${rule} is ${working}${formatTenths(result)} ms; every clock moves to the ${rule}`,
      ...(showsAdjustments
        ? [`Berkeley round ${round}: each adjustment is the ${rule} minus the offset, in ms: ${adjustments}`]
        : []),
    ];
  };
}

const formatTenths = (tenths: number): string => (tenths === 0 ? '0' : (tenths / 10).toFixed(1));
const formatSigned = (tenths: number): string => `${tenths > 0 ? '+' : ''}${formatTenths(tenths)}`;
