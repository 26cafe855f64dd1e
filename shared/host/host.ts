/**
 * One start of one process, in any world: it reads the clock, sets the timers, hands messages to the links, counts them,
 * and tells the history of it. The world only has to fill five ports.
 *
 * Inputs are taken one at a time, each at one instant: everything that it leads to belongs to that instant. Where the line of
 * the clock bends, which may be while nothing else happens, the oracle is told with the very instant of the bend.
 */
import type { ClockFault } from '../clocks/oscillator.ts';
import type { SyncState } from '../clocks/sync-state.ts';
import type { LinkDeed } from '../faults/deeds.ts';
import { shapedBy } from '../faults/link-event.ts';
import type { Happening } from '../history.ts';
import { type Stamp, unstamped } from '../logical/stamp.ts';
import { carriedKind, isForwarded, type Node, syncStateOf, toldOf } from '../node.ts';
import type { ClockLine } from '../oracle.ts';
import type { Adjustment, ClockReadings, Input, NodeId, PersistentState } from '../protocol.ts';
import { type Duration, elapsed, later, microseconds, type TrueTime } from '../time.ts';
import { Driver, type World } from './driver.ts';
import { Instruments } from './instruments.ts';
import type { Arrival, Envelope, Ports, Sender } from './ports.ts';
import { Recorder } from './recorder.ts';
import type { HostSetup } from './setup.ts';

export class Host implements World<Node>, Sender {
  readonly #setup: HostSetup;
  readonly #ports: Ports;
  readonly #driver: Driver<Node>;
  readonly #instruments: Instruments;
  readonly #recorder: Recorder;
  /** Which of the wakings that were asked for is the one that a timer still waits for. */
  readonly #timers = new Map<Node['timer'], object>();
  readonly #held: (() => void)[] = [];
  #paused = false;
  #over = false;
  #adjusted = false;
  #published: SyncState | undefined;

  constructor(setup: HostSetup, ports: Ports) {
    const { member, protocol, name, role, found, vectors } = setup;
    this.#setup = setup;
    this.#ports = ports;
    this.#instruments = new Instruments(setup, ports, (at) => this.#line(at));
    this.#recorder = new Recorder(setup, this.#instruments, ports);
    this.#driver = new Driver(protocol, member, this, vectors);
    this.#recorder.record({ kind: 'node.started', name, role }, unstamped(this.#instruments.shown()));
    this.#driver.start(found);
    this.#settle();
  }

  get state(): Node['state'] {
    return this.#driver.state;
  }

  // What the driver asks for.

  now(): ClockReadings {
    return this.#instruments.read();
  }

  send(to: NodeId, honest: Node['message'], stamp: Stamp): void {
    const { links, counts, member } = this.#setup;
    const from = member.self;
    const message = links.applyLies(from, to, honest);
    const told = toldOf(message);
    if (told !== null) {
      counts.attempted(told.kind);
      this.#recorder.sent(to, told, stamp);
    }
    const sent = this.#instruments.now;
    const envelope: Envelope = { from, to, message, told, stamp, departed: this.#setup.clock.raw(sent), sent, repeated: false };
    const fate = links.fate({ from, to, kind: carriedKind(message) }, sent);
    if (typeof fate === 'string') {
      if (fate === 'corrupted') this.#ports.transmit({ ...envelope, repeated: true, corrupted: true }, sent, this);
      if (told === null) return;
      counts.ended(told.kind, 'dropped');
      this.#observed({ kind: 'message.dropped', to, message: told, why: fate });
      return;
    }
    for (let i = 0; i < fate.length; i += 1) this.#ports.transmit(i === 0 ? envelope : { ...envelope, repeated: true }, fate[i] as TrueTime, this);
  }

  setTimer(timer: Node['timer'], after: Duration): void {
    const waking = {};
    this.#timers.set(timer, waking);
    this.#ports.wakeAt(later(this.#instruments.now, microseconds(after / (1 + this.#setup.drift / 1e6))), () =>
      // A timer that is due while the process stands still can still be cleared by what comes before it.
      this.take(() => {
        if (this.#timers.get(timer) !== waking) return;
        this.#timers.delete(timer);
        this.#driver.deliver({ kind: 'timer', timer });
      }),
    );
  }

  clearTimer(timer: Node['timer']): void {
    this.#timers.delete(timer);
  }

  adjustClock(adjustment: Adjustment): void {
    this.#instruments.adjust(adjustment);
    this.#adjusted = true;
  }

  persist(keep: PersistentState): void {
    this.#ports.keep(keep);
  }

  observe(event: Node['event'], stamp: Stamp): void {
    this.#recorder.record(event, stamp);
  }

  // What the world tells it.

  /** Takes an input at `at`, when it arrived, or as soon as the process goes on. */
  take(input: () => void, at: TrueTime = this.#ports.now()): void {
    if (this.#over) return;
    if (this.#paused) {
      this.#held.push(input);
      return;
    }
    this.#instruments.moveTo(at);
    input();
    this.#settle();
  }

  /** A command, a hint, or a message of its own that comes back. */
  deliver(input: Input<Node>): void {
    this.take(() => this.#driver.deliver(input));
  }

  /** A message has arrived, at `at`. What comes while the process stands still is on its way until it goes on: nobody reads it before. */
  receive({ from, message, told, stamp, departed, sent }: Arrival, at: TrueTime = this.#ports.now()): void {
    const arrived = this.#paused ? undefined : at;
    this.take(() => {
      const delayUs = elapsed(sent, arrived ?? this.#instruments.now);
      const received = this.#driver.receive(stamp, this.#instruments.shown());
      if (told !== null) this.#recorder.received(from, told, delayUs, stamp.lamport, received);
      this.#driver.deliver({ kind: 'message', from, message, departed });
    }, at);
  }

  /** Whether somebody took what was transmitted. Its sender cannot know, but a reader of the history should; only what was to be passed on comes back. */
  handed({ to, message, told, repeated }: Envelope, taken: boolean): void {
    if (repeated) return;
    if (told !== null) this.#setup.counts.ended(told.kind, taken ? 'delivered' : 'unanswered');
    if (taken) return;
    if (told !== null) this.record({ kind: 'message.unanswered', to, message: told });
    if (isForwarded(message)) this.deliver({ kind: 'undelivered', to, message });
  }

  carries({ from, to, told, sent, repeated }: Envelope): boolean {
    const { links, counts } = this.#setup;
    if (!links.lostTail({ from, to }, sent)) return true;
    if (repeated || told === null) return false;
    counts.ended(told.kind, 'dropped');
    this.record({ kind: 'message.dropped', to, message: told, why: 'lost' });
    return false;
  }

  /** Something is done to the links. */
  shape(deed: LinkDeed<NodeId>): void {
    const shaped = shapedBy(deed, this.#setup.member.self);
    if (shaped !== undefined) this.record({ kind: 'link.shaped', ...shaped });
  }

  /** Something is done to the raw clock: what a fault does, never what synchronisation does. */
  disturb(fault: ClockFault): void {
    this.#instruments.moveTo();
    this.#instruments.disturb(fault);
    this.#observed({ kind: 'clock.fault', ...fault });
    this.#adjusted = true;
    this.#settle();
  }

  /** What the instruments show at `at`, whether or not there is an input. */
  reading(at?: TrueTime): ClockReadings {
    this.#instruments.moveTo(at);
    return this.now();
  }

  /** What the oracle knows of the clock at `at`. Everything that happened here before has been told. */
  line(at?: TrueTime): ClockLine {
    this.#instruments.moveTo(at);
    return this.#setup.clock.line(this.#instruments.now, syncStateOf(this.state));
  }

  /** Records what the world around the protocol observed now. */
  record(happening: Happening): void {
    this.#instruments.moveTo();
    this.#observed(happening);
  }

  /** It stands still: inputs wait, the clock does not. */
  pause(): void {
    this.#paused = true;
  }

  resume(): void {
    this.#paused = false;
    for (const input of this.#held.splice(0)) this.take(input);
  }

  awake(run: () => void): void {
    if (this.#paused) this.#held.push(run);
    else run();
  }

  /** The last word of this start. */
  end(how: 'left' | 'crashed'): void {
    this.record({ kind: 'node.stopped', how });
    this.#over = true;
    this.#instruments.stop();
    this.#held.length = 0;
  }

  /** Tells the oracle where the clock's line changes: now, if it did, and at the next bend. */
  #settle(): void {
    const sync = syncStateOf(this.state);
    if (!this.#adjusted && sync === this.#published) return;
    this.#adjusted = false;
    this.#published = sync;
    this.#line(this.#instruments.now);
    this.#instruments.awaitBend();
  }

  #line(at: TrueTime): void {
    if (!this.#over) this.#recorder.line(this.#setup.clock.line(at, syncStateOf(this.state)), this.#stampAt(at));
  }

  #observed(happening: Happening): void {
    if (!this.#over) this.#recorder.record(happening, this.#stampAt(this.#instruments.now));
  }

  #stampAt(at: TrueTime): Stamp {
    return this.#driver.stamp(this.#instruments.shown(at));
  }
}
