/**
 * Repeats the decision of a Berkeley round from its readings, and compares it with what the round recorded. The history
 * shows whose clock may count, and the table of chapter 2 gives the result. No code of the algorithm is used, and no fault
 * can explain a difference.
 */

import type { Average } from '../../algorithms/clocks/berkeley/averaging-rules.ts';
import type { CorrectionStatus, Voter } from '../../algorithms/clocks/berkeley/types.ts';
import { isClockKind } from '../../algorithms/clocks/index.ts';
import { median } from '../../core/maths.ts';
import type { NodeId } from '../../core/protocol.ts';
import { amount, clause, type Text } from '../../core/text/clause.ts';
import { type Duration, mean, microseconds, none } from '../../core/time.ts';
import type { EventOf, HistoryEvent } from '../../runtime/history.ts';
import type { EventHandlers } from '../invariant-checker.ts';
import { roundingUs } from '../limits.ts';
import type { Observer } from '../observer/observer.ts';
import { onCorrection } from './bound.ts';

/** Berkeley's tolerance, which grows when the coordinator switches to a longer period. */
export type GammaOf = (coordinator: NodeId) => Duration;

export interface AverageSettings {
  readonly configured: Average;
  readonly gammaOf: GammaOf;
}

interface Round {
  readonly round: number;
  readonly samples: EventOf<'berkeley.sampled'>[];
  /** The status of each peer when it sent its latest report, if the history shows it. */
  readonly reported: Map<NodeId, CorrectionStatus | undefined>;
}

export interface CountedClocks {
  readonly on: EventHandlers;
  /** Whether the history shows that the node's clock has been corrected since its start. */
  isCorrected(node: NodeId): boolean;
  /** The readings in the coordinator's current round whose clocks had been corrected. */
  correctedSamplesOf(coordinator: NodeId): readonly EventOf<'berkeley.sampled'>[];
  /** Says what the round did wrong. `excluded` has the peers that the coordinator may leave out as faulty. */
  findMistake(event: EventOf<'berkeley.round-finished'>, excluded: ReadonlySet<NodeId> | undefined): Text | undefined;
}

export function trackCountedClocks({ cluster }: Observer, { configured, gammaOf }: AverageSettings): CountedClocks {
  const statuses = new Map<NodeId, { readonly status: CorrectionStatus; readonly since: HistoryEvent }>();
  const rounds = new Map<NodeId, Round>();

  function setStatus(since: HistoryEvent, status: CorrectionStatus): void {
    if (statuses.get(since.node)?.status !== status) statuses.set(since.node, { status, since });
  }

  function handleMessage({ node, from, message, sentLamport }: EventOf<'message.received'>): void {
    const current = rounds.get(node);
    const known = statuses.get(from);
    if (message.kind !== 'berkeley.report' || current?.round !== message.round) return;
    const isCurrent = known?.since.incarnation === message.incarnation && known.since.lamport < sentLamport;
    // A report without `status` cannot show that the peer refuses, or that it has only corrected its rate.
    const isHidden =
      message.status === undefined &&
      (known?.status === 'refusing' || (message.inStep === null && Math.abs(message.corrected) > gammaOf(from)));
    current.reported.set(from, isCurrent && !isHidden ? known.status : undefined);
  }

  const findMistake: CountedClocks['findMistake'] = ({ node, heard, averaged, counted, average, rule }, excluded) => {
    const current = rounds.get(node);
    if (counted === undefined || current?.samples.length !== heard - 1) return undefined;
    const { samples, reported } = current;
    const gamma = gammaOf(node);
    // A new coordinator may vote for the group's time, if its own clock agrees with that.
    const vote = counted.find(({ of, offset }) => of === node && Math.abs(offset) <= gamma)?.offset ?? none;
    const read: readonly Voter[] = [{ of: node, offset: vote }, ...samples];
    const unread = counted.find((one) => !read.some(({ of, offset }) => of === one.of && offset === one.offset));
    if (unread !== undefined) return clause`counted ${cluster.name(unread.of)} with a value that it had not read`;
    const result = computeResult(rule, sortedOffsets(counted));
    if (!(Math.abs(result - average) <= roundingUs))
      return clause`moved the group by ${amount(average, 'offset')}, but the clocks that it counted give ${amount(result, 'offset')}`;

    const statusOf = ({ of }: Voter): CorrectionStatus | undefined =>
      of === node ? statuses.get(of)?.status : reported.get(of);
    const clocks = read.filter((clock) => statusOf(clock) === 'corrected');
    if (clocks.length === 0) return undefined;
    // A candidate that the rule leaves out still counts towards the size of a majority.
    const candidates = [...counted, ...read.filter(({ of }) => averaged.includes(of))];
    const unfit = candidates.find((clock) => (statusOf(clock) ?? 'corrected') !== 'corrected');
    if (unfit !== undefined)
      return clause`counted ${cluster.name(unfit.of)}, which had ${statusOf(unfit) === 'refusing' ? 'refused its adjustment' : 'not been corrected since its start'}`;
    if (configured !== 'gamma' || read.some((clock) => statusOf(clock) === undefined)) return undefined;
    const wider = gamma + 2 * microseconds(samples.length === 0 ? 0 : median(samples.map(({ error }) => error)));
    const trusted = clocks.filter(({ of }) => excluded?.has(of) !== true);
    const row = findRow(sortedOffsets(clocks), sortedOffsets(2 * trusted.length > clocks.length ? trusted : clocks), [
      gamma,
      wider,
    ]);
    return row.results.some((allowed) => Math.abs(allowed - average) <= roundingUs)
      ? undefined
      : clause`moved the group by ${amount(average, 'offset')}, although ${row.says} ${amount(row.results[0] ?? none, 'offset')}`;
  };

  return {
    findMistake,
    isCorrected: (node) => statuses.get(node)?.status === 'corrected',
    correctedSamplesOf(coordinator) {
      const current = rounds.get(coordinator);
      return current?.samples.filter(({ of }) => current.reported.get(of) === 'corrected') ?? [];
    },
    on: {
      'node.started': ({ node }) => statuses.delete(node),
      // A start alone proves nothing, because one is inferred for each node if a history begins late.
      'clock.line': (segment) =>
        segment.status === 'unknown' && !statuses.has(segment.node) && setStatus(segment, 'uncorrected'),
      // Cristian's time server has the group's time without any correction.
      'clock.status': (event) =>
        event.status === 'synchronized' &&
        statuses.get(event.node)?.status === 'uncorrected' &&
        setStatus(event, 'corrected'),
      ...onCorrection((event) => setStatus(event, 'corrected')),
      'berkeley.ignored': (event) =>
        event.reason === 'panic' ? setStatus(event, 'refusing') : rounds.get(event.node)?.reported.delete(event.from),
      'berkeley.round-started': ({ node, round }) => rounds.set(node, { round, samples: [], reported: new Map() }),
      'berkeley.sampled': (event) => rounds.get(event.node)?.samples.push(event),
      readsMessage: isClockKind,
      'message.received': handleMessage,
    },
  };
}

const sortedOffsets = (clocks: readonly Voter[]): readonly Duration[] =>
  clocks.map(({ offset }) => offset).toSorted((a, b) => a - b);

function computeResult(rule: Average, sorted: readonly Duration[]): Duration {
  if (rule === 'median') return microseconds(median(sorted));
  if (rule === 'trimmed') return mean(sorted.slice(1, -1));
  return mean(sorted);
}

function largestGroups(sorted: readonly Duration[], limit: number): readonly (readonly Duration[])[] {
  const groups = sorted.map((low, i) => sorted.slice(i).filter((offset) => offset - low <= limit));
  const size = Math.max(...groups.map(({ length }) => length));
  return groups.filter(({ length }) => length === size);
}

/** The row of the table that applies. It has several results if there is a tie. */
function findRow(
  all: readonly Duration[],
  trusted: readonly Duration[],
  limits: readonly [gamma: number, wider: number],
): { readonly says: string; readonly results: readonly Duration[] } {
  for (const limit of limits)
    for (const offsets of [trusted, all]) {
      const majorities = largestGroups(offsets, limit).filter(({ length }) => 2 * length > all.length);
      if (majorities.length > 0) return { says: 'a majority of the clocks agree on', results: majorities.map(mean) };
    }
  if (trusted.length >= 3 && largestGroups(trusted, limits[1])[0]?.length === 1)
    return { says: 'no two clocks agree and their mean is', results: [mean(trusted)] };
  const furthest = Math.max(...trusted.map(Math.abs));
  const choices =
    trusted.length % 2 === 1
      ? [trusted]
      : trusted.flatMap((offset, i) => (Math.abs(offset) === furthest ? [trusted.toSpliced(i, 1)] : []));
  return {
    says: 'no majority agrees and the middle clock is at',
    results: choices.map((odd) => computeResult('median', odd)),
  };
}
