/**
 * What a history says about the lock: each member's phase and leader, the answers that it has received, the grant that
 * it has given, and where the token is. It knows only the purposes of a lock's messages, so it works for every lock.
 * The events must come in order of true time.
 */
import type { MutexAlgorithm, MutexConfig } from '../../algorithms/locks/config.ts';
import { lockNames, locks } from '../../algorithms/locks/index.ts';
import type { Purpose } from '../../core/descriptor.ts';
import { compareTerms, formatTerm, type NodeId, type Term } from '../../core/protocol.ts';
import { type EventOf, type HistoryEvent, isMutexEvent } from '../../runtime/history.ts';

/** The facts of a member's present process. Those of a member that is down are its last ones. */
export interface MemberFacts {
  isDown: boolean;
  readonly startedUs: number;
  /** `undefined` if the history has neither its start nor a switch. */
  algorithm: MutexAlgorithm | null | undefined;
  generation: number | undefined;
  /** False between a switch of the lock and its opening. */
  isOpen: boolean;
  phase: 'idle' | 'wanted' | 'held';
  /** The true time and the Lamport time of its last request. */
  requestedUs: number;
  timestamp: number;
  leader: NodeId | undefined;
  /** The last term that it accepted, and since when its lock has run in that term. */
  term: string | undefined;
  termSinceUs: number;
  readonly suspects: Set<NodeId>;
  /** For each peer that it has asked in this wait, whether the answer has arrived. */
  readonly answers: Map<NodeId, boolean>;
  /** The suspected peers that it says it needs. A request to such a peer may never have been sent. */
  blockedOn: readonly NodeId[];
  /** The grant that it gave as a coordinator or an arbiter, until that comes back. */
  grant: { readonly to: NodeId; readonly atUs: number } | undefined;
}

export interface TokenFacts {
  readonly epoch: Term;
  readonly hop: number;
  /** The member that has the token, or to which `from` has sent it. */
  readonly at: NodeId;
  readonly from: NodeId | undefined;
  readonly atUs: number;
  readonly status: 'sent' | 'arrived' | 'refused';
}

interface LockMessage {
  readonly kind: string;
  readonly setup?: number | undefined;
  readonly inside?: boolean;
  readonly epoch?: Term | null;
  readonly hop?: number;
}

const purposes: ReadonlyMap<string, Purpose> = new Map(
  lockNames.flatMap((name) => Object.entries(locks[name].purposes)),
);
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
    ? purposes.has(event.message.kind)
    : isMutexEvent(event.kind) || otherKinds.has(event.kind);

export class LockFacts {
  readonly config: MutexConfig;
  token: TokenFacts | undefined;
  /** When a member last entered, left or started, or a new lock or term began. */
  progressUs = 0;
  readonly #members: Map<NodeId, MemberFacts>;
  /** The newest generation of the lock. */
  #generation = 0;

  constructor(members: readonly NodeId[], config: MutexConfig) {
    this.config = config;
    this.#members = new Map(members.toSorted((a, b) => a - b).map((id) => [id, createFacts(0)]));
  }

  /** In order of their ids. */
  get members(): ReadonlyMap<NodeId, Readonly<MemberFacts>> {
    return this.#members;
  }

  /** A killed process cannot record its own stop. */
  recordStop(node: NodeId): void {
    const member = this.#members.get(node);
    if (member !== undefined) member.isDown = true;
  }

  addEvent(event: HistoryEvent): void {
    const member = this.#members.get(event.node);
    if (member === undefined) return;
    const { node, trueUs } = event;
    member.isDown = event.kind === 'node.stopped';
    if (progressKinds.has(event.kind)) this.progressUs = trueUs;
    switch (event.kind) {
      case 'node.started':
        this.#members.set(node, { ...createFacts(trueUs), algorithm: this.config.algorithm, generation: 0 });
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
        // An arbiter takes its vote back without an event.
        if (member.grant?.to === event.peer && this.#isArbiterThatSuspects(member)) member.grant = undefined;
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

  /** Whether the locks treat a suspected peer as crashed. */
  get trustsDetector(): boolean {
    return this.config.onCrash === 'suspect' && this.config.links === 'perfect';
  }

  #isArbiterThatSuspects({ algorithm }: MemberFacts): boolean {
    return this.trustsDetector && locks[algorithm ?? this.config.algorithm].basis === 'permission';
  }

  #addLockEvent(member: MemberFacts, event: HistoryEvent): void {
    const { node, trueUs } = event;
    switch (event.kind) {
      case 'mutex.requested':
        Object.assign(member, { phase: 'wanted', requestedUs: trueUs, timestamp: event.timestamp, blockedOn: [] });
        member.answers.clear();
        break;
      case 'mutex.entered':
      case 'mutex.exited':
        member.phase = event.kind === 'mutex.entered' ? 'held' : 'idle';
        break;
      case 'mutex.blocked':
        member.blockedOn = event.on;
        break;
      case 'mutex.reclaimed':
        if (member.grant?.to === event.from) member.grant = undefined;
        break;
      case 'mutex.regenerated':
        this.token = { epoch: event.term, hop: 0, at: node, from: undefined, atUs: trueUs, status: 'arrived' };
        break;
      // The token was sent to an earlier process of this member.
      case 'mutex.refused':
        if (event.why === 'outdated' && purposeOf(event.message) === 'token' && this.token?.atUs === trueUs)
          this.token = { ...this.token, status: 'refused' };
        break;
    }
  }

  #switch(member: MemberFacts, { generation, number, mutex }: EventOf<'node.switched'>): void {
    const isNewLock = member.generation === undefined ? generation === number : generation !== member.generation;
    Object.assign(member, { algorithm: mutex, generation }, isNewLock && { ...createLockFacts(), isOpen: false });
    this.#raiseGeneration(generation);
  }

  #raiseGeneration(generation: number): void {
    if (generation <= this.#generation) return;
    this.#generation = generation;
    this.token = undefined;
  }

  #addSent(member: MemberFacts, { node, to, message, trueUs }: EventOf<'message.sent'>): void {
    const purpose = purposeOf(message.kind);
    if (isGrant(purpose)) member.grant = { to, atUs: trueUs };
    // A waiting member that gives a grant back needs it again.
    else if (purpose === 'request' || purpose === 'release') member.answers.set(to, false);
    else if (purpose === 'token') this.#moveToken(message, { from: node, at: to, atUs: trueUs, status: 'sent' });
  }

  #addReceived(member: MemberFacts, event: EventOf<'message.received' | 'mutex.recovered'>): void {
    const { node, from, trueUs } = event;
    const message: LockMessage = event.message;
    const purpose = purposeOf(message.kind);
    if (isGrant(purpose) || purpose === 'reply') member.answers.set(from, true);
    // The sender entered with the grant of an earlier coordinator or arbiter.
    else if (purpose === 'request' && message.inside === true) member.grant = { to: from, atUs: trueUs };
    else if (purpose === 'release' && member.grant?.to === from) member.grant = undefined;
    else if (purpose === 'token')
      this.#moveToken({ setup: member.generation, ...message }, { from, at: node, atUs: trueUs, status: 'arrived' });
  }

  /** Follows only the newest token, and not the copies of an earlier transfer. */
  #moveToken({ epoch, hop, setup = 0 }: LockMessage, move: Omit<TokenFacts, 'epoch' | 'hop'>): void {
    this.#raiseGeneration(setup);
    if (epoch == null || hop === undefined || setup < this.#generation) return;
    const { token } = this;
    const order = token === undefined ? 1 : compareTerms(epoch, token.epoch) || hop - token.hop;
    if (order > 0 || (order === 0 && token?.status === 'sent')) this.token = { epoch, hop, ...move };
  }
}

/** A new lock starts without the requests and grants of the last one. */
const createLockFacts = (): Pick<MemberFacts, 'phase' | 'answers' | 'blockedOn' | 'grant'> => ({
  phase: 'idle',
  answers: new Map(),
  blockedOn: [],
  grant: undefined,
});

const createFacts = (startedUs: number): MemberFacts => ({
  ...createLockFacts(),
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
});

function follow(member: MemberFacts, leader: NodeId, term: string, atUs: number): void {
  member.leader = leader;
  if (term === member.term) return;
  member.term = term;
  member.termSinceUs = atUs;
}
