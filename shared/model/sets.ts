/** Updates of immutable sets. Each returns a new set, or the same set if nothing changes. */
export const including = <T>(set: ReadonlySet<T>, element: T): ReadonlySet<T> => (set.has(element) ? set : new Set(set).add(element));
export const excluding = <T>(set: ReadonlySet<T>, element: T): ReadonlySet<T> =>
  set.has(element) ? new Set([...set].filter((other) => other !== element)) : set;
