/**
 * Shrinks a list of faults that makes a run fail, by delta debugging (Zeller and Hildebrandt 2002, "Simplifying and
 * isolating failure-inducing input"). It removes halves, then quarters, down to single faults, until any further
 * removal makes the failure disappear.
 */
export function shrinkPlan<T>(plan: readonly T[], fails: (part: readonly T[]) => boolean): readonly T[] {
  let current = plan;
  for (let size = Math.ceil(current.length / 2); size >= 1; ) {
    const reduced = chunkStarts(current.length, size)
      .map((from) => current.toSpliced(from, size))
      .find((rest) => fails(rest));
    if (reduced !== undefined) current = reduced;
    else if (size === 1) break;
    if (reduced === undefined || size > current.length)
      size = Math.max(1, Math.min(Math.floor(size / 2), current.length));
    if (current.length === 0) break;
  }
  return current;
}

const chunkStarts = (length: number, size: number): readonly number[] =>
  Array.from({ length: Math.ceil(length / size) }, (_, i) => i * size);
