/**
 * The properties of the failure detector once the cluster has been quiet for a while (Chandra and Toueg 1996, section 2.2). Strong completeness:
 * every running node suspects every crashed node. Eventual strong accuracy: no running node is suspected.
 */
import { type DetectorConfig, maxDetectorTimeout } from '../../detector/heartbeat.ts';
import type { NodeId } from '../../protocol.ts';
import type { TrueTime } from '../../time.ts';
import type { BrokenAssumption } from '../broken-assumptions.ts';
import { detectorAssumptions } from '../invariant-assumptions.ts';
import type { InvariantChecker } from '../invariant-checker.ts';
import type { Observer } from '../observer.ts';
import { moreSevere, type Verdict } from '../verdict.ts';
import type { RecordedLinkFaults } from './link-faults.ts';

/** `unrecorded` lists the faults that affect heartbeats and that the history does not show; `linkFaults` has those that it shows. */
export function detectorInvariant(
  observer: Observer,
  detector: DetectorConfig,
  unrecorded: readonly BrokenAssumption[],
  linkFaults: RecordedLinkFaults,
): InvariantChecker {
  const { cluster, brokenAssumptions } = observer;
  const findings = observer.createFindings('detector.suspicions', detectorAssumptions);
  const limit = 2 * maxDetectorTimeout(detector);

  /**
   * Describes the wrong opinions, except those for which `isExplained` returns true. A node's opinion is wrong if it suspects a running peer, or does
   * not suspect a crashed one.
   */
  function wrongOpinions(isExplained: (node: NodeId, peer: NodeId) => boolean = () => false): readonly string[] {
    const { live, members, up } = cluster;
    return [...members].flatMap((peer) => {
      const isUp = up.has(peer);
      const by = live.filter((id) => id !== peer && (cluster.detectorStateOf(id).get(peer) === 'suspected') === isUp && !isExplained(id, peer));
      if (by.length === 0) return [];
      const [observers, peerName] = [cluster.formatNames(by), cluster.name(peer)];
      return [
        isUp
          ? `accuracy: ${peerName} is up but is suspected by ${observers}`
          : `completeness: ${peerName} is down but is not suspected by ${observers}`,
      ];
    });
  }

  /** How many opinions of one member about another there are to check. */
  const pairs = (): number => cluster.live.length * (cluster.members.size - 1);

  /** Why `node` may be wrong about `peer`. If `peer` is down, only a pause or clock drift of `node` can explain why `node` does not suspect it. */
  function causeOf(node: NodeId, peer: NodeId, since: TrueTime, at: TrueTime): BrokenAssumption | undefined {
    const isUp = cluster.up.has(peer);
    const concerns = ({ assumption, of }: BrokenAssumption): boolean =>
      assumption === 'no-long-pause' ? of[0] === node || (isUp && of[0] === peer) : isUp && (of.length === 0 || (of[0] === peer && of[1] === node));
    const fault =
      unrecorded.find((broken) => broken.from <= at && broken.until >= since && concerns(broken)) ??
      (isUp ? linkFaults.find(peer, node, since, at) : undefined);
    // The timers for heartbeats and timeouts drift too, so drift can explain a wrong suspicion.
    return fault ?? brokenAssumptions.findExplanation(['bounded-drift'], { at, since, about: isUp ? [node, peer] : [node] });
  }

  function settledVerdict(says: string, since: TrueTime, at: TrueTime): Verdict {
    let cause: BrokenAssumption | undefined;
    const unexplained = wrongOpinions((node, peer) => {
      const found = causeOf(node, peer, since, at);
      cause ??= found;
      return found !== undefined;
    }).join('; ');
    if (unexplained !== '') return findings.verdict(at, '', { at, since, description: unexplained, proof: [] });
    return moreSevere({ rule: 'detector.suspicions', verdict: 'at-risk', detail: `${says}; ${cause?.description}` }, findings.verdict(at, says));
  }

  return {
    on: {},
    verdicts(at) {
      const says = wrongOpinions().join('; ');
      if (says === '')
        return findings.verdicts(
          at,
          pairs(),
          'completeness and accuracy: at the latest check, every crashed node is suspected and no running node is',
        );
      const since = (at - limit) as TrueTime;
      // After a recent crash or pause, the detectors need time to catch up. A lossy link may also lose heartbeats, which the history does not record.
      const isSettled = brokenAssumptions.findExplanation(detectorAssumptions, { at, since }) === undefined && observer.lastDisturbanceAt < since;
      return isSettled ? [settledVerdict(says, since, at)] : findings.verdicts(at, 0, 'the cluster has not been quiet for long enough to check this');
    },
  };
}
