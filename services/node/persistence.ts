/** When a node reads and writes its state (`state.ts`), and what it does if that fails. */
import type { Ppm } from '../../shared/core/time.ts';
import type { Ports } from '../../shared/runtime/driver/ports.ts';
import { bootId, trueNow, wallNow } from '../common/clock.ts';
import type { Config } from '../common/config/node-config.ts';
import { createLogThrottle, type Logger } from '../common/log.ts';
import type { DiskWatch } from './log/disk-watch.ts';
import { type RestoredState, restoreState, StateError } from './state.ts';

/**
 * How often the clock's frequency correction is saved. A killed process loses what it has learned about its clock's
 * drift since the last save.
 */
const persistFrequencyEveryMs = 30_000;

const stateFound: Readonly<Record<RestoredState['found'], string>> = {
  nothing: 'found no saved state',
  'the same oscillator': 'restored its saved state',
  'another oscillator':
    'restored its saved state, but starts a new clock because the host or the clock settings changed',
  'an unreadable file': 'found a damaged state file',
};

type Exit = (reason: string) => never;

function exitBecause(error: unknown, exit: Exit): never {
  throw error instanceof StateError ? exit(error.message) : error;
}

function runOrExit<Result>(operation: () => Result, exit: Exit): Result {
  try {
    return operation();
  } catch (error) {
    exitBecause(error, exit);
  }
}

/** Calls `exit` if the state cannot be read. */
export function restoreOrExit(config: Config, log: Logger, exit: Exit): RestoredState {
  const { self, seed } = config;
  const startup = { bootId: bootId(), now: trueNow(), wallUs: wallNow(), oscillator: config.oscillator, seed };
  const restored = runOrExit(() => restoreState(config.stateDir, startup), exit);
  log.info(
    { seed, incarnation: restored.incarnation, mode: config.mode, clock: config.node.clock },
    `${stateFound[restored.found]} (SEED=${seed})`,
  );
  if (restored.unreadable !== undefined) {
    const lost = self.role === 'ledger' ? 'term, clock, counter and highest fencing token' : 'term and clock';
    log.warn(
      { kept: restored.unreadable },
      `moved the damaged state file to ${restored.unreadable}, and starts without its saved ${lost}`,
    );
  }
  return restored;
}

/** Returns the runtime's `persist`, which calls `exit` if a write fails. */
export function createPersist(restored: RestoredState, disk: DiskWatch, exit: Exit): Ports['persist'] {
  return (stored, inBackground) => {
    if (inBackground) restored.persistInBackground(stored).catch((error) => exitBecause(error, exit));
    else runOrExit(() => disk.measure(() => restored.persist(stored)), exit);
  };
}

/**
 * Persists the frequency correction regularly, and a last time when the returned function is called. The value only
 * helps the clock to synchronise sooner after a restart, so a failed write is logged and the node continues.
 */
export function keepPersistingFrequency(restored: RestoredState, log: Logger, read: () => Ppm | undefined): () => void {
  const throttle = createLogThrottle();
  function warn(error: unknown): void {
    if (!(error instanceof StateError)) throw error;
    throttle('drift file', (repeats) =>
      log.warn(repeats, `could not save the clock's drift estimate: ${error.message}`),
    );
  }
  function persist(): void {
    const frequency = read();
    if (frequency !== undefined) restored.persistFrequency(frequency).catch(warn);
  }
  const timer = setInterval(persist, persistFrequencyEveryMs);
  return () => {
    clearInterval(timer);
    persist();
    try {
      restored.finishWrites();
    } catch (error) {
      warn(error);
    }
  };
}
