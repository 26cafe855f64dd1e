/**
 * Runs a timeline of faults on the live cluster. Each entry is executed as an operator's command. Only one timeline runs
 * at a time. When it ends, or on the command `calm`, all active faults are undone.
 */

import { recordCommand } from '../../../shared/monitor/commands/given.ts';
import { isProcessCommand } from '../../../shared/monitor/commands/process-commands.ts';
import { invalidCommand } from '../../../shared/monitor/commands/refusals.ts';
import type { CommandOutcome, Result } from '../../../shared/monitor/commands/results.ts';
import {
  isTimelineCommand,
  planTimeline,
  recordTimeline,
  scenariosFor,
  type TimelineCommandName,
} from '../../../shared/monitor/commands/timeline-plans.ts';
import type { FaultView } from '../../../shared/monitor/frames/live-frames.ts';
import type { Monitor } from '../../../shared/monitor/monitor.ts';
import { scenarios } from '../../../shared/scenarios/catalog/index.ts';
import type { TimelineEntry } from '../../../shared/scenarios/scenario.ts';
import { commandOf } from '../../../shared/scenarios/text.ts';

type RunCommand = (verb: string, args: readonly (string | number)[]) => Promise<Result>;

const undoRetryMs = 250;

/** Lists the built-in scenarios whose faults can be injected into this cluster. */
export const runnableScenarios = (nodes: readonly { readonly name: string }[]): ReturnType<typeof scenariosFor> =>
  scenariosFor(nodes, scenarios);

export class Timelines {
  readonly #monitor: Monitor;
  readonly #nowUs: () => number;
  readonly #runCommand: RunCommand;
  #timers: readonly NodeJS.Timeout[] = [];
  /** The entries that are being executed. Their faults are not listed as active yet. */
  readonly #unfinished = new Set<Promise<Result>>();

  constructor(monitor: Monitor, nowUs: () => number, command: RunCommand) {
    this.#monitor = monitor;
    this.#nowUs = nowUs;
    this.#runCommand = command;
  }

  /** Returns as soon as the timeline has started. Invalid arguments leave the present timeline running. */
  async execute(verb: TimelineCommandName, args: readonly (string | number)[]): Promise<CommandOutcome> {
    const chosen = planTimeline(verb, args.map(String), this.#monitor.nodes, scenarios);
    if (typeof chosen === 'string') return invalidCommand(chosen);
    recordCommand(this.#monitor, { verb, args: args.map(String), nodes: [] }, this.#nowUs());
    const undone = await this.#cancelAndUndo();
    if (chosen === undefined) return { ...undone, understood: true };
    const { span, timeline } = chosen;
    recordTimeline(this.#monitor, chosen, this.#nowUs());
    const timers = timeline.map((entry) => setTimeout(() => void this.#runEntry(entry), entry.at / 1_000));
    this.#timers = [...timers, setTimeout(() => void this.#cancelAndUndo(), span / 1_000)];
    return { ok: true, understood: true };
  }

  async #runEntry(entry: TimelineEntry): Promise<void> {
    const { verb, args } = commandOf(entry);
    const result = this.#runCommand(verb, args);
    this.#unfinished.add(result);
    await result;
    this.#unfinished.delete(result);
  }

  /** Cancels the timeline and undoes all active faults. The error names each fault that could not be undone. */
  async #cancelAndUndo(): Promise<Result> {
    for (const timer of this.#timers) clearTimeout(timer);
    this.#timers = [];
    const { activeFaults } = this.#monitor;
    activeFaults.end(({ verb }) => isTimelineCommand(verb));
    const undo = (faults: readonly FaultView[]): Promise<Result[]> =>
      Promise.all(faults.map((fault) => this.#undo(fault)));
    const listed = activeFaults.at(this.#nowUs());
    const unfinished = [...this.#unfinished];
    // An unfinished entry may wait for a paused node, so the listed faults are undone meanwhile.
    const [results] = await Promise.all([undo(listed), ...unfinished]);
    if (unfinished.length > 0)
      results.push(...(await undo(activeFaults.at(this.#nowUs()).filter((fault) => !listed.includes(fault)))));
    const failures = results.filter(({ ok }) => !ok);
    if (failures.length === 0) return { ok: true };
    return { ...failures[0], ok: false, error: failures.map(({ error }) => error).join('; ') };
  }

  /**
   * A stalled or paused node takes no command, so a fault inside it is undone when it runs again. That is no failure,
   * and nor is a pause that only the host can end early: it ends by itself.
   */
  async #undo(fault: FaultView): Promise<Result> {
    const { verb, args } = fault.undo;
    const result = await this.#runCommand(verb, args);
    if (result.ok || !this.#isActive(fault)) return { ok: true };
    if (!isProcessCommand(verb)) {
      this.#undoWhenRunning(fault);
      return { ok: true };
    }
    if (verb === 'resume' && result.shellCommand !== undefined) return { ok: true };
    return { ...result, error: `cannot ${verb} ${args[0]}: ${result.error}` };
  }

  #isActive(fault: FaultView): boolean {
    return this.#monitor.activeFaults.at(this.#nowUs()).includes(fault);
  }

  #undoWhenRunning(fault: FaultView): void {
    setTimeout(() => {
      if (!this.#isActive(fault)) return;
      const { nodes } = this.#monitor.snapshot.state;
      if (nodes.some(({ name, up }) => up && name === fault.args[0])) void this.#undo(fault);
      else this.#undoWhenRunning(fault);
    }, undoRetryMs).unref();
  }
}
