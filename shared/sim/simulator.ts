/**
 * A whole cluster in one thread, in virtual time. The same seed and set-up give the same history, byte for byte.
 *
 * True time starts at zero and jumps from one scheduled thing to the next, so an hour of a small cluster takes well
 * under a second. Things scheduled for the same instant happen in the order in which they were scheduled.
 */
import type { LinkDeed } from '../faults/deeds.ts';
import type { Lie } from '../faults/lies.ts';
import { type Intervene, Links } from '../faults/links.ts';
import type { Rule } from '../faults/rules.ts';
import type { HistoryEvent, MessageCount } from '../history.ts';
import { Agenda, Due } from '../host/agenda.ts';
import { Counts } from '../host/counts.ts';
import type { Envelope, Sender } from '../host/ports.ts';
import type { NodeId } from '../protocol.ts';
import { type Duration, later, type TrueTime } from '../time.ts';
import { Failed, Process, type ProcessSpec, type Surroundings } from './process.ts';

export interface Setup {
  readonly seed: number;
  readonly processes: readonly ProcessSpec[];
  /** Judge every frame between driver and link. */
  readonly rules: readonly Rule[];
  /**
   * The delay of a link runs in its sender, as between real nodes: what a paused process has sent and what has not left it yet
   * waits there. Otherwise the delay is the network's, and frames travel on.
   */
  readonly delayedBySender?: boolean;
  /** Keep vector clocks, which grow with the cluster, for a history that somebody will read. No checker looks at them. */
  readonly vectors?: boolean;
  /** Changes what becomes of single frames. */
  readonly intervene?: Intervene;
  /** Hears of everything that happens, in the order in which it does. */
  readonly observe: (event: HistoryEvent) => void;
}

export class Simulator implements Surroundings {
  readonly seed: number;
  readonly members: readonly NodeId[];
  readonly shared: Surroundings['shared'];
  readonly publish: (event: HistoryEvent) => void;
  readonly #processes = new Map<NodeId, Process>();
  readonly #agenda = new Agenda();
  readonly #links: Links;
  readonly #counts = new Counts();
  readonly #delayedBySender: boolean;
  #now = 0 as TrueTime;

  constructor({ seed, processes, rules, delayedBySender = false, vectors = false, intervene, observe }: Setup) {
    this.seed = seed;
    this.members = processes.flatMap(({ id, role }) => (role === 'member' ? [id] : [])).toSorted((a, b) => a - b);
    this.#links = new Links(seed, rules, intervene);
    this.shared = { links: this.#links, counts: this.#counts, numbers: { next: 1 }, vectors };
    this.publish = observe;
    this.#delayedBySender = delayedBySender;
    for (const spec of processes) this.#processes.set(spec.id, new Process(this, spec));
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

  /** From now on these rules judge the frames. */
  shape(rules: readonly Rule[]): void {
    this.#links.shape(rules);
  }

  /** Something is done to the links, beside what was done before. */
  suffer(deed: LinkDeed<NodeId>): void {
    this.#links.suffer(deed, this.#now);
    for (const { host } of this.#processes.values()) host?.shape(deed);
  }

  /** From now on these lies are told. */
  deceive(lies: readonly Lie[]): void {
    for (const lie of lies.filter((l) => !this.#links.lies.includes(l)))
      this.process(lie.from).record({ kind: 'node.lies', by: lie.by, to: lie.to ?? [] });
    this.#links.deceive(lies);
  }

  /** From now on this lie is told as well; or none of that node, where it tells `theTruth` again. */
  lie(lie: Lie, theTruth: boolean): void {
    const others = this.#links.lies.filter(({ from }) => !theTruth || from !== lie.from);
    if (theTruth) this.process(lie.from).record({ kind: 'node.lies', by: lie.by, to: [] });
    this.deceive(theTruth ? others : [...others, lie]);
  }

  at(instant: TrueTime, run: () => void): void {
    this.#agenda.at(instant, run);
  }

  /** Done from outside: it comes before all else that happens at that instant, and so does not depend on when it was asked for. */
  intrude(instant: TrueTime, run: () => void): void {
    this.#agenda.first(instant, run);
  }

  /** For this long, or until it is over: that is asked for after each thing that happens. */
  run(span: Duration, isOver: () => boolean = () => false): void {
    const until = later(this.#now, span);
    for (let next = this.#agenda.next; next !== undefined && next <= until; next = this.#agenda.next) {
      this.#now = next;
      this.#happen(this.#agenda.take());
      if (isOver()) return;
    }
    this.#now = until;
  }

  #happen(due: Due | undefined): void {
    try {
      due?.happen();
    } catch (error) {
      if (!(error instanceof Failed)) throw error;
      error.process.crash();
    }
  }

  wakeAt(at: TrueTime, wake: () => void): void {
    this.#agenda.at(at, wake);
  }

  transmit(envelope: Envelope, at: TrueTime, sender: Sender): void {
    // Its receiver would refuse a frame that cannot be read.
    if (envelope.corrupted === true) return;
    const flight = new Flight(envelope, sender, this.#processes);
    if (this.#delayedBySender) this.#agenda.at(at, () => sender.awake(() => flight.happen()));
    else this.#agenda.add(at, flight);
  }
}

/** A message on its way. */
class Flight extends Due {
  readonly #envelope: Envelope;
  readonly #sender: Sender;
  readonly #processes: ReadonlyMap<NodeId, Process>;

  constructor(envelope: Envelope, sender: Sender, processes: ReadonlyMap<NodeId, Process>) {
    super();
    this.#envelope = envelope;
    this.#sender = sender;
    this.#processes = processes;
  }

  happen(): void {
    if (!this.#sender.carries(this.#envelope)) return;
    const receiver = this.#processes.get(this.#envelope.to)?.host;
    this.#sender.handed(this.#envelope, receiver !== undefined);
    receiver?.receive(this.#envelope);
  }
}
