/**
 * The checkers' view of the cluster: its state (`shared/runtime/cluster-state.ts`), and what they all need beyond that,
 * such as its members, their names, and which links are losing messages.
 *
 * This class takes each event after the checkers do, so the checkers see the state just before the event.
 */

import type { ElectionConfig } from '../algorithms/elections/config.ts';
import { formatTerm, linkKey, type NodeId, type Term } from '../core/protocol.ts';
import { type Clause, clause, joinClauses, nodeName } from '../core/text/clause.ts';
import {
  type ClusterState,
  type DetectorState,
  type HistoryEntry,
  initialClusterState,
  latestSwitchOf,
  leadersOf,
  nextClusterState,
  type Requested,
  type Switched,
} from '../runtime/cluster-state.ts';
import type { EventHandlers } from './invariant-checker.ts';

const emptyDetectorState: DetectorState = new Map();

export class Cluster {
  state = initialClusterState;
  /** The state after the event that the checkers are handling. Between two events, it is `state`. */
  next = initialClusterState;
  /** Members are only ever added. */
  readonly members = new Set<NodeId>();
  ledger: NodeId | undefined;
  /** The highest incarnation ever seen of each node. It is read for every event, so it is an array by id. */
  readonly newest: number[] = [];
  /** Every term that has had a leader. */
  readonly ledTerms = new Set<string>();
  /** Each node's latest request for the critical section, under any lock. */
  readonly requested = new Map<NodeId, Requested>();
  /** When a node last started or switched its algorithms. */
  setupChangedAt = 0;
  /** One clause for each name, because the checkers retain a description for every link. */
  readonly #names = new Map<NodeId, Clause>();
  /** Caches `allTrusted`, which is read on almost every entry into the critical section. */
  #allTrusted: boolean | undefined;
  #ids: readonly NodeId[] = [];
  readonly #consecutiveLosses = new Map<number, number>();
  readonly #on: EventHandlers = {
    'node.started': ({ node, name, role, incarnation, trueUs }) => {
      this.setupChangedAt = trueUs;
      this.#names.set(node, nodeName(name));
      if (role === 'member') this.members.add(node);
      if (role === 'ledger') this.ledger = node;
      this.newest[node] = Math.max(incarnation, this.newest[node] ?? 0);
    },
    'node.switched': ({ trueUs }) => {
      this.setupChangedAt = trueUs;
    },
    'election.elected': ({ node, leader, term }) => leader === node && this.ledTerms.add(formatTerm(term)),
    // A node that has never started is still a member.
    'heartbeat.suspected': ({ peer }) => this.members.add(peer),
    'mutex.requested': (event, node) => this.requested.set(node, event),
    'message.dropped': ({ node, to }) => this.#countLoss(node, to),
    'message.unanswered': ({ node, to }) => this.up.has(to) && this.#countLoss(node, to),
    'message.received': (event, node) => {
      if (this.#consecutiveLosses.size > 0) this.#consecutiveLosses.delete(linkKey(event.from, node));
    },
  };
  readonly handlers: readonly EventHandlers[] = [
    this.#on,
    {
      readsMessage: (kind) => kind === 'node.switch',
      'message.sent': (event) => this.take(event),
      'message.received': (event) => this.take(event),
    },
  ];

  /** Sets `next`, before the checkers handle the entry. */
  prepare(entry: HistoryEntry): void {
    this.next = nextClusterState(this.state, entry);
  }
  /** Moves on to `next`, after they have handled it. */
  advance(): void {
    if (this.next.processes !== this.state.processes) this.#allTrusted = undefined;
    this.state = this.next;
  }
  take(entry: HistoryEntry): void {
    this.prepare(entry);
    this.advance();
  }

  get up(): ClusterState['up'] {
    return this.state.up;
  }
  get follows(): ClusterState['follows'] {
    return this.state.follows;
  }
  get inside(): ClusterState['inside'] {
    return this.state.inside;
  }
  /** All members, in id order. */
  get ids(): readonly NodeId[] {
    if (this.#ids.length !== this.members.size) this.#ids = [...this.members].toSorted((a, b) => a - b);
    return this.#ids;
  }
  /** The nodes on which other nodes depend: all but the devices. */
  get membersAndLedger(): readonly NodeId[] {
    return this.ledger === undefined ? this.ids : [...this.ids, this.ledger];
  }
  /** The members that are up. */
  get live(): readonly NodeId[] {
    return [...this.members].filter((id) => this.up.has(id));
  }
  get down(): readonly NodeId[] {
    return [...this.members].filter((id) => !this.up.has(id));
  }
  get latestSwitch(): Switched | undefined {
    return latestSwitchOf(this.state);
  }
  /**
   * The election that `node` runs, or by default that of the latest switch. A node that is cut off or has restarted may
   * not know that switch.
   */
  electionConfig(configured: ElectionConfig, node?: NodeId): ElectionConfig {
    const { election: algorithm = configured.algorithm, mode = configured.mode } =
      (node === undefined ? this.latestSwitch : this.switchOf(node)) ?? {};
    return { ...configured, algorithm, mode };
  }
  get leaders(): readonly NodeId[] {
    return leadersOf(this.state);
  }
  /** Whether every running member trusts every other running member. */
  get allTrusted(): boolean {
    this.#allTrusted ??= this.live.every((id, _, live) =>
      live.every((peer) => peer === id || this.detectorStateOf(id).get(peer) === 'trusted'),
    );
    return this.#allTrusted;
  }
  /** A node that is up but suspected, such as a restarted node whose first heartbeat has not arrived yet. */
  get falselySuspected(): NodeId | undefined {
    return this.live
      .flatMap((id) => [...this.detectorStateOf(id)])
      .find(([peer, status]) => status === 'suspected' && this.up.has(peer))?.[0];
  }

  isLeader(id: NodeId): boolean {
    return this.follows.get(id)?.leader === id;
  }
  /** The number of messages lost on a link since the last one arrived. */
  lossesOn(from: NodeId, to: NodeId): number {
    return this.#consecutiveLosses.get(linkKey(from, to)) ?? 0;
  }
  detectorStateOf(id: NodeId): DetectorState {
    const latest = this.state.processes.get(id);
    return latest === undefined || latest.state === 'down' ? emptyDetectorState : latest.detector;
  }
  /** Sets the name of a node whose start event is missing from an incomplete history. */
  setName(id: NodeId, name: string): void {
    this.#names.set(id, nodeName(name));
  }
  name(id: NodeId): Clause {
    return this.#names.get(id) ?? nodeName(`node ${id}`);
  }
  formatLeader({ node, term }: { readonly node: NodeId; readonly term: Term }): Clause {
    return clause`${this.name(node)} (term ${term.number})`;
  }
  describeTerm({ number, node }: Term): Clause {
    return clause`term ${number} of ${this.name(node)}`;
  }
  formatNames(ids: readonly NodeId[], separator = ', '): Clause {
    const names = ids.map((id) => this.name(id));
    return joinClauses(names, separator);
  }

  switchOf(node: NodeId): Switched | undefined {
    return this.up.has(node) ? this.state.processes.get(node)?.switched : undefined;
  }

  #countLoss(from: NodeId, to: NodeId): void {
    this.#consecutiveLosses.set(linkKey(from, to), this.lossesOn(from, to) + 1);
  }
}
