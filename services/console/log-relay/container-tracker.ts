/**
 * Decides whether the terminal of `docker compose up` shows the output of a node's container.
 *
 * Since version 2.39.0, Compose shows a container until it first ends. It shows a later start only if that is part of
 * `docker compose restart` or `docker restart` (the set `restarting` in its `monitor.go`). Before version 5.6, it then
 * also shows every start that follows, so those lines are repeated.
 *
 * No container can ask the engine, or learn the version of Compose, so the console goes by what it saw of the end and
 * the start. If that is not enough, the container counts as hidden, because a repeated line does less harm than a
 * missing one.
 */

/** A `restart` usually needs less than a second. A person who stops a container and starts it again needs longer. */
const maxRestartUs = 3_000_000;

interface Stop {
  readonly atUs: number;
  readonly composeStart: number | undefined;
}

export class ContainerTracker {
  readonly #lastComposeStart: () => number | undefined;
  readonly #hiddenStartUs: number | undefined;
  #startUs: number | undefined;
  #stop: Stop | undefined;
  #isHidden = false;

  /**
   * The value of `lastComposeStart` changes with each `docker compose up` or `start`, but not with `restart`.
   * `hiddenStartUs` is the time of the start that an earlier console found to be hidden.
   */
  constructor(lastComposeStart: () => number | undefined, hiddenStartUs: number | undefined) {
    this.#lastComposeStart = lastComposeStart;
    this.#hiddenStartUs = hiddenStartUs;
  }

  get isHidden(): boolean {
    return this.#isHidden;
  }

  /** `startUs` is when the container started. It stays the same if the node restarts inside the container. */
  recordStart(startUs: number): void {
    if (this.#startUs === undefined) this.#isHidden = startUs === this.#hiddenStartUs;
    else if (startUs !== this.#startUs) this.#isHidden = !this.#followsStopAtOnce(startUs);
    this.#startUs = startUs;
    this.#stop = undefined;
  }

  recordStop(atUs: number): void {
    this.#stop ??= { atUs, composeStart: this.#lastComposeStart() };
  }

  #followsStopAtOnce(startUs: number): boolean {
    const stop = this.#stop;
    return stop !== undefined && startUs - stop.atUs < maxRestartUs && stop.composeStart === this.#lastComposeStart();
  }
}
