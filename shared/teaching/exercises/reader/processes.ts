/** Reads the ids of processes: `3`, `P3`, `Process 3` or `C`, and ranges such as `0-7`, `A to D` or `P1, ..., P5`. */
import { type NodeId, nodeId } from '../../../core/protocol.ts';
import { matchName } from '../../../core/text/names.ts';
import type { Flag } from '../fields.ts';
import { ascending, isRange, type Processes, processNamer } from '../processes.ts';
import { type Form, InputError, maxNodes, mismatch, requireCount, requireDistinct } from './form.ts';
import { findPairs, isArrow, splitList, unwrap } from './list.ts';
import { parseInteger } from './values.ts';

const maxId = 9_999;
const consoleId = 100;

/** The letter A is 1. `prefix` is the letter that stands before a number. */
function parseId(flag: Flag, text: string): { id: NodeId; isLetter: boolean; prefix?: string | undefined } {
  const [, prefix, digits, letter] =
    /^(?:(?:process|node|site|server|machine|peer|id)(?:e?s)? ?#?)?(?:(?:([a-z])_?)?(\d{1,9})|([a-z]))$/i.exec(text) ??
    [];
  if (letter !== undefined) return { id: nodeId(Number.parseInt(letter, 36) - 9), isLetter: true };
  if (!(Number(digits) <= maxId)) throw mismatch(flag, text, 'id');
  return { id: nodeId(Number(digits)), isLetter: false, prefix: prefix?.toUpperCase() };
}

/** Both ends are included. The ids descend if `last` is the lower one. */
export const idRange = (first: number, last: number): readonly NodeId[] =>
  Array.from({ length: Math.abs(last - first) + 1 }, (_, i) => nodeId(first + i * Math.sign(last - first)));

/**
 * `3 > 5 > 1`, `3-5-1` and `3, 5, 1, 3` are the ring `3 -> 5 -> 1`. Only a ring is read like this: elsewhere, `A > B`
 * may say which process is higher.
 */
export function respellRing(typed: string): string {
  const text = unwrap(typed);
  if (/^\w+(?: ?- ?\w+){2,}$/.test(text)) return text.replaceAll(/ ?- ?/g, '->');
  return text.replaceAll(/(?<=\w) ?> ?(?=\w)/g, '->').replace(/^(\w+)((?:, ?\w+){2,}), ?\1$/, '$1$2');
}

/** In the order in which they were typed. A ring of arrows may end with its first id again. */
export function parseIds(flag: Flag, text: string, min = 1): Processes {
  const items = splitList(unwrap(text).replaceAll(/,? ?\.{2,} ?,? ?/g, '..'));
  const pairs = findPairs(items.map((item) => ({ ...item, label: undefined })));
  if (pairs?.isLikely) throw new InputError(flag, { kind: 'paired-ids', entries: pairs.entries });
  const isClosed = items.length > 2 && isArrow(items.at(-1)?.joiner ?? '') && items[0]?.text === items.at(-1)?.text;
  const ranges = items.slice(0, isClosed ? -1 : undefined).map((item) => {
    const [first = '', last = first, ...others] = item.text.split(/ ?(?:-|\.\.) ?| (?:to|through) /i);
    if (others.length > 0 || !first || !last) throw mismatch(flag, item.text, 'ids');
    return [parseId(flag, first), parseId(flag, last)] as const;
  });
  const prefixes = new Set(ranges.flat().flatMap(({ prefix }) => prefix ?? []));
  if (prefixes.size > 1 || new Set(ranges.flat().map(({ isLetter }) => isLetter)).size > 1)
    throw mismatch(flag, text, 'alike-ids');
  const count = ranges.reduce((all, [first, last]) => all + Math.abs(last.id - first.id) + 1, 0);
  requireCount(flag, count, 'processes', min, maxNodes);
  const ids = ranges.flatMap(([first, last]) => idRange(first.id, last.id));
  // In "2, 4, ..., 10", the dots do not stand for every id.
  if (/, ?\.\./.test(text) && !isRange(ascending(ids))) throw mismatch(flag, text, 'ids');
  const processes = { ids, areLetters: ranges[0]?.[0].isLetter ?? false };
  requireDistinct(flag, processes.ids.map(processNamer(processes)));
  return processes;
}

export const parseCount = (text: string): string | undefined =>
  /^(?:n ?= ?)?(\d+)(?: (?:process|node|site)e?s)?$/i.exec(text)?.[1];

/** Reads a number of processes, or their ids. The ids that other fields have `mentioned` say how they are counted. */
export function readProcesses(form: Form, text: string, mentioned: readonly Processes[]): Processes {
  const count = parseCount(text);
  if (count === undefined) return parseIds('nodes', text, 2);
  const areLetters = mentioned.some((each) => each.areLetters);
  const size = parseInteger('nodes', count, 2, areLetters ? 26 : maxNodes, 'processes');
  const first = mentioned.some(({ ids }) => ids.includes(nodeId(0))) ? 0 : 1;
  const processes = { ids: idRange(first, first + size - 1), areLetters };
  form.remark('nodes', { kind: 'numbered', ...processes });
  return processes;
}

/** Returns the ids of `found`, if all of them exist. `source` is the field that lists the processes. */
export function requireKnown(flag: Flag, found: Processes, all: Processes, source: Flag): readonly NodeId[] {
  const unknown = found.ids.find((id) => !all.ids.includes(id) || found.areLetters !== all.areLetters);
  if (unknown === undefined) return found.ids;
  throw new InputError(flag, { kind: 'unknown-process', id: unknown, isLetter: found.areLetters, all, source });
}

export function checkProcesses(form: Form, flag: Flag, { ids, areLetters }: Processes): void {
  if (form.isRealTime && ids.includes(nodeId(consoleId)))
    throw new InputError(flag, { kind: 'real-id', id: consoleId });
  if (areLetters) form.remark(flag, { kind: 'letters' });
}

export function parseAlgorithm<Name extends string>(found: string, names: readonly Name[]): Name {
  const name = matchName(found.replaceAll(/ (?:and |& )?/g, '-'), names);
  if (name === undefined) throw new InputError('algorithm', { kind: 'unknown-algorithm', found, names });
  return name;
}
