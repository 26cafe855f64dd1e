import { ppm } from '../../../../core/time.ts';
import { alterExchanges, type Mutant } from '../mutant.ts';

export const mutants: readonly Mutant[] = [
  {
    name: 'regression/hears-replies-only',
    says: 'the fit uses only the replies, as if they had no delay',
    plant: alterExchanges((all) => all.map((e) => ({ ...e, high: e.low }))),
  },
  {
    name: 'regression/regresses-on-age',
    says: 'the fit uses the age of an exchange instead of its time, so the slope has the wrong sign',
    plant: (correctFit) => (exchanges, expected) => {
      const line = correctFit(exchanges, expected);
      return { ...line, rate: ppm(-line.rate) };
    },
  },
  {
    name: 'regression/sees-bends-everywhere',
    says: 'the runs test discards all but three exchanges',
    plant: alterExchanges((all) => all.slice(-3)),
  },
];
