/** Corrects the rates of the clocks, so that all run at the mean rate of the group. */
import { type Ppm, ppm } from '../../../../core/time.ts';
import { growthOf, matchingFrequency } from '../../estimation/remote-target.ts';
import type { SteadyBound } from '../../sync-state.ts';
import type { Rates } from '../method.ts';
import type { Config, PeerReading, SteadyReading, Voter } from '../types.ts';

export function planRates(
  config: Config,
  readings: readonly PeerReading[],
  voters: readonly Voter[],
  held: Ppm | undefined,
): Rates {
  const common = commonRate(config, readings, voters, held);
  return {
    common,
    forPeer({ rate, steady }, limit) {
      const frequency = frequencyAt(common, rate);
      return {
        frequency,
        steady: steady === undefined ? null : peerSteadyBound(steady, common, frequency, limit),
        limit: extraDivergenceRate(config.rho, common, frequency, limit),
      };
    },
  };
}

/**
 * The group's rate relative to the coordinator's raw clock: the mean rate of the averaged clocks, including the
 * coordinator's. Any common rate would work. But it shares the limit `policy.leader` with the coordinator's slews, so
 * it may use only half of that limit. Just after a change of leader, the group keeps its previous rate, `held`.
 */
function commonRate(
  { policy }: Config,
  readings: readonly PeerReading[],
  voters: readonly Voter[],
  held: Ppm | undefined,
): Ppm {
  const rates = readings.filter(({ of }) => voters.some((voter) => voter.of === of)).map(({ rate }) => rate);
  const mean = rates.reduce((sum, rate) => sum + rate, 0) / (rates.length + 1);
  return ppm(Math.min(Math.max(held ?? mean, -policy.leader / 2), policy.leader / 2));
}

/**
 * A node's raw clock runs faster than the coordinator's by `rate`. Returns the frequency correction that makes the
 * node's clock run at the common rate.
 */
const frequencyAt = (common: Ppm, rate: Ppm): Ppm => ppm((common - rate) / (1 + rate / 1e6));

/**
 * The maximum rate at which the coordinator's clock and a peer's clock diverge, in addition to the drift of their raw
 * clocks. The coordinator slews at up to `limit`.
 */
const extraDivergenceRate = (rho: Ppm, common: Ppm, frequency: Ppm, limit: Ppm): Ppm =>
  common === 0 && frequency === 0
    ? limit
    : ppm(growthOf(rho, common, frequency, ppm(limit + Math.abs(common))) - 2 * rho);

/** The peer's error bound on the coordinator's clock, assuming that the rates of the raw clocks change only slowly. */
function peerSteadyBound({ error, rates }: SteadyReading, common: Ppm, frequency: Ppm, limit: Ppm): SteadyBound {
  const divergenceAt = (rate: Ppm): number => Math.abs(matchingFrequency(frequency, rate) - common);
  const onOurClock = Math.max(...rates.map(divergenceAt)) + limit + Math.abs(common) + 1;
  // The peer measures the age of its bound on its own raw clock, which may be the slower one.
  const onPeerClock = rates.map((rate) => (divergenceAt(rate) + limit) / (1 + rate / 1e6));
  return { error, growth: ppm(Math.max(onOurClock, ...onPeerClock)) };
}
