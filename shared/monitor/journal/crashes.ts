/**
 * Follows each crash of a member until shortly after its restart. The crash becomes an episode when it affects the
 * lock. Its record ends with the first entry after the lock has recovered.
 */
import type { MutexAlgorithm } from '../../algorithms/locks/config.ts';
import { locks } from '../../algorithms/locks/index.ts';
import { notedState } from '../../core/node-state.ts';
import type { NodeId } from '../../core/protocol.ts';
import type { EventOf, HistoryEvent } from '../../runtime/history.ts';
import { absentNodesOf, waitsFor } from '../frames/waits.ts';
import { isAboutLock, isGrant, purposeOf } from '../lock/facts.ts';
import { findWaits } from '../lock/find-waits.ts';
import type { Crash, LockStep } from './episodes.ts';
import { entriesBetween, findRecovery, isRecovery, never } from './lock-record.ts';
import type { Draft, LockRecorder } from './lock-recorder.ts';
import type { Cutter, RecentPast } from './recent-past.ts';

/** The lock has recovered this long after the restart, so later steps have another cause. */
const aftermathUs = 10_000_000;
/** One crash and its restart have about eight steps. Later ones come from other faults. */
const maxSteps = 12;
/** The start of a node is reported late, but not after this many entries. */
const maxEntries = 50;

interface Followed {
  readonly head: Omit<Draft<Crash>, 'id' | 'toUs' | 'steps' | 'isOver'> & { readonly algorithm: MutexAlgorithm };
  /** The request that the crash cut short, or else the crash. */
  readonly sinceUs: number;
  steps: readonly LockStep[];
  /** It gets its number when it affects the lock. */
  id?: number;
}

export class CrashCutter implements Cutter {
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
    if (kind === 'node.stopped' || notedState(event) === 'down')
      this.#begin(node, atUs, kind === 'node.stopped' && event.how === 'left' ? 'stopped' : 'crashed');
    else if (this.#crashes.size > 0 && isAboutLock(event)) {
      if (kind === 'mutex.entered')
        this.#entries = [...this.#entries.slice(-maxEntries), { kind: 'entered', atUs, node }];
      for (const crash of this.#crashes.values()) this.#follow(crash, event);
    }
  }

  advanceTo(atUs: number): void {
    for (const crash of this.#crashes.values()) {
      const restart = crash.steps.find(({ kind }) => kind === 'restarted');
      if (restart === undefined) this.#addWaits(crash, atUs);
      this.#put(crash, atUs - (restart?.atUs ?? atUs) > aftermathUs && this.#endOf(crash) !== never);
    }
  }

  #begin(node: NodeId, atUs: number, how: Crash['how']): void {
    const { members, tokens } = this.#past.lock;
    const { journal, setup, bars } = this.#past;
    const algorithm = setup?.mutex as MutexAlgorithm | null | undefined;
    const member = members.get(node);
    if (algorithm == null || member === undefined || member.isDown) return;
    const earlier = this.#crashes.get(node);
    if (earlier !== undefined) this.#put(earlier, true);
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
    if (phase !== 'idle' || hadToken || role === 'coordinator') crash.id ??= this.#past.nextEpisodeId();
    this.#put(crash);
  }

  #follow(crash: Followed, event: HistoryEvent): void {
    const { node, trueUs: atUs } = event;
    const { recovery } = this.#recorder;
    const { head } = crash;
    const isDown = this.#past.lock.members.get(head.node as NodeId)?.isDown === true;
    if (node === head.node && isDown) {
      if (event.kind === 'node.started') this.#add(crash, { kind: 'restarted', atUs, node });
      // On a busy machine the console can lose the connection to a member that is still running.
      else this.#put(crash, true, true);
    } else if (event.kind === 'node.switched' && event.mutex !== head.algorithm) this.#put(crash, true);
    else if (event.kind === 'mutex.entered') this.#add(crash);
    else if (event.kind === 'message.sent' && isDown) this.#addSent(crash, event);
    else if (event.kind === 'election.elected' && event.leader === node) this.#addLeader(crash, node, atUs);
    else if (recovery !== undefined && this.#isRecoveryOf(crash, recovery)) this.#add(crash, recovery);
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
    // Once the lock has gone on, only the member's own return belongs to its crash.
    const { recovery, entry } = findRecovery(crash.steps);
    if (node !== crash.head.node && recovery !== undefined && entry !== undefined) return;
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

  /** Keeps who waited for the crashed member, if only its restart could end the wait. */
  #addWaits(crash: Followed, atUs: number): void {
    const { node, algorithm } = crash.head;
    const nameOf = (id: number): string => this.#past.nodes.find((one) => one.id === id)?.name ?? `${id}`;
    const stateOf = (id: number) => this.#past.bars.stateOf(id);
    const linkFaults = this.#past.lock.linkFaultsAt(atUs);
    const { waits, obstacle } = findWaits(this.#past.lock, { atUs, algorithm, linkFaults, stateOf, nameOf });
    // Of a user's program, it is only known that nobody enters.
    const isStuck = obstacle !== null && locks[algorithm].explanation === undefined;
    if (isStuck || absentNodesOf(obstacle).includes(nameOf(node))) crash.id ??= this.#past.nextEpisodeId();
    if (obstacle?.until !== 'restart' || obstacle.state !== 'down') return;
    const direct = waitsFor(waits, [nameOf(node)]);
    const earlier = crash.steps.find((step) => step.kind === 'waited');
    if (direct.length <= (earlier?.waits.length ?? 0)) return;
    crash.steps = crash.steps.filter((step) => step !== earlier);
    this.#add(crash, { kind: 'waited', atUs, node, waits: direct });
  }

  #add(crash: Followed, step?: LockStep): void {
    if (step !== undefined && step.kind !== 'restarted') crash.id ??= this.#past.nextEpisodeId();
    const added = step !== undefined && (crash.steps.length < maxSteps || step.kind === 'restarted') ? [step] : [];
    const entries = this.#entries.filter(({ atUs }) => atUs >= crash.head.fromUs);
    crash.steps = selectSteps([...new Set([...crash.steps, ...added, ...entries])]);
  }

  #hasGoneOn(crash: Followed): boolean {
    return (this.#entries.at(-1)?.atUs ?? -1) >= lastUsOf(crash);
  }

  /** The end of the record. It grows while a member waits for the lock to recover. */
  #endOf(crash: Followed): number {
    const { recovery, entry } = findRecovery(crash.steps);
    if (recovery !== undefined && entry !== undefined) return entry.atUs;
    const isWaiting = [...this.#past.lock.members.values()].some(({ phase, isDown }) => phase === 'wanted' && !isDown);
    return isWaiting && !this.#hasGoneOn(crash) ? never : Math.max(lastUsOf(crash), recovery?.atUs ?? 0);
  }

  #put(crash: Followed, isOver = false, isWithdrawn = false): void {
    const { head, id, sinceUs, steps } = crash;
    if (isOver) this.#crashes.delete(head.node);
    if (id === undefined) return;
    const toUs = steps.at(-1)?.atUs ?? head.fromUs;
    const draft = { ...head, id, toUs, steps, isOver, ...(isWithdrawn && { isWithdrawn }) };
    this.#recorder.put(draft, [sinceUs, this.#endOf(crash)]);
  }
}

/** The time of the last step of the lock, or else of the crash. */
const lastUsOf = ({ head, steps }: Followed): number =>
  steps.findLast(({ kind }) => kind !== 'restarted')?.atUs ?? head.fromUs;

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
