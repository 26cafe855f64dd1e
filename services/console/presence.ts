/**
 * Works out from the attempts to connect whether a node's container runs. No container can ask the engine. But under
 * Docker Compose, a name leads to a container only while that container runs and is on the network.
 */
import type { NodeRecord } from '../../shared/monitor/nodes/node-record.ts';

/** A container that is ending still answers for a moment. */
const endsWithinUs = 2_000_000;

export class Presence {
  readonly #node: Pick<NodeRecord, 'containerFromUs' | 'state'>;
  readonly #nowUs: () => number;
  /** Until this time, an answer may come from a container that is ending. */
  #endingUntilUs = 0;
  #isCutOff = false;

  constructor(node: Pick<NodeRecord, 'containerFromUs' | 'state'>, nowUs: () => number) {
    this.#node = node;
    this.#nowUs = nowUs;
  }

  /**
   * The node fell silent, and its address has not answered since, as after `docker network disconnect`. A container
   * that ends closes its connection, and a paused one accepts new connections.
   */
  get isCutOff(): boolean {
    return this.#isCutOff;
  }

  /** The console has closed the connection, because nothing arrived. */
  recordSilence(): void {
    this.#isCutOff = true;
  }

  /** The other end has closed or reset a connection. */
  recordEnd(): void {
    // On a busy computer, a starting node gives up some connections.
    if (this.#node.state === 'starting') return;
    this.#endingUntilUs = this.#nowUs() + endsWithinUs;
    this.#node.containerFromUs = Number.POSITIVE_INFINITY;
  }

  /** A container that was ending resets the connection later. */
  recordAccept(): void {
    this.#isCutOff = false;
    this.#node.containerFromUs = this.#endingUntilUs;
  }

  recordRefusal(): void {
    if (this.#nowUs() >= this.#endingUntilUs) this.recordAccept();
  }

  recordNoAddress(): void {
    if (!this.#isCutOff) this.#node.containerFromUs = Number.POSITIVE_INFINITY;
  }
}
