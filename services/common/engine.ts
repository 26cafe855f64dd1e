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
  if (process.versions.node.startsWith('26.')) for (const flag of flags) setFlagsFromString(flag);
}

/**
 * A simulation spreads its time over hundreds of functions, so optimising them all costs more than it saves.
 * With this, V8 optimises only those that are called most.
 */
export function optimiseSparingly(): void {
  setFlags(['--invocation-count-for-turbofan=120000']);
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
  setFlags(['--semi-space-growth-factor=1', '--heap-growing-percent=150']);
  const timer = setTimeout(collectGarbage, firstCollectionMs).unref();
  try {
    return await work();
  } finally {
    clearTimeout(timer);
    setFlags(['--semi-space-growth-factor=2', '--heap-growing-percent=0']);
  }
}
