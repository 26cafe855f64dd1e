/**
 * What a failure detector promises once all has been quiet for a while (Chandra and Toueg 1996, section 2.2): a process that has crashed is
 * suspected by everybody who lives (strong completeness), and nobody who lives is (eventual strong accuracy).
 */
import { type DetectorConfig, longestTimeout } from '../../detector/heartbeat.ts';
import type { NodeId } from '../../protocol.ts';
import type { TrueTime } from '../../time.ts';
import type { Breach } from '../breaches.ts';
import type { Observer } from '../observer.ts';
import { detectors } from '../rests.ts';
import type { Rule } from '../rule.ts';
import { graver, type Verdict } from '../verdict.ts';
import type { ShapedLinks } from './shaped-links.ts';

/** `unrecorded` lists the faults that affect heartbeats and that the history does not show; `shaped` has those that it shows. */
export function suspicions(observer: Observer, detector: DetectorConfig, unrecorded: readonly Breach[], shaped: ShapedLinks): Rule {
  const { cluster, breaches } = observer;
  const findings = observer.findings('detector.suspicions', detectors);
  const limit = 2 * longestTimeout(detector);

  /** The wrong opinions, apart from those of a `node` about a `peer` that are excused. */
  function wrong(isExcused: (node: NodeId, peer: NodeId) => boolean = () => false): readonly string[] {
    const { live, members, up } = cluster;
    return [...members].flatMap((peer) => {
      const isUp = up.has(peer);
      const by = live.filter((id) => id !== peer && (cluster.opinionsOf(id).get(peer) === 'suspected') === isUp && !isExcused(id, peer));
      if (by.length === 0) return [];
      const [who, what] = [cluster.named(by), cluster.name(peer)];
      return [isUp ? `${what} lives, and is suspected by ${who}` : `${what} is down, and not suspected by ${who}`];
    });
  }

  /** How many opinions of one member about another there are to check. */
  const pairs = (): number => cluster.live.length * (cluster.members.size - 1);

  /** Why `node` may be wrong about `peer`. Only a pause of its own keeps it from suspecting a peer that is down. */
  function causeOf(node: NodeId, peer: NodeId, since: TrueTime, at: TrueTime): Breach | undefined {
    const isUp = cluster.up.has(peer);
    const concerns = ({ assumption, of }: Breach): boolean =>
      assumption === 'no-long-pause' ? of[0] === node || (isUp && of[0] === peer) : isUp && (of.length === 0 || (of[0] === peer && of[1] === node));
    const fault =
      unrecorded.find((breach) => breach.from <= at && breach.until >= since && concerns(breach)) ??
      (isUp ? shaped.find(peer, node, since, at) : undefined);
    // Heartbeats and time-outs are timed by the hardware clocks.
    return fault ?? breaches.before(['bounded-drift'], { at, since, about: isUp ? [node, peer] : [node] });
  }

  function settledVerdict(says: string, since: TrueTime, at: TrueTime): Verdict {
    let cause: Breach | undefined;
    const unexplained = wrong((node, peer) => {
      const found = causeOf(node, peer, since, at);
      cause ??= found;
      return found !== undefined;
    }).join('; ');
    if (unexplained !== '') return findings.verdict(at, '', { at, since, says: unexplained, proof: [] });
    return graver({ rule: 'detector.suspicions', verdict: 'at-risk', detail: `${says}; ${cause?.says}` }, findings.verdict(at, says));
  }

  return {
    on: {},
    verdicts(at) {
      const says = wrong().join('; ');
      if (says === '') return findings.verdicts(at, pairs(), 'every process that is down is suspected, and no other');
      const since = (at - limit) as TrueTime;
      // A process that has crashed or stood still a moment ago is still to be noticed, or to be heard again. And where a link loses anything, it may lose
      // heartbeats, of which histories do not tell.
      const isSettled = breaches.before(detectors, { at, since }) === undefined && observer.disturbed < since;
      return isSettled ? [settledVerdict(says, since, at)] : findings.verdicts(at, 0, 'not quiet for long enough to tell');
    },
  };
}
