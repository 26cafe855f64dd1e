/** Updates of immutable sets and maps. Each returns a new one, or the same one if nothing changes. */
export const including = <T>(set: ReadonlySet<T>, element: T): ReadonlySet<T> =>
  set.has(element) ? set : new Set(set).add(element);
export const excluding = <T>(set: ReadonlySet<T>, element: T): ReadonlySet<T> =>
  set.has(element) ? new Set([...set].filter((other) => other !== element)) : set;

/** The map with one entry added or replaced. The loop copies a small map faster than `new Map(map)` does. */
export function withEntry<K, V>(map: ReadonlyMap<K, V>, key: K, value: V): ReadonlyMap<K, V> {
  if (map.get(key) === value && map.has(key)) return map;
  const copy = new Map<K, V>();
  for (const [k, v] of map) copy.set(k, v);
  return copy.set(key, value);
}
