/**
 * Makes the members wait for each other when the whole cluster starts. A slow container engine starts them many seconds
 * apart, and a member that has not started yet has not failed.
 *
 * 1. A member suspects no silent peer and starts no election until it has heard from all members, or until
 *    no further member has started for `maxStartupWait`.
 * 2. The highest member that is there then starts the election. The others start one only if it does not. On a busy
 *    machine an answer can miss its timeout, and a lower member would then lead for a moment.
 * 3. The automatic requests for the lock also wait for the ledger.
 * 4. If a peer's first heartbeat has a term, the cluster is already running, and only `rejoin-wait.ts` applies.
 *
 * Rules 1 to 3 only postpone timers. Messages and commands are handled as usual.
 */
import type { ElectionConfig } from '../../shared/algorithms/elections/config.ts';
import { type Member, type NodeId, type Protocol, peers } from '../../shared/core/protocol.ts';
import { later, longest, type MonoTime, milliseconds } from '../../shared/core/time.ts';
import { maxDetectorTimeout, maxStartupWait, type Node } from '../../shared/runtime/node/node.ts';
import { RejoinWait } from './rejoin-wait.ts';

interface Options {
  readonly member: Member;
  readonly election: Pick<ElectionConfig, 'listen' | 'detector'>;
  readonly isLedgerMissing: () => boolean;
  /** Called at most once, and only in the highest member that is there, so that the cluster reports it once. */
  readonly onGaveUp: (missing: readonly NodeId[]) => void;
}

type Phase =
  | { readonly kind: 'waiting' }
  /** The wait ended `at` this time: all members were there, the time was up, or another member was elected. */
  | { readonly kind: 'electing' | 'led'; readonly at: MonoTime }
  | { readonly kind: 'joined-running-cluster' };

const retryAfter = milliseconds(50);

export class StartupWait {
  readonly #options: Options;
  /** The members that have sent no heartbeat yet. */
  readonly #missing: Set<NodeId>;
  readonly #rejoin: RejoinWait;
  #phase: Phase = { kind: 'waiting' };
  #deadline = 0 as MonoTime;
  #hasSeenLedger = false;

  constructor(options: Options) {
    this.#options = options;
    this.#missing = new Set(peers(options.member));
    this.#rejoin = new RejoinWait(options.member, maxDetectorTimeout(options.election.detector));
  }

  get isWaiting(): boolean {
    return this.#phase.kind === 'waiting';
  }

  /** Whether the cluster has started without this member, which has not been heard from since. */
  isAbsent(peer: NodeId): boolean {
    return this.#phase.kind !== 'joined-running-cluster' && this.#missing.has(peer);
  }

  /** Returns `protocol` with its timers postponed by the rules above. */
  hold(protocol: Protocol<Node>): Protocol<Node> {
    const maxWait = longest(maxStartupWait, maxDetectorTimeout(this.#options.election.detector));
    return {
      start: (member, now, stored) => {
        this.#deadline = later(now.mono, maxWait);
        return protocol.start(member, now, stored);
      },
      step: (state, input, now) => {
        if (input.kind === 'message' && input.message.kind === 'heartbeat.beat') {
          const isFirst = this.#missing.delete(input.from);
          if (isFirst && this.#phase.kind === 'waiting') {
            this.#deadline = later(now.mono, maxWait);
            if (input.message.term !== null) this.#phase = { kind: 'joined-running-cluster' };
          }
        }
        this.#advance(state.role === 'member' && state.election.leadership.term !== undefined, now.mono);
        const hasJoined = this.#phase.kind === 'joined-running-cluster';
        return input.kind === 'timer' && this.#isHeld(input.timer, now.mono)
          ? { state, effects: [{ kind: 'set-timer', timer: input.timer, after: retryAfter }] }
          : protocol.step(state, hasJoined ? this.#rejoin.filter(state, input, now.mono) : input, now);
      },
    };
  }

  #advance(hasHadLeader: boolean, now: MonoTime): void {
    if (this.#phase.kind === 'waiting' && (hasHadLeader || this.#missing.size === 0 || now >= this.#deadline)) {
      this.#phase = { kind: 'electing', at: now };
      if (this.#missing.size > 0 && this.#isHighest()) this.#options.onGaveUp([...this.#missing]);
    }
    if (this.#phase.kind === 'electing' && hasHadLeader) this.#phase = { kind: 'led', at: this.#phase.at };
  }

  #isHighest(): boolean {
    const { self, members } = this.#options.member;
    return members.every((id) => id <= self || this.#missing.has(id));
  }

  #isHeld(timer: Node['timer'], now: MonoTime): boolean {
    const phase = this.#phase;
    const { listen, detector } = this.#options.election;
    if (phase.kind === 'joined-running-cluster')
      return timer === 'election.listen' && this.#rejoin.mustListen(now, listen);
    // The last member to start needs a moment to connect to all the others.
    const isConnecting = phase.kind === 'waiting' || now < phase.at + listen;
    switch (timer) {
      case 'heartbeat.check':
        return isConnecting && this.#missing.size > 0;
      case 'election.listen':
        if (phase.kind !== 'electing') return phase.kind === 'waiting';
        return isConnecting || (!this.#isHighest() && now < phase.at + listen + maxDetectorTimeout(detector));
      case 'mutex.want':
        this.#hasSeenLedger ||= !this.#options.isLedgerMissing();
        return isConnecting || (!this.#hasSeenLedger && now < this.#deadline);
      default:
        return false;
    }
  }
}
