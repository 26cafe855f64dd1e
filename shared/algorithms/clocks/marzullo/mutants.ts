import { type Mutant, mutateSteps, withoutCorrections } from '../mutant.ts';
import type { Marzullo } from './types.ts';

export const mutants: readonly Mutant<Marzullo>[] = [
  {
    name: 'marzullo/never-corrects',
    says: 'corrections are never applied to the clock',
    rule: 'clock.bound',
    plant: mutateSteps({ effects: withoutCorrections }),
  },
  {
    name: 'marzullo/ignores-the-way',
    says: 'the client ignores the round-trip delay',
    rule: 'clock.bound',
    plant: mutateSteps({
      input: (input, _, now) =>
        input.kind === 'message' && input.message.kind === 'cristian.reply'
          ? { ...input, message: { ...input.message, origin: now.raw } }
          : input,
    }),
  },
  {
    name: 'marzullo/believes-one-for-all',
    says: 'the latest reply overwrites the earlier replies of all other servers',
    rule: 'clock.bound',
    plant: mutateSteps({
      state(state) {
        const answers = [...(state.survey?.answers ?? [])];
        const last = answers.at(-1)?.[1];
        if (state.survey === undefined || last === undefined) return state;
        const same = answers.map(([of]) => [of, { ...last, interval: { ...last.interval, of } }] as const);
        return { ...state, survey: { ...state.survey, answers: new Map(same) } };
      },
    }),
  },
];
