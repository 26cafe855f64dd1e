/**
 * Decides when and at which address to reconnect to one peer, and whether a failed attempt shows that the peer is down.
 *
 * Only a refused connection shows that the peer is down. A running peer can close a connection too, and a name server
 * can fail while the peer is running.
 *
 * A killed container refuses connections only until the container engine removes its network, some tens of milliseconds
 * later. After that its address does not answer and its name does not resolve. So the first attempt after a close is
 * made at once, at the address of the closed connection. Later attempts resolve the name, because a recreated container
 * has another address. If another address is suggested (services/node/mesh/announce.ts), it is tried once, without
 * delay.
 */
import { backoffMs, clusterBackoff } from '../../../shared/core/backoff.ts';
import type { Random } from '../../../shared/core/random.ts';

export interface NextDial {
  readonly delayMs: number;
  /** The IP address to connect to; `undefined` to resolve the peer's name. */
  readonly address: string | undefined;
  /** Whether the attempt showed that the peer is down. It is true at most once for each closed connection. */
  readonly isPeerGone: boolean;
}

/**
 * A dying process can accept a connection just before its listening socket closes, and the kernel then resets that
 * connection.
 */
const resetCodes: ReadonlySet<string | undefined> = new Set(['ECONNRESET', 'EPIPE']);

export class Redial {
  readonly #random: Random;
  #failures = 0;
  /** The address of the closed connection. It is cleared when the first attempt to reconnect has ended. */
  #address: string | undefined;
  /** A connection closed, and no attempt has been refused since. */
  #mayBeAlive = false;
  /** An address that was suggested and not tried yet. */
  #suggested: string | undefined;
  /** The suggested address that the current attempt dials. */
  #trying: string | undefined;

  constructor(random: Random) {
    this.#random = random;
  }

  /** Notes that the peer may be at `address`. Returns false if that address is being tried already. */
  suggest(address: string): boolean {
    if (address === this.#trying) return false;
    this.#suggested = address;
    return true;
  }

  /** Returns the suggested address, which the next attempt must dial. */
  takeSuggestion(): string | undefined {
    this.#trying = this.#suggested;
    this.#suggested = undefined;
    this.#address = undefined;
    return this.#trying;
  }

  /** An attempt has led to an authenticated connection. */
  afterOpen(): void {
    this.#suggested = undefined;
    this.#trying = undefined;
  }

  /** An authenticated connection to `address` closed after `openMs`. */
  afterClose(address: string | undefined, openMs: number): NextDial {
    this.#failures = 0;
    this.#address = address;
    this.#mayBeAlive = true;
    // Wait if the connection was short. Otherwise a peer that closes every connection at once would cause a busy loop.
    return { delayMs: Math.max(0, backoffMs(0, this.#random, clusterBackoff) - openMs), address, isPeerGone: false };
  }

  /** An attempt failed; `code` is the system's error code, if there was one. */
  afterFailure(code: string | undefined): NextDial {
    const address = this.#address;
    this.#address = undefined;
    if (address !== undefined && resetCodes.has(code)) return { delayMs: 0, address, isPeerGone: false };
    // A suggested address may be wrong, for example behind network address translation, so a refusal there shows
    // nothing.
    const isPeerGone = this.#mayBeAlive && code === 'ECONNREFUSED' && this.#trying === undefined;
    if (isPeerGone) this.#mayBeAlive = false;
    const suggested = this.takeSuggestion();
    if (suggested !== undefined) return { delayMs: 0, address: suggested, isPeerGone };
    this.#failures += 1;
    return { delayMs: backoffMs(this.#failures, this.#random, clusterBackoff), address: undefined, isPeerGone };
  }
}
