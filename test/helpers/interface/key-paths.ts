/** The shape of a JSON value: `nodes`, `nodes[]`, `nodes[].id`. An empty array has no `[]` path. */
export function keyPaths(value: unknown, path = ''): readonly string[] {
  if (typeof value !== 'object' || value === null) return [];
  const children: readonly (readonly [string, unknown])[] = Array.isArray(value)
    ? value.map((item) => [`${path}[]`, item])
    : Object.entries(value).map(([key, item]) => [path === '' ? key : `${path}.${key}`, item]);
  return [...new Set(children.flatMap(([childPath, child]) => [childPath, ...keyPaths(child, childPath)]))].toSorted();
}
