/** Follows the newest token through the recorded messages. It ignores older tokens, and copies of an earlier transfer. */
import { compareTerms, type NodeId, type Term } from '../../../core/protocol.ts';
import type { TokenRecord } from '../explanation.ts';

/** `setup` is the generation of the lock that sent the token. */
export interface TokenMessage {
  readonly kind: string;
  readonly setup?: number | undefined;
  readonly epoch?: Term | null;
  readonly hop?: number;
}

export class TokenTrail {
  #generation = 0;
  #last: (TokenRecord & { readonly epoch: Term; readonly hop: number; readonly isInTransit: boolean }) | undefined;

  get token(): TokenRecord | undefined {
    return this.#last;
  }

  /** A new lock starts without a token. */
  raiseGeneration(generation: number): void {
    if (generation <= this.#generation) return;
    this.#generation = generation;
    this.#last = undefined;
  }

  create(epoch: Term, at: NodeId): void {
    this.#last = { epoch, hop: 0, at, from: undefined, status: 'arrived', isInTransit: false };
  }

  /** Returns whether the message is news about the newest token. */
  move({ epoch, hop, setup = 0 }: TokenMessage, move: TokenRecord): boolean {
    this.raiseGeneration(setup);
    if (epoch == null || hop === undefined || setup < this.#generation) return false;
    const last = this.#last;
    const order = last === undefined ? 1 : compareTerms(epoch, last.epoch) || hop - last.hop;
    const isNews = order > 0 || (order === 0 && last?.isInTransit === true);
    if (isNews) this.#last = { epoch, hop, ...move, isInTransit: move.status === 'sent' };
    return isNews;
  }

  /** Call this when `node` has restarted, or has refused the token that was meant for its earlier process. */
  loseAt(node: NodeId): void {
    if (this.#last?.at === node) this.#last = { ...this.#last, status: 'lost' };
  }
}
