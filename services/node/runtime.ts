/**
 * The five ports of a real node: the host's monotonic clock, its timers, sockets, a disk, and the code that hears the history.
 *
 * The node that leads tells the others the lines of its clock beside the protocol, so that each node knows how wrong its own estimate is: for
 * metrics and the oracle, never for an algorithm.
 */
import type { Lie } from '../../shared/faults/lies.ts';
import { Links } from '../../shared/faults/links.ts';
import type { Rule } from '../../shared/faults/rules.ts';
import type { HistoryEvent } from '../../shared/history.ts';
import { commit } from '../../shared/host/commit.ts';
import type { Counts } from '../../shared/host/counts.ts';
import { Host } from '../../shared/host/host.ts';
import type { Envelope, Ports, Sender } from '../../shared/host/ports.ts';
import type { VirtualClock } from '../../shared/host/virtual-clock.ts';
import { type Node, syncStateOf, toldOf } from '../../shared/node.ts';
import { type ClockAt, type ClockLine, clockAt } from '../../shared/oracle.ts';
import type { ClockReadings, Member, NodeId, PersistentState, Protocol } from '../../shared/protocol.ts';
import { stream } from '../../shared/random.ts';
import { type Duration, elapsed, later, minus, none, type Ppm, type TrueTime } from '../../shared/time.ts';
import { encode, type Frame, unstamped } from '../../shared/wire.ts';
import { Alarms } from '../common/alarm.ts';
import { trueNow } from '../common/clock.ts';
import type { Peer } from '../common/cluster.ts';
import type { NodeCommand } from '../common/control/commands.ts';
import { answeredMs, OwnDeeds } from '../common/control/own-deeds.ts';

/** What the world needs of the mesh. */
export interface Mesh {
  /** Whether an open link took it. */
  send(to: NodeId, text: string): boolean;
  broadcast(frame: Frame): void;
}

export interface WorldSetup {
  readonly self: Peer;
  readonly member: Member;
  readonly protocol: Protocol<Node>;
  readonly clock: VirtualClock;
  readonly drift: Ppm;
  readonly rules: readonly Rule[];
  readonly seed: number;
  readonly mesh: Mesh;
  readonly counts: Counts;
  /** What an earlier start kept, and where this one keeps its own. */
  readonly found: PersistentState | undefined;
  readonly keep: (keep: PersistentState) => void;
  readonly record: (event: HistoryEvent) => void;
}

/** The node at one instant, its clock as the oracle knows it. */
export interface Glance {
  readonly reading: ClockReadings;
  readonly line: ClockLine;
  readonly clock: ClockAt;
  readonly state: Node['state'];
}

export class NodeWorld implements Ports {
  readonly now = trueNow;
  readonly #setup: WorldSetup;
  readonly #links: Links;
  readonly #alarms = new Alarms();
  /** The newest line of each peer that is connected. Only the oracle looks at it. */
  readonly #lines = new Map<NodeId, ClockLine>();
  readonly #host: Host;
  readonly #deeds = new OwnDeeds({
    disturb: (fault) => this.#host.disturb(fault),
    lie: (by, to) => this.#lie(by, to),
    at: (due, run) => this.#alarms.at(due, run),
  });
  #sent = 0;
  #led = false;

  constructor(setup: WorldSetup) {
    const { self, seed, rules } = setup;
    this.#setup = setup;
    this.#links = new Links(seed, rules);
    const { name, role } = self;
    const chance = stream(seed, 'chance', self.id);
    this.#host = new Host({ ...setup, name, role, chance, links: this.#links, numbers: { next: 1 }, vectors: true }, this);
  }

  wakeAt(at: TrueTime, wake: () => void): void {
    this.#alarms.at(at, wake);
  }

  /**
   * The delay of a link runs here, in the sender, and what it holds back is lost with it. A message departs as long before it is handed to
   * its socket as its delay says: that this process was busy, or that an alarm rang late, is no part of the way.
   */
  transmit(envelope: Envelope, at: TrueTime, sender: Sender): void {
    const { to, stamp, message, sent: sentUs } = envelope;
    const whole = unstamped({ type: 'message', seq: ++this.#sent, stamp, message, oracle: { sentUs } });
    const { mesh, clock } = this.#setup;
    const delay = elapsed(sentUs, at);
    const send = (): boolean => {
      const text = whole(clock.raw(later(trueNow(), minus(none, delay))));
      return mesh.send(to, envelope.corrupted === true ? text.slice(0, text.length / 2) : text);
    };
    if (at > trueNow() || this.#alarms.late) {
      this.#alarms.at(at, () => sender.carries(envelope) && sender.handed(envelope, send()));
      return;
    }
    const taken = send();
    this.#alarms.at(at, () => sender.handed(envelope, taken));
  }

  keep(state: PersistentState): void {
    this.#setup.keep(state);
  }

  publish(event: HistoryEvent): void {
    this.#setup.record(event);
    if (event.kind !== 'clock.line') return;
    const { kind, seq, node, incarnation, clockUs, lamport, vector, hybrid, ...line } = event;
    const leads = line.leader === node;
    // A node that leads no more says so once.
    if (leads || this.#led) this.#setup.mesh.broadcast({ type: 'line', line });
    this.#led = leads;
  }

  // What comes from outside.

  receive(from: NodeId, { stamp, message, departed, oracle }: Extract<Frame, { type: 'message' }>, arrived: TrueTime): void {
    this.#host.receive({ from, message, told: toldOf(message), stamp, departed, sent: oracle.sentUs }, arrived);
  }

  /** A link opened: its other end is told where our clock is. */
  connected(to: NodeId): void {
    this.#setup.mesh.send(to, encode({ type: 'line', line: this.#host.line() }));
  }

  disconnected(from: NodeId): void {
    this.#lines.delete(from);
  }

  /** The connection to a peer closed, and its host refused a new one. */
  unreachable(peer: NodeId): void {
    if (this.#setup.member.members.includes(peer)) this.#host.deliver({ kind: 'unreachable', peer });
  }

  heard(from: NodeId, line: ClockLine): void {
    this.#lines.set(from, line);
  }

  /** Carries out what an operator ordered, at once. */
  obey(order: Exclude<NodeCommand, { readonly kind: 'process' }>): void {
    switch (order.kind) {
      case 'command':
        this.#host.deliver(order);
        break;
      case 'deed':
        this.#deeds.suffer(order.deed);
        break;
      case 'crash':
        setTimeout(() => process.kill(process.pid, 'SIGKILL'), answeredMs);
        break;
      case 'links':
        this.#links.suffer(order.deed, trueNow());
        this.#host.shape(order.deed);
        break;
      case 'commit':
        commit(this.#host, this);
        break;
    }
  }

  /** Everything up to the instant that is answered has been recorded. */
  recorded(): TrueTime {
    return this.#host.line().trueUs;
  }

  glance(at: TrueTime = trueNow()): Glance {
    const reading = this.#host.reading(at);
    const { state } = this.#host;
    const line = this.#host.line(at);
    const { leader, leading } = syncStateOf(state);
    const leaders = leading ? line : leader === undefined ? undefined : this.#lines.get(leader);
    return { reading, line, clock: clockAt(line, leaders, line.trueUs), state };
  }

  /** The last word of a node that is asked to leave. */
  stop(): void {
    this.#deeds.stop();
    this.#host.end('left');
    this.#alarms.stop();
  }

  #lie(by: Duration, to: readonly NodeId[] | undefined): void {
    const lie: Lie = { from: this.#setup.self.id, by, ...(to === undefined ? {} : { to }) };
    // A lie of nothing is the truth again.
    this.#links.deceive(by === none ? [] : [...this.#links.lies, lie]);
    this.#host.record({ kind: 'node.lies', by, to: to ?? [] });
  }
}
