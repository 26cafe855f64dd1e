/** Parses the ids of processes, for the exercises on elections and mutual exclusion. */
import { type NodeId, nodeId } from '../../core/protocol.ts';
import { InputError, maxNodes, mismatch, parseInteger, requireDistinct, splitList } from './input.ts';
import type { Flag } from './types.ts';

const maxId = 9_999;
const consoleId = 100;

/** Parses `3` or `P3`. */
export function parseId(flag: Flag, text: string): NodeId {
  const [, digits] = /^p?(\d{1,9})$/i.exec(text.trim()) ?? [];
  if (!(Number(digits) <= maxId)) throw mismatch(flag, text, `a process id from 0 to ${maxId}`);
  return nodeId(Number(digits));
}

/** Both ends are included. The ids descend if `last` is the lower one. */
export const idRange = (first: number, last: number): readonly NodeId[] =>
  Array.from({ length: Math.abs(last - first) + 1 }, (_, i) => nodeId(first + i * Math.sign(last - first)));

/** Parses distinct ids and ranges, such as `3,5,0` or `0-7`. */
export function parseIds(flag: Flag, text: string, minCount = 1): readonly NodeId[] {
  const ids = splitList(flag, text, 'processes', 1, maxNodes).flatMap((item) => {
    const [, first, last] = /^(p?\d+)\s*(?:[–-]|\.\.)\s*(p?\d+)$/i.exec(item) ?? [];
    if (first === undefined && /\d[\s;–>→-]+p?\d/i.test(item))
      throw mismatch(flag, item, 'ids with commas between them, such as "3,6,1", or one range, such as 1-5');
    return first === undefined || last === undefined
      ? [parseId(flag, item)]
      : idRange(parseId(flag, first), parseId(flag, last));
  });
  // A range counts as all its ids.
  splitList(flag, ids.join(), 'processes', minCount, maxNodes);
  requireDistinct(flag, ids);
  return ids;
}

/** Whether one of these lists names process 0. A number after `=` is not an id. */
export const mentionsZero = (...lists: readonly (string | undefined)[]): boolean =>
  lists.some((list) => /(?:^|[,.–-])\s*p?0+\s*(?:[,=.–-]|$)/i.test(list?.normalize('NFKC') ?? ''));

/** Parses a number of processes, or their ids. The result is ascending. */
export function parseNodes(text: string, startsAtZero: boolean): readonly NodeId[] {
  if (/\d\s*(?:[,，–-]|\.\.)/.test(text)) return parseIds('nodes', text, 2).toSorted((a, b) => a - b);
  const size = parseInteger('nodes', text, 2, maxNodes, 'ids such as 0-7, or a number of processes');
  return startsAtZero ? idRange(0, size - 1) : idRange(1, size);
}

const isRange = (ids: readonly NodeId[]): boolean => ids.every((id, i) => id === (ids[0] ?? 0) + i);

/** The text that `parseNodes` reads as these ids. */
export function formatNodes(ids: readonly NodeId[]): string {
  if (!isRange(ids)) return ids.join();
  return ids[0] === 1 ? `${ids.length}` : `${ids[0]}-${ids.at(-1)}`;
}

/** `0 to 7` or `3, 5, 0`. */
export const describeIds = (ids: readonly NodeId[]): string =>
  isRange(ids) ? `${ids[0]} to ${ids.at(-1)}` : ids.join(', ');

/** Returns `found` if all of them are in `ids`. `source` is the flag that sets `ids`. */
export function requireKnown(
  flag: Flag,
  found: readonly NodeId[],
  ids: readonly NodeId[],
  source: Flag,
): readonly NodeId[] {
  const unknown = found.find((id) => !ids.includes(id));
  if (unknown === undefined) return found;
  const [lowest, highest] = [Math.min(unknown, ...ids), Math.max(unknown, ...ids)];
  const example = isRange(ids) && highest - lowest < maxNodes ? `${lowest}-${highest}` : [...ids, unknown].join();
  throw new InputError(
    flag,
    `there is no process ${unknown}: the processes are ${describeIds(ids)}. To add it, write --${source} ${example}`,
  );
}

export function refuseConsoleId(flag: Flag, ids: readonly NodeId[]): void {
  if (ids.some((id) => id === consoleId))
    throw new InputError(
      flag,
      `a real cluster reserves the id ${consoleId} for its console: use another id, or --on simulator`,
    );
}
