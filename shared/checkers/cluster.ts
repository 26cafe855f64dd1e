/**
 * Who there is, as a history has told so far: who lives, whom each follows, who takes whom for crashed, and who is inside the critical section.
 *
 * It is told of an event after those who judge it, which therefore find it as it was just before.
 */
import type { ElectionConfig } from '../elections/config.ts';
import type { EventOf } from '../history.ts';
import { formatTerm, type NodeId, type Term } from '../protocol.ts';
import { type Fold, telling } from './rule.ts';

/** By which a process follows somebody, itself perhaps. */
export type Elected = EventOf<'election.elected'>;
type Switched = EventOf<'node.switched'>;
/** Of everybody that a process has heard of, whether it takes it for crashed. */
type Opinions = ReadonlyMap<NodeId, 'suspected' | 'trusted'>;
const noOpinions: Opinions = new Map();

export class Cluster {
  readonly members = new Set<NodeId>();
  /** By process, which start of it runs. */
  readonly up = new Map<NodeId, number>();
  /** By process, the newest start that was ever heard of. */
  readonly newest = new Map<NodeId, number>();
  readonly follows = new Map<NodeId, Elected>();
  /** Every term that anybody has led in. */
  readonly led = new Set<string>();
  /** By process, the last time that it wanted to enter the critical section, whichever lock guards that; and who is inside. */
  readonly requested = new Map<NodeId, EventOf<'mutex.requested'>>();
  readonly inside = new Map<NodeId, EventOf<'mutex.entered'>>();
  readonly #names = new Map<NodeId, string>();
  /** By process, the newest change of what it runs. Another start knows nothing of it. */
  readonly #switched = new Map<NodeId, Switched>();
  /** Of the last start of each process: one that was only not heard for a while thinks what it thought before. */
  readonly #opinions = new Map<NodeId, { readonly start: number; readonly of: Opinions }>();
  /** Whether all know of each other: asked with nearly every entry, and worked out anew only after somebody has come, gone or changed its mind. */
  #allTrusted: boolean | undefined;
  readonly on: Fold = {
    'node.started': ({ node, name, role, incarnation }) => {
      this.#left(node);
      this.#names.set(node, name);
      if (role === 'member') this.members.add(node);
      this.up.set(node, incarnation);
      this.newest.set(node, Math.max(incarnation, this.newest.get(node) ?? 0));
    },
    'node.stopped': ({ node }) => {
      this.#left(node);
      this.up.delete(node);
    },
    'node.switched': (event) => {
      const before = this.#switched.get(event.node);
      if (before?.incarnation !== event.incarnation || before.number <= event.number) this.#switched.set(event.node, event);
    },
    'election.elected': (event) => {
      this.follows.set(event.node, event);
      if (event.leader === event.node) this.led.add(formatTerm(event.term));
    },
    'election.stepped-down': ({ node }) => this.follows.delete(node),
    'heartbeat.suspected': (event) => {
      // A process that has never started belongs to the cluster all the same.
      this.members.add(event.peer);
      this.#think(event, 'suspected');
    },
    'heartbeat.trusted': (event) => this.#think(event, 'trusted'),
    'mutex.requested': (event) => this.requested.set(event.node, event),
    'mutex.entered': (event) => this.inside.set(event.node, event),
    'mutex.exited': ({ node }) => this.inside.delete(node),
  };
  readonly observe = telling([this.on]);

  /** All members, by number. */
  get ids(): readonly NodeId[] {
    return [...this.members].toSorted((a, b) => a - b);
  }
  /** Members that live. */
  get live(): readonly NodeId[] {
    return [...this.members].filter((id) => this.up.has(id));
  }
  get down(): readonly NodeId[] {
    return [...this.members].filter((id) => !this.up.has(id));
  }
  /** The newest change of what runs that anybody who lives has heard of. Without one they all run what they were configured with. */
  get change(): Switched | undefined {
    const known = [...this.#switched.values()].filter(({ node, incarnation }) => this.up.get(node) === incarnation);
    return known.toSorted((a, b) => b.number - a.number)[0];
  }
  /** How they elect, who were `configured` so. */
  electing(configured: ElectionConfig): ElectionConfig {
    const { election: algorithm = configured.algorithm, mode = configured.mode } = this.change ?? {};
    return { ...configured, algorithm, mode };
  }
  /** The processes that believe that they lead. */
  get leaders(): readonly NodeId[] {
    return [...this.follows.values()].flatMap(({ node, leader }) => (leader === node ? [node] : []));
  }
  /** Every live member has heard of every other, and suspects nobody of them. */
  get allTrusted(): boolean {
    const { live } = this;
    this.#allTrusted ??= live.every((id) => live.every((peer) => peer === id || this.opinionsOf(id).get(peer) === 'trusted'));
    return this.#allTrusted;
  }
  /** A process that lives and is suspected, as one is that has started again and was not heard yet. */
  get misjudged(): NodeId | undefined {
    return this.live.flatMap((id) => [...this.opinionsOf(id)]).find(([peer, opinion]) => opinion === 'suspected' && this.up.has(peer))?.[0];
  }

  opinionsOf(id: NodeId): Opinions {
    const known = this.#opinions.get(id);
    return known !== undefined && known.start === this.up.get(id) ? known.of : noOpinions;
  }
  /** What is known of its name without its start, of which a history that is not whole tells nothing. */
  call(id: NodeId, name: string): void {
    this.#names.set(id, name);
  }
  name(id: NodeId): string {
    return this.#names.get(id) ?? `node ${id}`;
  }
  nameLeader({ node, term }: { readonly node: NodeId; readonly term: Term }): string {
    return `${this.name(node)} (term ${formatTerm(term)})`;
  }
  named(ids: readonly NodeId[]): string {
    return ids.map((id) => this.name(id)).join(', ');
  }

  #think({ node, incarnation: start, peer }: EventOf<'heartbeat.suspected' | 'heartbeat.trusted'>, opinion: 'suspected' | 'trusted'): void {
    this.#allTrusted = undefined;
    this.#opinions.set(node, { start, of: new Map(this.opinionsOf(node)).set(peer, opinion) });
  }

  #left(node: NodeId): void {
    this.#allTrusted = undefined;
    this.follows.delete(node);
    this.inside.delete(node);
  }
}
