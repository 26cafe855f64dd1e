/** Bugs planted into the weighted regression. */
import { ppm } from '../../../time.ts';
import { hearing, type Mutant } from '../mutant.ts';

export const mutants: readonly Mutant[] = [
  {
    name: 'regression/hears-replies-only',
    says: 'the line is laid through the replies, as if they had travelled in no time',
    plant: hearing((all) => all.map((e) => ({ ...e, high: e.low }))),
  },
  {
    name: 'regression/regresses-on-age',
    says: 'the slope is taken over the age of exchanges, and has the wrong sign',
    plant: (sound) => (exchanges, expected) => {
      const line = sound(exchanges, expected);
      return { ...line, rate: ppm(-line.rate) };
    },
  },
  {
    name: 'regression/sees-bends-everywhere',
    says: 'the runs test leaves three exchanges',
    plant: hearing((all) => all.slice(-3)),
  },
];
