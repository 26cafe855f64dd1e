/**
 * How a clock follows another, as the pictures of it need it: the exchanges around the line that was laid through them, how the clock's
 * errors are spread inside its claim, and how steadily it runs.
 */
import type { ConsoleEvent } from '../../console/protocol/live-frames.ts';

interface Exchange {
  readonly at: number;
  readonly high: number;
  readonly low: number;
}

interface Fitted extends ConsoleEvent {
  readonly of: number;
  readonly at: number;
  readonly ahead: number;
  readonly rate: number;
  readonly margin: number;
  readonly exchanges: number;
  readonly heard: readonly Exchange[];
}

/** Seconds ago, and microseconds above or below the line. */
export type Dot = readonly [agoS: number, us: number];

export interface Strip {
  /** What requests allow for at most, and replies at least. */
  readonly above: readonly Dot[];
  readonly below: readonly Dot[];
  /** How much room there is to both sides of the line, in microseconds. */
  readonly marginUs: number;
  /** How many of the newest exchanges the line was laid through, and how many seconds those took. */
  readonly used: number;
  readonly usedS: number;
  /** How fast the other raw clock gains on this one, in parts per million. */
  readonly ratePpm: number;
}

const isFitted = (event: ConsoleEvent): event is Fitted => event.kind === 'clock.fitted';
const most = 256;

const linesBetween = (events: readonly ConsoleEvent[], node: number, leader: number): readonly Fitted[] =>
  events.filter(isFitted).filter((e) => (e.node === node && e.of === leader) || (e.node === leader && e.of === node));

/** The newest line between `node` and its leader, whichever of the two has laid it: nobody else's, and nothing where there is none. */
export function stripOf(events: readonly ConsoleEvent[], node: number, leader: number): Strip | undefined {
  const lines = linesBetween(events, node, leader);
  const newest = lines.at(-1);
  if (newest === undefined) return undefined;
  const heard = lines
    .filter((e) => e.node === newest.node && e.incarnation === newest.incarnation)
    .flatMap((e) => e.heard)
    .slice(-most);
  const dots = (of: 'high' | 'low'): readonly Dot[] =>
    heard.map((e) => [(newest.at - e.at) / 1e6, e[of] - newest.ahead - (newest.rate * (e.at - newest.at)) / 1e6]);
  const first = heard.at(-Math.min(newest.exchanges, heard.length)) ?? newest;
  return {
    above: dots('high'),
    below: dots('low'),
    marginUs: newest.margin,
    used: newest.exchanges,
    usedS: (newest.at - first.at) / 1e6,
    ratePpm: newest.node === node ? newest.rate : -newest.rate,
  };
}

/** How fast the leader's raw clock gains on this one, in parts per million. */
export interface Rates {
  /** As lines were laid, and as the oracle knows it: seconds ago, and the rate. */
  readonly estimated: readonly Dot[];
  readonly true: readonly Dot[];
  /** How long ago a line was laid through fewer exchanges than the one before: what came earlier belonged to another. */
  readonly bendsS: readonly number[];
}

/** `drifts` are the true rates of both crystals, in the order of time. */
export function ratesOf(events: readonly ConsoleEvent[], node: number, leader: number, drifts: readonly Drifts[], nowUs: number): Rates {
  const lines = linesBetween(events, node, leader);
  const ago = (atUs: number): number => (nowUs - atUs) / 1e6;
  return {
    estimated: lines.map((e) => [ago(e.trueUs), e.node === node ? e.rate : -e.rate]),
    true: drifts.map(({ atUs, own, leaders }) => [ago(atUs), leaders - own]),
    bendsS: lines.flatMap((e, i) => (e.exchanges < (lines[i - 1]?.exchanges ?? 0) ? [ago(e.trueUs)] : [])),
  };
}

export interface Drifts {
  readonly atUs: number;
  readonly own: number;
  readonly leaders: number;
}

/** What a clock is off that nobody corrects, from its rates at regular instants. */
export function uncorrected(ratesPpm: readonly number[], everyS: number): readonly number[] {
  let errorUs = 0;
  return ratesPpm.map((ppm) => {
    errorUs += ppm * everyS;
    return errorUs;
  });
}

export interface Histogram {
  /** From the lowest to the highest, all of one width: the share of the time that the error was in each. */
  readonly shares: readonly number[];
  readonly fromUs: number;
  readonly widthUs: number;
}

/** How often a clock was wrong by how much, and to which side. Nought lies in the middle. */
export function histogramOf(errorsUs: readonly number[], bins: number): Histogram | undefined {
  if (errorsUs.length === 0) return undefined;
  const farthest = Math.max(1, ...errorsUs.map(Math.abs));
  const widthUs = (2 * farthest) / bins;
  const counts = new Array<number>(bins).fill(0);
  for (const error of errorsUs) {
    const bin = Math.min(bins - 1, Math.floor((error + farthest) / widthUs));
    counts[bin] = (counts[bin] ?? 0) + 1;
  }
  return { shares: counts.map((count) => count / errorsUs.length), fromUs: -farthest, widthUs };
}

/** Of a clock that runs for `tauS`, how far its rate usually differs from that of the time before, in parts per million. */
export interface Deviation {
  readonly tauS: number;
  readonly ppm: number;
}

/**
 * The overlapping Allan deviation (D. Allan 1966, Proc. IEEE 54(2):221-230) of errors that were taken every `everyS`, for spans that double. A span needs
 * a few others beside it to say anything.
 */
export function allanOf(errorsUs: readonly number[], everyS: number): readonly Deviation[] {
  const found: Deviation[] = [];
  for (let m = 1; 4 * m <= errorsUs.length; m *= 2) {
    let sum = 0;
    const terms = errorsUs.length - 2 * m;
    for (let k = 0; k < terms; k += 1) sum += ((errorsUs[k + 2 * m] ?? 0) - 2 * (errorsUs[k + m] ?? 0) + (errorsUs[k] ?? 0)) ** 2;
    const tauS = m * everyS;
    found.push({ tauS, ppm: Math.sqrt(sum / (2 * terms)) / tauS });
  }
  return found;
}
