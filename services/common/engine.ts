/**
 * Tunes V8 for a program that runs for hours and handles a few dozen inputs a second.
 *
 * The flags are set here because NODE_OPTIONS does not accept them. One more flag, `--no-memory-reducer`, works only on the command line.
 */
import { setV8Flags } from './v8-flags.ts';

const flags: readonly string[] = [
  // By default, V8 optimises a function after several hundred calls, so most code would run unoptimised for minutes.
  '--invocation-count-for-maglev=20',
  '--invocation-count-for-maglev-with-delay=30',
  '--minimum-invocations-after-ic-update=20',
  '--no-baseline-batch-compilation',
  // The second optimiser costs more than it saves, except for code that runs very often.
  '--invocation-count-for-turbofan=20000',
  // The space for new objects is small. Waking helper threads costs more than collecting it, and on a busy machine the program waits for them.
  '--no-parallel-scavenge',
  '--no-minor-gc-task',
  '--no-concurrent-array-buffer-sweeping',
  // Inputs and effects have more than four shapes, which is the default limit for reading a field without a slow lookup.
  '--max-valid-polymorphic-map-count=10',
];

export const tuneEngine = (): void => setV8Flags(flags);
