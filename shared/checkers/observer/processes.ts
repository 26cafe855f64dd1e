/** Processes that come, go and stand still, who suspects whom, and who leads. */
import type { EventOf } from '../../history.ts';
import { compareTerms, formatTerm, type NodeId, type Term } from '../../protocol.ts';
import type { TrueTime } from '../../time.ts';
import { ms, pair } from '../breaches.ts';
import type { Fold } from '../rule.ts';
import type { Cuts } from './cuts.ts';
import type { Monitor } from './monitor.ts';

export function processes(monitor: Monitor, cuts: Cuts): Fold {
  const { cluster, limits, breaches } = monitor;
  const name = (id: NodeId): string => cluster.name(id);
  /** The newest leadership that each process has ever accepted. */
  const terms = new Map<NodeId, Term>();

  /** A process that comes or goes is no news to itself, but others have to find out. */
  function leave({ node, trueUs: at }: EventOf<'node.started' | 'node.stopped'>): void {
    for (const peer of cluster.members) {
      breaches.end('accurate-detector', [node, peer], at);
      breaches.end('accurate-detector', [peer, node], at);
      breaches.end('one-coordinator', pair(node, peer), at);
    }
    breaches.end('no-crash', [node], at);
  }

  /** A process that suspected it, and rightly so, is wrong from now on. */
  function comeBack(event: EventOf<'node.started'>): void {
    const { node, name: back } = event;
    monitor.breaks(event, 'no-restart', [node], `${back} started again`);
    const wrong = limits.untilHeard === true ? cluster.live.filter((id) => cluster.opinionsOf(id).get(node) === 'suspected') : [];
    for (const peer of wrong) monitor.begins(event, 'accurate-detector', [peer, node], `${name(peer)} suspected ${back}, which lives again`);
  }

  /** A suspicion of one who lives, and whether it is the network's fault. */
  function misjudge(event: EventOf<'heartbeat.suspected'>): void {
    const { node, peer, trueUs } = event;
    const why = cuts.towards(peer, node, trueUs);
    monitor.begins(event, 'accurate-detector', [node, peer], `${name(node)} suspected ${name(peer)}, which lives${why}`);
  }

  function lead(event: EventOf<'election.elected' | 'election.stepped-down'>, leader: NodeId | undefined): void {
    const { node } = event;
    const across = cuts.around(node, event.trueUs);
    monitor.breaks(event, 'stable-leader', [node], `${name(node)} ${leader === undefined ? 'stepped down' : `follows ${name(leader)}`}${across}`);
    // A process keeps the newest term that it accepted through a crash.
    const newest = cluster.members.has(node) ? terms.get(node) : undefined;
    const isForgotten = newest !== undefined && compareTerms(event.term, newest) < 0;
    if (!isForgotten) terms.set(node, event.term);
    monitor.stands(event, 'stable-storage', [node], isForgotten, `${name(node)} has forgotten term ${formatTerm(newest ?? event.term)}`);
    for (const other of cluster.leaders) {
      const says = `${name(other)} and ${name(node)} both led${cuts.between(other, node, event.trueUs)}`;
      if (other !== node) monitor.stands(event, 'one-coordinator', pair(node, other), leader === node, says);
    }
  }

  return {
    each: (event) => {
      const { node, incarnation } = event;
      // A start that is over says nothing any more.
      if (incarnation < (cluster.newest.get(node) ?? 0)) monitor.breaks(event, 'unique-ids', [node], `two processes call themselves ${name(node)}`);
    },
    'node.started': (event) => {
      const { node } = event;
      leave(event);
      if (event.role !== 'member') return;
      monitor.breaks(event, 'stable-membership', [node], `${event.name} started`);
      if (cluster.members.has(node)) comeBack(event);
    },
    'node.stopped': (event) => {
      const { node } = event;
      leave(event);
      if (!cluster.members.has(node)) return;
      monitor.breaks(event, 'stable-membership', [node], `${name(node)} ${event.how}`);
      monitor.begins(event, 'no-crash', [node], `${name(node)} is down`);
    },
    'heartbeat.stalled': (event) => {
      const from = (event.trueUs - event.gap) as TrueTime;
      monitor.breaks(event, 'no-long-pause', [event.node], `${name(event.node)} stood still for ${ms(event.gap)}`, { from });
    },
    'heartbeat.suspected': (event) => {
      if (cluster.up.has(event.peer)) misjudge(event);
      else monitor.begins(event, 'no-crash', [event.peer], `${name(event.peer)} is down`);
    },
    'heartbeat.trusted': (event) => {
      breaches.end('accurate-detector', [event.node, event.peer], event.trueUs);
      monitor.disturb(event);
    },
    'election.elected': (event) => lead(event, event.leader),
    'election.stepped-down': (event) => lead(event, undefined),
  };
}
