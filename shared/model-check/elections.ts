/**
 * Every course of an election among a few processes, of which the highest has crashed. Each process that lives may notice that once, and messages
 * arrive in any order between links. A time-out runs out when nothing is on its way, since it is to be longer than that takes; where it may
 * run out earlier, so often, it outruns messages, and plain Bully elects two.
 */
import { leads } from '../detector/leadership.ts';
import { type Algorithm, electionDefaults, type Mode } from '../elections/config.ts';
import { type Election, type ElectionState, election } from '../elections/election.ts';
import { isPassedOn } from '../elections/index.ts';
import { type ClockReadings, type Input, incarnation, type NodeId, nodeId, type PersistentState, type Reading, type Step } from '../protocol.ts';
import { type ClockTime, type MonoTime, none, ppm, type RawTime } from '../time.ts';
import { endsOf, explore, linkOf, type Model, type OnTheWay, type Reached, removeMessage, type Searched, sent } from './explore.ts';
import { type Timeline, timelinesOf } from './replay.ts';

type Timer = { readonly timer: Election['timer']; readonly after: number };
interface Site {
  readonly state: ElectionState;
  readonly timers: readonly Timer[];
  readonly stored: PersistentState | undefined;
  readonly start: number;
  /** Whether it has yet to notice that the leader is gone. */
  readonly mayCall: boolean;
}
interface World {
  readonly sites: readonly Site[];
  readonly links: OnTheWay<Election['message']>;
  readonly timers: number;
  readonly crashes: number;
  readonly losses: number;
  /** Time-outs have run out too early, messages were lost or processes crashed: who agrees then is the detector's affair. */
  readonly isTroubled: boolean;
}

export interface ElectionBounds {
  /** With the one that has crashed. */
  readonly nodes: number;
  readonly timers: number;
  readonly crashes: number;
  readonly losses: number;
  readonly mostStates: number;
}

const readings: ClockReadings = {
  mono: 0 as MonoTime,
  raw: 0 as RawTime,
  clock: 0 as ClockTime,
  pending: none,
  slewing: ppm(0),
  frequency: ppm(0),
  chance: 0.5,
};
const now: Reading = { ...readings, lamport: 0 };

export function searchElection(
  algorithm: Algorithm,
  mode: Mode,
  { nodes, mostStates, ...bounds }: ElectionBounds,
): Searched & { readonly timelines: readonly Timeline[] } {
  const protocol = election({ ...electionDefaults, algorithm, mode, begins: 'when-told' });
  const members = Array.from({ length: nodes }, (_, i) => nodeId(i + 1));
  const live = members.slice(0, -1);
  const member = (self: NodeId, start: number) => ({ self, incarnation: incarnation(start), members });

  function fresh(id: NodeId, start: number, stored: PersistentState | undefined): Site {
    const { state } = protocol.start(member(id, start), now, stored);
    // Everybody who looks after the leader finds it gone.
    const leadership = { ...state.leadership, leader: undefined, suspects: new Set([nodeId(nodes)]) };
    return { state: { ...state, leadership }, timers: [], stored, start, mayCall: true };
  }

  const model: Model<World> = {
    first: { sites: live.map((id) => fresh(id, 1, { term: null })), links: {}, ...bounds, isTroubled: false },

    steps(world) {
      const isQuiet = Object.keys(world.links).length === 0;
      return [...live.flatMap((id) => ofSite(world, id, isQuiet)), ...arrivals(world)];
    },

    violated({ sites, isTroubled }, isOver) {
      const acting = sites.filter(({ state }) => leads(state.leadership) && !protocol.lapsed(state, now));
      if (acting.length > 1) return 'election.one-leader';
      const followed = new Set(sites.map(({ state }) => state.leadership.leader));
      return isOver && !isTroubled && (followed.size > 1 || followed.has(undefined)) ? 'election.agreement' : undefined;
    },
  };
  const { way, ...searched } = explore(model, mostStates);
  const timelines = timelinesOf(way, 'elect', {
    kinds: ({ links }) => Object.fromEntries(Object.entries(links).map(([link, messages]) => [link, messages.map(({ kind }) => kind)])),
    timers: ({ sites }, id) => sites[id - 1]?.timers ?? [],
  });
  return { ...searched, timelines };

  function ofSite(world: World, id: NodeId, isQuiet: boolean): readonly Reached<World>[] {
    const site = world.sites[id - 1] as Site;
    const soonest = Math.min(...world.sites.flatMap(({ timers }) => timers.map(({ after }) => after)));
    const calls: readonly Reached<World>[] = site.mayCall
      ? [
          [
            { says: `${id} notices that ${nodes} is gone`, acts: id },
            take({ ...world, sites: world.sites.with(id - 1, { ...site, mayCall: false }) }, id, call),
          ],
        ]
      : [];
    const expirations = site.timers.flatMap(({ timer, after }): readonly Reached<World>[] => {
      const early = !isQuiet || after > soonest;
      if (early && world.timers === 0) return [];
      const rest = { ...site, timers: site.timers.filter((other) => other.timer !== timer) };
      const later = { ...world, sites: world.sites.with(id - 1, rest), ...(early && { timers: world.timers - 1, isTroubled: true }) };
      const says = `${id} has waited long enough (${timer})${early ? ', although something is still on its way' : ''}`;
      return [[{ says, expires: { node: id, timer } }, take(later, id, { kind: 'timer', timer })]];
    });
    const restarts: readonly Reached<World>[] =
      world.crashes > 0 ? [[{ says: `${id} crashes and starts anew`, crashes: id }, restarted(world, id)]] : [];
    return [...calls, ...expirations, ...restarts];
  }

  function arrivals(world: World): readonly Reached<World>[] {
    return Object.entries(world.links).flatMap(([link, [message]]): readonly Reached<World>[] => {
      if (message === undefined) return [];
      const [from, to] = endsOf(link).map(nodeId) as [NodeId, NodeId];
      const rest = { ...world, links: removeMessage(world.links, link, 0) };
      const input: Input<Election> = { kind: 'message', from, message, departed: 0 as RawTime };
      const arrives: Reached<World> = [{ says: `${to} hears ${message.kind} of ${from}`, arrives: { link, place: 0 } }, take(rest, to, input)];
      const lost: Reached<World> = [
        { says: `${message.kind} from ${from} to ${to} is lost`, loses: { link, place: 0 } },
        { ...rest, losses: world.losses - 1, isTroubled: true },
      ];
      return world.losses > 0 ? [arrives, lost] : [arrives];
    });
  }

  /** What was on its way from it or to it is lost; what it has kept is not. */
  function restarted(world: World, id: NodeId): World {
    const { stored, start } = world.sites[id - 1] as Site;
    const links = Object.fromEntries(Object.entries(world.links).filter(([link]) => !endsOf(link).includes(id)));
    return { ...world, links, sites: world.sites.with(id - 1, fresh(id, start + 1, stored)), crashes: world.crashes - 1, isTroubled: true };
  }

  function take(world: World, id: NodeId, input: Input<Election>): World {
    const site = world.sites[id - 1] as Site;
    return carryOut(world, id, site, protocol.step(site.state, input, now));
  }

  function carryOut(world: World, id: NodeId, site: Site, { state, effects }: Step<Election>): World {
    let after: Site = { ...site, state };
    let { links } = world;
    const returned: Input<Election>[] = [];
    for (const effect of effects) {
      if (effect.kind === 'persist') after = { ...after, stored: effect.keep };
      if (effect.kind === 'clear-timer' || effect.kind === 'set-timer') {
        const others = after.timers.filter(({ timer }) => timer !== effect.timer);
        after = {
          ...after,
          timers: effect.kind === 'clear-timer' ? others : [...others, { timer: effect.timer, after: effect.after }].toSorted(byName),
        };
      }
      if (effect.kind !== 'send') continue;
      const { to, message } = effect;
      if (to !== nodes) links = sent(links, linkOf(id, to), message);
      else if (isPassedOn(message.kind)) returned.push({ kind: 'undelivered', to, message });
    }
    const next = { ...world, links, sites: world.sites.with(id - 1, after) };
    return returned.reduce<World>((reached, input) => take(reached, id, input), next);
  }
}

const call: Input<Election> = { kind: 'command', command: { kind: 'election.call' } };

const byName = (a: Timer, b: Timer): number => (a.timer < b.timer ? -1 : 1);
