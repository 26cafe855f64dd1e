import { alterExchanges, type Mutant } from '../mutant.ts';

export const mutants: readonly Mutant[] = [
  {
    name: 'kalman/never-predicts',
    says: 'the filter assumes that no time passes between two exchanges',
    plant: alterExchanges((all) => all.map((e) => ({ ...e, at: all.at(-1)?.at ?? e.at }))),
  },
  {
    name: 'kalman/keeps-the-first-rate',
    says: 'the filter returns the expected rate instead of the estimated one',
    plant: (correctFit) => (exchanges, expected) => ({ ...correctFit(exchanges, expected), rate: expected }),
  },
  {
    name: 'kalman/starts-anew',
    says: 'the filter loses its state after each exchange',
    plant: alterExchanges((all) => all.slice(-1)),
  },
];
