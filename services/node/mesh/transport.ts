/**
 * The mesh: one connection for each pair of nodes, dialled by the lower id, and dialled again for as long as it takes.
 *
 * `redial.ts` decides when and at which address. If a peer that we still believe connected dials again, it was restarted,
 * and the newer connection holds. Peers come and go all the time; nothing that one does may end this node, unless several
 * processes run under its id: then the earlier start ends.
 */
import { WebSocket } from 'ws';
import type { NodeId } from '../../../shared/protocol.ts';
import type { Random } from '../../../shared/random.ts';
import type { TrueTime } from '../../../shared/time.ts';
import { encode, type Frame, implausible, type Roles } from '../../../shared/wire.ts';
import { trueNow, wallNow } from '../../common/clock.ts';
import { type Cluster, linked, type Peer, rolesOf } from '../../common/cluster.ts';
import { acceptor, dialler, type Identity, type Outcome, type Refusal, SeenNonces, type Session, shake } from '../../common/net/handshake.ts';
import { answerMs, dialLimits } from '../../common/net/socket-limits.ts';
import { Allowance, Inbox } from './flow.ts';
import { closeCodes, Link, type LinkEars, type RejectedFrame } from './link.ts';
import { connectWithin, Redial } from './redial.ts';

/** What the transport tells the node. */
export interface TransportEars {
  hear(from: NodeId, frame: Parameters<LinkEars['hear']>[0], arrived: TrueTime): void;
  up(peer: Peer, again: boolean): void;
  down(peer: Peer, why: string): void;
  /** The connection to the peer closed, and its host refused a new one: no process listens on its port. */
  unreachable(peer: Peer): void;
  rejected(peer: Peer, reason: RejectedFrame, detail: string): void;
  left(fields: number): void;
  refused(peer: Peer | undefined, reason: Refusal, detail: string): void;
  /** A later start of this very node is connected to the peer, and alive. */
  superseded(peer: Peer): void;
}

export class Transport {
  /** Everyone this node keeps a connection to. */
  readonly peers: readonly Peer[];
  readonly #self: Peer;
  readonly #identity: Identity;
  readonly #random: Random;
  readonly #pingMs: number;
  readonly #ears: TransportEars;
  readonly #links = new Map<NodeId, Link>();
  readonly #known = new Set<NodeId>();
  readonly #cluster: Roles;
  readonly #seen = new SeenNonces();
  readonly #inbox = new Inbox();
  /** Of peers, not of connections: who was cut off for saying too much may not begin anew by dialling again. */
  readonly #allowances = new Map<NodeId, Allowance>();
  /** Sockets that are open or opening, and dials that are waited for. */
  readonly #sockets = new Set<WebSocket>();
  readonly #dials = new Set<NodeJS.Timeout>();
  #ended = false;

  constructor(self: Peer, cluster: Cluster, identity: Identity, random: Random, pingMs: number, ears: TransportEars) {
    this.#self = self;
    this.peers = cluster.filter((peer) => linked(self, peer));
    this.#identity = identity;
    this.#cluster = rolesOf(cluster);
    this.#random = random;
    this.#pingMs = pingMs;
    this.#ears = ears;
  }

  /** Dials everyone with a higher id. Those with a lower one dial us. */
  start(): void {
    for (const peer of this.peers) if (peer.id > this.#self.id) this.#dial(peer, new Redial(this.#random));
  }

  isUp(id: NodeId): boolean {
    return this.#links.get(id)?.open === true;
  }

  queued(id: NodeId): number {
    return this.#links.get(id)?.queued ?? 0;
  }

  /** Whether an open link took the frame. */
  send(to: NodeId, text: string): boolean {
    return this.#links.get(to)?.send(text) === true;
  }

  broadcast(frame: Frame): void {
    const text = encode(frame);
    for (const link of this.#links.values()) link.send(text);
  }

  /** Somebody dialled us, and has yet to say who it is; `admit` is called once it has. */
  accept(socket: WebSocket, admit: () => void): void {
    this.#keep(socket);
    const dialsUs = (from: number): boolean => from < this.#self.id && this.peers.some(({ id }) => id === from);
    const side = acceptor(this.#identity, (from, role) => role === 'peer' && dialsUs(from), this.#seen);
    shake(socket, side, (outcome) => {
      if (outcome.ok) admit();
      this.#met(socket, undefined, outcome);
    });
  }

  close(): void {
    this.#ended = true;
    for (const timer of this.#dials) clearTimeout(timer);
    for (const link of this.#links.values()) link.close(closeCodes.leaving, 'this node is leaving');
    for (const socket of this.#sockets) if (socket.readyState === socket.CONNECTING) socket.terminate();
  }

  /** Cuts off a peer that has not said goodbye. */
  terminate(): void {
    for (const socket of this.#sockets) socket.terminate();
  }

  /** Dials `address` if it is given, and otherwise the peer's name. */
  #dial(peer: Peer, redial: Redial, address?: string): void {
    const limits = dialLimits(this.#pingMs);
    // ws applies its handshake time-out only to a socket that it opens itself. Without it, a host that accepts and then is silent would block for ever.
    const direct =
      address === undefined ? {} : { createConnection: () => connectWithin(address, peer.port, this.#pingMs).setTimeout(limits.handshakeTimeout) };
    const socket = new WebSocket(`ws://${peer.host}:${peer.port}/peer`, { ...limits, ...direct });
    this.#keep(socket);
    let remoteAddress: string | undefined;
    let openedMs: number | undefined;
    let errorCode: string | undefined;
    socket.once('upgrade', (response) => {
      remoteAddress = response.socket.remoteAddress;
    });
    socket.once('error', ({ code }: NodeJS.ErrnoException) => {
      errorCode = code;
    });
    const met = (outcome: Outcome): void => {
      if (outcome.ok) openedMs = performance.now();
      this.#met(socket, peer, outcome);
    };
    shake(socket, dialler(this.#identity, peer.id, 'peer'), met, answerMs(this.#pingMs));
    socket.once('close', (code) => {
      const isSuperseded = code === closeCodes.superseded;
      if (isSuperseded) this.#ears.superseded(peer);
      if (this.#ended) return;
      const next =
        openedMs === undefined || isSuperseded ? redial.afterFailure(errorCode) : redial.afterClose(remoteAddress, performance.now() - openedMs);
      if (next.isPeerGone) this.#ears.unreachable(peer);
      this.#later(() => this.#dial(peer, redial, next.address), next.delayMs);
    });
  }

  #met(socket: WebSocket, dialled: Peer | undefined, outcome: Outcome): void {
    if (outcome.ok) {
      const peer = this.peers.find(({ id }) => id === outcome.session.peer);
      if (peer !== undefined) this.#join(socket, peer, outcome.session);
    } else if (outcome.reason !== 'closed') {
      this.#ears.refused(dialled, outcome.reason, outcome.detail);
    }
  }

  #join(socket: WebSocket, peer: Peer, session: Session): void {
    if (this.#ended) {
      socket.close(closeCodes.leaving);
      return;
    }
    const before = this.#links.get(peer.id);
    if (before !== undefined && before.session.incarnation > session.incarnation) {
      // Unless the later start is gone without a word, there are two.
      before.probe((alive) => {
        if (alive) socket.close(closeCodes.superseded, 'a later start of this node is connected');
        else socket.close(closeCodes.leaving, 'a later start of this node was connected: dial again');
      });
      return;
    }
    const allowance = this.#allowances.get(peer.id) ?? new Allowance(trueNow());
    this.#allowances.set(peer.id, allowance);
    const link: Link = new Link(
      socket,
      session,
      { inbox: this.#inbox, allowance, pingMs: this.#pingMs },
      {
        hear: (frame, arrived) => {
          const why = implausible(frame, this.#cluster, { id: peer.id, incarnation: session.incarnation }, wallNow());
          if (why === undefined) this.#ears.hear(peer.id, frame, arrived);
          else this.#ears.rejected(peer, 'implausible', why);
        },
        rejected: (reason, detail) => this.#ears.rejected(peer, reason, detail),
        left: (fields) => this.#ears.left(fields),
        closed: (why) => {
          if (this.#links.get(peer.id) !== link) return;
          this.#links.delete(peer.id);
          this.#ears.down(peer, why);
        },
      },
    );
    this.#links.set(peer.id, link);
    before?.close(closeCodes.leaving, 'a newer connection took its place');
    this.#ears.up(peer, this.#known.has(peer.id));
    this.#known.add(peer.id);
  }

  #keep(socket: WebSocket): void {
    this.#sockets.add(socket);
    socket.once('close', () => this.#sockets.delete(socket));
  }

  #later(run: () => void, ms: number): void {
    const timer = setTimeout(() => {
      this.#dials.delete(timer);
      run();
    }, ms);
    this.#dials.add(timer);
  }
}
