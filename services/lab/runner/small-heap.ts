/**
 * Stops V8 from enlarging the heap during work that retains almost nothing. By default, V8 doubles the space for new objects whenever enough of them
 * have survived in total, and lets the old objects grow to four times their live size between two collections. A long run would then use much more
 * memory than a short one.
 */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

const flags = [
  { name: 'semi-space-growth-factor', small: 1, byDefault: 2 },
  { name: 'heap-growing-percent', small: 20, byDefault: 0 },
] as const;

/** V8 applies `heap-growing-percent` only after a full collection. A quick command is not worth one. */
const firstCollectionMs = 1_000;

function collectGarbage(): void {
  setFlagsFromString('--expose-gc');
  runInNewContext('globalThis.gc?.()');
}

export async function withSmallHeap<T>(work: () => Promise<T>): Promise<T> {
  for (const { name, small } of flags) setFlagsFromString(`--${name}=${small}`);
  const timer = setTimeout(collectGarbage, firstCollectionMs).unref();
  try {
    return await work();
  } finally {
    clearTimeout(timer);
    for (const { name, byDefault } of flags) setFlagsFromString(`--${name}=${byDefault}`);
  }
}
