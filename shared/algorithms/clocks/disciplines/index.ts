/**
 * The registry of clock disciplines. A discipline is a method by which a clock follows another clock. All other code
 * takes their names from here.
 */
import type { NodeId } from '../../../core/protocol.ts';
import { type Duration, microseconds, type Ppm, type RawTime } from '../../../core/time.ts';
import type { Exchange } from '../estimation/exchange.ts';
import type { DisciplineDescriptor, FittedLine } from './descriptor.ts';
import { kalman } from './kalman/descriptor.ts';
import { regression } from './regression/descriptor.ts';
import { strip } from './strip/descriptor.ts';

export const disciplines = { strip, regression, kalman } as const satisfies Readonly<
  Record<string, DisciplineDescriptor>
>;

export type FittedDiscipline = keyof typeof disciplines;
/** With `offset`, each reading corrects only the time and not the rate, as in the original papers. */
export type Discipline = 'offset' | FittedDiscipline;
export const disciplineNames = [
  'offset',
  ...(Object.keys(disciplines) as FittedDiscipline[]),
] as const satisfies readonly Discipline[];

/**
 * Event: a line was fitted to the raw clock of node `of`. At `at` on our raw clock, that clock was `ahead` of ours, and
 * it runs faster than ours by `rate`. `heard` lists the exchanges since the previous fit.
 */
export interface FittedEvent {
  readonly kind: 'clock.fitted';
  readonly of: NodeId;
  readonly at: RawTime;
  readonly ahead: Duration;
  readonly rate: Ppm;
  readonly margin: Duration;
  readonly exchanges: number;
  readonly heard: readonly RecordedExchange[];
}

type RecordedExchange = Pick<Exchange, 'at' | 'high' | 'low'>;

export const fittedEvent = (
  of: NodeId,
  { at, ahead, rate, margin, exchanges }: FittedLine,
  newExchanges: readonly Exchange[],
): FittedEvent => ({
  kind: 'clock.fitted',
  of,
  at,
  ahead: microseconds(ahead),
  rate,
  margin: microseconds(margin),
  exchanges,
  heard: newExchanges.map(({ at, high, low }) => ({ at, high, low })),
});
