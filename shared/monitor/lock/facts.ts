/**
 * What a history says about the lock: each member's phase and leader, the answers that it has received, the grant that
 * it has given, and where the token is. It knows only the purposes of a lock's messages, so it works for every lock.
 * The events must come in order of true time.
 */
import type { ElectionConfig } from '../../algorithms/elections/config.ts';
import type { MutexAlgorithm, MutexConfig } from '../../algorithms/locks/config.ts';
import type { GrantRecord, MemberRecord } from '../../algorithms/locks/explanation.ts';
import { lockNames, locks } from '../../algorithms/locks/index.ts';
import { type TokenMessage, TokenTrail } from '../../algorithms/locks/token/token-trail.ts';
import type { Purpose } from '../../core/descriptor.ts';
import { type FencingToken, formatTerm, type NodeId } from '../../core/protocol.ts';
import { ActiveLinkFaults, type ConfiguredLinks } from '../../runtime/faults/active-link-faults.ts';
import { type EventOf, type HistoryEvent, isMutexEvent } from '../../runtime/history.ts';

export interface MemberFacts extends MemberRecord {
  isDown: boolean;
  readonly startedUs: number;
  /** `undefined` if the history has neither its start nor a switch. */
  algorithm: MutexAlgorithm | null | undefined;
  generation: number | undefined;
  /** False between a switch of the lock and its opening. */
  isOpen: boolean;
  requestedUs: number;
  /** The entries of all its processes, and the token of the last. */
  entries: number;
  fencingToken?: FencingToken | null;
  incarnation?: number;
  /** The last term that it accepted, and since when its lock has run in that term. */
  term: string | undefined;
  termSinceUs: number;
  grant: (GrantRecord & { readonly atUs: number }) | undefined;
  /** The Lamport time of its last message to each peer, until the peer receives that or suspects the sender. */
  readonly inTransit: Map<NodeId, number>;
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
  'node.stopped',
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
  readonly linkFaults: ActiveLinkFaults;
  readonly tokens = new TokenTrail();
  /** `undefined` if the cluster has a fixed leader. */
  election: ElectionConfig | undefined;
  /** When a member last entered, left or started, or a new lock or term began. */
  progressUs = 0;
  readonly #members: Map<NodeId, MemberFacts>;
  /** When a token last arrived. */
  #arrivalUs: number | undefined;

  constructor(members: readonly NodeId[], { mutex, election, faults }: LockSettings) {
    this.config = mutex;
    this.election = election;
    this.linkFaults = new ActiveLinkFaults(faults);
    this.#members = new Map(members.toSorted((a, b) => a - b).map((id) => [id, { ...createFacts(id, 0), entries: 0 }]));
  }

  /** In order of their ids. */
  get members(): ReadonlyMap<NodeId, Readonly<MemberFacts>> {
    return this.#members;
  }

  /** A killed process cannot record its own stop. */
  recordStop(node: NodeId): void {
    const member = this.#members.get(node);
    if (member !== undefined) member.isDown = true;
    this.linkFaults.addStop(node);
  }

  addEvent(event: HistoryEvent): void {
    const member = this.#members.get(event.node);
    if (member === undefined) return;
    const { node, trueUs } = event;
    // The console may have missed the start of this process.
    if (member.incarnation !== event.incarnation)
      Object.assign(member, { phase: 'idle', incarnation: event.incarnation });
    member.isDown = false;
    if (progressKinds.has(event.kind)) this.progressUs = trueUs;
    switch (event.kind) {
      case 'node.started':
        this.#members.set(node, {
          ...member,
          ...createFacts(node, trueUs),
          algorithm: this.config.algorithm,
          generation: 0,
        });
        for (const { grant, restartedPeers, inTransit } of this.#members.values()) {
          inTransit.delete(node);
          if (grant?.to === node) grant.since.add('restart');
          restartedPeers.set(node, 'unheard');
        }
        this.tokens.restart(node);
        break;
      case 'node.stopped':
        this.recordStop(node);
        break;
      case 'link.shaped':
        this.linkFaults.addRecord(event);
        break;
      case 'node.switched':
        this.#switch(member, event);
        break;
      case 'node.opened':
        Object.assign(member, createLockFacts(), { isOpen: true, termSinceUs: trueUs });
        break;
      case 'election.elected':
        follow(member, event.leader, formatTerm(event.term), trueUs);
        break;
      case 'election.stepped-down':
        member.leader = undefined;
        break;
      // A history that begins late has no election, and a fixed leader is never elected.
      case 'clock.line':
        if (member.term === undefined && event.leader !== null && event.term !== null)
          follow(member, event.leader, event.term, member.startedUs);
        break;
      case 'heartbeat.trusted':
        member.suspects.delete(event.peer);
        break;
      case 'heartbeat.suspected':
        member.suspects.add(event.peer);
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

  #addLockEvent(member: MemberFacts, event: HistoryEvent): void {
    const { node, trueUs } = event;
    switch (event.kind) {
      case 'mutex.requested':
        Object.assign(member, { phase: 'wanted', requestedUs: trueUs, timestamp: event.timestamp, blockedOn: [] });
        member.answers.clear();
        break;
      case 'mutex.entered':
        member.phase = 'held';
        member.entries += 1;
        member.fencingToken = event.token;
        break;
      case 'mutex.exited':
        member.phase = 'idle';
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

  #switch(member: MemberFacts, { generation, number, mutex, mode }: EventOf<'node.switched'>): void {
    const isNewLock = member.generation === undefined ? generation === number : generation !== member.generation;
    Object.assign(member, { algorithm: mutex, generation }, isNewLock && { ...createLockFacts(), isOpen: false });
    this.tokens.raiseGeneration(generation);
    this.election &&= { ...this.election, mode };
  }

  #addSent(member: MemberFacts, { node, to, message, trueUs, lamport }: EventOf<'message.sent'>): void {
    const purpose = purposeOf(message.kind);
    if (!this.#members.get(to)?.suspects.has(node)) member.inTransit.set(to, lamport);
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

/** A new lock starts without the requests and grants of the last one. */
const createLockFacts = (): Pick<MemberFacts, 'phase' | 'answers' | 'requests' | 'blockedOn' | 'grant'> => ({
  phase: 'idle',
  answers: new Map(),
  requests: new Map(),
  blockedOn: [],
  grant: undefined,
});

const createFacts = (id: NodeId, startedUs: number): Omit<MemberFacts, 'entries'> => ({
  ...createLockFacts(),
  id,
  isDown: false,
  startedUs,
  algorithm: undefined,
  generation: undefined,
  isOpen: true,
  requestedUs: 0,
  timestamp: 0,
  leader: undefined,
  term: undefined,
  termSinceUs: 0,
  suspects: new Set(),
  restartedPeers: new Map(),
  inTransit: new Map(),
});

function follow(member: MemberFacts, leader: NodeId, term: string, atUs: number): void {
  member.leader = leader;
  if (term === member.term) return;
  if ((member.grant?.atUs ?? atUs) < atUs) member.grant?.since.add('term');
  member.term = term;
  member.termSinceUs = atUs;
}
