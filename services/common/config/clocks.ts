/** Reads the settings of the clock algorithms from the environment. TUNING overrides the other variables. */
import type { Tuning } from '../../../shared/runtime/tuning.ts';
import type { VariableValues } from './variables.ts';

type Defined<Settings> = { [Key in keyof Settings]?: NonNullable<Settings[Key]> };

const withoutUnset = <Settings extends object>(settings: Settings): Defined<Settings> =>
  Object.fromEntries(Object.entries(settings).filter(([, value]) => value !== undefined)) as Defined<Settings>;

export function clockTuning(values: VariableValues): Tuning {
  const { CLOCK_PERIOD_MS: period, SETTLE_MS: settle, RHO_PPM: rho, DISCIPLINE: discipline } = values;
  const { CRISTIAN_SAMPLES: samples, ESTIMATOR: estimator } = values;
  const { BERKELEY_PROBES: probes, BERKELEY_GATHER_MS: gather, BERKELEY_GAMMA_MS: gamma, AVERAGE: average } = values;
  const common = withoutUnset({ period, settle, rho, discipline });
  return {
    ...(values.DRIFTS === 'large' && { drifts: 'large' }),
    servers: values.SERVERS ?? 'leader',
    cristian: { ...common, ...withoutUnset({ samples, attempts: samples, estimator }), ...values.TUNING?.cristian },
    berkeley: {
      ...common,
      ...withoutUnset({ probes, gather, gamma, average }),
      // A live cluster begins as on the lab sheet. A scenario on real nodes states its own rule in TUNING.
      firstRound: 'mean',
      ...values.TUNING?.berkeley,
    },
  };
}
