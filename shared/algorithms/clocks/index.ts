/** The registry of clock algorithms. All other code takes their names, message kinds and timers from here. */
import type { KindOf } from '../../core/descriptor.ts';
import { berkeley } from './berkeley/descriptor.ts';
import type { Config as BerkeleyConfig } from './berkeley/types.ts';
import { cristian } from './cristian/descriptor.ts';
import type { Config as CristianConfig } from './cristian/types.ts';
import type { ClockDescriptor, ClockWaits } from './descriptor.ts';
import { marzullo } from './marzullo/descriptor.ts';
import { type Config as MarzulloConfig, defaults as marzulloDefaults } from './marzullo/types.ts';
import { program } from './program.ts';

export const clockAlgorithms = { cristian, berkeley, marzullo, program } as const satisfies Readonly<
  Record<string, ClockDescriptor>
>;

export interface ClockSettings {
  /** Absent if the clocks drift like real quartz. */
  readonly drifts?: 'large';
  readonly cristian: CristianConfig;
  readonly berkeley: BerkeleyConfig;
  readonly marzullo?: MarzulloConfig;
}

/** The waits that each algorithm declares for these settings. */
export function clockWaitsOf(settings: ClockSettings): Readonly<Record<keyof typeof clockAlgorithms, ClockWaits>> {
  const builtIn = {
    cristian: cristian.waits(settings.cristian),
    berkeley: berkeley.waits(settings.berkeley),
    marzullo: marzullo.waits(settings.marzullo ?? marzulloDefaults),
  };
  return { ...builtIn, program: program.waits(Object.values(builtIn)) };
}

export type ClockKind = KindOf<(typeof clockAlgorithms)[keyof typeof clockAlgorithms]>;

const kinds: ReadonlySet<string> = new Set(
  Object.values(clockAlgorithms).flatMap(({ purposes }) => Object.keys(purposes)),
);
export const isClockKind = (kind: string): boolean => kinds.has(kind);
