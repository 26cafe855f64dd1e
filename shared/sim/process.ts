/**
 * One simulated process: what outlives its starts, and its fate. It can crash, start again and be paused.
 *
 * Its configured oscillator goes on whatever happens to the process. Injected faults end with the process, as they do on a live node.
 */
import { type ClockFault, oscillator } from '../clocks/oscillator.ts';
import { NodeFaults } from '../faults/node-faults.ts';
import type { Happening } from '../history.ts';
import { Host } from '../host/host.ts';
import type { Ports } from '../host/ports.ts';
import type { HostSetup } from '../host/setup.ts';
import { VirtualClock } from '../host/virtual-clock.ts';
import type { Node } from '../node.ts';
import { type ClockReadings, type Incarnation, type Input, incarnation, type NodeId, type PersistentState, type Protocol } from '../protocol.ts';
import { type Random, stream } from '../random.ts';
import { type Duration, later, type MonoTime, microseconds, milliseconds, minus, none, type Ppm, ppm, type TrueTime } from '../time.ts';

/** Where an instant can be cut in two: around what a process keeps, and around each message that it hands over. */
export const failPoints = ['before-persist', 'after-persist', 'before-send', 'after-send'] as const;
export type FailPoint = (typeof failPoints)[number];

/** Thrown where a process is to crash in the middle of an instant, and caught by the simulator. */
export class Failed extends Error {
  readonly process: Process;

  constructor(process: Process) {
    super(`${process.spec.name} fails here`);
    this.process = process;
  }
}

type Stillness = 'paused' | 'stalled' | 'slow';

/** In each of these a slow process runs once. */
const period = milliseconds(100);

export interface ProcessSpec {
  readonly id: NodeId;
  readonly name: string;
  readonly role: string;
  readonly protocol: Protocol<Node>;
  /** How far the raw clock is ahead of true time at the start, and how fast it runs. */
  readonly offset: Duration;
  readonly drift: Ppm;
  /** Not started with the others. */
  readonly down?: boolean;
  /** What an earlier cluster left: the last incarnation of this process, and its disk (`undefined` if that was lost). */
  readonly earlier?: { readonly incarnation: Incarnation; readonly disk: PersistentState | undefined };
}

/** What the processes of a simulation have in common. */
export interface Surroundings extends Omit<Ports, 'keep'> {
  readonly seed: number;
  readonly members: readonly NodeId[];
  readonly shared: Pick<HostSetup, 'links' | 'counts' | 'numbers' | 'vectors'>;
}

export class Process {
  readonly spec: ProcessSpec;
  readonly #sim: Surroundings;
  readonly #chance: Random;
  #clock: VirtualClock;
  #host: Host | undefined;
  #incarnation: Incarnation = incarnation(0);
  #faults = new NodeFaults<NodeId>();
  /** When its oscillator began, and whether a fault has changed it since. */
  #began: TrueTime;
  #isDisturbed = false;
  #stalledUntil = 0;
  /** Why it stands still, and which change of its speed is the last. */
  readonly #still = new Set<Stillness>();
  #turn = 0;
  #failing: { readonly point: FailPoint; left: number } | undefined;
  /** A new cluster's disks are blank, which is something else than lost. */
  #disk: PersistentState | undefined = { term: null };

  constructor(sim: Surroundings, spec: ProcessSpec) {
    this.spec = spec;
    this.#sim = sim;
    this.#chance = stream(sim.seed, 'chance', spec.id);
    this.#began = sim.now();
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
  get faults(): NodeFaults<NodeId> {
    return this.#faults;
  }
  get incarnation(): Incarnation {
    return this.#incarnation;
  }
  /** The start that runs. */
  get host(): Host | undefined {
    return this.#host;
  }
  get up(): boolean {
    return this.#host !== undefined;
  }
  /** Whether it is paused or stalled. */
  get paused(): boolean {
    return this.#still.has('paused') || this.#still.has('stalled');
  }
  get state(): Node['state'] | undefined {
    return this.#host?.state;
  }

  #configuredClock(): VirtualClock {
    const { offset, drift } = this.spec;
    return new VirtualClock(oscillator(this.#began, offset, drift));
  }

  start(): void {
    if (this.up) return;
    this.#faults = new NodeFaults();
    this.#incarnation = incarnation(this.#incarnation + 1);
    const { spec, clock } = this;
    const { members, shared } = this.#sim;
    const member = { self: spec.id, incarnation: this.#incarnation, members };
    const ports: Ports = {
      now: () => this.#sim.now(),
      wakeAt: (at, wake) => this.#sim.wakeAt(at, wake),
      transmit: (envelope, at, sender) => {
        this.#pass('before-send');
        this.#sim.transmit(envelope, at, sender);
        this.#pass('after-send');
      },
      keep: (state) => {
        this.#pass('before-persist');
        this.#disk = state;
        this.#pass('after-persist');
      },
      publish: (event) => this.#sim.publish(event),
    };
    this.#host = new Host({ ...spec, ...shared, member, clock, chance: this.#chance, found: this.#disk }, ports);
  }

  /** From now on it crashes when it comes to this point for the `nth` time: what it had yet to do at that instant is never done. */
  failAt(point: FailPoint, nth: number): void {
    this.#failing = { point, left: nth };
  }

  #pass(point: FailPoint): void {
    if (this.#failing?.point !== point || !this.up) return;
    this.#failing.left -= 1;
    if (this.#failing.left > 0) return;
    this.#failing = undefined;
    throw new Failed(this);
  }

  /** SIGKILL: state, timers, correction and injected faults are gone; the oscillator is not. */
  crash(): void {
    this.#end('crashed');
  }

  /** It leaves in good order. */
  stop(): void {
    this.#end('left');
  }

  #end(how: 'left' | 'crashed'): void {
    this.#still.clear();
    this.#host?.end(how);
    this.#host = undefined;
    this.clock.forget();
    this.#turn += 1;
    this.#stalledUntil = 0;
    const { links } = this.#sim.shared;
    links.deceive(links.lies.filter(({ from }) => from !== this.spec.id));
    if (this.#isDisturbed) this.#restoreClock();
  }

  /** A live node persists its configured oscillator and its frequency correction, and no fault. */
  #restoreClock(): void {
    const now = this.#sim.now();
    const { frequency } = this.clock.reading(now, 0 as MonoTime, 0);
    this.#clock = this.#configuredClock();
    this.#clock.pass(now);
    this.#clock.adjust(now, { how: 'slew', by: none, rate: ppm(0), frequency });
    this.#isDisturbed = false;
  }

  /** Its disk is lost, and with it what an earlier start kept: also which oscillator it has, so that another one begins where that began. */
  wipe(): void {
    this.#disk = undefined;
    this.#began = this.#sim.now();
    this.#clock = this.#configuredClock();
  }

  /** SIGSTOP. */
  pause(): void {
    if (this.up) this.#stand('paused');
  }

  resume(): void {
    this.#goOn('paused');
  }

  /** Its event loop is blocked for this long; `resume` does not end that. */
  stall(lasts: Duration): void {
    this.#stalledUntil = Math.max(this.#stalledUntil, later(this.#sim.now(), lasts));
    this.#stand('stalled');
    this.#after(lasts, () => {
      if (this.#sim.now() >= this.#stalledUntil) this.#goOn('stalled');
    });
  }

  /** It gets one `factor`th of each tenth of a second, as under a limit of the kernel's scheduler; 1 is all of it. */
  slow(factor: number): void {
    const turn = ++this.#turn;
    this.#goOn('slow');
    if (factor === 1) return;
    const runs = microseconds(period / factor);
    const rest = (): void => {
      if (turn !== this.#turn) return;
      this.#stand('slow');
      this.#after(minus(period, runs), () => {
        if (turn !== this.#turn) return;
        this.#goOn('slow');
        this.#after(runs, rest);
      });
    };
    this.#after(runs, rest);
  }

  #after(span: Duration, run: () => void): void {
    this.#sim.wakeAt(later(this.#sim.now(), span), run);
  }

  #stand(why: Stillness): void {
    this.#still.add(why);
    this.#host?.pause();
  }

  #goOn(why: Stillness): void {
    if (this.#still.delete(why) && this.#still.size === 0) this.#host?.resume();
  }

  /** Applies a fault to the raw clock, if the process is up. */
  disturb(fault: ClockFault): void {
    this.#isDisturbed ||= this.up;
    this.#host?.disturb(fault);
  }

  /** An input that is no message of another process. */
  deliver(input: Input<Node>): void {
    this.#host?.deliver(input);
  }

  /** Records what the world around the protocol observed. */
  record(happening: Happening): void {
    this.#host?.record(happening);
  }

  /** What the node's instruments show now. */
  reading(): ClockReadings {
    if (this.#host === undefined) throw new Error(`${this.spec.name} is down, and reads no clock`);
    return this.#host.reading();
  }
}
