/**
 * Checks agreement. Once the cluster has been free of faults for as long as an election can take (the settling time), all running nodes follow the
 * highest running node. If the algorithm lets any node lead, they only have to follow the same node. In safe mode (elections with majority votes), no
 * node may lead unless a majority is running.
 *
 * Also checks that there is no election storm, in which elections repeat without end.
 */

import { maxElectionBackoff } from '../../elections/backoff.ts';
import type { ElectionConfig } from '../../elections/config.ts';
import { electionDescriptorOf } from '../../elections/index.ts';
import { majority } from '../../elections/safe-bully/votes.ts';
import type { EventOf, HistoryEvent } from '../../history.ts';
import type { NodeId } from '../../protocol.ts';
import { type Duration, seconds, sum, type TrueTime } from '../../time.ts';
import type { InvariantChecker } from '../invariant-checker.ts';
import type { Observer } from '../observer.ts';
import { formatTimes } from '../plural.ts';
import type { Verdict } from '../verdict.ts';
import { StartUpWaits } from './start-up-wait.ts';

/** More elections than this on one node within a minute are a storm. */
const maxElectionsPerMinute = 20;
const minute = seconds(60);

/** `laps` returns the part of the settling time that grows with the cluster size. The observer adds the fixed part, as `limits.aftermath`. */
export function agreement({ algorithm, mode, begins, detector }: ElectionConfig, observer: Observer, laps: () => Duration): InvariantChecker {
  const { cluster } = observer;
  const { anyLeads, liveness } = electionDescriptorOf(algorithm, mode);
  /** The assumptions whose failure can delay a running election. Drift is one of them, because a node's timers drift too. */
  const disturbances = [...liveness.filter((assumption) => assumption !== 'stable-membership'), 'bounded-drift' as const];
  const agreed = observer.createFindings('election.agreement', liveness);
  const storms = observer.createFindings('election.calm', liveness);
  const recentStarts = new Map<NodeId, readonly EventOf<'election.started'>[]>();
  const waits = new StartUpWaits(cluster, detector);
  let count = 0;
  /** When a node last stopped, or `undefined` if an election has started since. Initially the start of the run. */
  let noElectionSince: TrueTime | undefined = 0 as TrueTime;

  /** The last time at which all running nodes agreed. Tracked only for a user's program. */
  let lastAgreedAt = 0 as TrueTime;

  const leaderOf = (id: NodeId | undefined): NodeId | undefined => (id === undefined ? undefined : cluster.follows.get(id)?.leader);
  const name = (id: NodeId | undefined): string => (id === undefined ? 'no leader' : cluster.name(id));

  function findDissent(): { readonly leader: NodeId; readonly isMinority: boolean; readonly dissenting: readonly NodeId[] } {
    const { live, members } = cluster;
    const elected = leaderOf(live[0]);
    const leader = anyLeads === true && elected !== undefined && live.includes(elected) ? elected : (Math.max(...live) as NodeId);
    const isMinority = mode === 'safe' && live.length < majority(members.size);
    const dissenting = live.filter((id) => (isMinority ? leaderOf(id) === id : leaderOf(id) !== leader));
    return { leader, isMinority, dissenting };
  }

  function recordAgreement({ trueUs }: HistoryEvent): void {
    if (algorithm === 'program' && findDissent().dissenting.length === 0) lastAgreedAt = trueUs;
  }

  function checkAgreement(at: TrueTime): readonly Verdict[] {
    const { live } = cluster;
    if (live.length === 0) return agreed.verdicts(at, 0, 'no node is up');
    const { leader, isMinority, dissenting } = findDissent();
    if (dissenting.length === 0)
      return agreed.verdicts(
        at,
        live.length,
        isMinority
          ? 'only a minority is up, and there is no leader'
          : `${live.length === 1 ? 'the only running node follows' : `all ${live.length} running nodes follow`} ${name(leader)}`,
      );
    const followed = dissenting.map((id) => `${name(id)} follows ${name(leaderOf(id))}`).join(', ');
    const says = isMinority ? followed : `${followed}, but the leader should be ${name(leader)}`;
    // If elections start only on command and none has started since a node stopped, that stop still explains the disagreement.
    const settlingSince = begins !== 'by-itself' && noElectionSince !== undefined ? noElectionSince : ((at - laps()) as TrueTime);
    // The start of a node explains a disagreement for as long as the node waits for its peers, and for the settling time after that.
    const starts = begins === 'by-itself' ? waits.startsOfWaitingNodes(at, sum(laps(), observer.limits.aftermath)) : [];
    const since = Math.min(settlingSince, ...starts) as TrueTime;
    // An election that a fault interrupted may be retried only after a backoff. A user's textbook program never retries, because it has no heartbeats
    // that would tell it that the election failed.
    const disturbedSince = Math.min(since - maxElectionBackoff, algorithm === 'program' ? lastAgreedAt : since) as TrueTime;
    const disturbed = { at, since: disturbedSince, about: cluster.ids, assumptions: disturbances };
    return [agreed.verdict(at, '', { at, since, or: disturbed, description: says, proof: [] })];
  }

  return {
    on: {
      'election.elected': recordAgreement,
      'election.stepped-down': recordAgreement,
      'node.started': (event) => {
        recordAgreement(event);
        waits.handleStart(event);
      },
      'heartbeat.trusted': (event) => waits.handlePeerStatus(event),
      'heartbeat.suspected': (event) => waits.handlePeerStatus(event),
      'node.stopped': (event) => {
        recordAgreement(event);
        noElectionSince = event.trueUs;
      },
      'election.started': (event) => {
        const { node, trueUs: at } = event;
        count += 1;
        noElectionSince = undefined;
        const recent = [...(recentStarts.get(node) ?? []), event].filter(({ trueUs }) => at - trueUs < minute);
        recentStarts.set(node, recent);
        const says = `${cluster.name(node)} took part in more than ${maxElectionsPerMinute} elections within a minute`;
        if (recent.length > maxElectionsPerMinute) storms.recordEvent(event, says, { after: recent[0] });
      },
    },
    verdicts: (at) => [
      ...checkAgreement(at),
      ...storms.verdicts(
        at,
        count,
        `nodes started an election ${formatTimes(count)}${storms.ifNoViolation(`, and no node exceeded the limit of ${maxElectionsPerMinute} in a minute`)}`,
      ),
    ],
  };
}
