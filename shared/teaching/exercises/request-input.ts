/** Parses the processes of the mutual exclusion exercise, and their requests: `1,3`, or `0=8,2=12` with timestamps. */
import { type BuiltInLock, lockNames, locks } from '../../algorithms/locks/index.ts';
import type { NodeId } from '../../core/protocol.ts';
import { listChoices } from '../../core/text/names.ts';
import { InputError, maxNodes, mismatch, parseInteger, requireDistinct, splitList } from './input.ts';
import { idRange, mentionsZero, parseId, parseIds, parseNodes, requireKnown } from './process-input.ts';
import type { Input } from './types.ts';

export interface Requests {
  /** All processes, ascending. */
  readonly ids: readonly NodeId[];
  readonly requesters: readonly NodeId[];
  /** The Lamport time of each request, if the student gave them. */
  readonly timestamps: ReadonlyMap<NodeId, number> | undefined;
}

const minSize = 5;
const maxTimestamp = 999_999_999;

export function parseRequests(algorithm: BuiltInLock, { nodes, requests }: Input): Requests {
  const startsAtZero = mentionsZero(requests);
  const listed = nodes === undefined ? undefined : parseNodes(nodes, startsAtZero);
  const text = requests?.normalize('NFKC') ?? (listed === undefined ? '1,3' : `${listed[0]},${listed[2] ?? listed[1]}`);
  if (/[:@()]/.test(text)) throw mismatch('requests', text, 'ids such as 1,3, or ID=TIMESTAMP such as 0=8,2=12');
  const timestamps = text.includes('=') ? parseTimestamps(algorithm, text) : undefined;
  const requesters = timestamps === undefined ? parseIds('requests', text) : [...timestamps.keys()];
  const first = startsAtZero ? 0 : 1;
  const ids = listed ?? idRange(first, Math.max(first + minSize - 1, ...requesters));
  if (ids.length > maxNodes)
    throw new InputError(
      'requests',
      `the processes ${first} to ${ids.at(-1)} are more than ${maxNodes}: list the ones that exist, as in --nodes "${[...new Set([first, ...requesters])].join()}"`,
    );
  return { ids, requesters: requireKnown('requests', requesters, ids, 'nodes'), timestamps };
}

function parseTimestamps(algorithm: BuiltInLock, text: string): ReadonlyMap<NodeId, number> {
  const ordered = lockNames.filter((name) => locks[name].fairness === 'request-order');
  if (!ordered.includes(algorithm))
    throw new InputError(
      'requests',
      `${algorithm} does not let processes enter in the order of timestamps: leave them out, or use --algorithm ${listChoices(ordered)}`,
    );
  const pairs = splitList('requests', text, 'requests', 1, maxNodes).map((item) => {
    const [, id, timestamp] = /^([^=]*)=(.*)$/s.exec(item) ?? [];
    if (id === undefined || timestamp === undefined)
      throw mismatch('requests', item, 'a timestamp for every request or for none, as in 0=8,2=12');
    return [parseId('requests', id), parseInteger('requests', timestamp, 0, maxTimestamp, 'a timestamp')] as const;
  });
  requireDistinct(
    'requests',
    pairs.map(([id]) => id),
  );
  return new Map(pairs);
}
