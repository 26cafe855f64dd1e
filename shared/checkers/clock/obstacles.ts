/**
 * The assumptions of `clock.progress`, and what breaks them for one follower.
 *
 * The other clock invariants are safety properties, which no loss, pause or change of leader can violate. So these faults are tracked here.
 */
import { isClockKind } from '../../clocks/index.ts';
import type { EventOf, HistoryEvent } from '../../history.ts';
import type { NodeId } from '../../protocol.ts';
import type { Duration, TrueTime } from '../../time.ts';
import { type Breach, ms } from '../breaches.ts';
import type { Observer } from '../observer.ts';
import type { clocks } from '../rests.ts';
import type { Fold } from '../rule.ts';
import type { Lines } from './bound.ts';

export interface Obstacle extends Pick<Breach, 'says'> {
  readonly assumption: (typeof clocks.progress)[number];
}

/** A running node sends or receives in every period. One that records nothing for so many may be paused, which no event reports. */
const silentPeriods = 2;

export function obstacles(lines: Lines, { cluster, breaches }: Observer, limits: { readonly period: Duration; readonly longestDelay: Duration }) {
  const longestSilence = silentPeriods * limits.period;
  const name = (id: NodeId): string => cluster.name(id);
  /** By node: its latest obstacle, the latest one that concerns all its followers, and the time of its latest event. */
  const own = new Map<NodeId, Obstacle & { readonly at: number }>();
  const ofLeader = new Map<NodeId, Obstacle & { readonly at: number }>();
  const seen = new Map<NodeId, TrueTime>();
  /** Berkeley coordinators that have received a report since their last refused or finished round. */
  const answered = new Set<NodeId>();

  function note(map: typeof own, node: NodeId, at: number, assumption: Obstacle['assumption'], says: string): void {
    if (at >= (map.get(node)?.at ?? at)) map.set(node, { at, assumption, says });
  }
  function noteNode(node: NodeId, at: number, assumption: Obstacle['assumption'], says: string): void {
    for (const map of [own, ofLeader]) note(map, node, at, assumption, says);
  }
  function noteLink({ node, trueUs }: HistoryEvent, peer: NodeId, assumption: Obstacle['assumption'], says: string): void {
    for (const end of [node, peer]) note(own, end, trueUs, assumption, says);
  }
  const refuse = ({ node, trueUs }: HistoryEvent, why: string): void =>
    note(own, node, trueUs, 'agreeing-clocks', `${name(node)} refused a correction: ${why}`);
  const silence = (node: NodeId, length: number): string => `${name(node)} recorded no event for ${ms(length)}, and may be paused`;

  function lose(event: EventOf<'message.dropped' | 'message.unanswered'>): void {
    const { node, to, message } = event;
    if (isClockKind(message.kind)) noteLink(event, to, 'no-loss', `${message.kind} from ${name(node)} did not reach ${name(to)}`);
  }
  /** A message can be late without a slow link, if its sender or receiver is stalled. */
  function ignore(event: EventOf<'berkeley.ignored' | 'cristian.ignored'>): void {
    const { node, from, reason } = event;
    if (reason === 'panic') refuse(event, 'it is beyond the panic limit');
    else if (reason === 'slow' || reason === 'stale-round' || reason === 'unasked')
      noteLink(event, from, 'bounded-delay', `a message from ${name(from)} reached ${name(node)} too late`);
  }

  const on = {
    each: ({ node, trueUs: at }) => {
      const length = at - (seen.get(node) ?? at);
      if (length > longestSilence) noteNode(node, at - longestSilence, 'no-long-pause', silence(node, length));
      seen.set(node, at);
    },
    'clock.line': ({ node, leader, term, trueUs }) => {
      const before = lines.get(node);
      if (before?.leader !== leader || before.term !== term) noteNode(node, trueUs, 'stable-leader', `the leader of ${name(node)} changed`);
    },
    'node.switched': ({ node, trueUs }) => noteNode(node, trueUs, 'stable-leader', `${name(node)} switched algorithms`),
    'message.dropped': lose,
    'message.unanswered': lose,
    'message.received': (event) => {
      const { node, from, message, delayUs } = event;
      if (message.kind === 'berkeley.report') answered.add(node);
      if (delayUs < limits.longestDelay || !isClockKind(message.kind)) return;
      const says = `${message.kind} from ${name(from)} to ${name(node)} took ${ms(delayUs)}, and time-outs allow for ${ms(limits.longestDelay)}`;
      noteLink(event, from, 'bounded-delay', says);
    },
    'berkeley.ignored': ignore,
    'cristian.ignored': ignore,
    'berkeley.round-finished': ({ node }) => answered.delete(node),
    // A round that nobody answered says nothing about the clocks.
    'berkeley.round-refused': ({ node, trueUs, reason }) =>
      answered.delete(node) && note(ofLeader, node, trueUs, 'agreeing-clocks', `${name(node)} refused a round: ${reason}`),
    'cristian.failed': (event) => event.reason !== 'timeout' && refuse(event, event.reason),
    'marzullo.refused': (event) => refuse(event, event.reason),
  } satisfies Fold;

  /** What kept `node` from being corrected between `since` and `at`. */
  function find(node: NodeId, since: TrueTime, at: TrueTime): Obstacle | undefined {
    const leader = lines.get(node)?.leader ?? undefined;
    if (leader === undefined) return { assumption: 'stable-leader', says: `${name(node)} knows no leader` };
    if (!cluster.up.has(leader)) return { assumption: 'no-crash', says: `its leader ${name(leader)} is down` };
    if (lines.get(leader)?.leader !== leader) return { assumption: 'stable-leader', says: `it follows ${name(leader)}, which does not lead` };
    const recorded = [own.get(node), ofLeader.get(leader)].find((obstacle) => obstacle !== undefined && obstacle.at >= since);
    if (recorded !== undefined) return recorded;
    const silent = [leader, node].find((id) => at - (seen.get(id) ?? at) > longestSilence);
    if (silent !== undefined) return { assumption: 'no-long-pause', says: silence(silent, at - (seen.get(silent) ?? at)) };
    return breaches.before(observed, { since, at, of: [node, leader] }) as Obstacle | undefined;
  }

  return { on, find };
}

/** The assumptions that the observer tracks for every invariant. */
const observed: readonly Obstacle['assumption'][] = ['no-loss', 'no-long-pause', 'accurate-detector', 'bounded-drift', 'continuous-clocks'];
