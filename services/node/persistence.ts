/** When a node reads and writes its state (`state.ts`), and what it does if that fails. */
import type { Ppm } from '../../shared/core/time.ts';
import type { Ports } from '../../shared/runtime/driver/ports.ts';
import { bootId, trueNow, wallNow } from '../common/clock.ts';
import type { Config } from '../common/config/node-config.ts';
import type { Logger } from '../common/log.ts';
import type { BackgroundWrites } from './background-writes.ts';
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
  'another oscillator': 'restored its saved state, and starts its clock at the configured offset',
  'an unreadable file': 'found a damaged state file',
};

type Exit = (reason: string) => never;

function runOrExit<Result>(operation: () => Result, exit: Exit): Result {
  try {
    return operation();
  } catch (error) {
    throw error instanceof StateError ? exit(error.message) : error;
  }
}

/** Calls `exit` if the state cannot be read. */
export function restoreOrExit(config: Config, log: Logger, exit: Exit): RestoredState {
  const { self, seed } = config;
  const startup = {
    bootId: bootId(),
    now: trueNow(),
    wallUs: wallNow(),
    oscillator: config.oscillator,
    seed,
    clocks: config.node,
  };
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

/** Returns the runtime's `persist`. It calls `exit` if a write fails that the node must wait for. */
export function createPersist(
  restored: RestoredState,
  background: BackgroundWrites,
  disk: DiskWatch,
  exit: Exit,
): Ports['persist'] {
  return (stored, inBackground) => {
    if (inBackground) background.watch('the term', restored.persistInBackground(stored));
    else runOrExit(() => disk.measure(() => restored.persist(stored)), exit);
  };
}

/**
 * Persists the frequency correction regularly. The value only helps the clock to synchronise sooner after a restart.
 * The returned function persists it a last time, and ends all writes in the background.
 */
export function keepPersistingFrequency(
  restored: RestoredState,
  background: BackgroundWrites,
  read: () => Ppm | undefined,
): () => void {
  const subject = "the clock's drift estimate";
  function persist(): void {
    const frequency = read();
    if (frequency !== undefined) background.watch(subject, restored.persistFrequency(frequency));
  }
  const timer = setInterval(persist, persistFrequencyEveryMs);
  return () => {
    clearInterval(timer);
    persist();
    background.finish(subject);
  };
}
