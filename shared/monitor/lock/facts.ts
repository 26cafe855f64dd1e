/**
 * What a history says about the lock beyond the cluster's state: the answers that each member has received, the grant
 * that it has given, and where the token is. It knows only the purposes of a lock's messages, so it works for every lock.
 * The events must come in order of true time.
 */
import type { ElectionConfig } from '../../algorithms/elections/config.ts';
import type { MutexAlgorithm, MutexConfig } from '../../algorithms/locks/config.ts';
import type { GrantRecord, MemberRecord } from '../../algorithms/locks/explanation.ts';
import { lockNames, locks } from '../../algorithms/locks/index.ts';
import { type TokenMessage, TokenTrail } from '../../algorithms/locks/token/token-trail.ts';
import type { Purpose } from '../../core/descriptor.ts';
import { type FencingToken, formatTerm, type NodeId } from '../../core/protocol.ts';
import { leaderIn } from '../../histories/replay/inferred-events.ts';
import { activitiesOf, initialClusterState, nextClusterState, type Process } from '../../runtime/cluster-state.ts';
import { type ConfiguredLinks, listConfiguredFaults } from '../../runtime/faults/active-link-faults.ts';
import type { LinkCommandName } from '../../runtime/faults/types.ts';
import { type EventOf, type HistoryEvent, isMutexEvent } from '../../runtime/history.ts';

/** What one process of a member has recorded. */
export class MemberFacts implements MemberRecord {
  readonly id: NodeId;
  readonly startedUs: number;
  /** False between a switch of the lock and its opening. */
  isOpen = true;
  requestedUs = 0;
  timestamp = 0;
  /** The entries of all its processes, and the token of the last. */
  entries: number;
  fencingToken: FencingToken | null = null;
  /** The last term that it accepted, and since when its lock has run in that term. */
  term: string | undefined;
  termSinceUs = 0;
  grant: (GrantRecord & { readonly atUs: number }) | undefined;
  blockedOn: readonly NodeId[] = [];
  readonly answers: MemberRecord['answers'] = new Map();
  readonly requests: MemberRecord['requests'] = new Map();
  readonly restartedPeers: MemberRecord['restartedPeers'] = new Map();
  /** The Lamport time of its last message to each peer, until the peer receives that or suspects the sender. */
  readonly inTransit = new Map<NodeId, number>();
  readonly #lock: LockFacts;

  constructor(lock: LockFacts, id: NodeId, startedUs = 0, entries = 0) {
    this.#lock = lock;
    this.id = id;
    this.startedUs = startedUs;
    this.entries = entries;
  }

  get process(): Process | undefined {
    return this.#lock.state.processes.get(this.id);
  }
  get isDown(): boolean {
    return this.process?.state === 'down';
  }
  get phase(): MemberRecord['phase'] {
    const { inside, waiting } = activitiesOf(this.#lock.state, this.id);
    if (waiting !== undefined) return 'wanted';
    return inside === undefined ? 'idle' : 'held';
  }
  get leader(): NodeId | undefined {
    return activitiesOf(this.#lock.state, this.id).follows?.leader;
  }
  get suspects(): ReadonlySet<NodeId> {
    return new Set(
      [...(this.process?.detector ?? [])].flatMap(([peer, status]) => (status === 'suspected' ? peer : [])),
    );
  }
  /** `undefined` if the history has neither its start nor a switch. */
  get algorithm(): MutexAlgorithm | null | undefined {
    const { switched, start } = this.process ?? {};
    return switched === undefined ? start && this.#lock.config.algorithm : switched.mutex;
  }
  get generation(): number | undefined {
    const { switched, start } = this.process ?? {};
    return switched?.generation ?? (start && 0);
  }

  /** A new lock starts without the requests and grants of the last one. */
  beginLock(isOpen: boolean): void {
    this.isOpen = isOpen;
    this.answers.clear();
    this.requests.clear();
    this.blockedOn = [];
    this.grant = undefined;
  }

  acceptTerm(term: string, atUs: number): void {
    if (term === this.term) return;
    if ((this.grant?.atUs ?? atUs) < atUs) this.grant?.since.add('term');
    this.term = term;
    this.termSinceUs = atUs;
  }
}

export interface LockSettings {
  readonly mutex: MutexConfig;
  readonly election: ElectionConfig | undefined;
  readonly faults?: ConfiguredLinks | undefined;
}

const purposes: ReadonlyMap<string, Purpose> = new Map(
  lockNames.flatMap((name) => Object.entries(locks[name].purposes)),
);
const upkeepKinds: ReadonlySet<string> = new Set(lockNames.flatMap((name) => locks[name].upkeep ?? []));
export const purposeOf = (kind: string): Purpose | undefined => purposes.get(kind);
export const isGrant = (purpose: Purpose | undefined): boolean => purpose === 'grant' || purpose === 'lease';

const otherKinds: ReadonlySet<string> = new Set<HistoryEvent['kind']>([
  'node.started',
  'node.switched',
  'node.opened',
  'election.elected',
  'election.stepped-down',
  'heartbeat.suspected',
  'heartbeat.trusted',
  'clock.line',
  'link.shaped',
]);

const progressKinds: ReadonlySet<string> = new Set<HistoryEvent['kind']>([
  'mutex.entered',
  'mutex.exited',
  'node.started',
  'node.opened',
  'election.elected',
]);

/** Whether `LockFacts` reads the event. */
export const isAboutLock = (event: HistoryEvent): boolean =>
  event.kind === 'message.sent' || event.kind === 'message.received'
    ? purposes.has(event.message.kind) || upkeepKinds.has(event.message.kind)
    : isMutexEvent(event.kind) || otherKinds.has(event.kind);

export class LockFacts {
  readonly config: MutexConfig;
  readonly tokens = new TokenTrail();
  state = initialClusterState;
  /** The state after the entry that `prepare` has taken. Between two entries, it is `state`. */
  next = initialClusterState;
  /** `undefined` if the cluster has a fixed leader. */
  election: ElectionConfig | undefined;
  /** When a member last entered, left or started, or a new lock or term began. */
  progressUs = 0;
  readonly #members: Map<NodeId, MemberFacts>;
  readonly #configuredFaults: readonly LinkCommandName[];
  /** When a token last arrived. */
  #arrivalUs: number | undefined;

  constructor(members: readonly NodeId[], { mutex, election, faults = { loss: 0 } }: LockSettings) {
    this.config = mutex;
    this.election = election;
    this.#configuredFaults = listConfiguredFaults(faults).map(({ verb }) => verb);
    this.#members = new Map(members.toSorted((a, b) => a - b).map((id) => [id, new MemberFacts(this, id)]));
  }

  /** In order of their ids. */
  get members(): ReadonlyMap<NodeId, MemberFacts> {
    return this.#members;
  }

  /** The kinds of fault that are active on the links of the members. */
  linkFaultsAt(atUs: number): readonly LinkCommandName[] {
    const active = this.state.linkFaults.filter(({ from, untilUs }) => untilUs > atUs && this.#members.has(from));
    return [...this.#configuredFaults, ...active.map(({ record }) => record.verb)];
  }

  /** Takes every entry of the history, also the console's notes. */
  addEvent(event: HistoryEvent): void {
    this.prepare(event);
    this.advance(event);
  }

  /** The two halves of `addEvent`, for a caller that compares the state before and after the entry. */
  prepare(event: HistoryEvent): void {
    this.next = nextClusterState(this.state, event);
  }
  advance(event: HistoryEvent): void {
    const member = isAboutLock(event) ? this.#members.get(event.node) : undefined;
    if (member !== undefined) this.#addOwn(member, event);
    this.state = this.next;
  }

  #addOwn(member: MemberFacts, event: HistoryEvent): void {
    const { node, trueUs } = event;
    if (progressKinds.has(event.kind)) this.progressUs = trueUs;
    switch (event.kind) {
      case 'node.started':
        this.#members.set(node, new MemberFacts(this, node, trueUs, member.entries));
        for (const { grant, restartedPeers, inTransit } of this.#members.values()) {
          inTransit.delete(node);
          if (grant?.to === node) grant.since.add('restart');
          restartedPeers.set(node, 'unheard');
        }
        this.tokens.restart(node);
        break;
      case 'node.switched':
        this.#switch(member, event);
        break;
      case 'node.opened':
        member.beginLock(true);
        member.termSinceUs = trueUs;
        break;
      case 'election.elected':
        member.acceptTerm(formatTerm(event.term), trueUs);
        break;
      case 'clock.line':
        if (member.term === undefined) this.#takeLeaderFrom(member, event);
        break;
      case 'heartbeat.suspected':
        if (member.grant?.to === event.peer) member.grant.since.add('suspicion');
        this.#members.get(event.peer)?.inTransit.delete(node);
        break;
      case 'message.sent':
        this.#addSent(member, event);
        break;
      case 'message.received':
      case 'mutex.recovered':
        this.#addReceived(member, event);
        break;
      default:
        this.#addLockEvent(member, event);
    }
  }

  /** A history that begins late has no election, and a fixed leader is never elected. */
  #takeLeaderFrom(member: MemberFacts, segment: EventOf<'clock.line'>): void {
    for (const elected of leaderIn(segment)) {
      this.next = nextClusterState(this.next, { ...segment, ...elected } as HistoryEvent);
      member.acceptTerm(String(segment.term), member.startedUs);
    }
  }

  #addLockEvent(member: MemberFacts, event: HistoryEvent): void {
    const { node, trueUs } = event;
    switch (event.kind) {
      case 'mutex.requested':
        Object.assign(member, { requestedUs: trueUs, timestamp: event.timestamp, blockedOn: [] });
        member.answers.clear();
        break;
      case 'mutex.entered':
        member.entries += 1;
        member.fencingToken = event.token;
        break;
      case 'mutex.blocked':
        member.blockedOn = event.on;
        break;
      case 'mutex.reclaimed':
        if (member.grant?.to === event.from) member.grant = undefined;
        break;
      case 'mutex.regenerated':
        this.tokens.create(event.term, node);
        break;
      // The token was sent to an earlier process of this member.
      case 'mutex.refused':
        if (event.why === 'outdated' && purposeOf(event.message) === 'token' && this.#arrivalUs === trueUs)
          this.tokens.loseAt(node);
        break;
    }
  }

  #switch(member: MemberFacts, { generation, number, mode }: EventOf<'node.switched'>): void {
    const isNewLock = member.generation === undefined ? generation === number : generation !== member.generation;
    if (isNewLock) member.beginLock(false);
    this.tokens.raiseGeneration(generation);
    this.election &&= { ...this.election, mode };
  }

  #addSent(member: MemberFacts, { node, to, message, trueUs, lamport }: EventOf<'message.sent'>): void {
    const purpose = purposeOf(message.kind);
    if (this.state.processes.get(to)?.detector.get(node) !== 'suspected') member.inTransit.set(to, lamport);
    if (purpose === 'request' && member.restartedPeers.get(to) === 'heard') member.restartedPeers.delete(to);
    if (isGrant(purpose)) member.grant = { to, atUs: trueUs, since: new Set() };
    // A waiting member that gives a grant back needs it again.
    else if (purpose === 'request' || purpose === 'release') member.answers.set(to, false);
    else if (purpose === 'token') this.tokens.move(message, { from: node, at: to, status: 'sent' });
  }

  #addReceived(member: MemberFacts, event: EventOf<'message.received' | 'mutex.recovered'>): void {
    const { node, from, trueUs } = event;
    const message: TokenMessage & { readonly inside?: boolean; readonly time?: number } = event.message;
    const purpose = purposeOf(message.kind);
    const sender = this.#members.get(from);
    if (event.kind === 'message.received' && sender !== undefined) {
      if (sender.inTransit.get(node) === event.sentLamport) sender.inTransit.delete(node);
      if (member.restartedPeers.has(from) && trueUs - event.delayUs >= sender.startedUs)
        member.restartedPeers.set(from, 'heard');
    }
    this.tokens.learn(message, node);
    if (purpose === 'request') member.requests.set(from, message.time);
    if (isGrant(purpose) || purpose === 'reply') member.answers.set(from, true);
    // The sender entered with the grant of an earlier coordinator or arbiter.
    else if (message.inside === true) member.grant = { to: from, atUs: trueUs, since: new Set() };
    else if (purpose === 'release' && member.grant?.to === from) member.grant = undefined;
    else if (purpose === 'token') {
      const isNews = this.tokens.move({ setup: member.generation, ...message }, { from, at: node, status: 'arrived' });
      if (isNews) this.#arrivalUs = trueUs;
    }
  }
}
