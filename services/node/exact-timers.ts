/**
 * The few waits that must not last until the next tick of a coarse system timer; see `Alarms.exactlyAt`. All others may:
 * `test/shared/simulation/simulator/coarse-timers.sim.test.ts` shows that no verdict depends on them.
 */

import { type Duration, milliseconds } from '../../shared/core/time.ts';
import type { Envelope } from '../../shared/runtime/driver/ports.ts';

/** Clock synchronisation measures the delay of its messages. */
export const needsExactDelay = ({ message }: Envelope): boolean => /^(?:cristian|berkeley)\./.test(message.kind);

/** Commit wait polls the clock with such short timers. */
export const needsExactTimer = (after: Duration): boolean => after > 0 && after < milliseconds(1);
