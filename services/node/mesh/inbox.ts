/**
 * The frames (WebSocket messages) that have arrived on any link, and wait to be handled in that order.
 *
 * A frame is timestamped when its socket is read. If it were also handled then, the frames in the other sockets would be
 * timestamped late, and a clock algorithm would take that wait for an offset. So no frame is handled until the event
 * loop has read all sockets.
 */

/** In a flood, the other frames wait for the next iteration of the event loop, so that timers still run. */
const maxPerIteration = 200;

export class Inbox {
  readonly #waiting: (() => void)[] = [];
  #handled = 0;
  #isScheduled = false;

  enqueue(handle: () => void): void {
    this.#waiting.push(handle);
    this.#schedule();
  }

  /** Handles the waiting frames now. Call it only after the event loop has read the sockets. */
  handleWaiting(): void {
    const batch = this.#waiting.splice(0, maxPerIteration - this.#handled);
    this.#handled += batch.length;
    for (const handle of batch) handle();
  }

  #schedule(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    setImmediate(this.#endIteration);
  }

  readonly #endIteration = (): void => {
    this.#isScheduled = false;
    this.handleWaiting();
    this.#handled = 0;
    if (this.#waiting.length > 0) this.#schedule();
  };
}
