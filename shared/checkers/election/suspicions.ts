/**
 * What a failure detector promises once all has been quiet for a while (Chandra and Toueg 1996, section 2.2): a process that has crashed is
 * suspected by everybody who lives (strong completeness), and nobody who lives is (eventual strong accuracy).
 */
import { type DetectorConfig, longestTimeout } from '../../detector/heartbeat.ts';
import type { TrueTime } from '../../time.ts';
import type { Observer } from '../observer.ts';
import { detectors } from '../rests.ts';
import type { Rule } from '../rule.ts';

export function suspicions(observer: Observer, detector: DetectorConfig): Rule {
  const { cluster, breaches } = observer;
  const findings = observer.findings('detector.suspicions', detectors);
  const limit = 2 * longestTimeout(detector);

  function wrong(): readonly string[] {
    const { live, members, up } = cluster;
    return [...members].flatMap((peer) => {
      const isUp = up.has(peer);
      const by = live.filter((id) => id !== peer && (cluster.opinionsOf(id).get(peer) === 'suspected') === isUp);
      if (by.length === 0) return [];
      const [who, what] = [cluster.named(by), cluster.name(peer)];
      return [isUp ? `${what} lives, and is suspected by ${who}` : `${what} is down, and not suspected by ${who}`];
    });
  }

  /** How many opinions of one member about another there are to check. */
  const pairs = (): number => cluster.live.length * (cluster.members.size - 1);

  return {
    on: {},
    verdicts(at) {
      const says = wrong().join('; ');
      if (says === '') return findings.verdicts(at, pairs(), 'every process that is down is suspected, and no other');
      const since = (at - limit) as TrueTime;
      // A process that has crashed or stood still a moment ago is still to be noticed, or to be heard again. And where a link loses anything, it may lose
      // heartbeats, of which histories do not tell.
      const isSettled = breaches.before(detectors, { at, since }) === undefined && observer.disturbed < since;
      return isSettled ? [findings.verdict(at, '', { at, since, says, proof: [] })] : findings.verdicts(at, 0, 'not quiet for long enough to tell');
    },
  };
}
