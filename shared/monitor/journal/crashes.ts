/**
 * Follows each crash of a member, which becomes an episode when it affects the lock. The episode ends when the lock has
 * recovered, or at the next fault. If the lock needs the member after that, another episode says that it was still down.
 */
import type { MutexAlgorithm } from '../../algorithms/locks/config.ts';
import { locks } from '../../algorithms/locks/index.ts';
import type { NodeId } from '../../core/protocol.ts';
import { stateOf } from '../../runtime/cluster-state.ts';
import type { EventOf, HistoryEvent } from '../../runtime/history.ts';
import type { Crash, LockStep } from '../facts/episodes.ts';
import { absentNodesOf, type Waits, waitsBehind } from '../facts/waits.ts';
import { isAboutLock, isGrant, purposeOf } from '../lock/facts.ts';
import { findWaits } from '../lock/find-waits.ts';
import { entriesBetween, findRecovery, isRecovery, never } from './lock-record.ts';
import type { Draft, LockRecorder } from './lock-recorder.ts';
import type { Extractor, RecentPast } from './recent-past.ts';

/** One crash and its restart have about eight steps. Later ones come from faults that were already active. */
const maxSteps = 12;
/** The start of a node is reported late, but not after this many entries. */
const maxEntries = 50;

const stillDown = { how: 'still-down', phase: 'idle', role: 'follower', hadToken: false } as const;

interface Followed {
  readonly head: Omit<Draft<Crash>, 'id' | 'toUs' | 'steps' | 'isOver'> & { readonly algorithm: MutexAlgorithm };
  /** The request that the crash cut short, or else the crash. */
  readonly sinceUs: number;
  /** The last episode of the same crash. */
  readonly before?: Followed | undefined;
  steps: readonly LockStep[];
  /** It gets its number when it affects the lock. */
  id?: number;
  /** When it got that number. */
  affectedUs?: number;
  /** The lock goes on. Unless it has recovered, it may still need the member, as when a GRANT goes there. */
  isOver?: boolean;
  interruptedUs?: number;
}

export class CrashExtractor implements Extractor {
  readonly #past: RecentPast;
  readonly #recorder: LockRecorder;
  readonly #crashes = new Map<number, Followed>();
  /** The newest entries, of which only some are steps. */
  #entries: readonly LockStep[] = [];

  constructor(past: RecentPast, recorder: LockRecorder) {
    this.#past = past;
    this.#recorder = recorder;
  }

  observe(event: HistoryEvent): void {
    const { kind, node, trueUs: atUs } = event;
    const { state, lock } = this.#past;
    const wasUp = lock.state.up.has(node);
    const isUp = state.up.has(node);
    if (wasUp && !isUp) {
      this.#endAtFaults();
      this.#begin(node, atUs, state.processes.get(node)?.stop?.how === 'left' ? 'stopped' : 'crashed');
    } else if (this.#crashes.size > 0 && (isUp !== wasUp || isAboutLock(event))) {
      this.#endAtFaults();
      if (kind === 'mutex.entered')
        this.#entries = [...this.#entries.slice(-maxEntries), { kind: 'entered', atUs, node }];
      for (const crash of [...this.#crashes.values()]) this.#follow(crash, event);
    }
  }

  advanceTo(atUs: number): void {
    this.#endAtFaults();
    for (const crash of [...this.#crashes.values()]) {
      const waits = this.#findWaits(crash, atUs);
      if (!has(crash, 'restarted')) this.#addWaits(crash, waits, atUs);
      crash.isOver = this.#isOver(crash, waits, atUs);
      if (crash.isOver && hasRecovered(crash)) this.#end(crash, toUsOf(crash));
      else this.#put(crash);
    }
  }

  #endAtFaults(): void {
    for (const crash of this.#crashes.values()) {
      const fault = this.#recorder.findFaultAfter(crash.head.fromUs, crash.head.cause);
      if (fault !== undefined) this.#interrupt(crash, fault.fromUs);
    }
  }

  /** The next change has come at `atUs`. */
  #interrupt(crash: Followed, atUs: number): void {
    const { length } = crash.steps;
    crash.steps = crash.steps.filter((step) => step.atUs <= atUs);
    // The lock may have gone on since the last look at it.
    const { recovery, entry } = findRecovery(crash.steps);
    const isOver = (crash.isOver && crash.steps.length === length) || (recovery !== undefined && entry !== undefined);
    if (!isOver) crash.interruptedUs = atUs;
    this.#end(crash, atUs);
  }

  /** From `atUs` on, what the lock still needs of the member is another episode. */
  #end(crash: Followed, atUs: number): void {
    const { node, algorithm } = crash.head;
    this.#crashes.delete(node);
    this.#put(crash);
    const { setup, lock } = this.#past;
    if (!lock.members.get(node as NodeId)?.isDown || setup?.mutex !== algorithm) return;
    const head = { ...crash.head, ...stillDown, fromUs: atUs, setup };
    this.#crashes.set(node, { head, sinceUs: atUs, steps: [], before: crash.id === undefined ? crash.before : crash });
  }

  #begin(node: NodeId, atUs: number, how: Crash['how']): void {
    const { members, tokens } = this.#past.lock;
    const { journal, setup, bars } = this.#past;
    const algorithm = setup?.mutex as MutexAlgorithm | null | undefined;
    const member = members.get(node);
    if (algorithm == null || member === undefined || member.isDown) return;
    const earlier = this.#crashes.get(node);
    if (earlier !== undefined) this.#interrupt(earlier, atUs);
    const { leader, phase } = member;
    const hasCoordinator = locks[algorithm].basis === 'coordinator';
    const token = tokens.find((id) => members.get(id)?.isDown === false);
    const hadToken = token?.at === node && token.status === 'arrived';
    const role = leader !== node ? 'follower' : hasCoordinator ? 'coordinator' : 'leader';
    const cause = journal.changes.findLast(({ kind, nodes }) => kind === how && nodes.includes(node)) ?? null;
    const own = entriesBetween({ members: [node], bars }, [atUs, atUs]).find(({ isCutShort }) => isCutShort);
    const head = { kind: 'crash', fromUs: atUs, cause, setup, algorithm, node, how, phase, role, hadToken } as const;
    const crash: Followed = { head, sinceUs: own?.requestUs ?? atUs, steps: [] };
    this.#crashes.set(node, crash);
    const grant = leader === undefined ? undefined : members.get(leader)?.grant;
    const isGranted = grant?.to === node && grant.atUs >= member.requestedUs;
    if (token?.at === node && token.status === 'sent' && token.from !== undefined)
      this.#add(crash, { kind: 'undelivered', atUs, node: token.from, to: node, message: 'TOKEN' });
    if (hasCoordinator && phase === 'wanted' && leader !== undefined && isGranted)
      this.#add(crash, { kind: 'undelivered', atUs, node: leader, to: node, message: 'GRANT' });
    if (phase !== 'idle' || hadToken || role === 'coordinator') this.#affect(crash, atUs);
    this.#put(crash);
  }

  #affect(crash: Followed, atUs: number): void {
    crash.id ??= this.#past.nextEpisodeId();
    crash.affectedUs ??= atUs;
  }

  #follow(crash: Followed, event: HistoryEvent): void {
    const { node, trueUs: atUs } = event;
    const { recovery } = this.#recorder;
    const { head } = crash;
    const isDown = this.#past.lock.members.get(head.node as NodeId)?.isDown === true;
    if (node === head.node && isDown) {
      if (event.kind === 'node.started') this.#addRestart(crash, { kind: 'restarted', atUs, node });
      else if (this.#past.state.up.has(node)) this.#withdraw(crash);
    } else if (event.kind === 'node.switched' && event.mutex !== head.algorithm) this.#interrupt(crash, atUs);
    // What the restarted lock needs of the member begins with that lock.
    else if (event.kind === 'node.opened' && head.how === 'still-down' && crash.id === undefined)
      this.#end(crash, atUs);
    else if (event.kind === 'mutex.entered') this.#add(crash);
    else if (event.kind === 'message.sent' && isDown) this.#addSent(crash, event);
    else if (event.kind === 'election.elected' && event.leader === node) this.#addLeader(crash, node, atUs);
    else if (recovery !== undefined && this.#isRecoveryOf(crash, recovery)) this.#add(crash, recovery);
  }

  /** A start is reported late, so it can belong to an episode that has ended, or precede what seemed to need it. */
  #addRestart(crash: Followed, step: LockStep): void {
    const owner = step.atUs < crash.head.fromUs ? (crash.before ?? crash) : crash;
    const wasBackInTime = step.atUs < (crash.affectedUs ?? 0);
    crash.steps = crash.steps.filter(({ kind, atUs }) => kind !== 'waited' || atUs <= step.atUs);
    if (owner === crash && crash.id !== undefined && !crash.isOver && !wasBackInTime) {
      this.#add(crash, step);
      return;
    }
    if (step.atUs <= toUsOf(owner)) owner.steps = selectSteps([...owner.steps, step]);
    this.#crashes.delete(crash.head.node);
    for (const ended of new Set([owner, crash])) this.#put(ended, ended === crash && wasBackInTime);
  }

  /** On a busy machine the console can lose the connection to a member that is still running. */
  #withdraw(crash: Followed): void {
    this.#crashes.delete(crash.head.node);
    this.#put(crash, true);
    if (crash.before !== undefined) this.#withdraw(crash.before);
  }

  #isRecoveryOf(crash: Followed, step: LockStep): boolean {
    if (step.kind === 'reclaimed') return step.from === crash.head.node;
    if (step.kind === 'skipped') return step.past === crash.head.node && !has(crash, 'skipped');
    return step.kind === 'regenerated' && crash.id !== undefined && !this.#hasGoneOn(crash);
  }

  #addLeader(crash: Followed, node: NodeId, atUs: number): void {
    const { basis, explanation } = locks[crash.head.algorithm];
    const last = crash.steps.findLast(({ kind }) => kind === 'coordinator' || kind === 'leader');
    // In a ring election, each initiator's announcement elects the winner again.
    if (crash.head.role === 'follower' || last?.node === node || explanation === undefined) return;
    if (last !== undefined && crash.isOver) return;
    if (explanation.graceOf !== undefined)
      this.#add(crash, { kind: 'coordinator', atUs, node, graceUs: explanation.graceOf(this.#past.lock.config) });
    else if (basis === 'token') this.#add(crash, { kind: 'leader', atUs, node });
  }

  #addSent(crash: Followed, { node, to, message, trueUs: atUs }: EventOf<'message.sent'>): void {
    const past = crash.head.node as NodeId;
    const { basis, explanation } = locks[crash.head.algorithm];
    const purpose = purposeOf(message.kind);
    const isToken = purpose === 'token';
    if (to === past && (isToken || (isGrant(purpose) && basis === 'coordinator')) && !has(crash, 'undelivered'))
      this.#add(crash, { kind: 'undelivered', atUs, node, to, message: isToken ? 'TOKEN' : 'GRANT' });
    if (isToken && explanation?.isSkipped?.(past, node, to) && !has(crash, 'skipped'))
      this.#add(crash, { kind: 'skipped', atUs, node, past, isOnRing: true });
  }

  #nameOf(id: number): string {
    return this.#past.nodes.find((one) => one.id === id)?.name ?? `${id}`;
  }

  #findWaits({ head: { algorithm } }: Followed, atUs: number): Waits {
    const { lock, state } = this.#past;
    return findWaits(lock, {
      atUs,
      algorithm,
      linkFaults: lock.linkFaultsAt(atUs),
      stateOf: (id) => stateOf(state, id),
      nameOf: (id) => this.#nameOf(id),
    });
  }

  /** Keeps who waited for the crashed member, if only its restart could end the wait. */
  #addWaits(crash: Followed, { waits, obstacle }: Waits, atUs: number): void {
    const { node, algorithm } = crash.head;
    const name = this.#nameOf(node);
    // Of a user's program, it is only known that nobody enters.
    const isStuck = obstacle !== null && locks[algorithm].explanation === undefined && crash.before === undefined;
    if (isStuck || absentNodesOf(obstacle).includes(name)) this.#affect(crash, atUs);
    if (obstacle?.until !== 'restart' || obstacle.state !== 'down') return;
    const blocked = waitsBehind(waits, name);
    const earlier = crash.steps.find((step) => step.kind === 'waited');
    if (blocked.length <= (earlier?.waits.length ?? 0)) return;
    crash.steps = crash.steps.filter((step) => step !== earlier);
    this.#add(crash, { kind: 'waited', atUs, node, waits: blocked });
  }

  #add(crash: Followed, step?: LockStep): void {
    // A lock skips a member for as long as that is down.
    if (step?.kind === 'skipped' && crash.id === undefined && crash.head.how === 'still-down') return;
    if (step !== undefined) {
      this.#affect(crash, step.atUs);
      crash.isOver = false;
    }
    const added = step !== undefined && (crash.steps.length < maxSteps || step.kind === 'restarted') ? [step] : [];
    const { fromUs, how } = crash.head;
    const entries = this.#entries.filter(({ atUs }) => atUs > fromUs || (atUs === fromUs && how !== 'still-down'));
    crash.steps = selectSteps([...new Set([...crash.steps, ...added, ...entries])]);
  }

  #hasGoneOn(crash: Followed): boolean {
    return (this.#entries.at(-1)?.atUs ?? -1) >= lastUsOf(crash);
  }

  /** The lock does not need the member, and a node has entered, or none waits for that. */
  #isOver(crash: Followed, { waits, otherWaits, obstacle }: Waits, atUs: number): boolean {
    const needed = absentNodesOf(obstacle);
    if (needed.includes(this.#nameOf(crash.head.node))) return false;
    if (this.#hasGoneOn(crash) || (has(crash, 'restarted') && needed.length > 0)) return true;
    const isInGrace = crash.steps.some((step) => step.kind === 'coordinator' && atUs < step.atUs + step.graceUs);
    const isIdle = obstacle === null && waits.length + otherWaits.length === 0 && !isInGrace;
    return isIdle && (hasRecovered(crash) || has(crash, 'leader'));
  }

  /** The end of the record. It grows while a member waits for the lock to recover. */
  #endOf(crash: Followed): number {
    const { recovery, entry } = findRecovery(crash.steps);
    if (recovery !== undefined && entry !== undefined) return entry.atUs;
    const isWaiting = [...this.#past.lock.members.values()].some(({ phase, isDown }) => phase === 'wanted' && !isDown);
    if (!isWaiting || crash.isOver || this.#hasGoneOn(crash)) return Math.max(lastUsOf(crash), recovery?.atUs ?? 0);
    return crash.interruptedUs === undefined ? never : Math.max(toUsOf(crash), crash.interruptedUs - 1);
  }

  #put(crash: Followed, isWithdrawn = false): void {
    const { head, id, sinceUs, steps, interruptedUs } = crash;
    if (id === undefined) return;
    const isFollowed = this.#crashes.get(head.node) === crash;
    const draft = {
      ...head,
      id,
      toUs: toUsOf(crash),
      steps,
      isOver: crash.isOver === true || !isFollowed,
      ...(interruptedUs !== undefined && { interruptedUs }),
      ...(isWithdrawn && { isWithdrawn }),
    };
    this.#recorder.put(draft, [sinceUs, this.#endOf(crash)], isFollowed);
  }
}

const toUsOf = ({ head, steps }: Followed): number => steps.at(-1)?.atUs ?? head.fromUs;

/** The time of the last step of the lock, or else of the crash. */
const lastUsOf = ({ head, steps }: Followed): number =>
  steps.findLast((step) => step.kind !== 'restarted' || isRecovery(step, steps))?.atUs ?? head.fromUs;

/** Whether the member is back, or the lock has found a way to do without it. */
const hasRecovered = (crash: Followed): boolean =>
  has(crash, 'restarted') || has(crash, 'skipped') || findRecovery(crash.steps).recovery !== undefined;

const has = ({ steps }: Followed, kind: LockStep['kind']): boolean => steps.some((s) => s.kind === kind);

/** Puts the steps in order. Of the entries, it keeps only the first after the crash, and after each recovery. */
function selectSteps(steps: readonly LockStep[]): readonly LockStep[] {
  const isEntry = ({ kind }: LockStep): boolean => kind === 'entered';
  const selected: LockStep[] = [];
  let awaitsEntry = true;
  for (const step of steps.toSorted((a, b) => a.atUs - b.atUs || Number(isEntry(a)) - Number(isEntry(b)))) {
    if (awaitsEntry || !isEntry(step)) selected.push(step);
    awaitsEntry = isRecovery(step, steps) || (awaitsEntry && !isEntry(step));
  }
  return selected;
}
