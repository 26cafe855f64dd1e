/**
 * The properties of the failure detector (Chandra and Toueg 1996, section 2.2). Strong completeness: once the cluster
 * has been calm for a while, every running node suspects every crashed node. Accuracy: a running node is suspected only
 * if a fault or a delay has held up its heartbeats, and not for longer.
 */
import { type DetectorConfig, maxDetectorTimeout } from '../../detector/heartbeat.ts';
import type { NodeId } from '../../protocol.ts';
import type { TrueTime } from '../../time.ts';
import type { BrokenAssumption } from '../broken-assumptions.ts';
import { detectorAssumptions } from '../invariant-assumptions.ts';
import type { InvariantChecker } from '../invariant-checker.ts';
import type { Observer } from '../observer.ts';
import { describeCause, joinSentences, moreSevere, type Verdict } from '../verdict.ts';

/** A node's opinion is wrong if it suspects a running peer, or does not suspect a crashed one. */
interface WrongOpinion {
  readonly node: NodeId;
  readonly peer: NodeId;
}

export function detectorInvariant(observer: Observer, detector: DetectorConfig): InvariantChecker {
  const { cluster, faults, calm } = observer;
  const findings = observer.createFindings('detector.suspicions', detectorAssumptions);
  const limit = 2 * (maxDetectorTimeout(detector) + faults.maxDelay);

  function findWrongOpinions(): readonly WrongOpinion[] {
    const { live, members, up } = cluster;
    const isWrong = (node: NodeId, peer: NodeId): boolean =>
      (cluster.detectorStateOf(node).get(peer) === 'suspected') === up.has(peer);
    return [...members].flatMap((peer) =>
      live.flatMap((node) => (node !== peer && isWrong(node, peer) ? [{ node, peer }] : [])),
    );
  }

  /** Describes the opinions about the peer of the first one. */
  function describe(opinions: readonly WrongOpinion[], { peer }: WrongOpinion): string {
    const observers = cluster.formatNames(opinions.flatMap((one) => (one.peer === peer ? [one.node] : [])));
    return cluster.up.has(peer)
      ? `${cluster.name(peer)} is up but is suspected by ${observers}`
      : `${cluster.name(peer)} is down but is not suspected by ${observers}`;
  }

  /** If `peer` is down, only a fault of `node` itself can explain why `node` does not suspect it. */
  const causeOf = ({ node, peer }: WrongOpinion, since: TrueTime, at: TrueTime): BrokenAssumption | undefined =>
    cluster.up.has(peer)
      ? faults.findSilenceCause({ since, at }, peer, node)
      : faults.findDisturbance({ since, at }, [node], () => false);

  function verdicts(at: TrueTime): readonly Verdict[] {
    const wrong = findWrongOpinions();
    const [first] = wrong;
    if (first === undefined) {
      const pairs = cluster.live.length * (cluster.members.size - 1);
      return findings.verdicts(
        at,
        pairs,
        findings.ifNoViolation('every crashed node is suspected, and no running node is'),
      );
    }
    const since = (at - limit) as TrueTime;
    // The detectors need time to catch up with a recent change. A lost message suggests that heartbeats are lost too.
    if (
      calm.lastChangeAt >= since ||
      observer.brokenAssumptions.findExplanation(detectorAssumptions, { at, since }) !== undefined
    )
      return findings.verdicts(
        at,
        0,
        findings.ifNoViolation('the cluster has not been calm for long enough to check this'),
      );
    const unexplained = wrong.filter((opinion) => causeOf(opinion, since, at) === undefined);
    const [worst] = unexplained;
    if (worst !== undefined)
      return [
        findings.verdict(at, '', [
          { at, since, assumptions: [], description: describe(unexplained, worst), proof: [] },
        ]),
      ];
    const detail = joinSentences(
      describe(wrong, first),
      ...describeCause('expected-violation', causeOf(first, since, at)),
    );
    return [
      moreSevere<Verdict>(
        { rule: 'detector.suspicions', verdict: 'at-risk', isViolated: false, finding: describe(wrong, first), detail },
        findings.verdict(at, describe(wrong, first)),
      ),
    ];
  }

  return {
    on: {
      'heartbeat.suspected': (event, node) => {
        if (!faults.isComplete || !cluster.up.has(event.peer) || faults.findSuspicionCause(event) !== undefined) return;
        const description = `${cluster.name(node)} suspected ${cluster.name(event.peer)}, although nothing held up its heartbeats`;
        findings.recordEvent(event, description, { assumptions: [] });
      },
    },
    verdicts,
  };
}
