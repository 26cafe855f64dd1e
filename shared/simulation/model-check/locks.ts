/**
 * A model of a lock algorithm in a small cluster. Each node enters a fixed number of times, and links are FIFO unless
 * reordering is allowed. In one step a node requests, leaves or restarts, or a message arrives or is lost. The
 * invariants are mutual exclusion and freedom from deadlock.
 */

import { type MutexAlgorithm, mutexDefaults } from '../../algorithms/locks/config.ts';
import { locks } from '../../algorithms/locks/index.ts';
import type { Context, Lock, LockEffect, Move, SessionStart } from '../../algorithms/locks/lock.ts';
import { type QuorumChoice, quorumsOf } from '../../algorithms/locks/maekawa/quorums.ts';
import { type LockMutator, noMutation } from '../../algorithms/locks/options.ts';
import { incarnation, type NodeId, nodeId } from '../../core/protocol.ts';
import { type Duration, type MonoTime, milliseconds } from '../../core/time.ts';
import { runToEnd } from '../simulator/slices.ts';
import {
  addMessage,
  endsOf,
  explore,
  type InFlight,
  linkOf,
  type PossibleStep,
  removeMessage,
  type Search,
} from './explore.ts';
import { type ReplayableResult, timelinesOf } from './replay.ts';
import type { Timer } from './trace.ts';
import { withTimer } from './trace.ts';

export { quorumsOf };

interface Message {
  readonly kind: string;
}
interface NodeState {
  readonly state: unknown;
  readonly phase: 'idle' | 'wanted' | 'held';
  /** The number of requests that the node has yet to make. `clock` is its Lamport time. */
  readonly left: number;
  readonly clock: number;
  readonly timers: readonly Timer[];
}
interface ModelState {
  readonly nodeStates: readonly NodeState[];
  readonly links: InFlight<{ readonly at: number; readonly message: Message }>;
  readonly crashes: number;
  readonly losses: number;
  readonly timers: number;
}
export interface LockBounds {
  readonly nodes: number;
  /** The number of entries per node. */
  readonly entries: number;
  readonly crashes: number;
  readonly losses: number;
  /** How many timeouts may expire, each at any moment. This models paused nodes and slow messages. */
  readonly timers?: number;
  /** Whether a message may overtake others on its link. */
  readonly reorder?: boolean;
  /** Whether a voting node in Maekawa's algorithm may ask for its vote back. */
  readonly yields?: boolean;
  /** The quorums of Maekawa's lock. */
  readonly quorums?: QuorumChoice;
  /** How long a node stays in the critical section when a counterexample is replayed. */
  readonly hold?: Duration;
  readonly mostStates: number;
  /** Names a node in the steps of a counterexample. Default: its id. */
  readonly nameOf?: (id: number) => string;
}
type AnyLock = Lock<unknown, Message>;

/** A token ring cannot be model-checked: its idle token moves on a timer, and the model has no time. */
export const canModelCheck = (name: MutexAlgorithm): boolean => locks[name].topology !== 'ring';

export const modelCheckLock = (name: MutexAlgorithm, bounds: LockBounds, plant?: LockMutator): ReplayableResult =>
  runToEnd(searchLock(name, bounds, plant));

/** Model-checks the lock algorithm alone, without the layers around it, such as token regeneration. */
export function searchLock(
  name: MutexAlgorithm,
  bounds: LockBounds,
  plant: LockMutator = noMutation,
): Search<ReplayableResult> {
  let found: AnyLock | undefined;
  const capture: LockMutator = (lockName, algorithm) => {
    const mutated = plant(lockName, algorithm);
    found = mutated as AnyLock;
    return mutated;
  };
  locks[name].lock({
    ...mutexDefaults,
    yields: bounds.yields ?? true,
    quorums: bounds.quorums ?? 'grid',
    plant: capture,
  });
  if (found === undefined) throw new Error(`${name} has no algorithm to model-check`);
  return search(found, bounds);
}

function* search(
  lock: AnyLock,
  {
    nodes,
    entries,
    crashes,
    losses,
    timers = 0,
    reorder = false,
    hold = milliseconds(500),
    mostStates,
    nameOf = String,
  }: LockBounds,
): Search<ReplayableResult> {
  const ids = Array.from({ length: nodes }, (_, i) => nodeId(i + 1));
  /**
   * When a counterexample is replayed, a node leaves the critical section after `hold`. So leaving is scheduled like a
   * timer.
   */
  const leaveTimer: Timer = { timer: 'leave', after: hold };
  const root = ids.at(-1) ?? nodeId(1);
  const others = (id: NodeId): readonly NodeId[] => ids.filter((other) => other !== id);
  const nodeOf = ({ nodeStates }: ModelState, id: NodeId): NodeState => nodeStates[id - 1] as NodeState;
  const initialNode = (id: NodeId): NodeState => ({
    state: lock.init(id, others(id), root),
    phase: 'idle',
    left: entries,
    clock: 0,
    timers: [],
  });

  let first: ModelState = { nodeStates: ids.map(initialNode), links: {}, crashes, losses, timers };
  for (const a of ids) for (const b of others(a)) first = startSession(first, a, b, 'first');
  const { path, ...result } = yield* explore<ModelState>(
    {
      initial: first,
      steps: (current) => [...ids.flatMap((id) => nodeTransitions(current, id)), ...arrivals(current)],
      findViolation({ nodeStates }, isFinal) {
        if (nodeStates.filter(({ phase }) => phase === 'held').length > 1) return 'mutex.exclusion';
        return isFinal && nodeStates.some(({ phase }) => phase === 'wanted') ? 'mutex.progress' : undefined;
      },
    },
    mostStates,
  );
  const timelines = timelinesOf(path, 'enter', {
    kinds: ({ links }) =>
      Object.fromEntries(
        Object.entries(links).map(([link, messages]) => [link, messages.map(({ message }) => message.kind)]),
      ),
    timers: ({ nodeStates }, id) => [
      ...(nodeStates[id - 1]?.timers ?? []),
      ...(nodeStates[id - 1]?.phase === 'held' ? [leaveTimer] : []),
    ],
  });
  return { ...result, timelines };

  function nodeTransitions(current: ModelState, id: NodeId): readonly PossibleStep<ModelState>[] {
    const node = nodeOf(current, id);
    const { state, phase, left, clock } = node;
    const restarts: readonly PossibleStep<ModelState>[] =
      current.crashes > 0
        ? [[{ says: `${nameOf(id)} crashes and restarts`, crashes: id }, () => restartNode(current, id)]]
        : [];
    const expirations = current.timers === 0 ? [] : node.timers.map(({ timer }) => expireTimer(current, id, timer));
    const faults = [...expirations, ...restarts];
    if (phase === 'held')
      return [
        [
          { says: `${nameOf(id)} leaves the critical section`, expires: { node: id, timer: leaveTimer.timer } },
          () => applyMove(current, id, lock.release(state, contextOf({ ...node, phase: 'idle' })), { phase: 'idle' }),
        ],
        ...faults,
      ];
    if (phase === 'wanted') return faults;
    if (left === 0) return expirations;
    const requesting: NodeState = { ...node, phase: 'wanted', left: left - 1, clock: clock + 1 };
    return [
      [
        { says: `${nameOf(id)} requests the lock`, acts: id },
        () => applyMove(current, id, lock.request(state, requesting.clock, contextOf(requesting)), requesting),
      ],
      ...faults,
    ];
  }

  function expireTimer(current: ModelState, id: NodeId, timer: string): PossibleStep<ModelState> {
    const node = nodeOf(current, id);
    const rest = { ...node, timers: withTimer(node.timers, timer) };
    const move = (): Move<unknown, Message> => lock.expire?.(node.state, timer, contextOf(node)) ?? [node.state];
    return [
      { says: `${nameOf(id)} times out (${timer})`, expires: { node: id, timer } },
      () => ({ ...applyMove(current, id, move(), rest), timers: current.timers - 1 }),
    ];
  }

  function arrivals(current: ModelState): readonly PossibleStep<ModelState>[] {
    return Object.entries(current.links).flatMap(([link, messages]) =>
      messages
        .slice(0, reorder ? messages.length : 1)
        .flatMap(({ at, message }, place): readonly PossibleStep<ModelState>[] => {
          const [from, to] = endsOf(link).map(nodeId) as [NodeId, NodeId];
          const rest = (): ModelState => ({ ...current, links: removeMessage(current.links, link, place) });
          const node = { ...nodeOf(current, to), clock: Math.max(nodeOf(current, to).clock, at) + 1 };
          const overtaken = messages[place - 1]?.message.kind;
          const says = `${nameOf(to)} receives ${message.kind} from ${nameOf(from)}${overtaken === undefined ? '' : `, which has overtaken ${overtaken}`}`;
          const arrives: PossibleStep<ModelState> = [
            { says, arrives: { link, place } },
            () => applyMove(rest(), to, lock.receive(node.state, from, message, contextOf(node)), node),
          ];
          const lost: PossibleStep<ModelState> = [
            { says: `${message.kind} from ${nameOf(from)} to ${nameOf(to)} is lost`, loses: { link, place } },
            () => ({ ...rest(), losses: current.losses - 1 }),
          ];
          return current.losses > 0 ? [arrives, lost] : [arrives];
        }),
    );
  }

  /** Restarts a node. Messages in flight to or from it are lost, and it starts a new session with each peer. */
  function restartNode(current: ModelState, id: NodeId): ModelState {
    const links = Object.fromEntries(Object.entries(current.links).filter(([link]) => !endsOf(link).includes(id)));
    const { left, clock } = nodeOf(current, id);
    const restartedState: ModelState = {
      ...current,
      links,
      crashes: current.crashes - 1,
      nodeStates: current.nodeStates.with(id - 1, { ...initialNode(id), left, clock }),
    };
    return others(id).reduce(
      (next, other) => startSession(startSession(next, other, id, 'survivor'), id, other, 'newcomer'),
      restartedState,
    );
  }

  function startSession(current: ModelState, id: NodeId, peer: NodeId, how: SessionStart): ModelState {
    const node = nodeOf(current, id);
    return applyMove(current, id, lock.onSessionStart(node.state, peer, how, contextOf(node)), node);
  }

  function applyMove(
    current: ModelState,
    id: NodeId,
    [state, ...effects]: Move<unknown, Message>,
    change: Partial<NodeState>,
  ): ModelState {
    let node: NodeState = { ...nodeOf(current, id), ...change, state };
    let { links } = current;
    const queue: LockEffect<Message>[] = [...effects];
    for (let effect = queue.shift(); effect !== undefined; effect = queue.shift()) {
      if ('clearTimer' in effect) node = { ...node, timers: withTimer(node.timers, effect.clearTimer) };
      if ('setTimer' in effect) node = { ...node, timers: withTimer(node.timers, effect.setTimer, effect.after) };
      if (!('to' in effect)) continue;
      const { to, message } = effect;
      if (to === id) {
        const [next, ...more] = lock.receive(node.state, id, message, contextOf(node));
        node = { ...node, state: next };
        queue.unshift(...more);
        continue;
      }
      node = { ...node, clock: node.clock + 1 };
      links = addMessage(links, linkOf(id, to), { at: node.clock, message });
    }
    if (node.phase === 'wanted' && lock.waitingFor(node.state, contextOf(node)).length === 0)
      node = { ...node, phase: 'held' };
    return { ...current, links, nodeStates: current.nodeStates.with(id - 1, node) };
  }

  function contextOf({ phase, clock }: NodeState): Context {
    const leader = { id: root, term: { number: 1, node: root, incarnation: incarnation(1) } };
    return {
      phase,
      request: 1,
      leader,
      suspects: new Set(),
      now: 0 as MonoTime,
      time: clock,
      late: false,
      isReachable: () => true,
    };
  }
}
