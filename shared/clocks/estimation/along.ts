/** Reads another node's raw clock along a line through what exchanges with it said. */
import type { Ppm, RawTime } from '../../time.ts';
import type { Line } from '../disciplines/descriptor.ts';
import { type Discipline, disciplines } from '../disciplines/index.ts';
import { aheadAt, type Prediction, withHoldover } from '../holdover.ts';
import { type Steady, steadily } from './steady-rates.ts';
import { aged, type Sure } from './sure.ts';
import type { Track } from './track.ts';

interface Along {
  readonly line: Line;
  /** What the same exchanges come to if crystals are steady. */
  readonly steady: Steady | undefined;
  /** What is sure of the other raw clock by now. */
  readonly sure: Sure;
  /** How far the other raw clock is ahead of ours by now, in microseconds. */
  readonly ahead: number;
}

/** Fits a line to the track. There is none before the first exchange, or if readings correct only the time. */
export function fitLine(discipline: Discipline, { exchanges: [first, ...rest], expected }: Track): Line | undefined {
  return discipline === 'offset' || first === undefined ? undefined : disciplines[discipline].fit([first, ...rest], expected);
}

/** Reads the other clock along `measured`, a result of `fitLine`. During holdover, the line is first combined with the `prediction`. */
export function readAlong(discipline: Discipline, measured: Line, track: Track, now: RawTime, rho: Ppm, prediction?: Prediction): Along {
  const line = prediction === undefined || discipline === 'offset' ? measured : withHoldover(disciplines[discipline], measured, track, prediction);
  const sure = aged(track.sure, now, rho);
  const alongLine = aheadAt(line, now);
  // No line is believed beyond what is sure, except while the remote clock is settling: then it is that clock which may be wrong, not the line.
  const isSettling = (prediction?.maxWeight ?? Number.POSITIVE_INFINITY) < track.exchanges.length;
  const ahead = isSettling ? alongLine : Math.min(Math.max(alongLine, sure.low), sure.high);
  return { line, sure, ahead, steady: steadily(track.exchanges, rho) };
}
