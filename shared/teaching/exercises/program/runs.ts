/** Runs a program so that it reads the times of the question, whenever it asks and however long the round trips are. */
import { microseconds, sum, type TrueTime } from '../../../core/time.ts';
import type { HistoryEvent } from '../../../runtime/history.ts';
import type { Scenario } from '../../../scenarios/scenario.ts';
import type { ProgramRun, ProgramRunOptions } from '../../../simulation/simulator/run-program.ts';
import type { ClientExchange, ProgramTask } from './types.ts';

export type RunProgram = (scenario: Scenario, options: ProgramRunOptions) => ProgramRun;

/** The program and the result see every time `slowdown` times as long as the simulator does, except that of a timer. */
function runSlowly(run: RunProgram, scenario: Scenario, slowdown: number): ProgramRun {
  const played = run(scenario, {
    vectors: false,
    adaptInput: (line) => ({ ...line, now: slowdown * line.now, clock: line.clock + (slowdown - 1) * line.now }),
  });
  const stretch = (at: TrueTime) => (slowdown * at) as TrueTime;
  const history = played.run.history.map((event): HistoryEvent => {
    const trueUs = stretch(event.trueUs);
    if (event.kind !== 'message.received') return { ...event, trueUs };
    return { ...event, trueUs, delayUs: microseconds(slowdown * event.delayUs) };
  });
  const steps = played.steps.map((step) => ({ ...step, at: stretch(step.at) }));
  return { ...played, run: { ...played.run, history }, steps, endedAt: stretch(played.endedAt) };
}

/**
 * Only this client and the server run. A first run shows when the client asks. The second starts both clocks that much
 * earlier, so that they show the question's times at that moment.
 */
function runExchange(run: RunProgram, { scenario, slowdown = 1 }: ProgramTask, exchange: ClientExchange): ProgramRun {
  const { client, delay, shiftUs } = exchange;
  const timeline = scenario.nodes
    .slice(0, -1)
    .filter(({ id }) => id !== client)
    .map(
      ({ name }) =>
        ({ at: microseconds(0), verb: 'kill', node: name, lasts: sum(scenario.span, scenario.span) }) as const,
    );
  function runFrom(earlierUs: number): ProgramRun {
    const nodes = scenario.nodes.map((node) => ({ ...node, offset: microseconds(node.offset + shiftUs - earlierUs) }));
    return runSlowly(run, { ...scenario, nodes, delay, timeline }, slowdown);
  }
  const first = runFrom(0);
  const request = first.steps.find(
    ({ node, actions }) => node === client && actions.some(({ type }) => type === 'send'),
  );
  return first.error !== undefined || request === undefined || request.at === 0 ? first : runFrom(request.at);
}

/** The runs of several clients are shown side by side, as one run. It ends with the first client whose run fails. */
export function runTask(run: RunProgram, task: ProgramTask): ProgramRun {
  const [first, ...others] = task.exchanges ?? [];
  if (first === undefined) return runSlowly(run, task.scenario, task.slowdown ?? 1);
  let all = runExchange(run, task, first);
  for (const exchange of others) {
    if (all.error !== undefined) break;
    const next = runExchange(run, task, exchange);
    const history = [...all.run.history, ...next.run.history].toSorted((a, b) => a.trueUs - b.trueUs);
    const steps = [...all.steps, ...next.steps].toSorted((a, b) => a.at - b.at);
    all = { ...next, run: { ...next.run, history }, steps };
  }
  return all;
}
