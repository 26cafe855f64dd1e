/**
 * Mutants of the line fit in `shared/algorithms/clocks/disciplines/strip/strip.ts`: versions with a deliberate bug, which the
 * tests must find.
 */
import { microseconds } from '../../../../core/time.ts';
import { midpointOf } from '../../estimation/exchange.ts';
import { alterExchanges, type Mutant } from '../mutant.ts';

export const mutants: readonly Mutant[] = [
  {
    name: 'strip/follows-an-edge',
    says: 'the fit follows the requests at the edge of the strip instead of its centre',
    plant: (correctFit) => (exchanges, expected) => {
      const line = correctFit(exchanges, expected);
      return { ...line, ahead: line.ahead + line.margin };
    },
  },
  {
    name: 'strip/pairs-the-ways',
    says: 'each exchange is reduced to its midpoint, so a slow reply hides a fast request',
    plant: alterExchanges((all) =>
      all.map((e) => ({ ...e, high: microseconds(midpointOf(e)), low: microseconds(midpointOf(e)) })),
    ),
  },
  {
    name: 'strip/forgets-each-reading',
    says: 'the fit uses only the exchanges of the last reading',
    plant: alterExchanges((all) => all.slice(-8)),
  },
];
