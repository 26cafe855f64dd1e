/**
 * Estimates a peer's clock offset from its m probes (Gusella and Zatti 1989, section 2).
 *
 * A probe is one poll and its report. Each probe gives an apparent delay for each direction, which includes the offset between the clocks. The
 * minimum is taken separately for each direction, even from different probes. The two minima bound the offset.
 *
 * A target clock is the value that a node's clock would show if all its corrections were already applied.
 */
import type { NodeId } from '../../protocol.ts';
import { type ClockTime, type Duration, elapsed, half, maxDriftOver, minus, type Ppm, ppm, type RawTime, shortest, sum } from '../../time.ts';
import { maxRelativeDrift } from '../sync-state.ts';

/** The coordinator's clocks when it sent the probes of a round. */
export interface ProbeDeparture {
  readonly target: ClockTime;
  readonly raw: RawTime;
}

/** One answered probe: the peer's target clock and raw clock when the poll arrived, and the coordinator's clocks when the report arrived. */
export interface ProbeReply {
  readonly peer: ClockTime;
  readonly asked: RawTime;
  readonly target: ClockTime;
  readonly raw: RawTime;
}

export interface ProbeSummary {
  /** The minimum apparent delays to the peer and back. Their sum is the round-trip delay, and half their difference is the offset. */
  readonly forth: Duration;
  readonly back: Duration;
  readonly roundTrip: Duration;
  readonly answers: number;
  /** The peer's raw clock when the first poll arrived. */
  readonly since: RawTime;
}

export interface PeerReading {
  readonly of: NodeId;
  /** The peer's target clock minus ours. */
  readonly offset: Duration;
  /** The maximum error of `offset` at any instant of the round. */
  readonly error: Duration;
  readonly roundTrip: Duration;
  /** The time on the peer's raw clock at which the error bound is `error`. After that time, the bound grows with the possible drift. */
  readonly asOf: RawTime;
  /** The estimated rate at which the peer's raw clock runs faster than ours. */
  readonly rate: Ppm;
  /** The maximum error of `offset` and the possible range of `rate`, assuming that the rates of the raw clocks change only slowly. */
  readonly steady?: SteadyReading | undefined;
}

export interface SteadyReading {
  readonly error: Duration;
  readonly rates: readonly [slowest: Ppm, fastest: Ppm];
}

export function addProbeReply(sent: ProbeDeparture, before: ProbeSummary | undefined, reply: ProbeReply): ProbeSummary {
  const forth = elapsed(sent.target, reply.peer);
  const back = elapsed(reply.peer, reply.target);
  const roundTrip = elapsed(sent.raw, reply.raw);
  if (before === undefined) return { forth, back, roundTrip, answers: 1, since: reply.asked };
  return {
    forth: shortest(before.forth, forth),
    back: shortest(before.back, back),
    roundTrip: shortest(before.roundTrip, roundTrip),
    answers: before.answers + 1,
    since: Math.min(before.since, reply.asked) as RawTime,
  };
}

/** `span` is the length of the round on our raw clock. During it, the two clocks may have diverged at twice `rho`, the maximum drift of one clock. */
export function peerReading(of: NodeId, { forth, back, roundTrip, since }: ProbeSummary, span: Duration, rho: Ppm): PeerReading {
  const rounding = 1 as Duration;
  const error = sum(half(sum(forth, back)), maxDriftOver(span, maxRelativeDrift(rho)), rounding);
  return { of, offset: half(minus(forth, back)), error, roundTrip, asOf: since, rate: ppm(0) };
}
