/** How one node corrects its own clock: by Cristian's exchange, a fitted line, Marzullo's selection, or a user's program. */

import type { NameOf } from '../../core/text/names.ts';
import { fineUnitUs, formatterOfRound, noteMinutes } from './arithmetic.ts';
import type { Wordings } from './wordings.ts';

const { number, operand, ms, signed } = formatterOfRound(fineUnitUs);

type Node = { node: number };
type Adjustment = Node & { byUs: number };
type Rank = { rank: 'shortest' | 'last'; exchanges: number };

const nameLast = (exchanges: number): string =>
  exchanges === 1 ? 'its last exchange' : `its last ${exchanges} exchanges`;

function describeDistance({ node, server, byUs }: Adjustment & { server: number }, nameOf: NameOf): string {
  const distance = `${ms(Math.abs(byUs))}${noteMinutes(byUs)}`;
  return `${nameOf(node)} appeared to be ${distance} ${byUs < 0 ? 'ahead of' : 'behind'} ${nameOf(server)}`;
}

export const readingWordings = {
  'exchange-title': ({ rank, exchanges }: Rank) =>
    exchanges === 1
      ? 'Cristian’s algorithm: an exchange'
      : `Cristian’s algorithm: the ${rank} of ${exchanges} exchanges`,
  'exchange-subject': ({ rank, exchanges }: Rank) =>
    exchanges === 1 ? 'An exchange' : `The ${rank} of ${exchanges} exchanges`,
  'reads-t0': ({ node, server }: Node & { server: number }, nameOf) =>
    `${nameOf(node)} reads its clock, T0, and sends REQUEST to ${nameOf(server)}`,
  'reads-ts': ({ server }: { server: number }, nameOf) =>
    `${nameOf(server)} reads its clock, Ts, and sends that time in a REPLY`,
  'reads-t1': ({ node }: Node, nameOf) =>
    `The REPLY arrives when ${nameOf(node)}’s clock shows T1. This gives the round-trip time, RTT`,
  'assumes-half': ({ node }: Node, nameOf) => `${nameOf(node)} assumes that the REPLY took half the round trip`,
  accuracy: ({ roundTripUs }: { roundTripUs: number }) =>
    `The accuracy of one exchange is ±RTT / 2 = ±${ms(roundTripUs / 2)}`,
  distance: describeDistance,
  'distance-follows': (fact: Adjustment & { server: number }, nameOf) => `So ${describeDistance(fact, nameOf)}`,
  'round-trip-sum': ({ t0, t1 }: { t0: number; t1: number }) =>
    `RTT = T1 − T0 = ${number(t1)} − ${number(t0)} = ${ms(t1 - t0)}`,
  'new-time-sum': ({ ts, roundTripUs }: { ts: number; roundTripUs: number }) =>
    `new time = Ts + RTT / 2 = ${number(ts)} + ${number(roundTripUs)} / 2 = ${ms(ts + roundTripUs / 2)}`,
  'exchange-sum': ({ newTimeUs, t1 }: { newTimeUs: number; t1: number }) =>
    `adjustment from this exchange = new time − T1 = ${number(newTimeUs)} − ${number(t1)} = ${signed(newTimeUs - t1)}`,
  'slew-sum': ({ byUs, slewUs }: { byUs: number; slewUs: number }) =>
    `minus the unfinished slew = ${number(byUs)} − ${operand(slewUs)} = ${signed(byUs - slewUs)}`,
  adjusted: ({ node, byUs }: Adjustment, nameOf) => `${nameOf(node)} adjusted its clock by ${signed(byUs)}`,
  'combines-instead': ({ node, exchanges }: Node & { exchanges: number }, nameOf) =>
    `${nameOf(node)} does not rely on this result, but combines its ${exchanges} exchanges`,
  'combined-adjustment': ({ byUs }: { byUs: number }) => `It adjusted its clock by ${signed(byUs)}`,

  'fits-instead': ({ node, exchanges }: Node & { exchanges: number }, nameOf) =>
    `${nameOf(node)} does not rely on this result, but fits a line to ${nameLast(exchanges)}`,
  fits: ({ node, of, exchanges }: Node & { of: number; exchanges: number }, nameOf) =>
    `${nameOf(node)} fits a line to ${nameLast(exchanges)} with ${nameOf(of)}`,
  /** The line gives the offset of the node `of`, or else an adjustment. */
  'line-result'(
    { of, us, unitUs, isLimited }: { of?: number; us: number; unitUs: number; isLimited: boolean },
    nameOf,
  ) {
    const name = of === undefined ? 'its adjustment' : `${nameOf(of)}’s offset`;
    const value = formatterOfRound(unitUs).signed(us);
    return isLimited
      ? `Its fit misses a bar, so it moves the line to ${value}. That is ${name}`
      : `The line gives ${name}: ${value}`;
  },
  'dots-key': () =>
    'A dot is one exchange, allowing for later drift and adjustments. Its bar is ±RTT / 2, so a slow one says little',
  'dots-shown': ({ count }: { count: number }) => `The picture has ${count} dots`,

  'selection-title': () => 'A reading with Marzullo’s algorithm',
  'selection-subject': () => 'A reading',
  'server-offsets': ({ node }: Node, nameOf) => `These are the servers’ offsets from ${nameOf(node)}’s clock`,
  'server-offset': (
    { of, us, boundUs, isLeftOut }: { of: number; us: number; boundUs: number; isLeftOut: boolean },
    nameOf,
  ) => `${nameOf(of)}: ${signed(us)} ±${ms(boundUs)}${isLeftOut ? ', left out' : ''}`,
  'bands-key': () => 'Each server’s clock lies within its band',
  'server-errors-key': ({ node }: Node, nameOf) =>
    `${nameOf(node)} also allows for each server’s own error, which the bands do not show`,
  selected: ({ node, followed, servers, byUs }: Adjustment & { followed: number; servers: number }, nameOf) =>
    `${nameOf(node)} followed ${followed} of ${servers} servers and adjusted its clock by ${signed(byUs)}`,

  'program-title': ({ node }: Node, nameOf) => `An adjustment by the program on ${nameOf(node)}`,
  'program-subject': () => 'An adjustment',
  'program-moved': ({ node, byUs }: Adjustment, nameOf) => `${nameOf(node)} moved its clock by ${signed(byUs)}`,
  'adoption-title': ({ node }: Node, nameOf) => `${nameOf(node)} as the new time server`,
  'adoption-subject': () => 'A new time server',
  adopted: ({ node, byUs }: Adjustment, nameOf) =>
    `${nameOf(node)} moved its clock by ${signed(byUs)} to match the other members`,
  'last-messages-key': ({ node }: Node, nameOf) => `The picture has the last messages to and from ${nameOf(node)}`,
  'adjusted-none': ({ node, reason }: Node & { reason: string }, nameOf) =>
    `${nameOf(node)} adjusted no clocks. Reason: ${reason}`,
} satisfies Wordings;
