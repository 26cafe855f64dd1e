/**
 * Every interleaving of a small cluster under the paper of a lock: processes that want to enter so often each, over links that keep the
 * order, unless they may not. Somebody asks, a message arrives or is lost, somebody leaves, or crashes and starts anew. Two must never be
 * inside at once, and while somebody wants to enter there must be a way to go on.
 */
import { type MutexAlgorithm, mutexDefaults } from '../locks/config.ts';
import { locks } from '../locks/index.ts';
import type { Context, Lock, LockEffect, Meeting, Move } from '../locks/lock.ts';
import { type QuorumChoice, quorumsOf } from '../locks/maekawa/quorums.ts';
import { asItIs, type Plant } from '../locks/options.ts';
import { incarnation, type NodeId, nodeId } from '../protocol.ts';
import { type Duration, type MonoTime, milliseconds } from '../time.ts';
import { endsOf, explore, linkOf, type OnTheWay, type Reached, removeMessage, type Searched, sent } from './explore.ts';
import { type Timeline, timelinesOf } from './replay.ts';
import type { Timer } from './trace.ts';

export { quorumsOf };

interface Message {
  readonly kind: string;
}
interface Site {
  readonly state: unknown;
  readonly phase: 'idle' | 'wanted' | 'held';
  /** How often it still wants to enter, and its Lamport time. */
  readonly left: number;
  readonly clock: number;
  readonly timers: readonly Timer[];
}
interface World {
  readonly sites: readonly Site[];
  readonly links: OnTheWay<{ readonly at: number; readonly message: Message }>;
  readonly crashes: number;
  readonly losses: number;
  readonly timers: number;
}
export interface LockBounds {
  readonly nodes: number;
  /** How often each enters. */
  readonly entries: number;
  readonly crashes: number;
  readonly losses: number;
  /** How many time-outs run out, each at any moment: a process that is paused, or messages that take too long. */
  readonly timers?: number;
  /** Whether a message may overtake others on its link. */
  readonly reorder?: boolean;
  /** Whether Maekawa's arbiters ask grants back. */
  readonly yields?: boolean;
  /** Whom each asks under Maekawa's lock. */
  readonly quorums?: QuorumChoice;
  /** How long a process stays inside when a counterexample is played. */
  readonly hold?: Duration;
  readonly mostStates: number;
}
type AnyLock = Lock<unknown, Message>;

/** A token that goes round whether or not anybody wants it rests on a timer, and time does not pass in a search. */
export const searchable = (name: MutexAlgorithm): boolean => locks[name].topology !== 'ring';

/** Searches the paper of a lock alone: what lies beside it, such as the making of a new token, is not there. */
export function searchLock(name: MutexAlgorithm, bounds: LockBounds, plant: Plant = asItIs): Searched & { readonly timelines: readonly Timeline[] } {
  let found: AnyLock | undefined;
  const plants: Plant = (of, paper) => {
    const planted = plant(of, paper);
    found = planted as AnyLock;
    return planted;
  };
  locks[name].lock({ ...mutexDefaults, yields: bounds.yields ?? true, quorums: bounds.quorums ?? 'grid', plant: plants });
  if (found === undefined) throw new Error(`${name} has no paper to search`);
  return search(found, bounds);
}

function search(
  lock: AnyLock,
  { nodes, entries, crashes, losses, timers = 0, reorder = false, hold = milliseconds(500), mostStates }: LockBounds,
): ReturnType<typeof searchLock> {
  const ids = Array.from({ length: nodes }, (_, i) => nodeId(i + 1));
  /** In a run, leaving is scheduled like a timer. */
  const section: Timer = { timer: 'leave', after: hold };
  const root = ids.at(-1) ?? nodeId(1);
  const others = (id: NodeId): readonly NodeId[] => ids.filter((other) => other !== id);
  const siteOf = ({ sites }: World, id: NodeId): Site => sites[id - 1] as Site;
  const fresh = (id: NodeId): Site => ({ state: lock.init(id, others(id), root), phase: 'idle', left: entries, clock: 0, timers: [] });

  let first: World = { sites: ids.map(fresh), links: {}, crashes, losses, timers };
  for (const a of ids) for (const b of others(a)) first = met(first, a, b, 'first');
  const { way, ...searched } = explore<World>(
    {
      first,
      steps: (world) => [...ids.flatMap((id) => ofSite(world, id)), ...arrivals(world)],
      violated({ sites }, isOver) {
        if (sites.filter(({ phase }) => phase === 'held').length > 1) return 'mutex.exclusion';
        return isOver && sites.some(({ phase }) => phase === 'wanted') ? 'mutex.progress' : undefined;
      },
    },
    mostStates,
  );
  const timelines = timelinesOf(way, 'enter', {
    kinds: ({ links }) => Object.fromEntries(Object.entries(links).map(([link, messages]) => [link, messages.map(({ message }) => message.kind)])),
    timers: ({ sites }, id) => [...(sites[id - 1]?.timers ?? []), ...(sites[id - 1]?.phase === 'held' ? [section] : [])],
  });
  return { ...searched, timelines };

  function ofSite(world: World, id: NodeId): readonly Reached<World>[] {
    const site = siteOf(world, id);
    const { state, phase, left, clock } = site;
    const restarts: readonly Reached<World>[] =
      world.crashes > 0 ? [[{ says: `${id} crashes and starts anew`, crashes: id }, restarted(world, id)]] : [];
    const expirations = world.timers === 0 ? [] : site.timers.map(({ timer }) => expired(world, id, timer));
    const beside = [...expirations, ...restarts];
    if (phase === 'held')
      return [
        [
          { says: `${id} leaves`, expires: { node: id, timer: section.timer } },
          moved(world, id, lock.release(state, here({ ...site, phase: 'idle' })), { phase: 'idle' }),
        ],
        ...beside,
      ];
    if (phase === 'wanted') return beside;
    if (left === 0) return expirations;
    const asking: Site = { ...site, phase: 'wanted', left: left - 1, clock: clock + 1 };
    return [[{ says: `${id} wants to enter`, acts: id }, moved(world, id, lock.request(state, asking.clock, here(asking)), asking)], ...beside];
  }

  function expired(world: World, id: NodeId, timer: string): Reached<World> {
    const site = siteOf(world, id);
    const rest = { ...site, timers: site.timers.filter((other) => other.timer !== timer) };
    const move = lock.expire?.(site.state, timer, here(site)) ?? [site.state];
    return [
      { says: `the time of ${id} is up (${timer})`, expires: { node: id, timer } },
      { ...moved(world, id, move, rest), timers: world.timers - 1 },
    ];
  }

  function arrivals(world: World): readonly Reached<World>[] {
    return Object.entries(world.links).flatMap(([link, messages]) =>
      messages.slice(0, reorder ? messages.length : 1).flatMap(({ at, message }, place): readonly Reached<World>[] => {
        const [from, to] = endsOf(link).map(nodeId) as [NodeId, NodeId];
        const rest = { ...world, links: removeMessage(world.links, link, place) };
        const site = { ...siteOf(world, to), clock: Math.max(siteOf(world, to).clock, at) + 1 };
        const overtaken = messages[place - 1]?.message.kind;
        const says = `${to} hears ${message.kind} of ${from}${overtaken === undefined ? '' : `, which has overtaken ${overtaken}`}`;
        const arrives: Reached<World> = [
          { says, arrives: { link, place } },
          moved(rest, to, lock.receive(site.state, from, message, here(site)), site),
        ];
        const lost: Reached<World> = [
          { says: `${message.kind} from ${from} to ${to} is lost`, loses: { link, place } },
          { ...rest, losses: world.losses - 1 },
        ];
        return world.losses > 0 ? [arrives, lost] : [arrives];
      }),
    );
  }

  /** What was on its way from it or to it is void, and both ends of each session are told how the new one begins. */
  function restarted(world: World, id: NodeId): World {
    const links = Object.fromEntries(Object.entries(world.links).filter(([link]) => !endsOf(link).includes(id)));
    const { left, clock } = siteOf(world, id);
    const anew: World = { ...world, links, crashes: world.crashes - 1, sites: world.sites.with(id - 1, { ...fresh(id), left, clock }) };
    return others(id).reduce((next, other) => met(met(next, other, id, 'survivor'), id, other, 'newcomer'), anew);
  }

  function met(world: World, id: NodeId, peer: NodeId, how: Meeting): World {
    const site = siteOf(world, id);
    return moved(world, id, lock.met(site.state, peer, how, here(site)), site);
  }

  function moved(world: World, id: NodeId, [state, ...effects]: Move<unknown, Message>, change: Partial<Site>): World {
    let site: Site = { ...siteOf(world, id), ...change, state };
    let { links } = world;
    const queue: LockEffect<Message>[] = [...effects];
    for (let effect = queue.shift(); effect !== undefined; effect = queue.shift()) {
      if ('set' in effect || 'clear' in effect) {
        const timer = 'set' in effect ? effect.set : effect.clear;
        const rest = site.timers.filter((other) => other.timer !== timer);
        site = {
          ...site,
          timers: 'set' in effect ? [...rest, { timer, after: effect.after }].toSorted((a, b) => (a.timer < b.timer ? -1 : 1)) : rest,
        };
      }
      if (!('to' in effect)) continue;
      const { to, message } = effect;
      if (to === id) {
        const [next, ...more] = lock.receive(site.state, id, message, here(site));
        site = { ...site, state: next };
        queue.unshift(...more);
        continue;
      }
      site = { ...site, clock: site.clock + 1 };
      links = sent(links, linkOf(id, to), { at: site.clock, message });
    }
    if (site.phase === 'wanted' && lock.awaits(site.state, here(site)).length === 0) site = { ...site, phase: 'held' };
    return { ...world, links, sites: world.sites.with(id - 1, site) };
  }

  function here({ phase, clock }: Site): Context {
    const leader = { id: root, term: { number: 1, node: root, incarnation: incarnation(1) } };
    return { phase, request: 1, leader, suspects: new Set(), now: 0 as MonoTime, time: clock, late: false, reaches: () => true };
  }
}
