/** Which builds run: more than one are a cluster in the middle of an update. */
import type { BuildView } from '../protocol/live-frames.ts';
import type { Watched } from './watched.ts';

export function buildsOf(nodes: readonly Watched[], up: ReadonlySet<number>): readonly BuildView[] {
  const told = nodes.flatMap(({ id, name, build }) => (build !== undefined && up.has(id) ? [{ name, ...build }] : []));
  const builds = Map.groupBy(told, ({ version, wire }) => `${version} ${wire}`);
  return [...builds.values()]
    .flatMap((same) => same.slice(0, 1).map(({ version, wire }) => ({ version, wire, nodes: same.map(({ name }) => name) })))
    .toSorted((a, b) => a.wire - b.wire);
}
