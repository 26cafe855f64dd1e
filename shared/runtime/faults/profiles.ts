/**
 * Device profiles: fault schedules that give any node the links and the sleep pattern of a phone or a laptop.
 *
 * A phone on 3G has round trips of 100 to 300 ms with a heavy tail, and loss bursts when it changes cell. Its processes
 * are paused while its screen is off. A laptop on WiFi has fast links with occasional retries, and loses its connection
 * briefly when it changes access point.
 */
import { between, stream } from '../../core/random.ts';
import { type Duration, milliseconds, minus, seconds, shortest, sum } from '../../core/time.ts';
import type { FaultSchedule } from './nemesis.ts';

export const profiles = ['mobile', 'laptop'] as const;
export type Profile = (typeof profiles)[number];

export function planProfile(profile: Profile, node: string, lasts: Duration, seed: number): FaultSchedule {
  const links = { from: [node], both: true };
  const always = { at: milliseconds(0), links, lasts };
  if (profile === 'laptop')
    return [
      { ...always, verb: 'delay', delay: { distribution: 'pareto', least: milliseconds(1), shape: 1.5 } },
      { ...always, verb: 'burst', begins: 0.005, ends: 0.2 },
      ...randomTimes(seed, lasts, seconds(20)).map(
        (at) => ({ at, verb: 'hold', links, lasts: shortest(milliseconds(800), minus(lasts, at)) }) as const,
      ),
    ];
  return [
    { ...always, verb: 'delay', delay: { distribution: 'pareto', least: milliseconds(50), shape: 2.5 } },
    { ...always, verb: 'burst', begins: 0.01, ends: 0.1 },
    ...randomTimes(seed, lasts, seconds(15)).map(
      (at) => ({ at, verb: 'pause', node, lasts: shortest(seconds(6), minus(lasts, at)) }) as const,
    ),
  ];
}

/** Random times, `every` plus up to 5 s apart, and none in the last second. */
function randomTimes(seed: number, lasts: Duration, every: Duration): readonly Duration[] {
  const random = stream(seed, 'moments');
  const times: Duration[] = [];
  for (
    let at = milliseconds(Math.round(between(random, 2_000, 6_000)));
    at < lasts - seconds(1);
    at = sum(at, every, milliseconds(Math.round(between(random, 0, 5_000))))
  )
    times.push(at);
  return times;
}
