/**
 * Every flag of V8, the JavaScript engine, that Lockstep sets. A flag only tunes the speed or the memory use, so the
 * programs also work without it.
 */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

/**
 * Limits the heap of a node or the console to what it needs. These work only when Node starts, so the Dockerfile
 * repeats them in NODE_OPTIONS.
 */
export const heapLimits: readonly string[] = ['--max-old-space-size=128', '--max-semi-space-size=4'];

/** Call this only after the imports, because the compile cache is valid only for the flags with which it was filled. */
function setFlags(flags: readonly string[]): void {
  // V8 prints an error for a flag that it does not know, and other versions may have other flags.
  if (process.versions.node.startsWith('24.')) for (const flag of flags) setFlagsFromString(flag);
}

/**
 * Tunes V8 for a program that runs for hours and handles a few dozen inputs a second. This saves 7 to 10 % of an
 * idle cluster's CPU time.
 */
export function tuneEngine(): void {
  setFlags([
    // By default, V8 optimises a function after several hundred calls, so most code would run unoptimised for minutes.
    '--invocation-count-for-maglev=20',
    '--invocation-count-for-maglev-with-delay=30',
    '--minimum-invocations-after-ic-update=20',
    '--no-baseline-batch-compilation',
    // The second optimiser costs more than it saves, except for code that runs very often.
    '--invocation-count-for-turbofan=20000',
    // The space for new objects is small. Waking helper threads costs more than collecting it, and on a busy machine
    // the program waits for them.
    '--no-parallel-scavenge',
    '--no-minor-gc-task',
    '--no-concurrent-array-buffer-sweeping',
    // Inputs and effects have more than four shapes, which is the default limit for reading a field without a slow
    // lookup.
    '--max-valid-polymorphic-map-count=10',
  ]);
}

/**
 * Turns the optimising compilers off, and returns a function that turns them on again. In a burst of work, hundreds of
 * functions are compiled at once. That takes up to 70 MiB outside the heap, which the process never gives back.
 */
export function suspendOptimisers(): () => void {
  setFlags(['--no-maglev', '--no-turbofan']);
  return () => setFlags(['--maglev', '--turbofan']);
}

/** V8 applies `heap-growing-percent` only after a full collection. A quick command is not worth one. */
const firstCollectionMs = 1_000;

function collectGarbage(): void {
  setFlags(['--expose-gc']);
  runInNewContext('globalThis.gc?.()');
}

/**
 * Stops V8 from enlarging the heap during work that retains almost nothing. By default, V8 doubles the space for new
 * objects whenever enough of them have survived in total, and lets the old objects grow to four times their live size
 * between two collections. A long run would then use much more memory than a short one.
 */
export async function withSmallHeap<T>(work: () => Promise<T>): Promise<T> {
  setFlags(['--semi-space-growth-factor=1', '--heap-growing-percent=20']);
  const timer = setTimeout(collectGarbage, firstCollectionMs).unref();
  try {
    return await work();
  } finally {
    clearTimeout(timer);
    setFlags(['--semi-space-growth-factor=2', '--heap-growing-percent=0']);
  }
}
