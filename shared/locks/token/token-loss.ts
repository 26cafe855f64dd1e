/**
 * What the answers to a search for the token say: who has the token, or that it is lost, or that it is on its way. The process that had to do with the token last is
 * right about it, and a transfer over a running session arrives. Frames of a process that has crashed may still be on their way, though: a
 * token that was with one which has started anew since is lost only where the next search says the same.
 */
import { compareTerms, formatTerm, type NodeId } from '../../protocol.ts';
import type { Report } from './messages.ts';

export interface Finding {
  /** Somebody has it; it is lost; or it may be on its way, which is to be asked again. */
  readonly kind: 'held' | 'lost' | 'open';
  /** The newest that is known, and who says so; nothing where nobody knows of any token. */
  readonly last: Report | undefined;
  readonly by: NodeId | undefined;
  /** Names the loss that the next search may confirm. */
  readonly doubt: string | undefined;
}

export function findingOf(reports: ReadonlyMap<NodeId, Report>, suspects: ReadonlySet<NodeId>, doubt: string | undefined): Finding {
  const known = [...reports].filter(([, { epoch }]) => epoch !== null);
  const [newest] = known.toSorted(([a, one], [b, other]) => compareReports(other, one) || rank(other, b) - rank(one, a));
  if (newest === undefined) return { kind: 'lost', last: undefined, by: undefined, doubt: undefined };
  const [by, last] = newest;
  const found = (kind: Finding['kind'], next?: string): Finding => ({ kind, last, by, doubt: next });
  if (last.at === by) return found('held');
  if (last.at !== null && suspects.has(last.at)) return found('lost');
  if (!last.ended) return found('open');
  const name = `${last.epoch && formatTerm(last.epoch)}/${last.hop}`;
  return doubt === name ? found('lost') : found('open', name);
}

/** Of the same hop, the one that has the token knows best, and after it the one that handed it over. */
const rank = ({ at, ended }: Report, by: NodeId): number => (at === by ? 2 : ended ? 0 : 1);

/** Positive where `a` was later in the life of tokens. */
export const compareReports = (a: Report, b: Report): number =>
  (a.epoch === null || b.epoch === null ? Number(a.epoch !== null) - Number(b.epoch !== null) : compareTerms(a.epoch, b.epoch)) || a.hop - b.hop;
