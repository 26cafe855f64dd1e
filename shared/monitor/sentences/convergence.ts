/** How far apart the clocks were, and how they came together. */

import { formatElapsed } from '../../core/text/duration.ts';
import type { NameOf } from '../../core/text/names.ts';
import { formatAll, pluralise } from '../../core/text/plural.ts';
import type { CloseUp, RoundCount } from '../facts/episodes.ts';
import { titleOf } from './algorithms.ts';
import { formatterFor } from './arithmetic.ts';
import { formatOffset, formatTimeSpan, unbroken } from './format.ts';
import type { Ids, Wordings } from './wordings.ts';

/** The amounts are differences of a chart's rounded labels. */
export type Spread =
  /** `peakUs` is set if clocks that started together moved apart. */
  | { readonly kind: 'start'; readonly us: number; readonly peakUs: number | null }
  | { readonly kind: 'drift' | 'stop' | 'partition'; readonly us: number }
  | {
      readonly kind:
        | 'console'
        | 'scramble'
        | 'jump'
        | 'jumps'
        | 'join'
        | 'restart'
        | 'restarts'
        | 'resumption'
        | 'heal'
        | 'fault-end'
        | 'thaw';
      readonly us: number;
      readonly nodes: Ids;
    };

export type Ending =
  | { readonly kind: 'interrupted' | 'open' }
  | {
      readonly kind: 'together';
      readonly withinUs: number;
      /** Whether the spread shrank because a clock stopped. */
      readonly hasLostClock: boolean;
      /** `us` is the time from the first of them. */
      readonly rounds: (Pick<RoundCount, 'unit' | 'count'> & { readonly us: number }) | null;
    };

function describeSpread(spread: Spread, nameOf: NameOf): string {
  const span = formatTimeSpan(spread.us);
  const names = 'nodes' in spread ? formatAll(spread.nodes.map(nameOf)) : '';
  if (spread.kind === 'start' && spread.peakUs !== null)
    return `The clocks started ${span} apart and moved up to ${formatTimeSpan(spread.peakUs)} apart`;
  return {
    start: `The clocks started ${span} apart`,
    drift: `The clocks moved up to ${span} apart`,
    stop: `The clocks moved up to ${span} apart while the synchronisation was stopped`,
    partition: `The clocks moved up to ${span} apart during the partition`,
    console: `The clocks were ${span} apart when the console started`,
    scramble: `The clocks were ${span} apart after a scramble`,
    jump: `The clocks were ${span} apart after ${names}’s clock jumped`,
    jumps: `The clocks were ${span} apart after the clocks of ${names} jumped`,
    join: `The clocks were ${span} apart when ${names} started`,
    restart: `The clocks were ${span} apart when ${names} came back`,
    restarts: `The clocks were up to ${span} apart when ${names} came back`,
    resumption: `The clocks were ${span} apart when the synchronisation was resumed`,
    heal: `The clocks were ${span} apart when the network was healed`,
    'fault-end': `The clocks were ${span} apart when a link fault ended`,
    thaw: `The clocks were ${span} apart when a frozen clock ran again`,
  }[spread.kind];
}

export function describeEnding(ending: Ending): string {
  if (ending.kind !== 'together')
    return ending.kind === 'open' ? 'they do not agree yet' : 'they were still apart at the next change';
  const { withinUs, hasLostClock, rounds } = ending;
  const who = hasLostClock ? 'those that still ran' : 'they';
  if (rounds === null) return `later ${who} were within ${formatTimeSpan(withinUs)}`;
  const { unit, count, us } = rounds;
  const time = `${unbroken(`${us / 1e6} s`)} from ${count === 1 ? 'that' : 'the first'} ${unit}`;
  return `${who} were within ${formatTimeSpan(withinUs)} after ${pluralise(count, unit)} (${time})`;
}

const maxFarReturns = 5;

export const convergenceWordings = {
  convergence: ({ spread, ending }: { spread: Spread; ending: Ending | null }, nameOf) =>
    ending === null ? describeSpread(spread, nameOf) : `${describeSpread(spread, nameOf)}; ${describeEnding(ending)}`,
  'offset-key': () => 'A clock that is ahead of true time has a positive offset',
  'device-key': () => 'A dashed curve is a device',
  'marks-key': () => 'Each grey line or tick at the top is a change. The table below names them all',
  'far-returns'({ clocks }: { clocks: readonly { node: number; us: number }[] }, nameOf) {
    const named = clocks.slice(0, maxFarReturns).map(({ node, us }) => `${nameOf(node)} at ${formatOffset(us)}`);
    const more = clocks.length > named.length ? [`${clocks.length - named.length} more`] : [];
    return `Clocks that came back outside the chart: ${formatAll([...named, ...more])}`;
  },
} satisfies Wordings;

export const closeUpKey =
  'The black bar is the measured spread of the members. ρ is the assumed drift, and T is the period. The errors of the readings add to 2ρT.';

/** The measured spread beside the textbook's bound. `startUs` is the start of the run. */
export function describeCloseUp(
  { fromUs, setup, limits, widest }: CloseUp,
  startUs: number,
): { readonly text: string; readonly working: readonly string[]; readonly note: string } {
  const { round, number, operand, ms } = formatterFor(100);
  const spread = ms(round(widest.highUs) - round(widest.lowUs));
  const period = unbroken(`${limits.periodUs / 1e6} s`);
  const method = `${titleOf(setup.clock)}${setup.discipline === 'offset' ? '' : ' with rate correction'}`;
  return {
    text: `${method}, every ${period}: the members were at most ${spread} apart, and 2ρT is ${ms(limits.driftUs)}.`,
    working: [
      `measured spread = ${number(widest.highUs)} − ${operand(widest.lowUs)} = ${spread}`,
      `2ρT = 2 × ${limits.rhoPpm / 1e6} × ${period} = ${ms(limits.driftUs)}`,
    ],
    note: `The close-up begins ${unbroken(formatElapsed(fromUs - startUs, 0))} after the start.`,
  };
}
