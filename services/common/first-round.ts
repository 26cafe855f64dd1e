/**
 * Writes out the arithmetic of a Berkeley round that takes the mean of all clocks, so that a student can check it by
 * hand. That is the first round, and the one after a scramble. The leader logs it, and `up`, `demo` and `scramble` print it.
 */
import type { HistoryEvent } from '../../shared/runtime/history.ts';

/**
 * Returns the function to call with each event. That function returns `undefined` unless the event finishes a round.
 * For such an event it returns the sentences, or none if the round did not take the plain mean.
 */
export function firstRoundExplainer(
  nameOf: (id: number) => string,
  { showsAdjustments = false } = {},
): (event: HistoryEvent) => readonly string[] | undefined {
  /** By coordinator and peer: the offset that was read last. */
  const offsetsUs = new Map<string, number>();
  return (event) => {
    if (event.kind === 'berkeley.sampled') offsetsUs.set(`${event.node} ${event.of}`, event.offset);
    if (event.kind !== 'berkeley.round-finished') return undefined;
    const { node, round, rule, averaged } = event;
    if (rule !== 'mean') return [];
    const clocks = averaged
      .toSorted((a, b) => a - b)
      .map((id) => ({ name: nameOf(id), us: id === node ? 0 : offsetsUs.get(`${node} ${id}`) }));
    // The sum is calculated from the rounded offsets, so that it is exactly what a reader gets.
    const terms = clocks.flatMap(({ name, us }) => (us === undefined ? [] : [{ name, tenths: Math.round(us / 100) }]));
    if (terms.length < clocks.length) return [];
    const total = terms.reduce((sum, { tenths }) => sum + tenths, 0);
    const offsets = terms.map(({ name, tenths }) => `${name} ${formatSigned(tenths)}`).join(', ');
    const sum = terms
      .map(({ tenths }, i) =>
        i === 0 ? formatTenths(tenths) : `${tenths < 0 ? '-' : '+'} ${formatTenths(Math.abs(tenths))}`,
      )
      .join(' ');
    const mean = Math.sign(total) * Math.round(Math.abs(total) / terms.length);
    const adjustments = terms.map(({ name, tenths }) => `${name} ${formatSigned(mean - tenths)}`).join(', ');
    return [
      `Berkeley round ${round}: each clock minus ${nameOf(node)}'s clock, in ms: ${offsets}`,
      `Berkeley round ${round}: the mean is (${sum}) / ${terms.length} = ${formatTenths(total)} / ${terms.length} = ${formatTenths(mean)} ms; every clock moves to the mean`,
      ...(showsAdjustments
        ? [`Berkeley round ${round}: each adjustment is the mean minus the offset, in ms: ${adjustments}`]
        : []),
    ];
  };
}

const formatTenths = (tenths: number): string => (tenths === 0 ? '0' : (tenths / 10).toFixed(1));
const formatSigned = (tenths: number): string => `${tenths > 0 ? '+' : ''}${formatTenths(tenths)}`;
