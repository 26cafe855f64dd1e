/**
 * Tunes V8 for a program that runs for hours and handles a few dozen inputs a second.
 *
 * The flags are set here because NODE_OPTIONS does not accept them. They must be set after the imports: the compile cache is valid only for the flags
 * with which it was filled.
 */
import { setFlagsFromString } from 'node:v8';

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
];

export function tuneEngine(): void {
  // V8 prints an error for a flag that it does not know, and other versions may have other flags.
  if (process.versions.node.startsWith('24.')) for (const flag of flags) setFlagsFromString(flag);
}
