/**
 * One open connection to one peer that has proven who it is.
 *
 * Whatever comes in is stamped first and read afterwards, and is refused, counted and survived where it is not a frame.
 */
import type { RawData, WebSocket } from 'ws';
import type { TrueTime } from '../../../shared/time.ts';
import { decode, type Frame } from '../../../shared/wire.ts';
import { trueNow } from '../../common/clock.ts';
import type { Session } from '../../common/net/handshake.ts';
import { keepAlive, promptly } from '../../common/net/liveness.ts';
import type { Allowance, Inbox } from './flow.ts';

export type RejectedFrame = 'malformed' | 'implausible' | 'unknown_kind' | 'rate' | 'overflow';

/** What a link tells the code that opened it. */
export interface LinkEars {
  hear(frame: Frame, arrived: TrueTime): void;
  /** So many fields of a frame were left out, which only a newer version knows. */
  left(fields: number): void;
  rejected(reason: RejectedFrame, detail: string): void;
  closed(why: string): void;
}

/** The last is ours: who dialled is an earlier start of a node of which a later one is connected. */
export const closeCodes = { leaving: 1001, policy: 1008, slow: 1013, superseded: 4409 } as const;

const malformedAllowed = 3;
const largestQueue = 1024 * 1024;

/** What a link has in common with others. */
export interface Shared {
  /** In which all links of a node take turns. */
  readonly inbox: Inbox;
  /** How much this peer may say, over however many connections. */
  readonly allowance: Allowance;
  readonly pingMs: number;
}

export class Link {
  readonly session: Session;
  readonly #socket: WebSocket;
  readonly #ears: LinkEars;
  readonly #inbox: Inbox;
  readonly #allowance: Allowance;
  #malformed = 0;
  #why: string | undefined;

  constructor(socket: WebSocket, session: Session, { inbox, allowance, pingMs }: Shared, ears: LinkEars) {
    this.session = session;
    this.#socket = socket;
    this.#inbox = inbox;
    this.#allowance = allowance;
    this.#ears = ears;
    socket.on('message', (data, binary) => this.#receive(trueNow(), data, binary));
    socket.on('ping', () => this.#allows(trueNow()));
    socket.on('error', (error) => this.#broken(error));
    socket.on('close', (code) => ears.closed(this.#why ?? `the connection was closed with code ${code}`));
    keepAlive(socket, promptly(pingMs), (why) => {
      this.#why ??= why;
    });
  }

  get open(): boolean {
    return this.#why === undefined && this.#socket.readyState === this.#socket.OPEN;
  }

  /** Bytes that wait in the socket. */
  get queued(): number {
    return this.#socket.bufferedAmount;
  }

  /** Whether the link took the frame. */
  send(text: string): boolean {
    if (!this.open) return false;
    if (this.queued + text.length > largestQueue) {
      this.close(closeCodes.slow, 'it does not read what it is sent');
      return false;
    }
    this.#socket.send(text);
    return true;
  }

  /** Tells whether the peer is still there: at once where it is, and when the link ends where it is not. */
  probe(tell: (alive: boolean) => void): void {
    const [answered, ended] = [() => over(true), () => over(false)];
    const over = (alive: boolean): void => {
      this.#socket.off('pong', answered).off('close', ended);
      tell(alive);
    };
    this.#socket.on('pong', answered).on('close', ended);
    this.#socket.ping();
  }

  /** Says goodbye; a peer that does not answer is cut off. */
  close(code: number, why: string): void {
    this.#why ??= why;
    this.#socket.close(code, why);
  }

  #receive(arrived: TrueTime, data: RawData, binary: boolean): void {
    if (this.open && this.#allows(arrived)) this.#inbox.take(() => this.#read(arrived, data, binary));
  }

  /** Whether the peer may say one thing more; where not, the link ends. */
  #allows(now: TrueTime): boolean {
    if (!this.open || this.#allowance.take(now)) return true;
    this.#ears.rejected('rate', 'too many frames');
    this.close(closeCodes.policy, 'it sent too many frames');
    return false;
  }

  #read(arrived: TrueTime, data: RawData, binary: boolean): void {
    if (!this.open) return;
    const decoded = binary ? ({ ok: false, reason: 'malformed', detail: 'not text' } as const) : decode(String(data), this.session.isNewer);
    if (decoded.ok) {
      if (decoded.left !== undefined) this.#ears.left(decoded.left);
      this.#ears.hear(decoded.frame, arrived);
      return;
    }
    this.#ears.rejected(decoded.reason, decoded.detail);
    if (decoded.reason !== 'malformed') return;
    this.#malformed += 1;
    if (this.#malformed >= malformedAllowed) this.close(closeCodes.policy, 'it sent too many malformed frames');
  }

  /** The library closes the connection after an error of the peer; it only remains to say which one it was. */
  #broken(error: Error): void {
    const { code = '' } = error as NodeJS.ErrnoException;
    if (code.startsWith('WS_ERR_')) this.#ears.rejected(tooMuch.includes(code) ? 'overflow' : 'malformed', error.message);
    this.#why ??= error.message;
  }
}

/** Of the library's own refusals, those of frames that are too much; all others are no WebSocket frames. */
const tooMuch: readonly string[] = ['WS_ERR_UNSUPPORTED_MESSAGE_LENGTH', 'WS_ERR_UNSUPPORTED_DATA_PAYLOAD_LENGTH', 'WS_ERR_TOO_MANY_BUFFERED_PARTS'];
