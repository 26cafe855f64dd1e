/** A simulated cluster with its monitor. */

import type { NodeId } from '../../../../../shared/core/protocol.ts';
import { elapsed, none, type TrueTime } from '../../../../../shared/core/time.ts';
import { timelineCommands } from '../../../../../shared/monitor/commands/timeline-plans.ts';
import type { CommandExecutor, ServerFrame, SetupView } from '../../../../../shared/monitor/frames/live-frames.ts';
import { linkCommandNames, nodeCommandNames } from '../../../../../shared/runtime/faults/types.ts';
import type { HistoryEvent } from '../../../../../shared/runtime/history.ts';
import { choiceOf } from '../../../../../shared/runtime/node/setup.ts';
import { type CheckResult, checkRun, type Run, type Scenario } from '../../../../../shared/scenarios/scenario.ts';
import { createScenarioSimulator, labSheetEpoch } from '../../../../../shared/simulation/simulator/run-scenario.ts';
import type { Simulator } from '../../../../../shared/simulation/simulator/simulator.ts';
import { EndlessRunError } from '../../../../../shared/simulation/simulator/work-limit.ts';
import type { EditAnswer } from '../experiment/answers.ts';
import {
  createMessageHook,
  type Edit,
  type MessageFault,
  type PreparedExperiment,
  startTimeOf,
} from '../experiment/experiment.ts';
import { spanWithCommandAt } from '../experiment/home.ts';
import type { RunSource } from '../experiment/run-source.ts';
import { SimulatedCommands } from './commands.ts';
import { MonitorFeed, needsSnapshot, nextTickTime } from './monitor-feed.ts';

const commandNames = [
  ...linkCommandNames,
  ...nodeCommandNames,
  'elect',
  'enter',
  'commit',
  'switch',
  'scramble',
  ...timelineCommands,
];
/** The commands that the simulated cluster supports. */
const simulatedCommands: Readonly<Record<string, CommandExecutor>> = Object.fromEntries(
  commandNames.map((name) => [name, 'inside'] as const),
);

/**
 * A tab keeps the whole history, so it has this limit besides the simulator's. One tick (up to 100 ms) normally has
 * fewer steps, even with 100 nodes.
 */
const maxStepsPerTick = 200_000;

export class SimulatedCluster implements RunSource {
  readonly history: HistoryEvent[] = [];
  readonly answers = new Map<number, EditAnswer>();
  #scenario: Scenario;
  readonly #feed: MonitorFeed;
  readonly #sim: Simulator;
  readonly #messageFaults: MessageFault[] = [];
  readonly #commands: SimulatedCommands;
  #editCount = 0;
  #deliveredCount = 0;
  /** Whether an event needs a snapshot before the next regular tick. */
  #needsSnapshot = false;
  #stopReason: string | undefined;

  constructor({ scenario, edits }: Pick<PreparedExperiment, 'scenario' | 'edits'>) {
    const { seed } = scenario;
    this.#scenario = scenario;
    this.#feed = new MonitorFeed({ scenario, from: 0 as TrueTime, jitter: none });
    const observe = (event: HistoryEvent): void => {
      this.history.push(event);
      this.#needsSnapshot ||= needsSnapshot(event);
    };
    this.#sim = createScenarioSimulator(scenario, {
      seed,
      vectors: true,
      intervene: createMessageHook(this.#messageFaults),
      observe,
    });
    this.#commands = new SimulatedCommands(this.#sim, scenario, this.#feed.monitor, this.history, () => {
      this.#needsSnapshot = true;
    });
    for (const edit of edits) this.applyEdit(edit);
  }

  /**
   * Schedules an edit. Its time must be in the future; the result is then the same as if it had been there from the
   * start.
   */
  applyEdit(edit: Edit): void {
    this.#scenario = { ...this.#scenario, span: spanWithCommandAt(this.#scenario, startTimeOf(edit)) };
    const index = this.#editCount++;
    if (edit.kind === 'message') this.#messageFaults.push(edit.fault);
    else this.#commands.schedule(edit, (answer) => this.answers.set(index, answer));
  }

  get uptoUs(): number {
    return this.#sim.now();
  }

  get endUs(): number {
    return this.#stopReason === undefined ? this.#scenario.span : this.uptoUs;
  }

  get isOver(): boolean {
    return this.uptoUs >= this.endUs;
  }

  get stopReason(): string | undefined {
    return this.#stopReason;
  }

  get run(): Run {
    // Expectations describe the whole run, so they do not apply to a run that was stopped.
    const span = elapsed(0 as TrueTime, this.#sim.now());
    const scenario = this.#stopReason === undefined ? this.#scenario : { ...this.#scenario, span, expectations: [] };
    return { scenario, history: this.history, from: 0 as TrueTime, epoch: labSheetEpoch, jitter: none };
  }

  get header(): RunSource['header'] {
    return { run: this.#feed.monitor.runInfo };
  }

  check(): CheckResult {
    const { run } = this;
    const result = checkRun({
      ...run,
      scenario: { ...run.scenario, timeline: [...run.scenario.timeline, ...this.#commands.added] },
    });
    return this.#stopReason === undefined ? result : { ...result, held: false };
  }

  hello(epoch: number, eastMinutes: number): ServerFrame {
    return this.#feed.hello(epoch, eastMinutes, simulatedCommands);
  }

  between(fromUs: number, toUs: number): ReturnType<RunSource['between']> {
    return this.#feed.between(fromUs, toUs);
  }

  tick(): readonly ServerFrame[] {
    const sim = this.#sim;
    this.#needsSnapshot = false;
    this.#advance();
    for (; this.#deliveredCount < this.history.length; this.#deliveredCount += 1) {
      const event = this.history[this.#deliveredCount] as HistoryEvent;
      this.#feed.deliver(event, event.kind === 'node.started' ? this.#setupOf(event.node) : undefined);
    }
    for (const node of this.#feed.monitor.nodes) {
      const { up, paused } = sim.process(node.id);
      if (up && !paused) this.#feed.reportWatermark(node, sim.now());
    }
    return this.#feed.frames(sim.now(), sim.counts, sim.now() >= this.#scenario.span);
  }

  #advance(): void {
    const sim = this.#sim;
    let steps = 0;
    const isTooBusy = (): boolean => ++steps > maxStepsPerTick;
    try {
      sim.run(elapsed(sim.now(), nextTickTime(sim.now())), () => isTooBusy() || this.#needsSnapshot);
      // Finish the remaining events of this instant.
      sim.run(none, isTooBusy);
    } catch (error) {
      if (!(error instanceof EndlessRunError)) throw error;
      this.#stopReason = error.message;
    }
    if (steps > maxStepsPerTick)
      this.#stopReason = `The run was stopped at ${sim.now() / 1e6} s, because it has too many steps for a browser: use longer delays, or lockstep run.`;
  }

  #setupOf(id: NodeId): SetupView | undefined {
    const state = this.#sim.process(id).state;
    return state?.role === 'member' ? { number: state.setup.number, ...choiceOf(state.setup) } : undefined;
  }
}
