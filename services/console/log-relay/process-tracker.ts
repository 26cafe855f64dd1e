/**
 * Decides whether the terminal of `docker compose up` shows the output of a node's present process.
 *
 * Since version 2.39.2, Compose follows a container's next process only if the engine is already starting it when
 * Compose learns that the last one has ended. That is so in two cases:
 *
 * - The process ended itself, and the restart policy applies.
 * - `docker compose restart` or `docker restart` stopped it.
 *
 * No container can ask the engine, so the console goes by what it saw of the end and the start. If that is not enough,
 * the process counts as hidden, because a repeated line does less harm than a missing one.
 */

/** A `restart` usually needs less than a second. A person who stops a container and starts it again needs longer. */
const maxRestartUs = 3_000_000;

type Ending =
  | { readonly kind: 'ended-itself' }
  | { readonly kind: 'asked-to-stop'; readonly atUs: number; readonly composeStart: number | undefined };

export class ProcessTracker {
  readonly #lastComposeStart: () => number | undefined;
  #processUs: number | undefined;
  #ending: Ending | undefined;
  #isHidden = false;

  /** The value of `lastComposeStart` changes with each `docker compose up` or `start`, but not with `restart`. */
  constructor(lastComposeStart: () => number | undefined) {
    this.#lastComposeStart = lastComposeStart;
  }

  get isHidden(): boolean {
    return this.#isHidden;
  }

  /** `processUs` is when the process that has answered began. */
  recordProcess(processUs: number): void {
    if (processUs === this.#processUs) return;
    this.#isHidden = this.#processUs !== undefined && !this.#isRestartByEngine(processUs);
    this.#processUs = processUs;
    this.#ending = undefined;
  }

  recordOwnEnd(): void {
    this.#ending = { kind: 'ended-itself' };
  }

  recordStop(atUs: number): void {
    this.#ending ??= { kind: 'asked-to-stop', atUs, composeStart: this.#lastComposeStart() };
  }

  #isRestartByEngine(processUs: number): boolean {
    const ending = this.#ending;
    if (ending === undefined) return false;
    if (ending.kind === 'ended-itself') return true;
    return processUs - ending.atUs < maxRestartUs && ending.composeStart === this.#lastComposeStart();
  }
}
