/**
 * How often others enter while one waits. A queue of the token that is first come, first served lets everyone else pass
 * once at most, from the moment at which all have heard of the request; a token that goes round passes everyone once a
 * lap, from the moment at which it has come to a process once: nobody hands it to one with which no session has begun. The other locks promise
 * no number, and the largest is told. Whenever something happens to the cluster, and until all know of each other, counting begins anew.
 */
import type { EventOf } from '../../history.ts';
import { compareTerms, type NodeId, type Term } from '../../protocol.ts';
import type { TrueTime } from '../../time.ts';
import { linkFaults } from '../rests.ts';
import type { Entered, LockRun, Requested } from './run.ts';

interface Wait {
  disturbances: number;
  /** How many have entered since the process began to want, and how many of them count. */
  passed: number;
  counted: number;
  /** Of which token it was asked last, and who has heard that: what was said of an earlier one is refused. */
  epoch: Term | undefined;
  heard: Set<NodeId>;
}

export function bypass({ lock, about, observer, cluster, wanting, isCounted, purposeOf }: LockRun) {
  const findings = observer.findings('mutex.bypass', []);
  const waits = new WeakMap<Requested, Wait>();
  /** To whom a token that goes round has come, and how often anything had happened to the cluster by then. */
  const visited = new Map<NodeId, number>();
  let [largest, sum, entered] = [0, 0, 0];
  const limit = (): number => (about.fairness === 'bounded-bypass' ? cluster.members.size - 1 : Number.POSITIVE_INFINITY);
  const waitOf = (node: NodeId): Wait | undefined => waits.get(wanting.get(node) as Requested);

  /** A request in a version 1 history has no epoch. */
  function hear(node: NodeId, from: NodeId, epoch: Term | undefined): void {
    const wait = waitOf(from);
    if (wait === undefined) return;
    const newer = epoch === undefined ? 0 : wait.epoch === undefined ? 1 : compareTerms(epoch, wait.epoch);
    if (newer > 0) Object.assign(wait, { epoch, heard: new Set(), counted: 0 });
    if (newer >= 0) wait.heard.add(node);
  }

  /** Whether the promise binds: who is to let it pass knows that it waits, or has met it. */
  function isKnown(node: NodeId, { epoch, heard }: Wait, { token }: Entered): boolean {
    if (about.topology === 'ring') return visited.get(node) === observer.disturbances;
    return (epoch === undefined || compareTerms(epoch, token?.term ?? epoch) === 0) && heard.size >= cluster.members.size - 1;
  }

  function pass(node: NodeId, wait: Wait, by: Entered): void {
    const { disturbances } = observer;
    if (disturbances !== wait.disturbances || !cluster.allTrusted) {
      Object.assign(wait, { disturbances, passed: 0, counted: 0 });
      return;
    }
    wait.passed += 1;
    if (isKnown(node, wait, by)) wait.counted += 1;
    largest = Math.max(largest, wait.passed);
    if (wait.counted > limit())
      findings.broke(by, `${cluster.name(node)} was passed by ${wait.counted} times, last by ${cluster.name(by.node)}`, {
        or: linkFaults(lock, by.trueUs),
      });
  }

  return {
    on: {
      'mutex.requested': (event: Requested) =>
        waits.set(event, { disturbances: observer.disturbances, passed: 0, counted: 0, epoch: undefined, heard: new Set() }),
      'message.received': ({ node, from, message }: EventOf<'message.received'>) => {
        if (!isCounted(message.kind)) return;
        if (about.topology === 'ring') visited.set(node, observer.disturbances);
        else if (purposeOf(message.kind) === 'request' && about.fairness === 'bounded-bypass')
          hear(node, from, 'epoch' in message ? (message.epoch ?? undefined) : undefined);
      },
      'mutex.entered': (event: Entered) => {
        for (const [node, wanted] of wanting) {
          const wait = waits.get(wanted);
          if (wait === undefined) continue;
          if (node !== event.node) pass(node, wait, event);
          else [entered, sum] = [entered + 1, sum + wait.passed];
        }
      },
    },
    verdicts: (at: TrueTime) =>
      findings.verdicts(at, entered, `passed by at most ${largest} times${limit() < Number.POSITIVE_INFINITY ? `, ${limit()} allowed` : ''}`),
    /** How often others entered while one waited. */
    figures: () => ({ largest, mean: entered === 0 ? 0 : sum / entered }),
  };
}
