/**
 * Repeats a poll whose round trip was too long. On a busy computer a process may wait for a core, and a reading is then
 * wrong by up to half that wait. Gusella and Zatti discard such a reading, and Cristian asks again.
 *
 * With `repeatAbove`, a round sends one poll to each peer. Whenever the wait for reports ends, the coordinator polls those
 * peers again that have no good reading, at most `probes` times in all. It uses the shortest round trip of each peer, and
 * leaves out a peer whose reports all took longer than that wait.
 */
import { type NodeId, peers, type Reading, type Step } from '../../../../core/protocol.ts';
import { withEntry } from '../../../../core/sets.ts';
import { elapsed, later, none } from '../../../../core/time.ts';
import { targetOf } from '../../sync-state.ts';
import type { Report } from '../messages.ts';
import { type Berkeley, type Config, type Gathering, type State, waitForReports } from '../types.ts';
import { instantOf } from './stopwatch.ts';

/** A fitted line needs all its probes, and gives little weight to the slow ones. */
export const repeatsPolls = ({ discipline, repeatAbove }: Config): boolean =>
  discipline === 'offset' && repeatAbove !== undefined;

/** Keeps the report in place of its sender's earlier one, if its round trip is shorter. */
export function keepFastest(
  config: Config,
  { sent, probed, incarnations }: Gathering,
  from: NodeId,
  report: Report,
  now: Reading,
): Gathering['probed'] {
  const roundTrip = elapsed(report.origin, now.raw);
  const before = incarnations.get(from) === report.incarnation ? probed.get(from) : undefined;
  if (before !== undefined && before.roundTrip <= roundTrip) return probed;
  // The coordinator corrects nothing during a round, so its clock has advanced as far as its raw clock.
  const forth = elapsed(later(sent.target, elapsed(sent.raw, report.origin)), report.clock);
  const back = elapsed(report.clock, targetOf(now));
  const summary = { forth, back, roundTrip, answers: 1, received: instantOf(now), since: report.arrived };
  const others = new Map([...probed].filter(([peer]) => peer !== from));
  return roundTrip > waitForReports(config) ? others : withEntry(probed, from, summary);
}

/** The peers that have no good reading yet. A round does not wait for a peer that the failure detector suspects. */
export function listUnread({ repeatAbove = none }: Config, state: State): readonly NodeId[] {
  const { member, reachable, gathering } = state;
  // A cluster without heartbeats knows of no reachable peer.
  const awaited = peers(member).filter((peer) => reachable.length === 0 || reachable.includes(peer));
  return awaited.filter((peer) => (gathering?.probed.get(peer)?.roundTrip ?? Number.POSITIVE_INFINITY) > repeatAbove);
}

/** Returns `undefined` if the round must end: no poll is needed or left, or the next round is too near. */
export function repeatPolls(config: Config, state: State, now: Reading): Step<Berkeley> | undefined {
  const { gathering, round } = state;
  const { term } = state.sync;
  const unread = listUnread(config, state);
  if (!repeatsPolls(config) || gathering === undefined || term === undefined || unread.length === 0) return undefined;
  const probe = gathering.repeats + 1;
  const wait = waitForReports(config);
  if (probe >= config.probes || (probe + 1) * wait > 0.75 * config.period) return undefined;
  return {
    state: { ...state, gathering: { ...gathering, repeats: probe, lastSent: instantOf(now) } },
    effects: [
      ...unread.map((to) => ({ kind: 'send', to, message: { kind: 'berkeley.poll', term, round, probe } }) as const),
      { kind: 'set-timer', timer: 'berkeley.gather', after: wait },
    ],
  };
}
