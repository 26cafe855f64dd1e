/** Finds the last change of the cluster: a node that went down or came up, or a partition that began or ended. */
import type { ChangeView } from '../protocol/highlights.ts';
import type { NodeRecord } from './node-record.ts';
import type { Snapshot } from './snapshot.ts';

/** Changes of one kind within this time count as one, such as two nodes that one command killed. */
const sameChangeUs = 2_000_000;

export class ChangeRecorder {
  /** A new object after each change. */
  view: ChangeView | null = null;
  /** The incarnation in which each node was last up. */
  readonly #incarnations = new Map<number, number | undefined>();

  addSnapshot(nodes: readonly NodeRecord[], before: Snapshot, { atUs, up, state }: Snapshot): void {
    for (const { id, incarnation, gone, watermark } of nodes) {
      const isKnown = this.#incarnations.has(id);
      const isSame = this.#incarnations.get(id) === incarnation;
      if (up.has(id) && !(isSame && before.up.has(id))) this.#add(!isKnown ? 'started' : isSame ? 'resumed' : 'restarted', atUs, id);
      else if (!up.has(id) && before.up.has(id)) this.#add(gone ? 'crashed' : 'silent', watermark ?? atUs, id);
      if (up.has(id)) this.#incarnations.set(id, incarnation);
    }
    const [partition, partitionBefore] = [state, before.state].map(({ faults }) => faults.findLast(({ verb }) => verb === 'partition')?.id);
    if (partition !== partitionBefore) this.view = { kind: partition === undefined ? 'healed' : 'partitioned', fromUs: atUs, nodes: [] };
  }

  #add(kind: ChangeView['kind'], atUs: number, node: number): void {
    const { view } = this;
    const others = view?.kind === kind && (kind === 'started' || atUs - view.fromUs < sameChangeUs) ? view.nodes.filter((id) => id !== node) : [];
    this.view = { kind, fromUs: Math.max(atUs, view?.fromUs ?? 0), nodes: [...others, node] };
  }
}
