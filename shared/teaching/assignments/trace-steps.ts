/** Chooses the steps that the trace of a failure shows. The rule is the same for all assignments. */

import { seconds } from '../../core/time.ts';
import { isClusterRequest, type Scenario } from '../../scenarios/scenario.ts';
import { type CausalStep, senderOf } from './checks/causality.ts';
import { endOf } from './checks/periods.ts';
import { isIdle } from './checks/step-wording.ts';
import { isWarning } from './trace.ts';

/** Each step and each gap is one row. */
const maxRows = 25;
/** The nodes deal with a fault within this time, so steps that are further apart do not belong together. */
const longPause = seconds(10);
/** If fewer steps follow a long pause, the program hardly reacts, and the reason lies before the pause. */
const minSteps = 6;
/** A fault can interrupt what the nodes began this long before it. */
const exchangeTime = seconds(1);
/** Enough for a request, its answer and a release. */
const maxMessageTypes = 3;

type Steps = readonly CausalStep[];
/** For each step, the one before it on its node. */
type Predecessors = ReadonlyMap<CausalStep, CausalStep | undefined>;

const predecessorsOf = (steps: Steps): Predecessors =>
  new Map(
    [...Map.groupBy(steps, ({ node }) => node).values()].flatMap((own) =>
      own.map((step, i) => [step, own[i - 1]] as const),
    ),
  );

/** Where each of two nodes received the other's last message of each type. */
function findLastMessages(steps: Steps, rivals: readonly number[]): Steps {
  return rivals.flatMap((node) => {
    const receipts = steps.filter((step) => step.node === node && rivals.some((id) => id === senderOf(step)));
    const byType = Map.groupBy(receipts.toReversed(), ({ input }) => 'message' in input && input.message.type);
    return [...byType.values()].flatMap((same) => same.slice(0, 1)).slice(0, maxMessageTypes);
  });
}

/** The steps at which the causes of two marked steps part, such as the one that has made a second token. */
function findForks(marked: Steps, predecessors: Predecessors): Steps {
  const causes = new Set<CausalStep>();
  return marked.flatMap((last) => {
    let step: CausalStep | undefined = last;
    while (step !== undefined && !causes.has(step)) {
      causes.add(step);
      step = step.trigger ?? predecessors.get(step);
    }
    return step ?? [];
  });
}

/**
 * A breadth-first search. From a step, it goes two messages or timers back, and one step back on the same node. It also
 * goes to the steps that were caused, because a missing answer is a mistake of the receiver.
 */
function sortByDistance(steps: Steps, starts: Steps, predecessors: Predecessors): Steps {
  const effects = Map.groupBy(steps, ({ trigger }) => trigger);
  const candidates = new Set(steps);
  const reached = new Set(starts.filter((step) => candidates.has(step)));
  for (const step of reached)
    for (const next of [step.trigger, step.trigger?.trigger, ...(effects.get(step) ?? []), predecessors.get(step)])
      if (next !== undefined && candidates.has(next)) reached.add(next);
  return [...new Set([...reached, ...steps.toReversed()])];
}

function sinceLongPause(steps: Steps): Steps {
  const resumed = steps.findLastIndex(
    ({ at }, i) => at - (steps[i - 1]?.at ?? at) >= longPause && steps.length - i >= minSteps,
  );
  return steps.slice(Math.max(0, resumed));
}

/**
 * When the last series of faults before `until` began, or zero if there is no fault. A long pause ends a series. A
 * request shortly before a fault belongs to it.
 */
export function findStartOfFaults({ timeline }: Pick<Scenario, 'timeline'>, until: number): number {
  const entries = timeline.filter(({ at }) => at <= until).toSorted((a, b) => b.at - a.at);
  let start: number = entries.find((entry) => !isClusterRequest(entry))?.at ?? 0;
  for (const entry of entries) if (start - endOf(entry) < longPause) start = Math.min(start, entry.at);
  return start;
}

const prints = ({ actions }: CausalStep): boolean =>
  actions.some((action) => action.type === 'log' && !isWarning(action));

/**
 * The steps that help even if they come before the faults. A node that does nothing decides so from what it stored
 * earlier. And a student who misses a printed line will think that its code never ran.
 */
function findClues(steps: Steps, marked: Steps, predecessors: Predecessors): Steps {
  const idle = marked.filter((step) => step.input.type !== 'init' && isIdle(step));
  return [
    ...idle.flatMap((step) => predecessors.get(step) ?? []),
    ...sinceLongPause(steps).filter(prints).toReversed(),
  ];
}

const countRows = (steps: Steps, shown: ReadonlySet<CausalStep | undefined>): number =>
  steps.filter((step, i) => i === 0 || shown.has(step) || shown.has(steps[i - 1])).length;

/**
 * Never cuts the marked steps, the last messages between two rivals, or the steps that directly caused either. The
 * nearest other steps fill the remaining rows, but of those before the faults only the ones of `findClues`.
 * `nodes` are those that the violation is about.
 */
export function selectSteps(
  steps: Steps,
  marked: Steps,
  nodes: readonly number[],
  faultsFrom: number,
): ReadonlySet<CausalStep> {
  const recent = sinceLongPause(steps).filter(({ at }) => at >= faultsFrom - exchangeTime);
  const markedNodes = [...new Set(marked.map(({ node }) => node))];
  const rivals = [nodes, markedNodes].find(({ length }) => length === 2) ?? [];
  const deciding = [...marked, ...findLastMessages(recent, rivals)];
  const shown = new Set([...deciding, ...deciding.flatMap(({ trigger }) => trigger ?? [])]);
  const predecessors = predecessorsOf(steps);
  const starts = [...findForks(marked, predecessors), ...deciding, ...steps.slice(-1)];
  const others = new Set([...sortByDistance(recent, starts, predecessors), ...findClues(steps, marked, predecessors)]);
  for (const step of [...others].slice(0, 2 * maxRows))
    if (countRows(steps, new Set([...shown, step])) <= Math.max(maxRows, countRows(steps, shown))) shown.add(step);
  // A gap of one step would save no row.
  const isShownOrEnd = (step: CausalStep | undefined): boolean => step === undefined || shown.has(step);
  return new Set(steps.filter((step, i) => shown.has(step) || [steps[i - 1], steps[i + 1]].every(isShownOrEnd)));
}
