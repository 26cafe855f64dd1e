/**
 * Deterministic simulation of a whole cluster in one thread, in virtual time. The same seed and setup give the same
 * history, byte for byte.
 *
 * True time starts at zero and jumps from one scheduled task to the next, so an hour of a small cluster takes well
 * under a second. Tasks for the same instant run in the order in which they were scheduled.
 */

import type { ClockSettings } from '../../algorithms/clocks/index.ts';
import type { NodeId } from '../../core/protocol.ts';
import { type Duration, later, type TrueTime } from '../../core/time.ts';
import { MessageCounter } from '../../runtime/driver/counts.ts';
import type { Envelope, Sender } from '../../runtime/driver/ports.ts';
import { TaskQueue } from '../../runtime/driver/task-queue.ts';
import type { Lie } from '../../runtime/faults/lies.ts';
import type { LinkRule } from '../../runtime/faults/link-rules.ts';
import { Links, type OutcomeOverride } from '../../runtime/faults/links.ts';
import type { LinkFault } from '../../runtime/faults/types.ts';
import type { HistoryEvent, MessageCount } from '../../runtime/history.ts';
import { clockSettingsOf } from '../../runtime/node/clock-settings.ts';
import { Process, type ProcessEnvironment, type ProcessSpec } from './process.ts';
import { type PlannedWork, WorkLimit } from './work-limit.ts';

export interface SimulatorSetup {
  readonly seed: number;
  readonly processes: readonly ProcessSpec[];
  /** The configured link rules, which apply to every frame. */
  readonly rules: readonly LinkRule[];
  /**
   * If true, a frame waits in the sender for its link delay, as on real nodes. Pausing the sender then also stops its
   * delayed frames. Otherwise the delay is in the network, and frames arrive even if the sender is paused.
   */
  readonly delayedBySender?: boolean;
  /**
   * Whether to record vector clocks, whose size grows with the cluster. They are only for display; no checker reads
   * them.
   */
  readonly vectors?: boolean;
  /** Overrides the outcome of individual frames. */
  readonly intervene?: OutcomeOverride;
  readonly plannedWork?: PlannedWork;
  /** The nodes' settings, to which `scramble` suits its steps. Default: those for real drifts. */
  readonly clocks?: ClockSettings;
  /** Called with every event, in order. */
  readonly observe: (event: HistoryEvent) => void;
}

export class Simulator implements ProcessEnvironment {
  readonly seed: number;
  readonly clocks: ClockSettings;
  readonly members: readonly NodeId[];
  readonly shared: ProcessEnvironment['shared'];
  readonly publish: (event: HistoryEvent) => void;
  readonly #processes = new Map<NodeId, Process>();
  readonly #ledger: Process | undefined;
  readonly #tasks = new TaskQueue();
  readonly #links: Links;
  readonly #counts = new MessageCounter();
  readonly #delayedBySender: boolean;
  readonly #work: WorkLimit;
  #now = 0 as TrueTime;

  constructor({
    seed,
    processes,
    rules,
    delayedBySender = false,
    vectors = false,
    intervene,
    plannedWork,
    clocks = clockSettingsOf({}),
    observe,
  }: SimulatorSetup) {
    this.clocks = clocks;
    this.seed = seed;
    this.members = processes.flatMap(({ id, role }) => (role === 'member' ? [id] : [])).toSorted((a, b) => a - b);
    this.#links = new Links(seed, rules, intervene);
    this.shared = { links: this.#links, counts: this.#counts, numbers: { next: 1 }, vectors };
    this.#work = new WorkLimit(processes.length, plannedWork);
    this.publish = (event) => {
      this.#work.countEvent();
      observe(event);
    };
    this.#delayedBySender = delayedBySender;
    for (const spec of processes) this.#processes.set(spec.id, new Process(this, spec));
    this.#ledger = this.processes.find(({ spec }) => spec.role === 'ledger');
    for (const process of this.#processes.values()) if (process.spec.down !== true) process.start();
  }

  get counts(): ReadonlyMap<string, MessageCount> {
    return this.#counts.byKind;
  }

  now(): TrueTime {
    return this.#now;
  }

  get processes(): readonly Process[] {
    return [...this.#processes.values()];
  }

  process(id: NodeId): Process {
    const process = this.#processes.get(id);
    if (process === undefined) throw new Error(`no process ${id}`);
    return process;
  }

  /** Only a connection to the ledger matters. Link faults act on messages, and close no connection. */
  connect(started: Process): void {
    const ledger = this.#ledger;
    if (ledger?.up !== true) return;
    for (const { host } of started === ledger ? this.processes : [started]) host?.reportConnection(ledger.spec.id);
  }

  /** Replaces the configured link rules and reverts all active link faults. */
  setLinkRules(rules: readonly LinkRule[]): void {
    this.#links.setRules(rules);
  }

  /** Adds a link fault to the active ones. */
  applyLinkFault(fault: LinkFault<NodeId>): void {
    this.#links.applyFault(fault, this.#now);
    for (const { host } of this.#processes.values()) host?.recordLinkFault(fault);
  }

  /** Replaces the active lies. A lie is a fault that makes a node report a wrong clock reading. */
  setLies(lies: readonly Lie[]): void {
    for (const lie of lies.filter((l) => !this.#links.lies.includes(l)))
      this.process(lie.from).record({ kind: 'node.lies', by: lie.by, to: lie.to ?? [] });
    this.#links.setLies(lies);
  }

  /** Adds a lie. If `endsLies` is true, removes all lies of that node instead. */
  applyLie(lie: Lie, endsLies: boolean): void {
    const others = this.#links.lies.filter(({ from }) => !endsLies || from !== lie.from);
    if (endsLies) this.process(lie.from).record({ kind: 'node.lies', by: lie.by, to: [] });
    this.setLies(endsLies ? others : [...others, lie]);
  }

  at(instant: TrueTime, run: () => void): void {
    this.#tasks.at(instant, run);
  }

  /**
   * Schedules an external action before all other tasks of that instant, so that the run does not depend on when the
   * action was scheduled.
   */
  scheduleFirst(instant: TrueTime, run: () => void): void {
    this.#tasks.first(instant, run);
  }

  /**
   * Runs for `span`, or until `isOver` returns true. `isOver` is called after each task. Throws an `EndlessRunError` if
   * the run would never end.
   */
  run(span: Duration, isOver: () => boolean = () => false): void {
    const until = later(this.#now, span);
    for (let task = this.#tasks.take(until); task !== undefined; task = this.#tasks.take(until)) {
      this.#work.countStep(task.at);
      this.#now = task.at;
      task.run();
      if (isOver()) return;
    }
    this.#now = until;
  }

  wakeAt(at: TrueTime, wake: () => void): void {
    this.#tasks.at(at, wake);
  }

  transmit(envelope: Envelope, at: TrueTime, sender: Sender): void {
    this.#work.countMessage(envelope.corrupted !== true);
    // The receiver would reject a corrupted frame.
    if (envelope.corrupted === true) return;
    if (this.#delayedBySender) this.#holdInSender(envelope, at, sender);
    else this.#tasks.addMessage(at, this.#deliver, envelope, sender);
  }

  #holdInSender(envelope: Envelope, at: TrueTime, sender: Sender): void {
    this.#tasks.at(at, () => sender.runWhenResumed(() => this.#deliver(envelope, sender)));
  }

  readonly #deliver = (envelope: Envelope, sender: Sender): void => {
    this.#work.countDelivery();
    if (!sender.isStillInTransit(envelope)) return;
    const receiver = this.#processes.get(envelope.to)?.host;
    sender.reportDelivery(envelope, receiver !== undefined);
    receiver?.receive(envelope, this.#now);
  };
}
