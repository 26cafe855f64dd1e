/** Bugs planted into the widest strip. */
import { microseconds } from '../../../time.ts';
import { middle } from '../../estimation/exchange.ts';
import { hearing, type Mutant } from '../mutant.ts';

export const mutants: readonly Mutant[] = [
  {
    name: 'strip/follows-an-edge',
    says: 'the line runs along the requests, and not in the middle of the strip',
    plant: (sound) => (exchanges, expected) => {
      const line = sound(exchanges, expected);
      return { ...line, ahead: line.ahead + line.margin };
    },
  },
  {
    name: 'strip/pairs-the-ways',
    says: 'each exchange is reduced to its middle, so that a quick request is lost with its slow reply',
    plant: hearing((all) => all.map((e) => ({ ...e, high: microseconds(middle(e)), low: microseconds(middle(e)) }))),
  },
  {
    name: 'strip/forgets-each-reading',
    says: 'only the exchanges of the last reading count',
    plant: hearing((all) => all.slice(-8)),
  },
];
