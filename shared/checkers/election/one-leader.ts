/**
 * At most one process believes that it leads, for longer than an election among so many takes to settle. Plain Bully promises that only
 * outside faults: otherwise two who lead are what the algorithm does.
 */
import type { HistoryEvent } from '../../history.ts';
import type { Assumption } from '../../model/assumptions.ts';
import { compareTerms } from '../../protocol.ts';
import { type Duration, elapsed, longest, none, type TrueTime } from '../../time.ts';
import { ms } from '../breaches.ts';
import type { Observer } from '../observer.ts';
import type { Rule } from '../rule.ts';

export function oneLeader(observer: Observer, safety: readonly Assumption[], settle: () => Duration): Rule {
  const { cluster } = observer;
  const findings = observer.findings('election.one-leader', safety);
  // A process that leads when another way to elect is switched on leads on.
  const reigns = new Map([...cluster.follows].filter(([node, { leader }]) => node === leader));
  /** How long two of them led at once, at most. */
  let together = none;

  function judge(at: TrueTime): void {
    // Of several who lead, these two have done so together for longest.
    const [first, second] = [...reigns.values()].toSorted((a, b) => a.trueUs - b.trueUs);
    if (first === undefined || second === undefined) return;
    together = longest(together, elapsed(second.trueUs, at));
    if (elapsed(second.trueUs, at) <= settle()) return;
    // Told once for each two reigns: what they lasted in the end may still grow.
    const says = `${cluster.nameLeader(first)} and ${cluster.nameLeader(second)} both led for more than ${ms(settle())}`;
    const when = { at, since: second.trueUs };
    // What hid the two from each other is to blame, if anything did; on a ring also what hid others.
    findings.violated({ ...when, of: [first.node, second.node], or: when, says, proof: [first, second] });
  }
  /** Whatever overlapped with this reign did so until now. */
  function end({ node, trueUs }: HistoryEvent): void {
    if (reigns.has(node)) judge(trueUs);
    reigns.delete(node);
  }

  return {
    on: {
      'node.started': end,
      'node.stopped': end,
      'election.stepped-down': end,
      'election.elected': (event) => {
        const { node, leader, term } = event;
        const reign = reigns.get(node);
        // A process that announces itself again in its own term leads on.
        if (leader === node && reign !== undefined && compareTerms(reign.term, term) === 0) return;
        end(event);
        if (leader !== node || !cluster.members.has(node)) return;
        reigns.set(node, event);
      },
    },
    verdicts(at) {
      judge(at);
      const sound = together > 0 ? `, two at once for ${ms(together)}, no longer than an election takes` : ', one at a time';
      return findings.verdicts(at, cluster.led.size, `leaders: ${cluster.led.size}${findings.unless(sound)}`);
    },
  };
}
