/**
 * Follows the tokens through the recorded messages, and ignores the copies of an earlier transfer. After a partition,
 * the newest token may be known only to a node that no longer runs, and the others go on with an older one.
 */
import { compareTerms, type NodeId, type Term } from '../../../core/protocol.ts';
import type { TokenRecord } from '../explanation.ts';

/** `setup` is the generation of the lock that sent the token. */
export interface TokenMessage {
  readonly kind: string;
  readonly setup?: number | undefined;
  readonly epoch?: Term | null;
  readonly hop?: number;
}

interface Token {
  readonly epoch: Term;
  /** The members whose present process has created it, or has received a message about it. */
  readonly knownBy: Set<NodeId>;
  hop: number;
  record: TokenRecord;
  isInTransit: boolean;
}

/** Enough for each side of a partition. */
const maxTokens = 8;

export class TokenTrail {
  #generation = 0;
  /** The newest first. */
  #tokens: readonly Token[] = [];

  /** The newest token that a running member knows, or else the newest one. */
  find(isRunning: (id: NodeId) => boolean): TokenRecord | undefined {
    return (this.#tokens.find(({ knownBy }) => [...knownBy].some(isRunning)) ?? this.#tokens[0])?.record;
  }

  /** A new lock starts without a token. */
  raiseGeneration(generation: number): void {
    if (generation <= this.#generation) return;
    this.#generation = generation;
    this.#tokens = [];
  }

  create(epoch: Term, at: NodeId): void {
    this.#add(epoch, 0, { at, from: undefined, status: 'arrived' });
  }

  /** Takes any message of the lock that `node` has received. */
  learn({ epoch }: TokenMessage, node: NodeId): void {
    if (epoch != null) this.#findEpoch(epoch)?.knownBy.add(node);
  }

  /** Takes a message that carries a token. Returns whether it is news about that token. */
  move({ epoch, hop, setup = 0 }: TokenMessage, record: TokenRecord): boolean {
    this.raiseGeneration(setup);
    if (epoch == null || hop === undefined || setup < this.#generation) return false;
    const token = this.#findEpoch(epoch);
    if (token === undefined) this.#add(epoch, hop, record);
    else if (hop > token.hop || (hop === token.hop && token.isInTransit))
      Object.assign(token, { hop, record, isInTransit: record.status === 'sent' });
    else return false;
    return true;
  }

  /** Call this when `node` has refused a token that was meant for its earlier process. */
  loseAt(node: NodeId): void {
    for (const token of this.#tokens) if (token.record.at === node) token.record = { ...token.record, status: 'lost' };
  }

  restart(node: NodeId): void {
    this.loseAt(node);
    for (const { knownBy } of this.#tokens) knownBy.delete(node);
  }

  #findEpoch(epoch: Term): Token | undefined {
    return this.#tokens.find((token) => compareTerms(token.epoch, epoch) === 0);
  }

  #add(epoch: Term, hop: number, record: TokenRecord): void {
    const knownBy = new Set([record.from ?? record.at]);
    const added = { epoch, hop, record, knownBy, isInTransit: record.status === 'sent' };
    const others = this.#tokens.filter((token) => compareTerms(token.epoch, epoch) !== 0);
    this.#tokens = [added, ...others].sort((a, b) => compareTerms(b.epoch, a.epoch)).slice(0, maxTokens);
  }
}
