/**
 * Gives a manual election the time that it needs in containers. Its message count assumes that the killed nodes are
 * gone when it starts, and that every answer arrives before its timeout. A scenario may allow 50 ms for the first and
 * 100 ms for the second, which containers often miss.
 */

import { longest, seconds, sum } from '../../../shared/core/time.ts';
import { electionConfigOf } from '../../../shared/runtime/tuning.ts';
import type { Scenario } from '../../../shared/scenarios/scenario.ts';

const minAnswerTimeout = seconds(3);

/**
 * Changes only a scenario in which nodes are killed, then an election is started, and nothing else happens. In any
 * other scenario, a longer wait could change the order of events that its author wanted.
 */
export function withContainerTiming(scenario: Scenario): Scenario {
  const { election, mutex, timeline, span } = scenario;
  const kills = timeline.filter((entry) => entry.verb === 'kill' && entry.lasts === undefined);
  const elects = timeline.filter(({ verb }) => verb === 'elect');
  const start = elects[0]?.at;
  const isSingleElection =
    start !== undefined &&
    kills.length + elects.length === timeline.length &&
    kills.every(({ at }) => at < start) &&
    elects.every(({ at }) => at === start);
  if (!isSingleElection || election?.begins !== 'manual' || mutex !== undefined) return scenario;
  const wait = seconds(5 + kills.length / 2);
  const answerWithin = longest(minAnswerTimeout, electionConfigOf(scenario).answerWithin);
  return {
    ...scenario,
    election: { ...election, answerWithin },
    timeline: [...kills, ...elects.map((entry) => ({ ...entry, at: sum(start, wait) }))],
    span: sum(span, wait, answerWithin, answerWithin),
  };
}
