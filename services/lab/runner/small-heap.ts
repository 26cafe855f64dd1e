/**
 * Stops V8 from enlarging the heap during work that retains almost nothing. V8 doubles the space for new objects whenever enough of them have
 * survived in total, so a long run would use about 100 MB more than a short one, and be no faster.
 */
import { setFlagsFromString } from 'node:v8';

export async function withSmallHeap<T>(work: () => Promise<T>): Promise<T> {
  setFlagsFromString('--semi-space-growth-factor=1');
  try {
    return await work();
  } finally {
    // These are V8's defaults.
    setFlagsFromString('--semi-space-growth-factor=2');
  }
}
