/**
 * Decides whether the token is held, lost or in transit, from the nodes' replies to the leader's search for the token.
 *
 * The node that handled the token last has the right information. A token always arrives if its session has not ended.
 * Frames from a crashed node may still be in transit, however. So if the last holder has restarted, the token counts as
 * lost only when the next search gives the same result.
 */
import { compareTerms, formatTerm, type NodeId } from '../../../core/protocol.ts';
import type { Report } from './messages.ts';

export interface TokenSearchResult {
  /** `open`: the token may be in transit, so the search must be repeated. */
  readonly kind: 'held' | 'lost' | 'open';
  /** The most recent report and its sender. Undefined if no node knows of any token. */
  readonly last: Report | undefined;
  readonly reporter: NodeId | undefined;
  /**
   * Identifies a possible loss that the next search may confirm. It consists of the token's epoch (each new token
   * starts one) and its hop (the number of its transfers).
   */
  readonly suspectedLoss: string | undefined;
}

export function evaluateReports(
  reports: ReadonlyMap<NodeId, Report>,
  suspects: ReadonlySet<NodeId>,
  suspectedLoss: string | undefined,
): TokenSearchResult {
  const known = [...reports].filter(([, { epoch }]) => epoch !== null);
  const [newest] = known.toSorted(
    ([a, one], [b, other]) => compareReports(other, one) || rank(other, b) - rank(one, a),
  );
  if (newest === undefined) return { kind: 'lost', last: undefined, reporter: undefined, suspectedLoss: undefined };
  const [reporter, last] = newest;
  const result = (kind: TokenSearchResult['kind'], next?: string): TokenSearchResult => ({
    kind,
    last,
    reporter,
    suspectedLoss: next,
  });
  if (last.at === reporter) return result('held');
  if (last.at !== null && suspects.has(last.at)) return result('lost');
  if (!last.ended) return result('open');
  const lossId = `${last.epoch && formatTerm(last.epoch)}/${last.hop}`;
  return suspectedLoss === lossId ? result('lost') : result('open', lossId);
}

/** Among reports of the same hop, the holder's is the most reliable, followed by the sender's. */
function rank({ at, ended }: Report, reporter: NodeId): number {
  if (at === reporter) return 2;
  return ended ? 0 : 1;
}

/** Positive if `a` is more recent than `b`: by epoch, then by hop. */
export const compareReports = (a: Report, b: Report): number =>
  (a.epoch === null || b.epoch === null
    ? Number(a.epoch !== null) - Number(b.epoch !== null)
    : compareTerms(a.epoch, b.epoch)) || a.hop - b.hop;
