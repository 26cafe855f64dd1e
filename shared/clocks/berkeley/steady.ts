/**
 * Rounds whose probes are spread evenly over the period, and peers that are read along lines: one through the exchanges of the last minute
 * with each. So a round tells every peer how fast to run as well as how far to move, and they stay together until the next one.
 *
 * The first round of a coordinator has no such lines, and sends all of its probes at once.
 */
import { type NodeId, peers, type Reading, type Step } from '../../protocol.ts';
import { type Duration, elapsed, microseconds, minus, none, type Ppm, ppm, type RawTime } from '../../time.ts';
import type { Line } from '../disciplines/descriptor.ts';
import { fitLine, readAlong } from '../estimation/along.ts';
import type { Exchange } from '../estimation/exchange.ts';
import { exchangeOf, farthest, growthOf, keepingUp, targetAt, toldBy } from '../estimation/remote-target.ts';
import { ratesOf, steadilyAged } from '../estimation/steady-rates.ts';
import { begun, heard } from '../estimation/track.ts';
import { isHoldoverOver } from '../holdover.ts';
import { type SteadyBound, targetOf } from '../sync-state.ts';
import { type GroupClock, groupClock } from './holdover.ts';
import type { Report } from './messages.ts';
import type { PeerReading, SteadyReading } from './probes.ts';
import type { Berkeley, Config, Followed, State } from './vocabulary.ts';

export interface Steady {
  readonly reading: PeerReading;
  readonly line: Line;
  /** The exchanges since the last one was laid. */
  readonly heard: readonly Exchange[];
}

/** Nobody has answered yet in a round that begins now. */
export const gatheringSince = (now: Reading): NonNullable<State['gathering']> => ({
  sent: { target: targetOf(now), raw: now.raw },
  starts: new Map(),
  probed: new Map(),
  inStep: new Map(),
  spread: 0,
});

/** Begins a round whose first probe leaves a little later: adjustments that are on their way belong to the round before. */
export function begin(config: Config, state: State, now: Reading): Step<Berkeley> {
  const round = state.round + 1;
  return {
    state: { ...state, round, gathering: gatheringSince(now) },
    effects: [
      { kind: 'emit', event: { kind: 'berkeley.round-started', round, polled: peers(state.member).length } },
      { kind: 'set-timer', timer: 'berkeley.probe', after: spacing(config, state) },
      { kind: 'set-timer', timer: 'berkeley.round', after: config.period },
    ],
  };
}

/** Sends the next probe of the round: one peer after the other, and then the first again. */
export function probe(config: Config, state: State): Step<Berkeley> {
  const { gathering, round } = state;
  const { term } = state.sync;
  const polled = peers(state.member);
  const to = polled[(gathering?.spread ?? 0) % polled.length];
  if (gathering === undefined || term === undefined || to === undefined) return { state, effects: [] };
  const spread = gathering.spread + 1;
  const message = { kind: 'berkeley.poll', term, round, probe: Math.floor(gathering.spread / polled.length) } as const;
  const isLast = spread >= config.probes * polled.length;
  return {
    state: { ...state, gathering: { ...gathering, spread } },
    effects: [
      { kind: 'send', to, message },
      ...(isLast ? [] : [{ kind: 'set-timer', timer: 'berkeley.probe', after: spacing(config, state) } as const]),
    ],
  };
}

const spacing = ({ period, probes }: Config, { member }: State): Duration => Math.floor(period / (probes * peers(member).length + 1)) as Duration;

/** Takes what an exchange with a peer says of its raw clock: of one that started anew it may be another, on another disk or another host. */
export function follow(config: Config, known: Followed | undefined, report: Report, departed: RawTime, now: Reading): Followed {
  const before = known?.start === report.incarnation ? known : undefined;
  const track = before?.track ?? begun(now.raw, ppm(now.frequency - report.frequency));
  const roundTrip = elapsed(report.origin, now.raw);
  const isFirst = before === undefined || before.round !== report.round;
  const after = heard(track, exchangeOf(report, departed, now.raw, none), config.rho);
  const told = toldBy(report);
  const held = before === undefined && report.inStep !== null ? { clock: told, since: report.inStep } : before?.held;
  return {
    track: after,
    told,
    jumped: after.contradicted || before?.jumped === true,
    held: isHoldoverOver(after) ? undefined : held,
    start: report.incarnation,
    round: report.round,
    roundTrip: isFirst ? roundTrip : (Math.min(before.roundTrip, roundTrip) as Duration),
    fresh: (before?.fresh ?? 0) + 1,
  };
}

/** How far each peer that was heard in this round is from the coordinator's target clock. */
export function read(config: Config, state: State, now: Reading): { readonly lines: readonly Steady[]; readonly held: GroupClock | undefined } {
  const measured = [...state.followed].flatMap(([of, peer]) => {
    const line = peer.round === state.round ? fitLine(config.discipline, peer.track) : undefined;
    return line === undefined ? [] : [{ of, peer, line }];
  });
  const held = groupClock(config, state, measured, now);
  return { lines: measured.map(({ of, peer, line }) => readOne(config, of, peer, line, held, now)), held };
}

function readOne({ discipline, rho }: Config, of: NodeId, peer: Followed, measured: Line, held: GroupClock | undefined, now: Reading): Steady {
  const { track, told, roundTrip, fresh } = peer;
  const prediction = held && peer.held && { ...held, remote: peer.held.clock };
  const { line, sure, steady, ahead } = readAlong(discipline, measured, track, now.raw, rho, prediction);
  const narrower = steady && steadilyAged(steady, sure);
  const target = microseconds(targetAt(told, now.raw, ahead));
  const offset = minus(target, (targetOf(now) - now.raw) as Duration);
  // At the earliest that it may be on the peer's raw clock: its bound grows from there.
  const asOf = Math.floor(now.raw + sure.low) as RawTime;
  const reading = {
    ...{ of, offset, error: farthest(sure, told, target), roundTrip, asOf, rate: line.rate },
    steady: narrower && { error: farthest(narrower, told, target), rates: ratesOf(steady) },
  };
  return { reading, line, heard: track.exchanges.slice(-fresh) };
}

/** Lines are laid until the next round. */
export const laid = (followed: State['followed'], lines: readonly Steady[]): State['followed'] =>
  new Map([
    ...followed,
    ...lines.flatMap(({ reading: { of }, line }) => {
      const peer = followed.get(of);
      return peer === undefined ? [] : [[of, { ...peer, fresh: 0, jumped: false, track: { ...peer.track, line } }] as const];
    }),
  ]);

/**
 * How fast the group is to run against the coordinator's raw clock: at the mean rate of those that are averaged, its own included. Any rate would
 * do, as long as it is common to all; a moderate one leaves room to slew. During holdover the group keeps the rate that it had.
 */
export function commonRate(readings: readonly PeerReading[], averaged: readonly NodeId[], held: GroupClock | undefined, { policy }: Config): Ppm {
  const rates = readings.filter(({ of }) => averaged.includes(of)).map(({ rate }) => rate);
  const mean = rates.reduce((sum, rate) => sum + rate, 0) / (rates.length + 1);
  return ppm(Math.min(Math.max(held?.group.rate ?? mean, -policy.leader / 2), policy.leader / 2));
}

/** The frequency at which a clock that gains `rate` on the coordinator's raw one runs at the common rate. */
export const frequencyAt = (common: Ppm, rate: Ppm): Ppm => ppm((common - rate) / (1 + rate / 1e6));

/** How fast the coordinator's clock and a peer's can part beside what their raw clocks do, where the coordinator may be slewed by up to `limit`. */
export const partingBeside = (rho: Ppm, common: Ppm, frequency: Ppm, limit: Ppm): Ppm =>
  common === 0 && frequency === 0 ? limit : ppm(growthOf(rho, common, frequency, ppm(limit + Math.abs(common))) - 2 * rho);

/** What a peer may claim of the coordinator's clock if crystals are steady. */
export function claimWithin({ error, rates }: SteadyReading, common: Ppm, frequency: Ppm, limit: Ppm): SteadyBound {
  const parted = rates.map((rate) => Math.abs(keepingUp(frequency, rate) - common));
  return { error, growth: ppm(Math.max(...parted) + limit + Math.abs(common) + 1) };
}
