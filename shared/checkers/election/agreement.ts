/**
 * Once all has been quiet for as long as an election takes to settle, all who live follow the highest who lives, or the same one, where any may
 * lead; in the safe variant only where a majority lives, and otherwise nobody leads. And nobody calls again and again.
 */
import type { ElectionConfig } from '../../elections/config.ts';
import { aboutElection } from '../../elections/index.ts';
import { longestDelay } from '../../elections/may-call.ts';
import { majority } from '../../elections/safe-bully/votes.ts';
import type { EventOf } from '../../history.ts';
import type { NodeId } from '../../protocol.ts';
import { type Duration, seconds, type TrueTime } from '../../time.ts';
import type { Observer } from '../observer.ts';
import type { Rule } from '../rule.ts';
import type { Verdict } from '../verdict.ts';

/** More elections of one process in a minute than this are a storm. */
const calm = 20;
const minute = seconds(60);

/** `laps`: how much longer an election takes among so many than the aftermath of a breach lasts anyway. */
export function agreement({ algorithm, mode, begins }: ElectionConfig, observer: Observer, laps: () => Duration): Rule {
  const { cluster } = observer;
  const { anyLeads, liveness } = aboutElection(algorithm, mode);
  /** What may put off an election that is being held. Its time-outs are timed by the hardware clocks. */
  const disturbances = [...liveness.filter((assumption) => assumption !== 'stable-membership'), 'bounded-drift' as const];
  const agreed = observer.findings('election.agreement', liveness);
  const calmly = observer.findings('election.calm', liveness);
  const calls = new Map<NodeId, readonly EventOf<'election.started'>[]>();
  let count = 0;
  /** Since when somebody is gone, and nobody has called; from the start on, nobody has. */
  let uncalled: TrueTime | undefined = 0 as TrueTime;

  function agree(at: TrueTime): readonly Verdict[] {
    const { live, members, follows } = cluster;
    if (live.length === 0) return agreed.verdicts(at, 0, 'nobody lives');
    const leaderOf = (id: NodeId | undefined): NodeId | undefined => (id === undefined ? undefined : follows.get(id)?.leader);
    const name = (id: NodeId | undefined): string => (id === undefined ? 'nobody' : cluster.name(id));
    const elected = leaderOf(live[0]);
    const leader = anyLeads === true && elected !== undefined && live.includes(elected) ? elected : (Math.max(...live) as NodeId);
    const isMinority = mode === 'safe' && live.length < majority(members.size);
    const astray = live.filter((id) => (isMinority ? leaderOf(id) === id : leaderOf(id) !== leader));
    if (astray.length === 0)
      return agreed.verdicts(
        at,
        live.length,
        isMinority ? 'a minority lives, and nobody leads' : `all ${live.length} who live follow ${name(leader)}`,
      );
    const followed = astray.map((id) => `${name(id)} follows ${name(leaderOf(id))}`).join(', ');
    const says = isMinority ? followed : `${followed}, and not ${name(leader)}`;
    // Where nobody calls unless told to, nobody has been told since.
    const since = begins !== 'by-itself' && uncalled !== undefined ? uncalled : ((at - laps()) as TrueTime);
    // What was disturbed may have been put off before it is tried again.
    const putOff = { at, since: (since - longestDelay) as TrueTime, about: cluster.ids, rests: disturbances };
    return [agreed.verdict(at, '', { at, since, or: putOff, says, proof: [] })];
  }

  return {
    on: {
      'node.stopped': ({ trueUs }) => {
        uncalled = trueUs;
      },
      'election.started': (event) => {
        const { node, trueUs: at } = event;
        count += 1;
        uncalled = undefined;
        const recent = [...(calls.get(node) ?? []), event].filter(({ trueUs }) => at - trueUs < minute);
        calls.set(node, recent);
        const says = `${cluster.name(node)} took part in more than ${calm} elections within a minute`;
        if (recent.length > calm) calmly.broke(event, says, { after: recent[0] });
      },
    },
    verdicts: (at) => [...agree(at), ...calmly.verdicts(at, count, `calls: ${count}${calmly.unless(', no storm')}`)],
  };
}
