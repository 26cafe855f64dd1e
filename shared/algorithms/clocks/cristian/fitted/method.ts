/** The method of the disciplines that fit a line. The client matches the server's rate as well as its time. */
import type { Duration } from '../../../../core/time.ts';
import { disciplines, type FittedDiscipline } from '../../disciplines/index.ts';
import { holdoverOf, keepsTime } from '../../holdover.ts';
import type { Method } from '../method.ts';
import type { Config, State } from '../types.ts';
import { concludeFromFit, recordExchange } from './fitted-reading.ts';

/**
 * The first reading sends its requests without a pause. Later readings spread them evenly over the period, to improve
 * the fitted line.
 */
const isSpread = ({ track }: State): boolean =>
  track !== undefined && (track.line !== undefined || track.probation > 0);

export const fittedMethod = (config: Config, discipline: FittedDiscipline): Method => ({
  holdoverOf: ({ sync }, now) =>
    keepsTime(config.policy, now.frequency)
      ? holdoverOf(sync, { period: config.period, perPeriod: config.samples }, now)
      : undefined,
  beginTerm: () => [],
  requestSpacing: (state) => (isSpread(state) ? ((config.period / config.samples) as Duration) : undefined),
  recordExchange: (state, sample, reply, departed, now) => recordExchange(config, state, sample, reply, departed, now),
  usesUnfinishedReading: true,
  conclude: (state, samples, newest, now) =>
    concludeFromFit(config, disciplines[discipline], state, samples.at(-1) ?? samples[0], newest, now),
  adoption: { discipline: disciplines[discipline], adoptsRate: true },
});
