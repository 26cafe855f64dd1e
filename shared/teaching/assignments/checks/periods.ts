/** Divides a run into quiet periods, in which no fault starts or ends, the links work, and no node is paused. */
import { describeDuration } from '../../../core/text/duration.ts';
import type { Quote } from '../../../runtime/program/wording.ts';
import { isLateStart, type Run, type TimelineEntry } from '../../../simulation/scenario/scenario.ts';

export interface QuietPeriod {
  readonly from: number;
  /** Exclusive. */
  readonly until: number;
  /** The event at `from`, as the end of a sentence: "10 s after ...". */
  readonly cause: string;
  readonly isStartOrElect: boolean;
  /** The running nodes in id order, each with the time of its start. */
  readonly running: ReadonlyMap<number, number>;
}

export const endOf = (entry: TimelineEntry): number => entry.at + (('lasts' in entry ? entry.lasts : undefined) ?? 0);

/**
 * The time of a violation, from `limit` after the start of its period. The program chooses any time that is later than
 * that.
 */
export function describeTime(at: number, { from, cause }: QuietPeriod, limit: number, quote: Quote): string {
  const length = describeDuration(at - from);
  return `${at === from + limit ? length : quote(length, `${describeDuration(limit)} or more`)} after ${cause}`;
}

const isStartOrStop = ({ kind }: Run['history'][number]): boolean => kind === 'node.started' || kind === 'node.stopped';

/** The running nodes in id order, each with the time of its start. */
export function runningAt({ history }: Pick<Run, 'history'>, at: number): ReadonlyMap<number, number> {
  const changes = history.filter((event) => isStartOrStop(event) && event.trueUs <= at);
  const latest = new Map(changes.map((event) => [event.node, event]));
  const starts = [...latest.values()].filter(({ kind }) => kind === 'node.started').toSorted((a, b) => a.node - b.node);
  return new Map(starts.map(({ node, trueUs }) => [node, trueUs]));
}

type Outline = Pick<Run, 'history'> & { readonly scenario: Pick<Run['scenario'], 'timeline' | 'span'> };

export function quietPeriodsOf({ scenario: { timeline, span }, history }: Outline): readonly QuietPeriod[] {
  const changes = history.filter(isStartOrStop);
  const edges = [{ at: 0, cause: 'the start', isStartOrElect: true }, ...timeline.flatMap(edgesOf)].toSorted(
    (a, b) => a.at - b.at,
  );
  return edges.flatMap(({ at: from, ...edge }, i) => {
    const until = Math.min(edges[i + 1]?.at ?? Number.POSITIVE_INFINITY, span + 1);
    if (from >= until || timeline.some((entry) => entry.verb !== 'kill' && entry.at <= from && from < endOf(entry)))
      return [];
    return [{ from, until, ...edge, running: runningAt({ history: changes }, from) }];
  });
}

function edgesOf(
  entry: TimelineEntry,
): readonly (Pick<QuietPeriod, 'cause' | 'isStartOrElect'> & { readonly at: number })[] {
  if (entry.verb === 'elect')
    return [{ at: entry.at, cause: `${entry.node} was asked to start an election`, isStartOrElect: true }];
  if (isLateStart(entry)) return [{ at: endOf(entry), cause: `${entry.node} started`, isStartOrElect: true }];
  const [start, end] =
    entry.verb === 'kill' ? [`${entry.node} crashed`, `${entry.node} restarted`] : ['a fault began', 'the fault ended'];
  const first = { at: entry.at, cause: start, isStartOrElect: false };
  return endOf(entry) > entry.at ? [first, { ...first, at: endOf(entry), cause: end }] : [first];
}
