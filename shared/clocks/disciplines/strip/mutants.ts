/** Mutants of the widest strip. */
import { microseconds } from '../../../time.ts';
import { middle } from '../../estimation/exchange.ts';
import { hearing, type Mutant } from '../mutant.ts';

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
    plant: hearing((all) => all.map((e) => ({ ...e, high: microseconds(middle(e)), low: microseconds(middle(e)) }))),
  },
  {
    name: 'strip/forgets-each-reading',
    says: 'the fit uses only the exchanges of the last reading',
    plant: hearing((all) => all.slice(-8)),
  },
];
