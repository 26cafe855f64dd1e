/** The disciplines, one a line. Whatever else knows their names has them from here. */
import type { NodeId } from '../../protocol.ts';
import { type Duration, microseconds, type Ppm, type RawTime } from '../../time.ts';
import type { Exchange } from '../estimation/exchange.ts';
import type { AboutDiscipline, Line } from './descriptor.ts';
import { kalman } from './kalman/about.ts';
import { regression } from './regression/about.ts';
import { strip } from './strip/about.ts';

export const disciplines = { strip, regression, kalman } as const satisfies Readonly<Record<string, AboutDiscipline>>;

/** `offset`: each reading corrects the time alone, as the papers on clock synchronisation have it, and the rate of the clock stays as it is. */
export type Discipline = 'offset' | keyof typeof disciplines;
export const disciplineNames = ['offset', ...(Object.keys(disciplines) as (keyof typeof disciplines)[])] as const satisfies readonly Discipline[];

/**
 * A line was laid through what exchanges say of a node's raw clock: at `at` on our raw clock it was `ahead` of that, and gains on it by `rate`.
 * `heard` are the exchanges since the last line.
 */
export interface Fitted {
  readonly kind: 'clock.fitted';
  readonly of: NodeId;
  readonly at: RawTime;
  readonly ahead: Duration;
  readonly rate: Ppm;
  readonly margin: Duration;
  readonly exchanges: number;
  readonly heard: readonly Heard[];
}

type Heard = Pick<Exchange, 'at' | 'high' | 'low'>;

export const fitted = (of: NodeId, { at, ahead, rate, margin, exchanges }: Line, heard: readonly Exchange[]): Fitted => ({
  kind: 'clock.fitted',
  of,
  at,
  ahead: microseconds(ahead),
  rate,
  margin: microseconds(margin),
  exchanges,
  heard: heard.map(({ at, high, low }) => ({ at, high, low })),
});
