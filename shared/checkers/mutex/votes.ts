/**
 * Maekawa's arbiters give one grant at a time, any two quorums meet, and nobody waits in a circle for long.
 *
 * Grants are read off the frames. A process is its own arbiter as well, and what it says to itself is no frame; but it
 * needs its own grant to enter, so that while it is inside its arbiter must have granted nobody else. And where it has
 * heard a request and granted nothing, although it has granted nobody else, it keeps its grant for itself.
 *
 * An arbiter that has not heard yet that a process has started anew may grant the start before. That grant is void, and frames do not say so;
 * but then the start that runs now has asked this arbiter for nothing yet.
 */
import type { EventOf, HistoryEvent } from '../../history.ts';
import type { NodeId } from '../../protocol.ts';
import { type Duration, seconds, type TrueTime } from '../../time.ts';
import type { Cause } from '../breaches.ts';
import { linkFaults, restsOf } from '../rests.ts';
import type { Rule } from '../rule.ts';
import type { LockRun } from './run.ts';

/** Circles that are younger are about to be undone. */
const limit: Duration = seconds(1);

export function votes({ lock, observer, cluster, wanting, queue, purposeOf }: LockRun): Rule {
  const findings = observer.findings('mutex.votes', ['inquiry']);
  /** By arbiter, who has its grant, and which start of that one it was given to, and when. */
  const granted = new Map<NodeId, { readonly to: NodeId; readonly start: number | undefined; readonly at: TrueTime }>();
  /** By process, which arbiters it has asked for its present request, beside itself. */
  const asked = new Map<NodeId, ReadonlySet<NodeId>>();
  /** By arbiter and peer, the last request that the arbiter has heard of: its Lamport time, and which start of the peer it is of. */
  const heard = new Map<string, { readonly time: number; readonly start: number | undefined }>();
  let grants = 0;

  const name = (id: NodeId): string => cluster.name(id);
  const broke = (event: HistoryEvent, what: string, cause: Partial<Cause> = {}): boolean =>
    findings.broke(event, `${name(event.node)} ${what}`, { rests: [], or: linkFaults(lock, event.trueUs, ['fifo']), ...cause });
  /** With `onCrash: suspect` an arbiter takes its grant back from a holder that it suspects, and no message shows that. */
  const suspecting = (arbiter: NodeId, holder: NodeId): Partial<Cause> =>
    lock.onCrash === 'suspect' ? { rests: ['accurate-detector'], of: [arbiter, holder], since: granted.get(arbiter)?.at as TrueTime } : {};
  const holderOf = (arbiter: NodeId): NodeId | undefined => {
    const grant = granted.get(arbiter);
    return grant !== undefined && cluster.up.get(grant.to) === grant.start ? grant.to : undefined;
  };

  function grant(event: EventOf<'message.sent'>): void {
    const { node: arbiter, to } = event;
    const before = holderOf(arbiter);
    grants += 1;
    if (before !== undefined && before !== to) broke(event, `granted ${name(to)} while ${name(before)} had its grant`, suspecting(arbiter, before));
    if (cluster.inside.has(arbiter)) broke(event, `granted ${name(to)} while it was inside by its own grant`);
    granted.set(arbiter, { to, at: event.trueUs, start: (heard.get(`${arbiter}/${to}`) ?? { start: cluster.up.get(to) }).start });
  }

  function hear({ node: arbiter, from, message }: EventOf<'message.received' | 'mutex.recovered'>): void {
    const isBack = purposeOf(message.kind) === 'release';
    if (isBack && granted.get(arbiter)?.to === from) granted.delete(arbiter);
    if (purposeOf(message.kind) !== 'request' || !('time' in message)) return;
    const { time } = message;
    // By its time a request is known, also where it arrives late.
    const last = cluster.requested.get(from);
    const start = last === undefined ? cluster.up.get(from) : last.timestamp === time ? last.incarnation : 0;
    heard.set(`${arbiter}/${from}`, { time, start });
  }

  /** Who waits for whom, as a circle in which everyone has waited for long. */
  function circle(at: TrueTime): string | undefined {
    const waiting = new Map([...wanting].filter(([, { trueUs }]) => at - trueUs > limit));
    const holders = (node: NodeId): readonly NodeId[] =>
      [node, ...(asked.get(node) ?? [])].flatMap((arbiter) => {
        const isKept = wanting.has(arbiter) && heard.get(`${arbiter}/${node}`)?.time === waiting.get(node)?.timestamp;
        const holder = holderOf(arbiter) ?? (isKept ? arbiter : node);
        return holder !== node && waiting.has(holder) ? [holder] : [];
      });
    /** The first way from the last of `path` back to its first, if there is one. */
    const walk = (path: readonly NodeId[]): readonly NodeId[] | undefined => {
      for (const next of holders(path.at(-1) as NodeId)) {
        const found = next === path[0] ? [...path, next] : path.includes(next) ? undefined : walk([...path, next]);
        if (found !== undefined) return found;
      }
      return undefined;
    };
    const path = [...waiting.keys()].map((from) => walk([from])).find((found) => found !== undefined);
    return path && `${path.map(name).join(' -> ')} wait for each other`;
  }

  return {
    on: {
      'node.started': ({ node }) => granted.delete(node),
      'node.stopped': ({ node }) => granted.delete(node),
      'message.sent': (event) => {
        const { node, to, message } = event;
        if (purposeOf(message.kind) === 'grant') grant(event);
        if (purposeOf(message.kind) === 'request') asked.set(node, new Set(asked.get(node)).add(to));
      },
      'message.received': hear,
      'mutex.recovered': hear,
      'mutex.requested': ({ node }) => asked.delete(node),
      'mutex.entered': (event) => {
        const holder = holderOf(event.node);
        if (holder !== undefined) broke(event, `entered, and its own arbiter has granted ${name(holder)}`, suspecting(event.node, holder));
      },
    },
    verdicts(at) {
      const says = circle(at);
      // One that stands since an inquiry or a yielding was lost is undone when it is asked for again.
      const since = (at - queue() - limit) as TrueTime;
      if (says !== undefined) findings.violated({ at, since, rests: restsOf(lock).liveness, or: linkFaults(lock, at, ['fifo']), says, proof: [] });
      return findings.verdicts(at, grants, `grants: ${grants}${findings.unless(', one at a time by each arbiter')}`);
    },
  };
}
