/** Judges what a student's program did with an exercise's input. Every figure comes from the program's own steps. */
import { formatElapsed } from '../../../core/text/duration.ts';
import { formatTable } from '../../../core/text/table.ts';
import type { ProgramStep } from '../../../simulation/simulator/run-program.ts';
import { formatLength } from '../format.ts';
import { ascending, type Namer, processNamer } from '../processes.ts';
import type { Lane } from '../types.ts';
import { formatReading, unitsOf } from '../units.ts';
import type { ClockGoal, ProgramTask } from './types.ts';

export interface Outcome {
  readonly isCorrect: boolean;
  /** The result in words, for a fixed-width font. The last line judges this run, and not the program. */
  readonly lines: readonly string[];
  /** The figures of `lines`, for programs. Times are in microseconds. */
  readonly result: Readonly<Record<string, unknown>>;
  /** When the program had its result, or `undefined` if it has none. */
  readonly reachedAt: number | undefined;
  /** Whether all clocks end on one time that lies between their starts. */
  readonly clocksAgree?: boolean;
}

/** `steps` are all steps of a run that the program completed. */
export function judgeSteps(task: ProgramTask, steps: readonly ProgramStep[]): Outcome {
  if (task.clocks !== undefined) return judgeAdjustments(task, task.clocks, steps);
  return task.workload === 'election' ? judgeElections(task, steps) : judgeLock(steps);
}

const describeProcesses = (ids: readonly (number | string)[], one: string, several: string): string =>
  ids.length === 1 ? `Process ${ids[0]} ${one}` : `Processes ${ids.join(', ')} ${several}`;

/** Each process that recovers ends one election, and begins the next. */
function judgeElections(task: ProgramTask, steps: readonly ProgramStep[]): Outcome {
  const nameOf = processNamer({ areLetters: task.election?.areLetters ?? false });
  const recoveries = task.lanes
    .flatMap(({ id, recoversUs }) => (recoversUs === undefined ? [] : { id, at: recoversUs }))
    .toSorted((a, b) => a.at - b.at);
  const judgeFrom = (from: number, until = Number.POSITIVE_INFINITY): Outcome =>
    judgeElection(
      task,
      from,
      steps.filter(({ at }) => at < until),
      nameOf,
    );
  let all = judgeFrom(task.from, recoveries[0]?.at);
  for (const [i, { id, at }] of recoveries.entries()) {
    const next = judgeFrom(at, recoveries[i + 1]?.at);
    const lines = [...all.lines, `After process ${nameOf(id)} recovers:`, ...next.lines];
    all = { ...next, isCorrect: all.isCorrect && next.isCorrect, lines };
  }
  return all;
}

/** `wrong` has the names of the clocks that miss the aim. */
function describeAim(wrong: readonly string[], aim: string): string {
  if (wrong.length === 0) return `As expected: every clock is ${aim}.`;
  return `Wrong: ${wrong.join(', ')} ${wrong.length === 1 ? 'is' : 'are'} not ${aim}.`;
}

function judgeElection({ lanes }: ProgramTask, from: number, steps: readonly ProgramStep[], nameOf: Namer): Outcome {
  const isRunning = ({ isDown, crashesUs, recoversUs }: Lane): boolean =>
    (isDown !== true && crashesUs === undefined) || (recoversUs !== undefined && recoversUs <= from);
  const running = ascending(lanes.filter(isRunning).map(({ id }) => id));
  // A process forgets its leader when it restarts.
  const choices = steps.flatMap(({ at, node, input, actions }) => [
    ...(input.type === 'init' ? [{ at, node, leader: null }] : []),
    ...actions.flatMap((action) => (action.type === 'leader' ? [{ at, node, leader: action.id }] : [])),
  ]);
  const groups = Map.groupBy(running, (id) => choices.findLast(({ node }) => node === id)?.leader ?? null);
  const highest = Math.max(...running);
  const reachedAt = choices.findLast(({ at }) => at >= from)?.at;
  // The choices of the first election still stand if no process has crashed, even if the program ignores `elect`.
  const hasElected = reachedAt !== undefined || steps.some(({ at, input }) => at >= from && input.type === 'message');
  const isAgreed = groups.size === 1 && groups.has(highest);
  function describeVerdict(): string {
    if (!hasElected) return 'Wrong: the program held no election.';
    if (isAgreed) return `As expected: process ${nameOf(highest)} is the highest running process.`;
    return `Wrong: every running process must follow process ${nameOf(highest)}, which is the highest.`;
  }
  const verdict = describeVerdict();
  return {
    isCorrect: hasElected && isAgreed,
    lines: [
      ...[...groups].map(
        ([leader, ids]) =>
          `${describeProcesses(ids.map(nameOf), 'follows', 'follow')} ${leader === null ? 'nobody' : `process ${nameOf(leader)}`}.`,
      ),
      verdict,
    ],
    result: { winner: groups.size === 1 ? [...groups.keys()][0] : null },
    reachedAt,
  };
}

function judgeLock(steps: readonly ProgramStep[]): Outcome {
  const order: number[] = [];
  const inside = new Set<number>();
  let overlap: readonly number[] | undefined;
  for (const { node, input, actions } of steps) {
    if (input.type === 'release') inside.delete(node);
    if (!actions.some(({ type }) => type === 'enter')) continue;
    order.push(node);
    inside.add(node);
    if (inside.size > 1) overlap ??= [...inside];
  }
  const waiting = steps.flatMap(({ node, input }) => (input.type === 'want' && !order.includes(node) ? [node] : []));
  const mistakes = [
    ...(overlap === undefined ? [] : [`processes ${overlap.join(' and ')} are in the critical section together`]),
    ...(waiting.length === 0 ? [] : [describeProcesses(waiting, 'never enters', 'never enter').toLowerCase()]),
  ];
  return {
    isCorrect: mistakes.length === 0,
    lines: [
      `Order of entry: ${order.join(', ') || 'no process enters'}`,
      mistakes.length === 0
        ? 'As expected: every process that asks enters, and only one is inside at a time.'
        : `Wrong: ${mistakes.join(', and ')}.`,
    ],
    result: { order },
    reachedAt: waiting.length > 0 ? undefined : steps.findLast(({ input }) => input.type === 'release')?.at,
  };
}

/** The tolerance of the assignment `berkeley`. It is also above the error of any estimate in `cristian`. */
const toleranceUs = 30_000;

/** `New time` is what the clock showed right after its first adjustment, which a program usually prints. */
const headings = ['Clock', 'Starts at', 'First adjustment', 'Made after', 'New time', 'Adjustments', 'Final error'];

function judgeAdjustments(
  { lanes, scenario, acceptance, exchanges, slowdown = 1 }: ProgramTask,
  goal: ClockGoal,
  steps: readonly ProgramStep[],
): Outcome {
  const reading = (us: number): string => formatReading(goal, us);
  const { signed } = unitsOf(goal);
  const clocks = lanes.map(({ id, name }) => {
    const adjustments = steps.flatMap(({ at, node, input, actions }) =>
      actions.flatMap((action) =>
        node === id && action.type === 'adjust' ? [{ at, clockUs: input.clock, by: action.by }] : [],
      ),
    );
    const startUs = scenario.nodes.find((node) => node.id === id)?.offset ?? 0;
    const adjustmentUs = adjustments.reduce((total, { by }) => total + by, 0);
    // In a run of its own, a client's clock starts at the time of its exchange.
    const init = steps.find(({ node }) => node === id);
    const shownUs = init === undefined ? startUs : init.input.clock - init.at;
    return { name, adjustments, shownUs, startUs, adjustmentUs, errorUs: startUs + adjustmentUs - goal.targetUs };
  });
  const rows = clocks.map(({ name, shownUs, adjustments, errorUs }) => {
    const [first] = adjustments;
    const firstCells =
      first === undefined
        ? ['none', '', '']
        : [signed(first.by), formatElapsed(first.at), reading(first.clockUs + first.by)];
    return [name, reading(shownUs), ...firstCells, `${adjustments.length}`, signed(errorUs)];
  });
  const wrong = clocks.filter(({ errorUs }) => Math.abs(errorUs) > toleranceUs).map(({ name }) => name);
  const start = exchanges === undefined ? `, ${reading(goal.targetUs)} at the start` : '';
  const aim = `within ${formatLength(toleranceUs)} of ${goal.target}${start}`;
  const firstTimes = clocks.flatMap(({ adjustments }) => adjustments[0]?.at ?? []);
  const starts = clocks.map(({ startUs }) => startUs);
  const ends = clocks.map(({ startUs, adjustmentUs }) => startUs + adjustmentUs);
  const earliest = Math.min(...ends);
  const latest = Math.max(...ends);
  const clocksAgree =
    Math.max(latest - earliest, Math.min(...starts) - earliest, latest - Math.max(...starts)) <= toleranceUs;
  return {
    clocksAgree,
    isCorrect: wrong.length === 0 || acceptance !== undefined,
    lines: [
      ...formatTable([headings, ...rows], { leftColumns: headings.length }),
      `The run ends after ${formatLength(slowdown * scenario.span)}.`,
      ...(acceptance ?? [describeAim(wrong, aim)]),
    ],
    result: { clocks: clocks.map(({ name, adjustmentUs, errorUs }) => ({ name, adjustmentUs, errorUs })) },
    reachedAt: firstTimes.length === 0 ? undefined : Math.max(...firstTimes),
  };
}
