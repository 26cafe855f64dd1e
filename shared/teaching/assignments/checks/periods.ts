/** Divides a run into quiet periods, in which no fault starts or ends, the links work, and no node is paused. */
import { lastUpTo } from '../../../core/binary-search.ts';
import { describeDuration } from '../../../core/text/duration.ts';
import { initialClusterState, nextClusterState, type Process } from '../../../runtime/cluster-state.ts';
import type { Quote } from '../../../runtime/program/wording.ts';
import { isLateStart, type Run, type TimelineEntry } from '../../../scenarios/scenario.ts';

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

type Processes = ReadonlyMap<number, Process>;
type Changes = readonly { readonly at: number; readonly processes: Processes }[];

/** The checks ask about many instants of one history. */
const changesByHistory = new WeakMap<Run['history'], Changes>();

function listChanges(history: Run['history']): Changes {
  let state = initialClusterState;
  return history.flatMap((event) => {
    const before = state;
    state = nextClusterState(before, event);
    return state.processes === before.processes ? [] : { at: event.trueUs, processes: state.processes };
  });
}

/** The latest process of each node that has started by `at`. */
export function processesAt({ history }: Pick<Run, 'history'>, at: number): Processes {
  const changes = changesByHistory.get(history) ?? listChanges(history);
  changesByHistory.set(history, changes);
  return changes[lastUpTo(changes, at, (change) => change.at)]?.processes ?? new Map();
}

/** The running nodes in id order, each with the time of its start. */
export function runningAt(run: Pick<Run, 'history'>, at: number): ReadonlyMap<number, number> {
  const running = [...processesAt(run, at)].filter(([, { state }]) => state !== 'down');
  return new Map(running.toSorted(([a], [b]) => a - b).map(([node, { sinceUs }]) => [node, sinceUs]));
}

type Outline = Pick<Run, 'history'> & { readonly scenario: Pick<Run['scenario'], 'timeline' | 'span'> };

export function quietPeriodsOf({ scenario: { timeline, span }, history }: Outline): readonly QuietPeriod[] {
  const edges = [{ at: 0, cause: 'the start', isStartOrElect: true }, ...timeline.flatMap(edgesOf)].toSorted(
    (a, b) => a.at - b.at,
  );
  return edges.flatMap(({ at: from, ...edge }, i) => {
    const until = Math.min(edges[i + 1]?.at ?? Number.POSITIVE_INFINITY, span + 1);
    if (from >= until || timeline.some((entry) => entry.verb !== 'kill' && entry.at <= from && from < endOf(entry)))
      return [];
    return [{ from, until, ...edge, running: runningAt({ history }, from) }];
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
