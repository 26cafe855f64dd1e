/** When a node reads and writes its state (`state.ts`), and what it does if that fails. */
import type { Ppm } from '../../shared/core/time.ts';
import { bootId, trueNow, wallNow } from '../common/clock.ts';
import type { Config } from '../common/config/node-config.ts';
import { createLogThrottle, type Logger } from '../common/log.ts';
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

/** Calls `exit` if the state cannot be read now, or persisted later. */
export function restoreOrExit(config: Config, log: Logger, exit: (reason: string) => never): RestoredState {
  const { self, seed } = config;
  const persistOrExit = <T>(write: () => T): T => {
    try {
      return write();
    } catch (error) {
      throw error instanceof StateError ? exit(error.message) : error;
    }
  };
  const startup = { bootId: bootId(), now: trueNow(), wallUs: wallNow(), oscillator: config.oscillator, seed };
  const restored = persistOrExit(() => restoreState(config.stateDir, startup));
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
  return { ...restored, persist: (stored) => persistOrExit(() => restored.persist(stored)) };
}

/**
 * Persists the frequency correction regularly, and a last time when the returned function is called. The value only
 * helps the clock to synchronise sooner after a restart, so a failed write is logged and the node continues.
 */
export function keepPersistingFrequency(restored: RestoredState, log: Logger, read: () => Ppm | undefined): () => void {
  const throttle = createLogThrottle();
  function persist(): void {
    const frequency = read();
    try {
      if (frequency !== undefined) restored.persistFrequency(frequency);
    } catch (error) {
      if (!(error instanceof StateError)) throw error;
      throttle('drift file', (repeats) =>
        log.warn(repeats, `could not save the clock's drift estimate: ${error.message}`),
      );
    }
  }
  const timer = setInterval(persist, persistFrequencyEveryMs);
  return () => {
    clearInterval(timer);
    persist();
  };
}
