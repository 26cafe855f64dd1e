/**
 * The runtime of a real node. It implements `Ports` with the host's monotonic clock, timers, sockets, disk and history.
 *
 * The leader sends its clock segments to the other nodes, outside the protocol, so that each node can compute the true
 * error of its estimate of the leader's clock. Only metrics and the oracle use the segments, never an algorithm.
 */

import type { ClockReadings, Member, NodeId, PersistentState, Protocol } from '../../shared/core/protocol.ts';
import { stream } from '../../shared/core/random.ts';
import { type Duration, elapsed, later, minus, none, type Ppm, type TrueTime } from '../../shared/core/time.ts';
import { commit } from '../../shared/runtime/driver/commit.ts';
import type { MessageCounter } from '../../shared/runtime/driver/counts.ts';
import { Host } from '../../shared/runtime/driver/host.ts';
import type { Envelope, Ports, Sender } from '../../shared/runtime/driver/ports.ts';
import type { VirtualClock } from '../../shared/runtime/driver/virtual-clock.ts';
import type { Lie } from '../../shared/runtime/faults/lies.ts';
import type { LinkRule } from '../../shared/runtime/faults/link-rules.ts';
import { Links } from '../../shared/runtime/faults/links.ts';
import type { HistoryEvent } from '../../shared/runtime/history.ts';
import { isClockMessage, type Node, syncStateOf, toRecordedMessage } from '../../shared/runtime/node/node.ts';
import { type ClockAt, type ClockSegment, clockAt } from '../../shared/runtime/oracle.ts';
import { encode, type Frame, prepareFrame } from '../../shared/runtime/wire/wire.ts';
import { Alarms } from '../common/alarm.ts';
import { trueNow } from '../common/clock.ts';
import type { Peer } from '../common/cluster.ts';
import type { NodeCommand } from '../common/control/commands.ts';
import { LocalFaultInjector, responseDelayMs } from '../common/control/local-faults.ts';
import { needsExactDelay, needsExactTimer } from './exact-timers.ts';
import type { OutgoingFrame, WithoutLink } from './mesh/outbox.ts';
import { Pacer } from './mesh/pacer.ts';

/** The interface that the runtime needs from the mesh (the connections to the other nodes). */
export interface Mesh {
  send(to: NodeId, frame: OutgoingFrame): void;
  broadcast(frame: Frame): void;
  /** Handles the frames that have been read from the sockets. */
  handleWaitingFrames(): void;
}

export interface RuntimeSetup {
  readonly self: Peer;
  readonly member: Member;
  readonly protocol: Protocol<Node>;
  readonly clock: VirtualClock;
  readonly drift: Ppm;
  readonly rules: readonly LinkRule[];
  readonly seed: number;
  readonly mesh: Mesh;
  readonly counts: MessageCounter;
  /** The state that an earlier incarnation persisted. */
  readonly stored: PersistentState | undefined;
  readonly persist: Ports['persist'];
  readonly record: (event: HistoryEvent) => void;
}

/** The node's state at one instant, including the oracle's view of its clock. */
export interface LocalSnapshot {
  readonly reading: ClockReadings;
  readonly line: ClockSegment;
  readonly clock: ClockAt;
  readonly state: Node['state'];
}

/**
 * A clock message does not wait for a link: it loses its value with age, and its algorithm reads the clock again. Nor
 * does a background message, which is repeated as long as it is needed. But the latest heartbeat waits, so that a peer
 * trusts this node before it receives anything else from it.
 */
function withoutLinkOf({ message, recorded }: Envelope): WithoutLink {
  if (message.kind === 'heartbeat.beat') return 'keep-latest';
  return recorded === null || isClockMessage(message) ? 'drop' : 'connect';
}

export class NodeRuntime implements Ports {
  readonly now = trueNow;
  readonly #setup: RuntimeSetup;
  readonly #links: Links;
  // A timeout must not fire before an answer that has already arrived.
  readonly #alarms = new Alarms(() => this.#setup.mesh.handleWaitingFrames());
  readonly #pacer = new Pacer();
  /** The latest clock segment of each connected peer. Only the oracle reads it. */
  readonly #peerSegments = new Map<NodeId, ClockSegment>();
  readonly #host: Host;
  readonly #faults = new LocalFaultInjector({
    applyClockFault: (fault) => this.#host.applyClockFault(fault),
    lie: (by, to) => this.#lie(by, to),
    at: (due, run) => this.#alarms.at(due, run),
  });
  #sent = 0;
  /** The number of messages that wait for an alarm. */
  #held = 0;
  #wasLeader = false;
  /** Counts the calls of `suspendTimer`, of which only the last one applies. */
  #suspensions = 0;

  constructor(setup: RuntimeSetup) {
    const { self, seed, rules } = setup;
    this.#setup = setup;
    this.#links = new Links(seed, rules);
    const { name, role } = self;
    const random = stream(seed, 'chance', self.id);
    this.#host = new Host(
      { ...setup, name, role, random, links: this.#links, numbers: { next: 1 }, vectors: true },
      this,
    );
  }

  get state(): Node['state'] {
    return this.#host.state;
  }

  wakeAt(at: TrueTime, wake: () => void): void {
    const now = trueNow();
    this.#alarms[needsExactTimer(elapsed(now, at)) ? 'exactlyAt' : 'at'](this.#pacer.scheduleTimer(at, now), wake);
  }

  /**
   * The sender applies the simulated link delay: it holds the message until `at`. So delayed messages are lost if the
   * sender crashes. The departure timestamp is the time of the socket write minus that delay. A busy process, a late
   * timer or a wait for the link therefore does not add to the measured one-way delay.
   */
  transmit(envelope: Envelope, at: TrueTime, sender: Sender): void {
    const { to, stamp, message, sent: sentUs } = envelope;
    const encodeWithDeparture = prepareFrame({
      type: 'message',
      seq: ++this.#sent,
      stamp,
      message,
      oracle: { sentUs },
    });
    const { mesh, clock } = this.#setup;
    const delay = elapsed(sentUs, at);
    const frame: OutgoingFrame = {
      withoutLink: withoutLinkOf(envelope),
      // An added delay varies by much more than this could gain.
      isTimeCritical: delay === none && needsExactDelay(envelope),
      encode() {
        if (!sender.isStillInTransit(envelope)) return undefined;
        const text = encodeWithDeparture(clock.raw(later(trueNow(), minus(none, delay))));
        return envelope.corrupted === true ? text.slice(0, text.length / 2) : text;
      },
      onOutcome: (isWritten) => {
        if (isWritten) {
          this.#pacer.countFrame(to, trueNow());
          sender.reportDelivery(envelope, true);
        } else {
          // A failed delivery can be an input of the protocol, so its report waits until the current step has ended.
          this.#alarms.at(trueNow(), () => sender.reportDelivery(envelope, false));
        }
      },
    };
    // A message must not overtake a held message that is already due.
    if (at > trueNow() || (this.#held > 0 && this.#alarms.isLate)) {
      this.#held += 1;
      this.#alarms[needsExactDelay(envelope) ? 'exactlyAt' : 'at'](at, () => {
        this.#held -= 1;
        if (sender.isStillInTransit(envelope)) mesh.send(to, frame);
      });
    } else mesh.send(to, frame);
  }

  persist(state: PersistentState, inBackground: boolean): void {
    this.#setup.persist(state, inBackground);
  }

  publish(event: HistoryEvent): void {
    this.#setup.record(event);
    if (event.kind !== 'clock.line') return;
    const isLeader = event.leader === event.node;
    // A former leader sends one more segment, which shows that it no longer leads.
    if (!isLeader && !this.#wasLeader) return;
    const { kind, seq, node, incarnation, clockUs, lamport, vector, hybrid, ...line } = event;
    this.#setup.mesh.broadcast({ type: 'line', line });
    this.#wasLeader = isLeader;
  }

  // Inputs from the mesh and the operator.

  receive(
    from: NodeId,
    { stamp, message, departed, oracle }: Extract<Frame, { type: 'message' }>,
    arrived: TrueTime,
  ): void {
    this.#host.receive(
      { from, message, recorded: toRecordedMessage(message), stamp, departed, sent: oracle.sentUs },
      arrived,
    );
  }

  /** Sends this node's current clock segment to a peer that has just connected. */
  handleConnected(to: NodeId): void {
    const text = encode({ type: 'line', line: this.#host.segment() });
    this.#setup.mesh.send(to, { withoutLink: 'drop', encode: () => text });
    this.#host.reportConnection(to);
  }

  handleDisconnected(from: NodeId): void {
    this.#peerSegments.delete(from);
  }

  /** The connection to a peer closed, and its host refused a new one. */
  handleUnreachable(peer: NodeId): void {
    if (this.#setup.member.members.includes(peer)) this.#host.deliver({ kind: 'unreachable', peer });
  }

  setPeerSegment(from: NodeId, line: ClockSegment): void {
    this.#peerSegments.set(from, line);
  }

  /** Runs an operator's command at once. */
  runCommand(request: Exclude<NodeCommand, { readonly kind: 'process' | 'stay' }>): void {
    switch (request.kind) {
      case 'command':
        this.#host.deliver(request);
        break;
      case 'fault':
        this.#faults.applyFault(request.fault);
        break;
      case 'crash':
        setTimeout(() => process.kill(process.pid, 'SIGKILL'), responseDelayMs);
        break;
      case 'links':
        this.#links.applyFault(request.fault, trueNow());
        this.#host.recordLinkFault(request.fault);
        break;
      case 'commit':
        commit(this.#host, this);
        break;
    }
  }

  /** Keeps one of the protocol's timers from firing for this long. */
  suspendTimer(timer: Node['timer'], duration: Duration): void {
    const suspension = ++this.#suspensions;
    this.#host.suspendTimer(timer);
    this.#alarms.at(later(trueNow(), duration), () => suspension === this.#suspensions && this.#host.resumeTimer());
  }

  /** Returns the instant up to which all events have been recorded. */
  recordedUpTo(): TrueTime {
    const now = trueNow();
    // Reading the clock records the segments that have begun since the last input.
    this.#host.reading(now);
    return now;
  }

  snapshot(at: TrueTime = trueNow()): LocalSnapshot {
    const reading = this.#host.reading(at);
    const { state } = this.#host;
    const line = this.#host.segment(at);
    const { leader, leading } = syncStateOf(state);
    const leaderSegment = leading ? line : leader === undefined ? undefined : this.#peerSegments.get(leader);
    return { reading, line, clock: clockAt(line, leaderSegment, line.trueUs), state };
  }

  /** Records the stop and cancels all timers. */
  stop(how: 'left' | 'crashed' = 'left'): void {
    this.#faults.stop();
    this.#host.end(how);
    this.#alarms.stop();
  }

  #lie(by: Duration, to: readonly NodeId[] | undefined): void {
    const lie: Lie = { from: this.#setup.self.id, by, ...(to === undefined ? {} : { to }) };
    // A `lie` fault makes the node report a time that is wrong by `by`. An amount of zero ends all such faults.
    this.#links.setLies(by === none ? [] : [...this.#links.lies, lie]);
    this.#host.record({ kind: 'node.lies', by, to: to ?? [] });
  }
}
