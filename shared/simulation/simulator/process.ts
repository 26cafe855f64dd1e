/**
 * One simulated process across all its incarnations. It can crash, restart and be paused.
 *
 * Its oscillator (the source of its raw clock) keeps running whatever happens to the process. Injected faults end with
 * the process, as they do on a real node.
 */
import { type ClockFault, createOscillator } from '../../algorithms/clocks/oscillator.ts';
import {
  type ClockReadings,
  type Incarnation,
  type Input,
  incarnation,
  type NodeId,
  type PersistentState,
  type Protocol,
} from '../../core/protocol.ts';
import { type Random, stream } from '../../core/random.ts';
import {
  type Duration,
  later,
  type MonoTime,
  microseconds,
  milliseconds,
  minus,
  none,
  type Ppm,
  ppm,
  type TrueTime,
} from '../../core/time.ts';
import { Host } from '../../runtime/driver/host.ts';
import type { Ports } from '../../runtime/driver/ports.ts';
import type { HostSetup } from '../../runtime/driver/setup.ts';
import { VirtualClock } from '../../runtime/driver/virtual-clock.ts';
import { FaultTracker } from '../../runtime/faults/intervals.ts';
import type { EventBody } from '../../runtime/history.ts';
import type { Node } from '../../runtime/node/node.ts';
import { requireFiniteEffects } from './finite.ts';

type SuspendReason = 'paused' | 'stalled' | 'slow';

/** A slowed process gets one time slice in each period. */
const slowPeriod = milliseconds(100);

export interface ProcessSpec {
  readonly id: NodeId;
  readonly name: string;
  readonly role: string;
  readonly protocol: Protocol<Node>;
  /** How far the raw clock is ahead of true time at the start, and how fast it runs. */
  readonly offset: Duration;
  readonly drift: Ppm;
  /** The largest rate correction, if that is not the default. */
  readonly maxFrequency?: Ppm;
  /** The process is not started with the others. */
  readonly down?: boolean;
  /**
   * State from an earlier cluster: the last incarnation of this process, and its disk (`undefined` if the disk was
   * lost).
   */
  readonly earlier?: { readonly incarnation: Incarnation; readonly disk: PersistentState | undefined };
}

/** The part of the simulator that its processes use. */
export interface ProcessEnvironment extends Omit<Ports, 'persist'> {
  readonly seed: number;
  readonly members: readonly NodeId[];
  readonly shared: Pick<HostSetup, 'links' | 'counts' | 'numbers' | 'vectors'>;
  /** Opens the connections of a process that has started. */
  connect(process: Process): void;
}

export class Process {
  readonly spec: ProcessSpec;
  readonly #sim: ProcessEnvironment;
  readonly #random: Random;
  #clock: VirtualClock;
  #host: Host | undefined;
  #incarnation: Incarnation = incarnation(0);
  #faults = new FaultTracker<NodeId>();
  /** The start time of the oscillator, and whether a fault has changed the oscillator since. */
  #oscillatorStart: TrueTime;
  #isDisturbed = false;
  #stalledUntil = 0;
  /** The reasons why the process is suspended. `#slowGeneration` invalidates the timers of an earlier `slow`. */
  readonly #suspendReasons = new Set<SuspendReason>();
  #slowGeneration = 0;

  /** A new cluster's disks are blank. `undefined` means that the disk was lost. */
  #disk: PersistentState | undefined = { term: null };

  constructor(sim: ProcessEnvironment, spec: ProcessSpec) {
    this.spec = spec;
    this.#sim = sim;
    this.#random = stream(sim.seed, 'chance', spec.id);
    this.#oscillatorStart = sim.now();
    this.#clock = this.#configuredClock();
    if (spec.earlier === undefined) return;
    this.#incarnation = spec.earlier.incarnation;
    this.#disk = spec.earlier.disk;
  }

  get disk(): PersistentState | undefined {
    return this.#disk;
  }
  get clock(): VirtualClock {
    return this.#clock;
  }
  get faults(): FaultTracker<NodeId> {
    return this.#faults;
  }
  get incarnation(): Incarnation {
    return this.#incarnation;
  }
  /** The `Host`, which runs the protocol of the current incarnation. */
  get host(): Host | undefined {
    return this.#host;
  }
  get up(): boolean {
    return this.#host !== undefined;
  }
  /** Whether the process is paused or stalled (its event loop is blocked). */
  get paused(): boolean {
    return this.#suspendReasons.has('paused') || this.#suspendReasons.has('stalled');
  }
  get state(): Node['state'] | undefined {
    return this.#host?.state;
  }

  #configuredClock(): VirtualClock {
    const { offset, drift, maxFrequency } = this.spec;
    return new VirtualClock(createOscillator(this.#oscillatorStart, offset, drift), maxFrequency);
  }

  start(): void {
    if (this.up) return;
    this.#faults = new FaultTracker();
    this.#incarnation = incarnation(this.#incarnation + 1);
    const { spec, clock } = this;
    const { members, shared } = this.#sim;
    const member = { self: spec.id, incarnation: this.#incarnation, members };
    const ports: Ports = {
      now: () => this.#sim.now(),
      wakeAt: (at, wake) => this.#sim.wakeAt(at, wake),
      transmit: (envelope, at, sender) => this.#sim.transmit(envelope, at, sender),
      persist: (state) => {
        this.#disk = state;
      },
      publish: this.#sim.publish,
    };
    const protocol = requireFiniteEffects(spec.protocol, spec.name, ports.now);
    this.#host = new Host(
      { ...spec, ...shared, protocol, member, clock, random: this.#random, stored: this.#disk },
      ports,
    );
    this.#sim.connect(this);
  }

  /** Like SIGKILL: the state, timers, clock correction and injected faults are lost. The oscillator continues. */
  crash(): void {
    this.#end('crashed');
  }

  /** Stops the process gracefully. */
  stop(): void {
    this.#end('left');
  }

  #end(how: 'left' | 'crashed'): void {
    this.#suspendReasons.clear();
    this.#host?.end(how);
    this.#host = undefined;
    this.clock.resetCorrections();
    this.#slowGeneration += 1;
    this.#stalledUntil = 0;
    const { links } = this.#sim.shared;
    links.setLies(links.lies.filter(({ from }) => from !== this.spec.id));
    if (this.#isDisturbed) this.#restoreClock();
  }

  /**
   * Removes the clock faults and keeps the frequency correction. A real node also persists its configured oscillator
   * and that correction, but no fault.
   */
  #restoreClock(): void {
    const now = this.#sim.now();
    const { frequency } = this.clock.reading(now, 0 as MonoTime, 0);
    this.#clock = this.#configuredClock();
    this.#clock.advanceTo(now);
    this.#clock.adjust(now, { how: 'slew', by: none, rate: ppm(0), frequency });
    this.#isDisturbed = false;
  }

  /**
   * Erases the disk. A real node stores its oscillator on disk, so the process also gets a new oscillator, with the
   * configured initial offset.
   */
  wipe(): void {
    this.#disk = undefined;
    this.#oscillatorStart = this.#sim.now();
    this.#clock = this.#configuredClock();
  }

  /** Like SIGSTOP. */
  pause(): void {
    if (this.up) this.#suspend('paused');
  }

  resume(): void {
    this.#unsuspend('paused');
  }

  /** Blocks the event loop for `lasts`. `resume` does not end a stall. */
  stall(lasts: Duration): void {
    this.#stalledUntil = Math.max(this.#stalledUntil, later(this.#sim.now(), lasts));
    this.#suspend('stalled');
    this.#after(lasts, () => {
      if (this.#sim.now() >= this.#stalledUntil) this.#unsuspend('stalled');
    });
  }

  /** Lets the process run for only 1/`factor` of every 100 ms, like a CPU quota. 1 is normal speed. */
  slow(factor: number): void {
    const generation = ++this.#slowGeneration;
    this.#unsuspend('slow');
    if (factor === 1) return;
    const timeSlice = microseconds(slowPeriod / factor);
    const throttle = (): void => {
      if (generation !== this.#slowGeneration) return;
      this.#suspend('slow');
      this.#after(minus(slowPeriod, timeSlice), () => {
        if (generation !== this.#slowGeneration) return;
        this.#unsuspend('slow');
        this.#after(timeSlice, throttle);
      });
    };
    this.#after(timeSlice, throttle);
  }

  #after(span: Duration, run: () => void): void {
    this.#sim.wakeAt(later(this.#sim.now(), span), run);
  }

  #suspend(reason: SuspendReason): void {
    this.#suspendReasons.add(reason);
    this.#host?.pause();
  }

  #unsuspend(reason: SuspendReason): void {
    if (this.#suspendReasons.delete(reason) && this.#suspendReasons.size === 0) this.#host?.resume();
  }

  /** Applies a fault to the raw clock, if the process is up. */
  applyClockFault(fault: ClockFault): void {
    this.#isDisturbed ||= this.up;
    this.#host?.applyClockFault(fault);
  }

  /** Delivers an input that is not a message from another process. */
  deliver(input: Input<Node>): void {
    this.#host?.deliver(input);
  }

  /** Records an event that the runtime observed, as opposed to one that the protocol emitted. */
  record(payload: EventBody): void {
    this.#host?.record(payload);
  }

  /** The current readings of the node's clocks. */
  reading(): ClockReadings {
    if (this.#host === undefined) throw new Error(`${this.spec.name} is down, so its clock cannot be read`);
    return this.#host.reading();
  }
}
