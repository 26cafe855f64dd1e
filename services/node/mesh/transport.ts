/**
 * The mesh: one connection for each pair of nodes that exchange messages. The node with the lower id opens the
 * connection (it "dials"), and retries until it succeeds.
 *
 * `services/node/mesh/redial.ts` decides when and at which address to retry. If a peer that still seems connected opens
 * another connection, it has restarted, and the new connection replaces the old one. No action of a peer may stop this
 * node, with one exception: if two processes run with the same id, the earlier incarnation exits.
 *
 * Every frame passes through its peer's outbox (`services/node/mesh/outbox.ts`), where it can wait for a link.
 */
import { setMaxListeners } from 'node:events';
import type { WebSocket } from 'ws';
import type { NodeId } from '../../../shared/core/protocol.ts';
import type { Random } from '../../../shared/core/random.ts';
import { elapsed, type TrueTime } from '../../../shared/core/time.ts';
import { encode, type Frame, findImplausibility, type Roles } from '../../../shared/runtime/wire/wire.ts';
import { trueNow, wallNow } from '../../common/clock.ts';
import { type Cluster, consoleId, type Peer, rolesOf } from '../../common/cluster.ts';
import { type Caller, hasName, requestAddresses, sendAddresses } from '../../common/net/addresses.ts';
import { closeCodes } from '../../common/net/close-codes.ts';
import { dial } from '../../common/net/dial.ts';
import {
  createAcceptor,
  createDialler,
  type HandshakeFailure,
  type HandshakeOutcome,
  type Identity,
  runHandshake,
  SeenNonces,
  type Session,
} from '../../common/net/handshake.ts';
import { connectTimeoutMs } from '../../common/net/socket-limits.ts';
import { announce } from './announce.ts';
import { Inbox } from './inbox.ts';
import { Link, type LinkHandlers, type RejectedFrame } from './link.ts';
import { Outbox, type OutgoingFrame } from './outbox.ts';
import { TokenBucket } from './rate-limit.ts';
import { type NextDial, Redial } from './redial.ts';

/** The callbacks of the transport. */
export interface TransportHandlers {
  onFrame(from: NodeId, frame: Parameters<LinkHandlers['onFrame']>[0], arrived: TrueTime): void;
  onConnected(peer: Peer, isReconnect: boolean): void;
  onDisconnected(peer: Peer, reason: string): void;
  /** The connection to the peer closed, and its host refused a new one: no process listens on its port. */
  onUnreachable(peer: Peer): void;
  onRejected(peer: Peer, reason: RejectedFrame, detail: string): void;
  onHandshakeFailed(peer: Peer | undefined, reason: HandshakeFailure, detail: string): void;
  /** A later incarnation of this node is alive and connected to the peer. */
  onSuperseded(peer: Peer): void;
}

/** Two ticks (`services/common/ticker.ts`). A shorter gap between calls of `detectPause` is normal. */
const minPauseMs = 200;

export class Transport {
  /** The nodes that this node keeps a connection to. */
  readonly peers: readonly Peer[];
  readonly #self: Peer;
  readonly #identity: Identity;
  readonly #random: Random;
  readonly #pingMs: number;
  readonly #handlers: TransportHandlers;
  readonly #links = new Map<NodeId, Link>();
  readonly #outboxes = new Map<NodeId, Outbox>();
  readonly #everConnected = new Set<NodeId>();
  readonly #cluster: Roles;
  readonly #seen = new SeenNonces();
  readonly #inbox = new Inbox();
  /** One rate limit per peer, not per connection, so that a peer cannot reset its limit by reconnecting. */
  readonly #rateLimits = new Map<NodeId, TokenBucket>();
  /** The sockets that are open or connecting. */
  readonly #sockets = new Set<WebSocket>();
  readonly #redialTimers = new Set<NodeJS.Timeout>();
  /** The IP address of each link's peer. */
  readonly #addresses = new Map<NodeId, string>();
  /** For each peer that this node dials, a function that tries a suggested address instead of waiting. */
  readonly #onSuggestion = new Map<number, (address: string) => void>();
  /** For each peer that this node waits to dial again, a function that ends the wait. */
  readonly #dialNow = new Map<NodeId, () => void>();
  readonly #closed = new AbortController();
  readonly #caller: Caller;
  #lastRunning = trueNow();

  constructor(
    self: Peer,
    peers: readonly Peer[],
    cluster: Cluster,
    identity: Identity,
    random: Random,
    pingMs: number,
    handlers: TransportHandlers,
  ) {
    this.#self = self;
    this.peers = peers;
    this.#identity = identity;
    this.#cluster = rolesOf(cluster);
    this.#random = random;
    this.#pingMs = pingMs;
    this.#handlers = handlers;
    this.#caller = { identity, role: 'peer', pingMs, signal: this.#closed.signal };
    // Every open exchange of addresses listens to the signal.
    setMaxListeners(0, this.#closed.signal);
    for (const peer of this.peers) {
      const outbox = new Outbox({
        link: () => this.#links.get(peer.id),
        connect: () => (peer.id > self.id ? this.#dialNow.get(peer.id)?.() : void this.#askToDial(peer)),
        attemptTimeoutMs: connectTimeoutMs(pingMs),
      });
      this.#outboxes.set(peer.id, outbox);
    }
  }

  /** Connects to every peer with a higher id. Peers with a lower id connect to this node. */
  start(): void {
    for (const peer of this.peers) if (peer.id > this.#self.id) this.#dial(peer, new Redial(this.#random));
    void announce(this.#caller, {
      peers: this.peers,
      addressOf: (id) => this.#addresses.get(id as NodeId),
      suggest: (id, address) => this.#onSuggestion.get(id)?.(address),
    });
  }

  isUp(id: NodeId): boolean {
    return this.#links.get(id)?.open === true;
  }

  queued(id: NodeId): number {
    return this.#links.get(id)?.queued ?? 0;
  }

  /** The frame's outcome may be reported before this call returns. */
  send(to: NodeId, frame: OutgoingFrame): void {
    this.detectPause();
    const outbox = this.#outboxes.get(to);
    if (outbox === undefined) frame.onOutcome?.(false);
    else outbox.send(frame);
  }

  handleWaitingFrames(): void {
    this.#inbox.handleWaiting();
  }

  /** Sends a frame to the peers that are connected. */
  broadcast(frame: Frame): void {
    const text = encode(frame);
    for (const id of this.#links.keys()) this.send(id, { withoutLink: 'drop', encode: () => text });
  }

  /**
   * Must be called on every tick. Peers close their connections to a node that is paused for a few ping intervals. When
   * that node resumes, its sockets still seem open, and what it writes to them is lost without an error. So after a
   * pause, every link must be confirmed before it is used.
   */
  detectPause(): void {
    const now = trueNow();
    if (elapsed(this.#lastRunning, now) / 1_000 > Math.max(this.#pingMs, minPauseMs))
      for (const link of this.#links.values()) link.confirm();
    this.#lastRunning = now;
  }

  /** Runs the handshake on an incoming connection, and calls `admit` if it succeeds. */
  accept(socket: WebSocket, admit: () => void, address: string): void {
    this.#trackSocket(socket);
    const mayConnect = (from: number): boolean => from < this.#self.id && this.peers.some(({ id }) => id === from);
    const side = createAcceptor(this.#identity, (from, role) => role === 'peer' && mayConnect(from), this.#seen);
    runHandshake(socket, side, (outcome) => {
      if (outcome.ok) admit();
      this.#handleHandshake(socket, undefined, outcome, address);
    });
  }

  /**
   * Answers a caller at `address` on the route `/addresses`. A failed handshake is not reported, because the caller's
   * other connection fails too. A call shows that the caller is running, so this node does not wait to dial it.
   */
  exchangeAddresses(socket: WebSocket, address: string): void {
    this.#trackSocket(socket);
    const mayCall = (from: number, role: string): boolean =>
      role === 'console' ? from === consoleId : this.peers.some(({ id }) => id === from);
    runHandshake(socket, createAcceptor(this.#identity, mayCall, this.#seen), (outcome) => {
      if (!outcome.ok) return;
      sendAddresses(socket, this.#addresses);
      const caller = this.peers.find(({ id }) => id === outcome.session.peer);
      if (caller === undefined) return;
      this.#outboxes.get(caller.id)?.handleSignOfLife();
      if (hasName(caller)) this.#onSuggestion.get(caller.id)?.(address);
      else this.#dialNow.get(caller.id)?.();
    });
  }

  close(): void {
    this.#closed.abort();
    for (const timer of this.#redialTimers) clearTimeout(timer);
    for (const outbox of this.#outboxes.values()) outbox.close();
    for (const link of this.#links.values()) link.close(closeCodes.leaving, 'this node is leaving');
    for (const socket of this.#sockets) if (socket.readyState === socket.CONNECTING) socket.terminate();
  }

  /** Terminates the sockets that have not finished closing. */
  terminate(): void {
    for (const socket of this.#sockets) socket.terminate();
  }

  /** The attempt to connect to a peer with a lower id: only that peer may dial, so this node calls it. */
  async #askToDial(peer: Peer): Promise<void> {
    const outbox = this.#outboxes.get(peer.id);
    const endAttempt = outbox?.beginAttempt();
    if ((await requestAddresses(this.#caller, peer)) === undefined) return endAttempt?.(true);
    outbox?.handleSignOfLife();
    // The peer needs time to dial.
    setTimeout(() => endAttempt?.(false), this.#pingMs).unref();
  }

  /** Connects to `address` if it is given, and otherwise to the peer's name. */
  #dial(peer: Peer, redial: Redial, address?: string): void {
    const endAttempt = this.#outboxes.get(peer.id)?.beginAttempt();
    const socket = dial(peer, '/peer', this.#pingMs, address);
    this.#trackSocket(socket);
    this.#onSuggestion.set(peer.id, (suggested) => {
      if (redial.suggest(suggested) && socket.readyState === socket.CONNECTING) socket.terminate();
    });
    let remoteAddress: string | undefined;
    let openedMs: number | undefined;
    let errorCode: string | undefined;
    socket.once('upgrade', (response) => {
      remoteAddress = response.socket.remoteAddress;
      this.#outboxes.get(peer.id)?.handleSignOfLife();
    });
    socket.once('error', ({ code }: NodeJS.ErrnoException) => {
      errorCode = code;
    });
    const onHandshake = (outcome: HandshakeOutcome): void => {
      if (outcome.ok) {
        openedMs = performance.now();
        redial.afterOpen();
      }
      this.#handleHandshake(socket, peer, outcome, remoteAddress);
    };
    runHandshake(socket, createDialler(this.#identity, peer.id, 'peer'), onHandshake, connectTimeoutMs(this.#pingMs));
    socket.once('close', (code) => {
      const isSuperseded = code === closeCodes.superseded;
      if (isSuperseded) this.#handlers.onSuperseded(peer);
      if (this.#closed.signal.aborted) return;
      const next =
        openedMs === undefined || isSuperseded
          ? redial.afterFailure(errorCode)
          : redial.afterClose(remoteAddress, performance.now() - openedMs);
      if (next.isPeerGone) this.#handlers.onUnreachable(peer);
      this.#scheduleRedial(peer, redial, next);
      // The peer may have moved, so it is unreachable only if its name has failed and no other address is left to try.
      endAttempt?.(address === undefined && next.address === undefined);
    });
  }

  #handleHandshake(
    socket: WebSocket,
    dialled: Peer | undefined,
    outcome: HandshakeOutcome,
    address: string | undefined,
  ): void {
    if (outcome.ok) {
      const peer = this.peers.find(({ id }) => id === outcome.session.peer);
      if (peer !== undefined) this.#addLink(socket, peer, outcome.session, address);
    } else if (outcome.reason !== 'closed') {
      this.#handlers.onHandshakeFailed(dialled, outcome.reason, outcome.detail);
    }
  }

  #addLink(socket: WebSocket, peer: Peer, session: Session, address: string | undefined): void {
    if (this.#closed.signal.aborted) {
      socket.close(closeCodes.leaving);
      return;
    }
    const existing = this.#links.get(peer.id);
    if (existing !== undefined && existing.session.incarnation > session.incarnation) {
      // A later incarnation of this peer is already connected. Either two processes have the same id, or that
      // incarnation has died without closing its connection. A ping shows which.
      existing.probe((alive) => {
        if (alive) socket.close(closeCodes.superseded, 'a later incarnation of this node is connected');
        else socket.close(closeCodes.leaving, 'a later incarnation of this node was connected: dial again');
      });
      return;
    }
    const rateLimit = this.#rateLimits.get(peer.id) ?? new TokenBucket(trueNow());
    this.#rateLimits.set(peer.id, rateLimit);
    const outbox = this.#outboxes.get(peer.id);
    const link: Link = new Link(
      socket,
      session,
      { inbox: this.#inbox, rateLimit, pingMs: this.#pingMs, waitsForPing: peer.id < this.#self.id },
      {
        onFrame: (frame, arrived) => {
          const reason = findImplausibility(
            frame,
            this.#cluster,
            { id: peer.id, incarnation: session.incarnation },
            wallNow(),
          );
          if (reason === undefined) this.#handlers.onFrame(peer.id, frame, arrived);
          else this.#handlers.onRejected(peer, 'implausible', reason);
        },
        onRejected: (reason, detail) => this.#handlers.onRejected(peer, reason, detail),
        onConfirmed: () => outbox?.handleReady(link),
        onClosed: (reason) => {
          if (this.#links.get(peer.id) !== link) return;
          // If this node was paused, that explains why the peer has closed the link.
          this.detectPause();
          this.#links.delete(peer.id);
          this.#addresses.delete(peer.id);
          outbox?.handleClosed(link.wasEndedByPeer);
          this.#handlers.onDisconnected(peer, reason);
        },
      },
    );
    this.#links.set(peer.id, link);
    if (address) this.#addresses.set(peer.id, address);
    existing?.close(closeCodes.leaving, 'a newer connection replaced this one');
    // On a slow machine, the peer may have given up the handshake that has just ended here.
    link.confirm();
    outbox?.handleSignOfLife();
    this.#handlers.onConnected(peer, this.#everConnected.has(peer.id));
    this.#everConnected.add(peer.id);
  }

  #trackSocket(socket: WebSocket): void {
    this.#sockets.add(socket);
    socket.once('close', () => this.#sockets.delete(socket));
  }

  #scheduleRedial(peer: Peer, redial: Redial, { address, delayMs }: NextDial): void {
    const dialNow = (at: string | undefined): void => {
      clearTimeout(timer);
      this.#redialTimers.delete(timer);
      this.#dialNow.delete(peer.id);
      if (!this.#closed.signal.aborted) this.#dial(peer, redial, at);
    };
    const timer = setTimeout(dialNow, delayMs, address);
    this.#redialTimers.add(timer);
    this.#dialNow.set(peer.id, () => dialNow(address));
    this.#onSuggestion.set(peer.id, (suggested) => {
      if (redial.suggest(suggested)) dialNow(redial.takeSuggestion());
    });
  }
}
