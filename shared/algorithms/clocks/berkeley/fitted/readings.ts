/** Reads each peer's clock from a line that is fitted to the recent exchanges with that peer. */
import type { NodeId, Reading } from '../../../../core/protocol.ts';
import { type Duration, elapsed, microseconds, minus, none, ppm, type RawTime } from '../../../../core/time.ts';
import type { DisciplineDescriptor, FittedLine } from '../../disciplines/descriptor.ts';
import { fittedEvent } from '../../disciplines/index.ts';
import type { Exchange } from '../../estimation/exchange.ts';
import { evaluateFit, fitLine } from '../../estimation/fit.ts';
import { exchangeOf, maxTargetError, targetAt, targetClockOf } from '../../estimation/remote-target.ts';
import { ageSteadyBounds, rateRangeOf } from '../../estimation/steady-rates.ts';
import { addExchange, emptyTrack } from '../../estimation/track.ts';
import { isHoldoverOver, keepsTime } from '../../holdover.ts';
import { targetOf } from '../../sync-state.ts';
import type { Report } from '../messages.ts';
import type { Measurement } from '../method.ts';
import type { Config, PeerReading, State } from '../types.ts';
import { type GroupClock, groupClock, groupOffset, heldRate } from './holdover.ts';
import { planRates } from './rates.ts';
import type { TrackedPeer } from './types.ts';

interface PeerFit {
  readonly reading: PeerReading;
  readonly line: FittedLine;
  /** The exchanges since the previous fit. */
  readonly newExchanges: readonly Exchange[];
}

/**
 * Adds an exchange to the peer's track (the record of its recent exchanges). A restart resets the track, because the
 * peer may have a different raw clock on another disk or host.
 */
export function trackReport(
  config: Config,
  known: TrackedPeer | undefined,
  report: Report,
  departed: RawTime,
  now: Reading,
): TrackedPeer {
  const before = known?.incarnation === report.incarnation ? known : undefined;
  const track = before?.track ?? emptyTrack(now.raw, ppm(now.frequency - report.frequency));
  const roundTrip = elapsed(report.origin, now.raw);
  const isFirst = before === undefined || before.round !== report.round;
  const after = addExchange(track, exchangeOf(report, departed, now.raw, none), config.rho);
  const target = targetClockOf(report);
  const since = keepsTime(config.policy, report.frequency) ? report.inStep : null;
  const held = before === undefined && since !== null ? { clock: target, since } : before?.held;
  return {
    track: after,
    target,
    jumped: after.contradicted || before?.jumped === true,
    held: isHoldoverOver(after) ? undefined : held,
    incarnation: report.incarnation,
    round: report.round,
    roundTrip: isFirst ? roundTrip : (Math.min(before.roundTrip, roundTrip) as Duration),
    fresh: (before?.fresh ?? 0) + 1,
  };
}

/** For each peer that reported in this round, estimates the offset of its target clock from the coordinator's. */
export function readPeers(config: Config, discipline: DisciplineDescriptor, state: State, now: Reading): Measurement {
  const measured = [...state.followed].flatMap(([of, peer]) => {
    const line = peer.round === state.round ? fitLine(discipline, peer.track, config.policy) : undefined;
    return line === undefined ? [] : [{ of, peer, line }];
  });
  const held = groupClock(config, state, measured, now);
  const fits = measured.map(({ of, peer, line }) => readPeer(config, discipline, of, peer, line, held, now));
  const readings = fits.map(({ reading }) => reading);
  const peers = measured.map(({ peer }) => peer);
  const isAdopting = held?.adopted === true;
  return {
    readings,
    isAdopting,
    ownOffset: (peerOffsets) => (isAdopting ? groupOffset(config, peerOffsets) : none),
    planRates: (voters) => planRates(config, readings, voters, heldRate(held, peers)),
    events: fits.map(({ reading, line, newExchanges }) => fittedEvent(reading.of, line, newExchanges)),
    followed: storeFits(state.followed, fits),
  };
}

function readPeer(
  { rho }: Config,
  discipline: DisciplineDescriptor,
  of: NodeId,
  peer: TrackedPeer,
  measured: FittedLine,
  held: GroupClock | undefined,
  now: Reading,
): PeerFit {
  const { track, target: remote, roundTrip, fresh } = peer;
  const prediction = held && peer.held && { ...held, remote: peer.held.clock };
  const { line, bounds, steady, ahead } = evaluateFit(discipline, measured, track, now.raw, rho, prediction);
  const steadyBounds = steady && ageSteadyBounds(steady, bounds);
  const target = microseconds(targetAt(remote, now.raw, ahead));
  const offset = minus(target, (targetOf(now) - now.raw) as Duration);
  // Use the earliest time that the peer's raw clock can show now. The peer widens its error bound for the time since
  // `asOf`, so an early value is safe.
  const asOf = Math.floor(now.raw + bounds.low) as RawTime;
  const reading = {
    of,
    offset,
    error: maxTargetError(bounds, remote, target),
    roundTrip,
    asOf,
    rate: line.rate,
    steady: steadyBounds && { error: maxTargetError(steadyBounds, remote, target), rates: rateRangeOf(steady) },
  };
  return { reading, line, newExchanges: track.exchanges.slice(-fresh) };
}

/** Stores the fitted lines until the next round. */
const storeFits = (followed: State['followed'], lines: readonly PeerFit[]): State['followed'] =>
  new Map([
    ...followed,
    ...lines.flatMap(({ reading: { of }, line }) => {
      const peer = followed.get(of);
      return peer === undefined
        ? []
        : [[of, { ...peer, fresh: 0, jumped: false, track: { ...peer.track, line } }] as const];
    }),
  ]);
