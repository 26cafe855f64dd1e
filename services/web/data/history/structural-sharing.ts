/**
 * Structural sharing: returns `now`, with every part that equals its counterpart in `before` replaced by that
 * counterpart. Consecutive snapshots are mostly equal, so this saves memory. It changes `now` in place.
 */
export function shareStructure<T>(before: unknown, now: T): T {
  if (Object.is(now, before)) return before as T;
  if (typeof now !== 'object' || now === null || typeof before !== 'object' || before === null) return now;
  const old = before as Record<string, unknown>;
  const fresh = now as Record<string, unknown>;
  const keys = Object.keys(fresh);
  let isSame = keys.length === Object.keys(old).length && Array.isArray(old) === Array.isArray(fresh);
  for (const key of keys) {
    fresh[key] = shareStructure(Object.hasOwn(old, key) ? old[key] : undefined, fresh[key]);
    isSame &&= Object.hasOwn(old, key) && Object.is(fresh[key], old[key]);
  }
  return isSame ? (before as T) : now;
}
