/**
 * One open connection to one authenticated peer.
 *
 * Incoming data is timestamped first and decoded afterwards. An invalid frame is rejected and counted, and never
 * crashes the node.
 */
import type { RawData, WebSocket } from 'ws';
import type { TrueTime } from '../../../shared/core/time.ts';
import { decode, type Frame } from '../../../shared/runtime/wire/wire.ts';
import { trueNow } from '../../common/clock.ts';
import { closeCodes } from '../../common/net/close-codes.ts';
import type { Session } from '../../common/net/handshake.ts';
import { fastKeepAlive, keepAlive } from '../../common/net/liveness.ts';
import type { Inbox } from './inbox.ts';
import type { TokenBucket } from './rate-limit.ts';

export type RejectedFrame = 'malformed' | 'implausible' | 'rate' | 'overflow';

/** The callbacks of a link. */
export interface LinkHandlers {
  onFrame(frame: Frame, arrived: TrueTime): void;
  onRejected(reason: RejectedFrame, detail: string): void;
  /** The peer has answered the latest call of `confirm`. */
  onConfirmed(): void;
  onClosed(reason: string): void;
}

const maxMalformedFrames = 3;
const maxQueueBytes = 1024 * 1024;

/** The resources that a link shares with other links. */
export interface LinkResources {
  /** One queue for all links of the node. */
  readonly inbox: Inbox;
  /** The rate limit of this peer, across all its connections. */
  readonly rateLimit: TokenBucket;
  readonly pingMs: number;
  /** Whether the other end pings first. */
  readonly waitsForPing?: boolean;
}

export class Link {
  readonly session: Session;
  readonly #socket: WebSocket;
  readonly #handlers: LinkHandlers;
  readonly #inbox: Inbox;
  readonly #rateLimit: TokenBucket;
  #malformed = 0;
  #closeReason: string | undefined;
  /**
   * Whether `close` was called. Only then are waiting frames discarded: a peer that closes the connection counts its
   * frames as delivered.
   */
  #isClosedLocally = false;
  #wasSilent = false;
  #confirmations = 0;
  /** The payload of the pong that `confirm` waits for. */
  #awaitedPong: string | undefined;

  constructor(
    socket: WebSocket,
    session: Session,
    { inbox, rateLimit, pingMs, waitsForPing = false }: LinkResources,
    handlers: LinkHandlers,
  ) {
    this.session = session;
    this.#socket = socket;
    this.#inbox = inbox;
    this.#rateLimit = rateLimit;
    this.#handlers = handlers;
    socket.on('message', (data, binary) => this.#receive(trueNow(), data, binary));
    socket.on('ping', () => this.#checkRate(trueNow()));
    socket.on('pong', (payload) => this.#handlePong(payload));
    socket.on('error', (error) => this.#handleError(error));
    // The end of the connection is reported after its waiting frames.
    socket.on('close', (code) =>
      inbox.enqueue(() => handlers.onClosed(this.#closeReason ?? `the connection was closed with code ${code}`)),
    );
    keepAlive(socket, fastKeepAlive(pingMs, waitsForPing), (reason) => {
      this.#wasSilent = true;
      this.#closeReason ??= reason;
    });
  }

  get open(): boolean {
    return this.#closeReason === undefined && this.#socket.readyState === this.#socket.OPEN;
  }

  get isReady(): boolean {
    return this.open && this.#awaitedPong === undefined;
  }

  /** For a link that has closed: whether the peer ended it while it was working, as a process does when it exits. */
  get wasEndedByPeer(): boolean {
    return !this.#isClosedLocally && !this.#wasSilent && this.#awaitedPong === undefined;
  }

  /** The number of bytes in the socket's send buffer. */
  get queued(): number {
    return this.#socket.bufferedAmount;
  }

  /** Returns true if the frame was written to the socket. */
  send(text: string): boolean {
    if (!this.open) return false;
    if (this.queued + text.length > maxQueueBytes) {
      this.close(closeCodes.slow, 'the receiver reads too slowly');
      return false;
    }
    this.#socket.send(text);
    return true;
  }

  /**
   * Call this before a frame is timestamped. A request leaves a process that has just woken for one that sleeps, so it
   * takes longer than its reply, and a clock algorithm takes half the difference for an offset. An unsolicited pong
   * (RFC 6455, section 5.5.3) goes the same way first, and needs no answer.
   */
  wakePeer(): void {
    if (this.open) this.#socket.pong();
  }

  /**
   * Asks whether the peer still has its end of the connection. The link is not ready until the peer answers. The ping
   * has a number, because the pong of an earlier ping may still be unread.
   */
  confirm(): void {
    const payload = String(++this.#confirmations);
    this.#awaitedPong = payload;
    // Read first. If the peer has closed its end, a failed write would discard the frames that it sent before.
    setImmediate(() => this.open && this.#socket.ping(payload));
  }

  /** Pings the peer. Reports true when the pong arrives, or false when the link closes. */
  probe(onResult: (alive: boolean) => void): void {
    const onPong = () => finish(true);
    const onClose = () => finish(false);
    const finish = (alive: boolean): void => {
      this.#socket.off('pong', onPong).off('close', onClose);
      onResult(alive);
    };
    this.#socket.on('pong', onPong).on('close', onClose);
    this.#socket.ping();
  }

  /** Starts the closing handshake. The socket is terminated if the peer does not respond. */
  close(code: number, reason: string): void {
    this.#closeReason ??= reason;
    this.#isClosedLocally = true;
    this.#socket.close(code, reason);
  }

  #handlePong(payload: Buffer): void {
    if (String(payload) !== this.#awaitedPong) return;
    this.#awaitedPong = undefined;
    if (this.open) this.#handlers.onConfirmed();
  }

  #receive(arrived: TrueTime, data: RawData, binary: boolean): void {
    if (this.open && this.#checkRate(arrived)) this.#inbox.enqueue(() => this.#read(arrived, data, binary));
  }

  /** Counts one frame against the peer's rate limit. Closes the link and returns false if the limit is exceeded. */
  #checkRate(now: TrueTime): boolean {
    if (!this.open || this.#rateLimit.tryTake(now)) return true;
    this.#handlers.onRejected('rate', 'too many frames');
    this.close(closeCodes.policy, 'it sent too many frames');
    return false;
  }

  #read(arrived: TrueTime, data: RawData, binary: boolean): void {
    if (this.#isClosedLocally) return;
    const decoded = binary ? ({ ok: false, detail: 'not text' } as const) : decode(String(data));
    if (decoded.ok) {
      this.#handlers.onFrame(decoded.frame, arrived);
      return;
    }
    this.#handlers.onRejected('malformed', decoded.detail);
    this.#malformed += 1;
    if (this.#malformed >= maxMalformedFrames) this.close(closeCodes.policy, 'it sent too many malformed frames');
  }

  /** Records the cause of a socket error. The library closes the connection itself. */
  #handleError(error: Error): void {
    const { code = '' } = error as NodeJS.ErrnoException;
    if (code.startsWith('WS_ERR_'))
      this.#handlers.onRejected(overflowCodes.includes(code) ? 'overflow' : 'malformed', error.message);
    this.#closeReason ??= error.message;
  }
}

/** The library's error codes for oversized frames. Its other `WS_ERR_` codes mean a malformed WebSocket frame. */
const overflowCodes: readonly string[] = [
  'WS_ERR_UNSUPPORTED_MESSAGE_LENGTH',
  'WS_ERR_UNSUPPORTED_DATA_PAYLOAD_LENGTH',
  'WS_ERR_TOO_MANY_BUFFERED_PARTS',
];
