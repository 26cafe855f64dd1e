/**
 * Executes the commands of a simulated cluster, answers them as the console does, and keeps the list of active faults.
 *
 * A command is passed to the simulator whatever its answer, because a stored run must give the same events in every
 * release. The web UI takes a refused command out of the run again.
 */

import { formatTerm } from '../../../../../shared/core/protocol.ts';
import { type Duration, later, sum, type TrueTime } from '../../../../../shared/core/time.ts';
import { recordHeal, recordLinkFault, recordNodeFault } from '../../../../../shared/monitor/commands/fault-records.ts';
import { recordCommand } from '../../../../../shared/monitor/commands/given.ts';
import { isProcessCommand, recordProcessFault } from '../../../../../shared/monitor/commands/process-commands.ts';
import { noMemberUp, switchConflict } from '../../../../../shared/monitor/commands/refusals.ts';
import { commandTimeoutMs, deliveryErrorsOf, processErrorsOf } from '../../../../../shared/monitor/commands/results.ts';
import { planScramble } from '../../../../../shared/monitor/commands/scramble.ts';
import {
  isTimelineCommand,
  type NamedTimeline,
  recordTimeline,
} from '../../../../../shared/monitor/commands/timeline-plans.ts';
import type { GivenCommand } from '../../../../../shared/monitor/facts/records.ts';
import type { FaultView, StateView } from '../../../../../shared/monitor/frames/live-frames.ts';
import { groupAt, linksOf, toGivenCommand } from '../../../../../shared/monitor/journal/given-command.ts';
import type { Monitor } from '../../../../../shared/monitor/monitor.ts';
import { withExpiries } from '../../../../../shared/runtime/faults/intervals.ts';
import { isLinkFault, type LastingLinkFault } from '../../../../../shared/runtime/faults/types.ts';
import type { HistoryEvent } from '../../../../../shared/runtime/history.ts';
import { noLeaderToSwitch } from '../../../../../shared/runtime/node/node.ts';
import { entryRefusalOf } from '../../../../../shared/runtime/view.ts';
import { parseClusterCommand } from '../../../../../shared/scenarios/command-parser.ts';
import {
  type Action,
  isClusterRequest,
  type Scenario,
  type TimelineEntry,
} from '../../../../../shared/scenarios/scenario.ts';
import { findNewestLeader } from '../../../../../shared/simulation/simulator/newest-leader.ts';
import type { Process } from '../../../../../shared/simulation/simulator/process.ts';
import { executeScenarioEntry } from '../../../../../shared/simulation/simulator/run-scenario.ts';
import type { Simulator } from '../../../../../shared/simulation/simulator/simulator.ts';
import { type EditAnswer, refusal } from '../experiment/answers.ts';
import type { CommandEdit, HealEdit, SwitchEdit } from '../experiment/experiment.ts';

const accepted: EditAnswer = { response: { ok: true } };
const isRunning = ({ up, paused }: Process): boolean => up && !paused;

export class SimulatedCommands {
  /** The entries that the edits have added to the scenario's timeline. */
  readonly added: TimelineEntry[] = [];
  readonly #sim: Simulator;
  readonly #scenario: Scenario;
  readonly #monitor: Monitor;
  readonly #history: readonly HistoryEvent[];
  readonly #requestSnapshot: () => void;
  /** By number. */
  readonly #linkFaults = new Map<number, LastingLinkFault<string>>();
  /** The timelines that have started and were not cancelled. */
  readonly #timelines = new Set<NamedTimeline>();

  constructor(
    sim: Simulator,
    scenario: Scenario,
    monitor: Monitor,
    history: readonly HistoryEvent[],
    requestSnapshot: () => void,
  ) {
    this.#sim = sim;
    this.#scenario = scenario;
    this.#monitor = monitor;
    this.#history = history;
    this.#requestSnapshot = requestSnapshot;
    for (const entry of scenario.timeline) sim.at(later(0 as TrueTime, entry.at), () => this.#record(entry));
  }

  /** `edit.at` must be in the future. `onAnswer` is called at that time. */
  schedule(edit: CommandEdit, onAnswer: (answer: EditAnswer) => void): void {
    if (edit.kind === 'action') this.#plan([{ ...edit.action, at: edit.at }]);
    this.#at(edit.at, () => {
      const before = this.#leadership();
      onAnswer({ ...this.#execute(edit), before });
    });
    if (edit.kind === 'action') this.#scheduleExpiry({ ...edit.action, at: edit.at });
    if (edit.kind === 'timeline') this.#scheduleTimeline(edit.at, edit.timeline, edit.isExclusive);
  }

  #at(at: Duration, run: () => void): void {
    this.#sim.scheduleFirst(later(0 as TrueTime, at), run);
  }

  #scheduleExpiry(entry: TimelineEntry): void {
    for (const expiry of withExpiries([entry]).slice(1))
      this.#at(expiry.at, () => executeScenarioEntry(this.#sim, this.#scenario, expiry));
  }

  #scheduleTimeline(start: Duration, timeline: NamedTimeline, isExclusive: boolean): void {
    for (const relative of timeline.timeline) {
      const entry = { ...relative, at: sum(start, relative.at) };
      this.#at(entry.at, () => this.#timelines.has(timeline) && this.#add(entry));
      this.#scheduleExpiry(entry);
    }
    if (isExclusive) this.#at(sum(start, timeline.span), () => this.#timelines.has(timeline) && this.#calm());
  }

  #execute(edit: CommandEdit): EditAnswer {
    switch (edit.kind) {
      case 'action': {
        const answer = this.#answerTo(edit.action);
        const fault = this.#apply(edit.action);
        return fault === undefined ? answer : { ...answer, response: { ok: true, fault } };
      }
      case 'switch':
        return this.#switch(edit);
      case 'heal':
        return this.#heal(edit);
      case 'calm':
        this.#note({ verb: 'calm', args: [], nodes: [] });
        this.#calm();
        return accepted;
      case 'timeline':
        this.#note({ verb: edit.timeline.verb, args: [edit.timeline.name], nodes: [] });
        if (edit.isExclusive) this.#calm();
        this.#timelines.add(edit.timeline);
        this.#activeFaults();
        recordTimeline(this.#monitor, edit.timeline, this.#sim.now());
        return accepted;
    }
  }

  /** Tells the checkers of entries that the history does not show, such as a pause. */
  #plan(entries: readonly TimelineEntry[]): void {
    this.#monitor.schedule(entries);
    this.added.push(...entries);
  }

  /** The entry of an action that happens now. */
  #entryOf(action: Action): TimelineEntry {
    return { ...action, at: this.#sim.now() as number as Duration };
  }

  /** Applies an action that was not certain to happen, so that it could not be planned. */
  #add(action: Action): void {
    this.#plan([this.#entryOf(action)]);
    this.#apply(action);
  }

  /** Returns the number of a link fault. */
  #apply(action: Action): number | undefined {
    executeScenarioEntry(this.#sim, this.#scenario, this.#entryOf(action));
    return this.#record(action);
  }

  #note(command: GivenCommand): void {
    const now = this.#sim.now();
    // The monitor dates a pause by the node's last report.
    const isPause = command.verb === 'pause' || command.verb === 'stall';
    recordCommand(this.#monitor, { ...command, group: groupAt(now) }, now, isPause ? undefined : now);
  }

  /** Records an action, and updates the active faults. Returns the number of a link fault. */
  #record(action: Action): number | undefined {
    this.#note(toGivenCommand(action, this.#scenario.nodes));
    if (isClusterRequest(action) || action.verb === 'break') return undefined;
    const monitor = this.#monitor;
    this.#activeFaults();
    const untilUs = 'lasts' in action && action.lasts !== undefined ? later(this.#sim.now(), action.lasts) : null;
    if (action.verb === 'heal') recordHeal(monitor);
    else if (isLinkFault<string>(action)) {
      const id = recordLinkFault(monitor, action, untilUs);
      this.#linkFaults.set(id, action);
      return id;
    } else if (this.#process(action.node).up || ['kill', 'wipe', 'stop'].includes(action.verb)) {
      if (isProcessCommand(action.verb)) recordProcessFault(monitor, action.verb, action.node, untilUs);
      else recordNodeFault(monitor, action, untilUs);
    }
    return undefined;
  }

  /** Also sets the time of the list, so that a fault that is recorded next begins exactly now. */
  #activeFaults(): readonly FaultView[] {
    return this.#monitor.activeFaults.at(this.#sim.now());
  }

  #answerTo(action: Action): EditAnswer {
    if (isLinkFault<string>(action)) return accepted;
    if (action.verb === 'scramble') {
      const { clockLimits } = this.#monitor.snapshot.state;
      const planned = planScramble({ ...this.#leadership(), setup: this.#setup, clockLimits, nodes: this.#nodes() });
      return typeof planned === 'string' ? refusal(planned) : accepted;
    }
    if (action.node === undefined)
      return this.#sim.members.some((id) => isRunning(this.#sim.process(id)))
        ? accepted
        : refusal(noMemberUp(action.verb));
    const { verb, node } = action;
    const { up, state } = this.#process(node);
    const untilOf = (undo: string): number =>
      Math.max(
        ...this.#activeFaults().map((fault) =>
          fault.undo.verb === undo && fault.args[0] === node ? (fault.untilUs ?? Number.POSITIVE_INFINITY) : 0,
        ),
        0,
      );
    if (isProcessCommand(verb)) {
      // A second `kill` prolongs the first.
      const needsProcess = verb === 'kill' ? untilOf('restart') === 0 : verb !== 'restart' && verb !== 'wipe';
      if (needsProcess && !up) return refusal(processErrorsOf(node).notRunning);
      return verb === 'resume' && untilOf('resume') === 0 ? refusal(processErrorsOf(node).notPaused) : accepted;
    }
    if (state === undefined) return refusal(deliveryErrorsOf(node).down);
    if (untilOf('resume') > this.#sim.now() + 1_000 * commandTimeoutMs) return refusal(deliveryErrorsOf(node).silent);
    const error = verb === 'enter' ? entryRefusalOf(state) : undefined;
    return error === undefined ? accepted : refusal(error);
  }

  #switch({ command }: SwitchEdit): EditAnswer {
    const { leader } = this.#monitor.snapshot.state;
    const hasLeader = leader !== null && leader === this.#leadership().leader;
    const conflict = switchConflict(this.#setup, command);
    const eventCount = this.#history.length;
    const { kind: _, ...choice } = command;
    this.#note(toGivenCommand({ verb: 'switch', choice }, this.#scenario.nodes));
    if (leader !== null) this.#process(leader).deliver({ kind: 'command', command });
    const declined = this.#history.slice(eventCount).find((event) => event.kind === 'node.unswitched');
    const error = hasLeader ? (conflict ?? declined?.why) : noLeaderToSwitch;
    return error === undefined ? accepted : refusal(error);
  }

  /** As on a live cluster, the nodes heal all their links and then receive the remaining faults again. */
  #heal({ fault }: HealEdit): EditAnswer {
    const healed = this.#activeFaults().findLast(
      ({ id, verb, args, sinceUs }) =>
        this.#linkFaults.has(id) && verb === fault.verb && args.join(' ') === fault.args && sinceUs === fault.sinceUs,
    );
    if (healed === undefined) return refusal('this fault is not active');
    const links = linksOf(this.#linkFaults.get(healed.id) as LastingLinkFault<string>, this.#scenario.nodes);
    this.#note({ verb: 'heal', args: [`${healed.id}`], nodes: [], links });
    recordHeal(this.#monitor, healed.id);
    const remaining = this.#activeFaults().flatMap(({ id, untilUs }) => {
      const active = this.#linkFaults.get(id);
      if (active === undefined) return [];
      return [untilUs === null ? active : { ...active, lasts: (untilUs - this.#sim.now()) as Duration }];
    });
    const entries = [{ verb: 'heal' } as const, ...remaining].map((action) => this.#entryOf(action));
    this.#plan(entries);
    for (const entry of entries) executeScenarioEntry(this.#sim, this.#scenario, entry);
    return accepted;
  }

  /** Cancels the timelines and undoes all active faults. */
  #calm(): void {
    this.#timelines.clear();
    this.#monitor.activeFaults.end(({ verb }) => isTimelineCommand(verb));
    for (const fault of this.#activeFaults()) {
      // One command can undo several faults.
      if (!this.#activeFaults().includes(fault)) continue;
      const { verb, args } = fault.undo;
      const words = verb === 'heal' ? [verb] : [verb, ...args.map(String)];
      const parsed = parseClusterCommand(words, this.#scenario);
      if (!parsed.ok) throw new Error(parsed.error);
      this.#add(parsed.command as Action);
    }
    this.#requestSnapshot();
  }

  #process(name: string): Process {
    const found = this.#sim.processes.find(({ spec }) => spec.name === name);
    if (found === undefined) throw new Error(`there is no node ${name}`);
    return found;
  }

  get #setup(): StateView['setup'] {
    return this.#monitor.snapshot.state.setup;
  }

  /** The monitor's snapshot can be a tenth of a second old, so this and `#leadership` read the simulator. */
  #nodes(): Parameters<typeof planScramble>[0]['nodes'] {
    const now = this.#sim.now();
    return this.#scenario.nodes.map(({ id, name, role }) => {
      const process = this.#sim.process(id);
      return { id, name, role, up: isRunning(process), clock: { errorUs: process.clock.clockTime(now) - now } };
    });
  }

  #leadership(): Pick<StateView, 'leader' | 'term'> {
    const newest = findNewestLeader(this.#sim.processes.filter(isRunning));
    return newest === undefined ? { leader: null, term: null } : { leader: newest.name, term: formatTerm(newest.term) };
  }
}
