/** Plots exchanges as the points between which a strip is fitted. */
import { elapsed } from '../../../../core/time.ts';
import type { Exchange } from '../../estimation/exchange.ts';

/** The random walk of an oscillator's rate, in ppm per square root of a second. */
export const rateWander = 0.5;

/**
 * For each exchange: its age in seconds, and the heights of its request and its reply. The replies are mirrored, so
 * that both lie above the strip.
 */
export interface Plot {
  readonly exchanges: readonly Exchange[];
  readonly ages: readonly number[];
  readonly requests: readonly number[];
  readonly replies: readonly number[];
}

/** Each point is moved away from the strip by as much as the rate may have wandered since. */
export function plotExchanges(exchanges: readonly Exchange[]): Plot {
  const { at } = exchanges.at(-1) as Exchange;
  const { length } = exchanges;
  const plot = {
    exchanges,
    ages: new Array<number>(length),
    requests: new Array<number>(length),
    replies: new Array<number>(length),
  };
  for (let i = 0; i < length; i += 1) {
    const exchange = exchanges[i] as Exchange;
    const age = elapsed(exchange.at, at) / 1e6;
    const wander = (rateWander * age * Math.sqrt(age)) / Math.sqrt(3);
    plot.ages[i] = age;
    plot.requests[i] = exchange.high + wander;
    plot.replies[i] = wander - exchange.low;
  }
  return plot;
}

/**
 * An upper limit on the margin of any strip of the last `count` exchanges: a strip must pass between the request and
 * the reply of each. The limit usually rules out a change of rate without a fit.
 */
export function maxMargin({ requests, replies }: Plot, count: number): number {
  let width = Number.POSITIVE_INFINITY;
  for (let i = requests.length - count; i < requests.length; i += 1)
    width = Math.min(width, (requests[i] as number) + (replies[i] as number));
  return width / 2 + maxRoundingError;
}
/** In microseconds. */
const maxRoundingError = 0.01;
