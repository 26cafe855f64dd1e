/**
 * The frames for one peer that wait until its link is ready.
 *
 * A peer can be running although its link is not open: one of the two nodes has just started, or has been paused. So a
 * missing link does not show that the peer is down. A message waits, and makes this node try to connect at once. It is
 * undelivered if an attempt that began after the message is refused, or finds no host of that name. An attempt that
 * times out shows nothing, because the peer may be slow or paused. The message then waits until its own time runs out.
 *
 * An attempt to reach a killed container can take seconds to fail. So a peer that has closed a working link is presumed
 * down, and a message to it waits only briefly for a sign of life.
 *
 * Frames leave in the order in which they came, and at most once. A frame goes to whichever incarnation of the peer
 * connects, like any message that is in transit during a restart.
 */

/**
 * What a frame does if no link is open. With `connect` it waits, and causes an attempt to connect. With `keep-latest`
 * it only waits, and is dropped if the next frame is of this class too. With `drop` it does not wait.
 */
export type WithoutLink = 'connect' | 'keep-latest' | 'drop';

export interface OutgoingFrame {
  readonly withoutLink: WithoutLink;
  /** Whether the frame should spend as little time as possible between `encode` and its arrival. */
  readonly isTimeCritical?: boolean;
  /** Called just before the write. If it returns `undefined`, the frame is withdrawn and has no outcome. */
  encode(): string | undefined;
  onOutcome?(isWritten: boolean): void;
}

export interface OutboxLink {
  readonly open: boolean;
  /** Whether the link is open, and needs no confirmation from the peer. */
  readonly isReady: boolean;
  wakePeer(): void;
  send(text: string): boolean;
}

export interface OutboxSetup {
  link(): OutboxLink | undefined;
  /** Asks for an attempt to connect now. The attempt reports itself through `beginAttempt`. */
  connect(): void;
  /** An attempt that fails after this long has timed out. */
  readonly attemptTimeoutMs: number;
}

/** Few enough that the peer's rate limit allows them in one burst (services/node/mesh/rate-limit.ts). */
export const maxWaitingFrames = 256;
/** A stream of messages to a peer that is down must not cause a busy loop of attempts. */
const minAttemptIntervalMs = 20;

/**
 * How long a message may wait, in timeouts of an attempt. The first link gets longer, because a machine is busiest while
 * all nodes start. Later a long wait would only deliver stale messages after a network failure.
 */
const maxWait = { firstLink: 10, laterLink: 2 };

/** The wait for a peer that is presumed down. It is short, so that the outcome is known before an election ends. */
const presumedDownWaitMs = 200;

interface WaitingFrame {
  readonly frame: OutgoingFrame;
  readonly number: number;
  readonly timers: readonly NodeJS.Timeout[];
}

export class Outbox {
  readonly #setup: OutboxSetup;
  #waiting: WaitingFrame[] = [];
  /** The number of the latest frame that had to wait. */
  #latest = 0;
  /** The running attempt to connect, with the number of the latest frame before it. */
  #attempt: { readonly after: number } | undefined;
  #attemptBeganMs = Number.NEGATIVE_INFINITY;
  #connectTimer: NodeJS.Timeout | undefined;
  #maxWait = maxWait.firstLink;
  #isPresumedDown = false;

  constructor(setup: OutboxSetup) {
    this.#setup = setup;
  }

  send(frame: OutgoingFrame): void {
    const link = this.#setup.link();
    if (link?.isReady === true && this.#waiting.length === 0) {
      write(link, frame);
      return;
    }
    const { withoutLink } = frame;
    if (withoutLink === 'keep-latest' && this.#waiting.at(-1)?.frame.withoutLink === withoutLink)
      this.#waiting.pop()?.frame.onOutcome?.(false);
    if ((withoutLink === 'drop' && link?.open !== true) || this.#waiting.length >= maxWaitingFrames) {
      frame.onOutcome?.(false);
      return;
    }
    const number = ++this.#latest;
    this.#waiting.push({ frame, number, timers: withoutLink === 'connect' ? this.#limitWait(number) : [] });
    this.#requestAttempt();
  }

  /** Writes the waiting frames to a link that has become ready. */
  handleReady(link: OutboxLink): void {
    this.#maxWait = maxWait.laterLink;
    this.#attempt = undefined;
    for (const frame of this.#take(() => true)) write(link, frame);
  }

  handleSignOfLife(): void {
    this.#isPresumedDown = false;
  }

  handleClosed(isPresumedDown: boolean): void {
    this.#isPresumedDown = isPresumedDown;
    for (const frame of this.#take(({ frame }) => frame.withoutLink === 'drop')) frame.onOutcome?.(false);
    this.#requestAttempt();
  }

  /** Notes that an attempt to connect begins. The returned function ends it, unless a link is ready by then. */
  beginAttempt(): (isPeerUnreachable: boolean) => void {
    const attempt = { after: this.#latest };
    this.#attempt = attempt;
    this.#attemptBeganMs = performance.now();
    return (isPeerUnreachable) => {
      if (this.#attempt !== attempt) return;
      this.#attempt = undefined;
      const hasTimedOut = performance.now() - this.#attemptBeganMs >= this.#setup.attemptTimeoutMs;
      if (isPeerUnreachable && !hasTimedOut && this.#setup.link()?.open !== true) this.#dropUpTo(attempt.after);
      this.#requestAttempt();
    };
  }

  /** Discards the waiting frames without an outcome, because this node stops. */
  close(): void {
    clearTimeout(this.#connectTimer);
    this.#take(() => true);
  }

  #limitWait(number: number): readonly NodeJS.Timeout[] {
    const deadline = setTimeout(() => this.#dropUpTo(number), this.#maxWait * this.#setup.attemptTimeoutMs);
    if (!this.#isPresumedDown) return [deadline];
    return [deadline, setTimeout(() => this.#isPresumedDown && this.#dropUpTo(number), presumedDownWaitMs)];
  }

  #requestAttempt(): void {
    if (this.#connectTimer !== undefined || !this.#needsAttempt()) return;
    const connect = (): void => {
      this.#connectTimer = undefined;
      if (this.#needsAttempt()) this.#setup.connect();
    };
    this.#connectTimer = setTimeout(
      connect,
      Math.max(0, this.#attemptBeganMs + minAttemptIntervalMs - performance.now()),
    );
  }

  #needsAttempt(): boolean {
    return (
      this.#attempt === undefined &&
      this.#setup.link()?.open !== true &&
      this.#waiting.some(({ frame }) => frame.withoutLink === 'connect')
    );
  }

  #dropUpTo(last: number): void {
    for (const frame of this.#take(({ number }) => number <= last)) frame.onOutcome?.(false);
  }

  /** Removes and returns the selected frames. */
  #take(isSelected: (waiting: WaitingFrame) => boolean): readonly OutgoingFrame[] {
    const taken = this.#waiting.filter(isSelected);
    this.#waiting = this.#waiting.filter((waiting) => !isSelected(waiting));
    for (const timer of taken.flatMap(({ timers }) => timers)) clearTimeout(timer);
    return taken.map(({ frame }) => frame);
  }
}

function write(link: OutboxLink, frame: OutgoingFrame): void {
  if (frame.isTimeCritical) link.wakePeer();
  const text = frame.encode();
  if (text === undefined) return;
  const isWritten = link.send(text);
  frame.onOutcome?.(isWritten);
}
