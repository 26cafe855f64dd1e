/** Bugs planted into the Kalman filter. */
import { hearing, type Mutant } from '../mutant.ts';

export const mutants: readonly Mutant[] = [
  {
    name: 'kalman/never-predicts',
    says: 'no time passes between two exchanges',
    plant: hearing((all) => all.map((e) => ({ ...e, at: all.at(-1)?.at ?? e.at }))),
  },
  {
    name: 'kalman/keeps-the-first-rate',
    says: 'the rate that was found is not handed on',
    plant: (sound) => (exchanges, expected) => ({ ...sound(exchanges, expected), rate: expected }),
  },
  {
    name: 'kalman/starts-anew',
    says: 'the state is lost from one exchange to the next',
    plant: hearing((all) => all.slice(-1)),
  },
];
