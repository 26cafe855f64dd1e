/**
 * Runs one incarnation of one node in any runtime. A `Host` is an object, not a machine: it reads the clock, sets
 * timers, passes messages to the links, counts them, and records the history. A runtime only implements the five
 * methods of `Ports`.
 *
 * Inputs are handled one at a time, and all effects of an input happen at the instant of that input. The clock's rate
 * can also change without an input; such an instant is a breakpoint. The host then records a new clock segment, which
 * starts exactly at the breakpoint. The oracle, the code that computes each clock's true error, reads these segments.
 */

import type { ClockFault } from '../../algorithms/clocks/oscillator.ts';
import type { SyncState } from '../../algorithms/clocks/sync-state.ts';
import type { LamportTime } from '../../algorithms/logical-clocks/lamport.ts';
import { initialStamp, type Stamp } from '../../algorithms/logical-clocks/stamp.ts';
import {
  type Adjustment,
  type ClockReadings,
  type Input,
  incarnation,
  type NodeId,
  type PersistentState,
  type Reading,
} from '../../core/protocol.ts';
import { type Duration, elapsed, type TrueTime } from '../../core/time.ts';
import { linkFaultRecordOf } from '../faults/link-event.ts';
import type { LinkFault } from '../faults/types.ts';
import type { EventBody } from '../history.ts';
import { awaitsLedger, carriedKind, isForwarded, type Node, syncStateOf, toRecordedMessage } from '../node/node.ts';
import type { ClockSegment } from '../oracle.ts';
import { Driver, type DriverContext } from './driver.ts';
import { NodeClocks } from './node-clocks.ts';
import type { Arrival, Envelope, Ports, Sender } from './ports.ts';
import { Recorder } from './recorder.ts';
import type { HostSetup } from './setup.ts';

/** `wakeUp` is raised whenever the timer is set or cleared. A wake-up with another number is out of date. */
interface Timer {
  readonly input: Input<Node>;
  wakeUp: number;
}

export class Host implements DriverContext<Node>, Sender {
  readonly #setup: HostSetup;
  readonly #ports: Ports;
  readonly #driver: Driver<Node>;
  readonly #clocks: NodeClocks;
  readonly #recorder: Recorder;
  readonly #links: HostSetup['links'];
  readonly #counts: HostSetup['counts'];
  readonly #self: NodeId;
  readonly #timers = new Map<Node['timer'], Timer>();
  /** The message that was sent last, with its recorded form and its name. A broadcast derives them only once. */
  #lastMessage: Node['message'] | undefined;
  #lastRecorded: Node['message'] | null = null;
  #lastKind = '';
  readonly #queuedInputs: (() => void)[] = [];
  /** The timer that may not fire, and its expiry if that has come. */
  #suspended: { readonly timer: Timer; expire?: () => void } | undefined;
  #paused = false;
  #isStopped = false;
  #adjusted = false;
  #published: SyncState | undefined;

  constructor(setup: HostSetup, ports: Ports) {
    const { member, protocol, name, role, stored, vectors } = setup;
    this.#setup = setup;
    this.#ports = ports;
    this.#links = setup.links;
    this.#counts = setup.counts;
    this.#self = member.self;
    this.#clocks = new NodeClocks(setup, ports, (at) => this.#recordSegment(at));
    this.#recorder = new Recorder(setup, this.#clocks, ports);
    this.#driver = new Driver(protocol, member, this, vectors);
    this.#recorder.record({ kind: 'node.started', name, role }, initialStamp(this.#clocks.clockTime()));
    this.#driver.start(stored);
    this.#publishClockChange();
  }

  get state(): Node['state'] {
    return this.#driver.state;
  }

  // Methods that the driver calls.

  now(lamport: LamportTime): Reading {
    return this.#clocks.read(lamport);
  }

  send(to: NodeId, original: Node['message'], stamp: Stamp): void {
    const links = this.#links;
    const counts = this.#counts;
    const from = this.#self;
    const message = links.applyLies(from, to, original);
    if (message !== this.#lastMessage) {
      this.#lastMessage = message;
      this.#lastRecorded = toRecordedMessage(message);
      // A retransmission is not recorded, so a recorded message is counted under the name that link rules match.
      this.#lastKind = carriedKind(message);
    }
    const recorded = this.#lastRecorded;
    const kind = this.#lastKind;
    if (recorded !== null) {
      counts.recordAttempt(kind);
      this.#recorder.recordSent(to, recorded, stamp);
    }
    const sent = this.#clocks.now;
    const envelope: Envelope = {
      from,
      to,
      kind,
      message,
      recorded,
      stamp,
      departed: this.#clocks.raw(),
      sent,
      repeated: false,
    };
    const outcome = links.decideOutcome(envelope, sent);
    if (typeof outcome === 'string') {
      if (outcome === 'corrupted') this.#ports.transmit({ ...envelope, repeated: true, corrupted: true }, sent, this);
      if (recorded === null) return;
      counts.recordOutcome(kind, 'dropped');
      this.#recordEvent({ kind: 'message.dropped', to, message: recorded, why: outcome });
      return;
    }
    for (let i = 0; i < outcome.length; i += 1)
      this.#ports.transmit(i === 0 ? envelope : { ...envelope, repeated: true }, outcome[i] as TrueTime, this);
  }

  setTimer(name: Node['timer'], after: Duration): void {
    const timer = this.#timers.get(name) ?? this.#addTimer(name);
    const wakeUp = ++timer.wakeUp;
    this.#ports.wakeAt(this.#clocks.instantAfter(after), () => this.#expire(timer, wakeUp));
  }

  clearTimer(name: Node['timer']): void {
    const timer = this.#timers.get(name);
    if (timer !== undefined) timer.wakeUp += 1;
  }

  adjustClock(adjustment: Adjustment): void {
    this.#clocks.adjust(adjustment);
    this.#adjusted = true;
  }

  persist(state: PersistentState, inBackground: boolean): void {
    this.#ports.persist(state, inBackground);
  }

  observe(event: Node['event'], stamp: Stamp): void {
    this.#recorder.record(event, stamp);
  }

  // Methods that the runtime calls.

  /**
   * Delivers a command, a report that a peer is unreachable, or one of this node's messages that could not be
   * delivered.
   */
  deliver(input: Input<Node>): void {
    this.#handleInput(() => this.#driver.deliver(input));
  }

  /** Reports that the connection to a peer is open. It is an input only for a member that waits for the ledger. */
  reportConnection(peer: NodeId): void {
    if (awaitsLedger(this.state, peer)) this.deliver({ kind: 'trusted', peer, incarnation: incarnation(0) });
  }

  /**
   * Handles a message that arrived at `at`. If the node is paused, the message counts as in transit until the node
   * resumes.
   */
  receive(arrival: Arrival, at: TrueTime = this.#ports.now()): void {
    if (this.#isStopped) return;
    if (this.#paused) {
      this.#queueMessage(arrival);
      return;
    }
    this.#clocks.advanceTo(at);
    this.#handleMessage(arrival, at);
    this.#publishClockChange();
  }

  /**
   * Records whether the receiver accepted a message. The history shows every failed delivery. The protocol learns of a
   * failed delivery only if the message is forwarded from node to node, as in a ring election.
   */
  reportDelivery({ to, kind, message, recorded, repeated }: Envelope, accepted: boolean): void {
    if (repeated) return;
    if (recorded !== null) this.#counts.recordOutcome(kind, accepted ? 'delivered' : 'unanswered');
    if (accepted) return;
    if (recorded !== null) this.record({ kind: 'message.unanswered', to, message: recorded });
    if (isForwarded(message)) this.deliver({ kind: 'undelivered', to, message });
  }

  isStillInTransit(envelope: Envelope): boolean {
    if (!this.#links.hasBrokenSince(envelope, envelope.sent)) return true;
    const { to, kind, recorded, repeated } = envelope;
    if (repeated || recorded === null) return false;
    this.#counts.recordOutcome(kind, 'dropped');
    this.record({ kind: 'message.dropped', to, message: recorded, why: 'lost' });
    return false;
  }

  /** Records a link fault in the history. */
  recordLinkFault(fault: LinkFault<NodeId>): void {
    const record = linkFaultRecordOf(fault, this.#self);
    if (record !== undefined) this.record({ kind: 'link.shaped', ...record });
  }

  /** Applies a fault to the raw clock. Synchronisation never calls this. */
  applyClockFault(fault: ClockFault): void {
    this.#clocks.advanceTo();
    this.#clocks.applyFault(fault);
    this.#recordEvent({ kind: 'clock.fault', ...fault });
    this.#adjusted = true;
    this.#publishClockChange();
  }

  /** The clock readings at `at`. It can be called between inputs. */
  reading(at?: TrueTime): ClockReadings {
    this.#clocks.advanceTo(at);
    return this.now(0);
  }

  /**
   * The clock segment at `at`, for the oracle. When this method returns, all earlier events of this node have been
   * recorded.
   */
  segment(at?: TrueTime): ClockSegment {
    this.#clocks.advanceTo(at);
    return this.#setup.clock.segment(this.#clocks.now, syncStateOf(this.state));
  }

  /** Records an event that comes from the runtime, not from the protocol. */
  record(event: EventBody): void {
    this.#clocks.advanceTo();
    this.#recordEvent(event);
  }

  /** Pauses the node: inputs are queued, but the clock keeps running. */
  pause(): void {
    this.#paused = true;
  }

  resume(): void {
    this.#paused = false;
    for (const input of this.#queuedInputs.splice(0)) this.#handleInput(input);
  }

  /** Until `resumeTimer`, this timer does not fire, even if it is set again. Only one timer can be suspended. */
  suspendTimer(name: Node['timer']): void {
    this.#suspended ??= { timer: this.#timers.get(name) ?? this.#addTimer(name) };
  }

  /** The suspended timer fires now if it is overdue. */
  resumeTimer(): void {
    const expire = this.#suspended?.expire;
    this.#suspended = undefined;
    expire?.();
  }

  runWhenResumed(run: () => void): void {
    if (this.#paused) this.#queuedInputs.push(run);
    else run();
  }

  /** Records the last event of this incarnation. */
  end(how: 'left' | 'crashed'): void {
    this.record({ kind: 'node.stopped', how });
    this.#isStopped = true;
    this.#clocks.stop();
    this.#queuedInputs.length = 0;
  }

  /**
   * Handles an input now, or queues it until the node resumes. Messages and timers are so frequent that they avoid this
   * method and its closure.
   */
  #handleInput(input: () => void): void {
    if (this.#isStopped) return;
    if (this.#paused) {
      this.#queuedInputs.push(input);
      return;
    }
    this.#clocks.advanceTo();
    input();
    this.#publishClockChange();
  }

  #queueMessage(arrival: Arrival): void {
    this.#queuedInputs.push(() => this.#handleMessage(arrival, this.#clocks.now));
  }

  #handleMessage({ from, message, recorded, stamp, departed, sent }: Arrival, arrived: TrueTime): void {
    const received = this.#driver.receive(stamp, this.#clocks.clockTime());
    if (recorded !== null)
      this.#recorder.recordReceived(from, recorded, elapsed(sent, arrived), stamp.lamport, received);
    this.#driver.deliver({ kind: 'message', from, message, departed });
  }

  #addTimer(name: Node['timer']): Timer {
    const timer: Timer = { input: { kind: 'timer', timer: name }, wakeUp: 0 };
    this.#timers.set(name, timer);
    return timer;
  }

  #expire(timer: Timer, wakeUp: number): void {
    if (this.#isStopped) return;
    if (this.#suspended?.timer === timer && timer.wakeUp === wakeUp) {
      this.#suspended.expire = this.#expire.bind(this, timer, wakeUp);
      return;
    }
    if (this.#paused) {
      this.#queueTimer(timer, wakeUp);
      return;
    }
    this.#clocks.advanceTo();
    this.#handleTimer(timer, wakeUp);
    this.#publishClockChange();
  }

  /** A timer that expires during a pause can still be cancelled by an input that is queued before it. */
  #queueTimer(timer: Timer, wakeUp: number): void {
    this.#queuedInputs.push(() => this.#handleTimer(timer, wakeUp));
  }

  #handleTimer(timer: Timer, wakeUp: number): void {
    if (timer.wakeUp === wakeUp) this.#driver.deliver(timer.input);
  }

  /**
   * Records a new clock segment if the clock or its synchronisation state has changed, and schedules the next
   * breakpoint.
   */
  #publishClockChange(): void {
    const sync = syncStateOf(this.state);
    if (!this.#adjusted && sync === this.#published) return;
    this.#adjusted = false;
    this.#published = sync;
    this.#recordSegment(this.#clocks.now);
    this.#clocks.scheduleBreakpoint();
  }

  #recordSegment(at: TrueTime): void {
    if (!this.#isStopped)
      this.#recorder.recordSegment(this.#setup.clock.segment(at, syncStateOf(this.state)), this.#stampAt(at));
  }

  #recordEvent(event: EventBody): void {
    if (!this.#isStopped) this.#recorder.record(event, this.#stampAt(this.#clocks.now));
  }

  #stampAt(at: TrueTime): Stamp {
    return this.#driver.stamp(this.#clocks.clockTime(at));
  }
}
