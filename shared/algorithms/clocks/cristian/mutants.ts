import { type Duration, elapsed, half, microseconds, none, ppm } from '../../../core/time.ts';
import type { FittedLine } from '../disciplines/descriptor.ts';
import { type Mutant, mutateSteps, withoutCorrections } from '../mutant.ts';
import type { ErrorBound } from '../sync-state.ts';
import type { Cristian } from './types.ts';

export const mutants: readonly Mutant<Cristian>[] = [
  {
    name: 'cristian/never-corrects',
    says: 'corrections are never applied to the clock',
    rule: 'clock.bound',
    plant: mutateSteps({ effects: withoutCorrections }),
  },
  {
    name: 'cristian/serves-its-own-time',
    says: "a restarted leader serves its own time, instead of adopting the group's",
    rule: 'clock.convergence',
    plant: mutateSteps({
      after: (state) => ({ ...state, adoption: state.adoption && { ...state.adoption, sources: new Map() } }),
    }),
  },
  {
    name: 'cristian/guesses-least-delay',
    says: 'the client uses half of the shortest round trip as the minimum delay, as if paths were symmetric',
    rule: 'clock.bound',
    plant: mutateSteps({
      state(state, input, now) {
        if (input.kind !== 'message' || input.message.kind !== 'cristian.reply') return state;
        const halfTrip = half(elapsed(input.message.origin, now.raw));
        return {
          ...state,
          leastDelay: state.leastDelay === 0 || halfTrip < state.leastDelay ? halfTrip : state.leastDelay,
        };
      },
    }),
  },
  {
    name: 'cristian/ignores-the-way-back',
    says: "the client subtracts the round trip from the server's time, instead of adding half of it for the reply",
    rule: 'clock.bound',
    plant: mutateSteps({
      input(input, _, now) {
        if (input.kind !== 'message' || input.message.kind !== 'cristian.reply') return input;
        const halfTrip = half(elapsed(input.message.origin, now.raw));
        return {
          ...input,
          message: {
            ...input.message,
            clock: (input.message.clock - 3 * halfTrip) as typeof input.message.clock,
            bound: none as Duration,
          },
        };
      },
    }),
  },
  {
    name: 'cristian/claims-by-the-line',
    says: 'the error bound shrinks with the number of exchanges like a standard error, but statistics cannot detect an asymmetric path',
    rule: 'clock.bound',
    plant: mutateSteps({
      after: (state) =>
        alterErrorBound(state, (bound) => ({
          ...bound,
          error: microseconds(standardError(state.track?.line) ?? bound.error),
        })),
    }),
  },
  {
    name: 'cristian/claims-steadily-by-the-line',
    says: 'the narrower error bound shrinks with the number of exchanges, as if steady oscillators made paths symmetric',
    rule: 'clock.steady',
    plant: mutateSteps({
      after: (state) =>
        alterErrorBound(state, ({ steady, ...bound }) => ({
          ...bound,
          steady: steady && { ...steady, error: microseconds(standardError(state.track?.line) ?? steady.error) },
        })),
    }),
  },
  {
    name: 'cristian/grows-by-drift-alone',
    says: 'the growth of the error bound includes the drift of the raw clocks, but omits the frequency correction',
    rule: 'clock.bound',
    plant: mutateSteps({
      after: (state) =>
        alterErrorBound(state, (bound) => ({
          ...bound,
          growth: ppm(bound.growth - Math.abs(state.track?.line?.rate ?? 0)),
        })),
    }),
  },
];

const standardError = (line: FittedLine | undefined): number | undefined =>
  line && line.margin / Math.sqrt(line.exchanges);

const alterErrorBound = (state: Cristian['state'], change: (bound: ErrorBound) => ErrorBound): Cristian['state'] => ({
  ...state,
  sync: { ...state.sync, errorBound: state.sync.errorBound && change(state.sync.errorBound) },
});
