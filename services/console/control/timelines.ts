/**
 * Runs a timeline of faults on the live cluster. The faults come from a random generator (`nemesis`), a named pattern
 * of faults for one node (`profile`), or a built-in scenario. Each entry is executed as an operator's command. Only one
 * timeline runs at a time. When it ends, or on the command `calm`, all active faults are undone.
 */

import { matchName } from '../../../shared/core/text/names.ts';
import type { Duration } from '../../../shared/core/time.ts';
import { nemesisKinds } from '../../../shared/runtime/faults/nemesis.ts';
import { scenarios } from '../../../shared/simulation/scenario/catalog/index.ts';
import { type FaultPlan, parseClusterCommand } from '../../../shared/simulation/scenario/command-parser.ts';
import { extraArgumentError } from '../../../shared/simulation/scenario/fault-commands.ts';
import { isClusterRequest, type TimelineEntry } from '../../../shared/simulation/scenario/scenario.ts';
import { commandOf } from '../../../shared/simulation/scenario/text.ts';
import { defaultPlanDuration, planFaults } from '../../../shared/simulation/scenario/timeline.ts';
import type { Monitor } from '../monitor/monitor.ts';
import type { CommandOutcome, Result } from './process-control.ts';

export const timelineCommands = ['nemesis', 'profile', 'scenario', 'calm'] as const;
export type TimelineCommandName = (typeof timelineCommands)[number];
export const isTimelineCommand = (verb: string): verb is TimelineCommandName =>
  (timelineCommands as readonly string[]).includes(verb);

type RunCommand = (verb: string, args: readonly (string | number)[]) => Promise<Result>;

interface NamedTimeline {
  readonly name: string;
  readonly span: Duration;
  readonly timeline: readonly TimelineEntry[];
}

/** Lists the built-in scenarios that inject faults and use only nodes that this cluster has. */
export const runnableScenarios = (
  nodes: readonly { readonly name: string }[],
): readonly { readonly name: string; readonly title: string }[] =>
  scenarios
    .filter(
      ({ timeline, nodes: scenarioNodes }) =>
        timeline.some((entry) => !isClusterRequest(entry)) &&
        scenarioNodes.every(({ name }) => nodes.some((node) => node.name === name)),
    )
    .map(({ name, title }) => ({ name, title }));

export class Timelines {
  readonly #monitor: Monitor;
  readonly #nowUs: () => number;
  readonly #runCommand: RunCommand;
  #timers: readonly NodeJS.Timeout[] = [];

  constructor(monitor: Monitor, nowUs: () => number, command: RunCommand) {
    this.#monitor = monitor;
    this.#nowUs = nowUs;
    this.#runCommand = command;
  }

  /** Returns as soon as the timeline has started. Invalid arguments leave the present timeline running. */
  async execute(verb: TimelineCommandName, args: readonly (string | number)[]): Promise<CommandOutcome> {
    const chosen = this.#timelineOf(verb, args.map(String));
    if (typeof chosen === 'string') return { ok: false, error: chosen, understood: false };
    await this.#cancelAndUndo();
    if (chosen === undefined) return { ok: true, understood: true };
    const { name, span, timeline } = chosen;
    this.#monitor.activeFaults.begin({
      verb,
      args: [name],
      untilUs: this.#nowUs() + span,
      undo: { verb: 'calm', args: [] },
    });
    const timers = timeline.map((entry) => {
      const { verb: entryCommand, args: entryArgs } = commandOf(entry);
      return setTimeout(() => void this.#runCommand(entryCommand, entryArgs), entry.at / 1_000);
    });
    this.#timers = [...timers, setTimeout(() => void this.#cancelAndUndo(), span / 1_000)];
    return { ok: true, understood: true };
  }

  /** Returns an error message if the arguments are invalid. `calm` has no timeline. */
  #timelineOf(verb: TimelineCommandName, args: readonly string[]): NamedTimeline | string | undefined {
    const { nodes } = this.#monitor;
    if (verb === 'calm') return args.length === 0 ? undefined : `calm takes no arguments, found ${args.join(' ')}`;
    if (verb === 'scenario') {
      const [typed = '', surplus] = args;
      if (surplus !== undefined) return extraArgumentError(verb, surplus, 'NAME');
      const known = runnableScenarios(nodes).map(({ name }) => name);
      return (
        scenarios.find(({ name }) => name === matchName(typed, known)) ??
        `choose a scenario whose nodes are all in this cluster: ${known.join(', ') || 'there is none'}`
      );
    }
    const parsed = parseClusterCommand([verb, ...args], { nodes, seed: 1 });
    if (!parsed.ok) return parsed.error;
    const plan = parsed.command as FaultPlan;
    const span = plan.lasts ?? defaultPlanDuration;
    if (plan.verb === 'profile')
      return { name: `${plan.profile} ${plan.node}`, span, timeline: planFaults(plan, nodes) };
    // The fault `amnesia` (a restart with an empty disk) is not a default here, because a node cannot wipe its own
    // disk.
    const kinds = plan.kinds ?? nemesisKinds.filter((kind) => kind !== 'amnesia');
    return { name: `${plan.seed}`, span, timeline: planFaults({ ...plan, kinds }, nodes) };
  }

  /** Cancels the timeline and undoes all active faults. */
  async #cancelAndUndo(): Promise<void> {
    for (const timer of this.#timers) clearTimeout(timer);
    this.#timers = [];
    const { activeFaults } = this.#monitor;
    activeFaults.end(({ verb }) => isTimelineCommand(verb));
    await Promise.all(activeFaults.at(this.#nowUs()).map(({ undo }) => this.#runCommand(undo.verb, undo.args)));
  }
}
