/** The end of a survey: the clock is corrected to the interval that was selected, or it is told why not. */
import { peers, type Reading, type Step } from '../../protocol.ts';
import { atMost, type Duration, half, longest, minus, type Ppm, ppm, type RawTime, sum } from '../../time.ts';
import { beyondPanicLimit, correction } from '../correction.ts';
import { apart, contradiction, disrupted, sampled, statusChange, targetOf } from '../sync-state.ts';
import { select } from './selection.ts';
import type { Config, Marzullo, State } from './vocabulary.ts';

export function finish(config: Config, state: State, now: Reading): Step<Marzullo> {
  const { survey, sync, member } = state;
  if (survey === undefined) return { state, effects: [] };
  const idle: State = { ...state, survey: undefined };
  const cleared = { kind: 'clear-timer', timer: 'marzullo.gather' } as const;
  const answers = [...survey.answers.values()];
  const growth = ppm(Math.max(apart(config.rho), ...answers.map((a) => a.growth)));
  const selection = select(
    answers.map(({ interval }) => interval),
    peers(member).length,
  );
  if (selection.kind === 'refused')
    return { state: idle, effects: [cleared, { kind: 'emit', event: { kind: 'marzullo.refused', reason: selection.reason } }] };

  const { low, high, sure, truechimers, falsetickers } = selection;
  const middle = half(sum(low, high));
  const error = sum(longest(minus(sure.high, middle), minus(middle, sure.low)), aged(survey.sent, now, growth));
  const sample = { at: now.raw, correction: middle, pending: 0 as Duration, error, growth, free: middle, apart: growth };
  const why = contradiction(sync, sample, now);
  const by = minus(middle, (targetOf(now) - now.raw) as Duration);
  const adjustment = why === undefined ? correction(sync, by, config.policy) : undefined;
  if (adjustment === undefined) {
    const doubted = disrupted(sync, why ?? beyondPanicLimit, sample);
    return {
      state: { ...idle, sync: doubted },
      effects: [cleared, { kind: 'emit', event: { kind: 'marzullo.refused', reason: doubted.why } }, ...statusChange(sync, doubted)],
    };
  }
  const corrected = sampled(sync, { leaderPending: 0 as Duration, error, asOf: now.raw, growth }, sample);
  return {
    state: { ...idle, sync: corrected },
    effects: [
      cleared,
      { kind: 'emit', event: { kind: 'marzullo.selected', by, how: adjustment.how, error, truechimers, falsetickers } },
      { kind: 'adjust-clock', adjustment },
      ...statusChange(sync, corrected),
      { kind: 'set-timer', timer: 'marzullo.silence', after: (3 * config.period) as Duration },
    ],
  };
}

/** The answers came at several instants of the survey; each may have aged by all of it. */
const aged = (sent: RawTime, now: Reading, growth: Ppm): Duration => sum(atMost((now.raw - sent) as Duration, growth), 1 as Duration);
