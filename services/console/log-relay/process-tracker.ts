/**
 * Decides whether the terminal of `docker compose up` shows the output of a node's present process.
 *
 * Since version 2.39.0, Compose shows a container's first process. It shows a later one only if the engine has restarted
 * the container (the set `restarting` in its `monitor.go`). Before version 5.6, it then also shows all that follow, so
 * their lines are repeated. The engine restarts a container in two cases:
 *
 * - The process ended itself, and the restart policy applies.
 * - `docker compose restart` or `docker restart` stopped it.
 *
 * No container can ask the engine, so the console goes by what it saw of the end and the start. If that is not enough,
 * the process counts as hidden, because a repeated line does less harm than a missing one.
 */

/** A `restart` usually needs less than a second. A person who stops a container and starts it again needs longer. */
const maxRestartUs = 3_000_000;

interface Stop {
  readonly atUs: number;
  readonly composeStart: number | undefined;
}

export class ProcessTracker {
  readonly #lastComposeStart: () => number | undefined;
  readonly #hiddenProcessUs: number | undefined;
  #processUs: number | undefined;
  #stop: Stop | undefined;
  #endsItself = false;
  #isHidden = false;
  #isBeingReplaced = false;

  /**
   * The value of `lastComposeStart` changes with each `docker compose up` or `start`, but not with `restart`.
   * `hiddenProcessUs` is when the process began that an earlier console found to be hidden.
   */
  constructor(lastComposeStart: () => number | undefined, hiddenProcessUs: number | undefined) {
    this.#lastComposeStart = lastComposeStart;
    this.#hiddenProcessUs = hiddenProcessUs;
  }

  get isHidden(): boolean {
    return this.#isHidden;
  }

  /** `processUs` is when the process that has answered began. */
  recordProcess(processUs: number): void {
    if (processUs === this.#processUs) return;
    const isRestartedByEngine = this.#endsItself || this.#followsStopAtOnce(processUs);
    if (this.#processUs === undefined) this.#isHidden = processUs === this.#hiddenProcessUs;
    else if (!this.#isBeingReplaced) this.#isHidden = !isRestartedByEngine;
    this.#endsItself = false;
    this.#isBeingReplaced = false;
    this.#processUs = processUs;
    this.#stop = undefined;
  }

  recordOwnEnd(): void {
    this.#endsItself = true;
  }

  /** A node that kills itself replaces its program. To the engine, the next process is the same one. */
  recordReplacement(): void {
    this.#isBeingReplaced = true;
  }

  recordStop(atUs: number): void {
    this.#stop ??= { atUs, composeStart: this.#lastComposeStart() };
  }

  #followsStopAtOnce(processUs: number): boolean {
    const stop = this.#stop;
    return stop !== undefined && processUs - stop.atUs < maxRestartUs && stop.composeStart === this.#lastComposeStart();
  }
}
