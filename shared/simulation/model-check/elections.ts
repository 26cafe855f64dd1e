/**
 * A model of an election among a few nodes, of which the highest has crashed. Each live node may detect the crash once.
 * Links are FIFO, and deliveries on different links interleave in any order. A timeout normally expires only when no
 * message is in flight. If `ElectionBounds` allows early timeouts, a timeout can expire before a message arrives, and
 * textbook Bully then elects two leaders.
 */

import { type Algorithm, electionDefaults, type Mode } from '../../algorithms/elections/config.ts';
import { type Election, type ElectionState, election } from '../../algorithms/elections/election.ts';
import { isForwardedKind } from '../../algorithms/elections/index.ts';
import { isLeader } from '../../algorithms/failure-detector/leadership.ts';
import {
  type Input,
  incarnation,
  type NodeId,
  nodeId,
  type PersistentState,
  type Reading,
  type Step,
} from '../../core/protocol.ts';
import { type ClockTime, type MonoTime, none, ppm, type RawTime } from '../../core/time.ts';
import { runToEnd } from '../simulator/slices.ts';
import {
  addMessage,
  endsOf,
  explore,
  type InFlight,
  linkOf,
  type Model,
  type PossibleStep,
  removeMessage,
  type Search,
} from './explore.ts';
import { type ReplayableResult, timelinesOf } from './replay.ts';
import { withTimer } from './trace.ts';

type Timer = { readonly timer: Election['timer']; readonly after: number };
interface NodeState {
  readonly state: ElectionState;
  readonly timers: readonly Timer[];
  readonly stored: PersistentState | undefined;
  /** The node's incarnation. */
  readonly start: number;
  /** Whether the node has yet to detect the crash of the leader. */
  readonly mayStart: boolean;
}
interface ModelState {
  readonly nodeStates: readonly NodeState[];
  readonly links: InFlight<Election['message']>;
  readonly timers: number;
  readonly crashes: number;
  readonly losses: number;
  /**
   * Set after an early timeout, a lost message or a crash. Agreement then depends on the failure detector, so it is not
   * checked.
   */
  readonly hasFault: boolean;
}

export interface ElectionBounds {
  /** The number of nodes, including the crashed one. */
  readonly nodes: number;
  readonly timers: number;
  readonly crashes: number;
  readonly losses: number;
  readonly mostStates: number;
  /** Names a node in the steps of a counterexample. Default: its id. */
  readonly nameOf?: (id: number) => string;
}

const now: Reading = {
  mono: 0 as MonoTime,
  raw: 0 as RawTime,
  clock: 0 as ClockTime,
  pending: none,
  slewing: ppm(0),
  frequency: ppm(0),
  random: 0.5,
  lamport: 0,
};

export const modelCheckElection = (algorithm: Algorithm, mode: Mode, bounds: ElectionBounds): ReplayableResult =>
  runToEnd(searchElection(algorithm, mode, bounds));

export function* searchElection(
  algorithm: Algorithm,
  mode: Mode,
  { nodes, mostStates, nameOf = String, ...bounds }: ElectionBounds,
): Search<ReplayableResult> {
  const protocol = election({ ...electionDefaults, algorithm, mode, begins: 'manual' });
  const members = Array.from({ length: nodes }, (_, i) => nodeId(i + 1));
  const live = members.slice(0, -1);
  const member = (self: NodeId, start: number) => ({ self, incarnation: incarnation(start), members });

  function startNode(id: NodeId, start: number, stored: PersistentState | undefined): NodeState {
    const { state } = protocol.start(member(id, start), now, stored);
    // Every node's failure detector already suspects the crashed leader.
    const leadership = { ...state.leadership, leader: undefined, suspects: new Set([nodeId(nodes)]) };
    return { state: { ...state, leadership }, timers: [], stored, start, mayStart: true };
  }

  const model: Model<ModelState> = {
    initial: { nodeStates: live.map((id) => startNode(id, 1, { term: null })), links: {}, ...bounds, hasFault: false },

    steps(current) {
      const isQuiet = Object.keys(current.links).length === 0;
      return [...live.flatMap((id) => nodeTransitions(current, id, isQuiet)), ...arrivals(current)];
    },

    findViolation({ nodeStates, hasFault }, isFinal) {
      const acting = nodeStates.filter(
        ({ state }) => isLeader(state.leadership) && !protocol.expiredLeaseTimer(state, now),
      );
      if (acting.length > 1) return 'election.one-leader';
      const followed = new Set(nodeStates.map(({ state }) => state.leadership.leader));
      return isFinal && !hasFault && (followed.size > 1 || followed.has(undefined)) ? 'election.agreement' : undefined;
    },
  };
  const { path, ...result } = yield* explore(model, mostStates);
  const timelines = timelinesOf(path, 'elect', {
    kinds: ({ links }) =>
      Object.fromEntries(Object.entries(links).map(([link, messages]) => [link, messages.map(({ kind }) => kind)])),
    timers: ({ nodeStates }, id) => nodeStates[id - 1]?.timers ?? [],
  });
  return { ...result, timelines };

  function nodeTransitions(current: ModelState, id: NodeId, isQuiet: boolean): readonly PossibleStep<ModelState>[] {
    const node = current.nodeStates[id - 1] as NodeState;
    const soonest = Math.min(...current.nodeStates.flatMap(({ timers }) => timers.map(({ after }) => after)));
    const detections: readonly PossibleStep<ModelState>[] = node.mayStart
      ? [
          [
            { says: `${nameOf(id)} detects that ${nameOf(nodes)} is down`, acts: id },
            () =>
              applyInput(
                { ...current, nodeStates: current.nodeStates.with(id - 1, { ...node, mayStart: false }) },
                id,
                electCommand,
              ),
          ],
        ]
      : [];
    const expirations = node.timers.flatMap(({ timer, after }): readonly PossibleStep<ModelState>[] => {
      const early = !isQuiet || after > soonest;
      if (early && current.timers === 0) return [];
      const rest = { ...node, timers: withTimer(node.timers, timer) };
      const expired = {
        ...current,
        nodeStates: current.nodeStates.with(id - 1, rest),
        ...(early && { timers: current.timers - 1, hasFault: true }),
      };
      const says = `${nameOf(id)} times out (${timer})${early ? ' early, before a pending message or timer' : ''}`;
      return [[{ says, expires: { node: id, timer } }, () => applyInput(expired, id, { kind: 'timer', timer })]];
    });
    const restarts: readonly PossibleStep<ModelState>[] =
      current.crashes > 0
        ? [[{ says: `${nameOf(id)} crashes and restarts`, crashes: id }, () => restartNode(current, id)]]
        : [];
    return [...detections, ...expirations, ...restarts];
  }

  function arrivals(current: ModelState): readonly PossibleStep<ModelState>[] {
    return Object.entries(current.links).flatMap(([link, [message]]): readonly PossibleStep<ModelState>[] => {
      if (message === undefined) return [];
      const [from, to] = endsOf(link).map(nodeId) as [NodeId, NodeId];
      const rest = (): ModelState => ({ ...current, links: removeMessage(current.links, link, 0) });
      const input: Input<Election> = { kind: 'message', from, message, departed: 0 as RawTime };
      const arrives: PossibleStep<ModelState> = [
        { says: `${nameOf(to)} receives ${message.kind} from ${nameOf(from)}`, arrives: { link, place: 0 } },
        () => applyInput(rest(), to, input),
      ];
      const lost: PossibleStep<ModelState> = [
        { says: `${message.kind} from ${nameOf(from)} to ${nameOf(to)} is lost`, loses: { link, place: 0 } },
        () => ({ ...rest(), losses: current.losses - 1, hasFault: true }),
      ];
      return current.losses > 0 ? [arrives, lost] : [arrives];
    });
  }

  /** Restarts a node. Messages in flight to or from it are lost; its persisted state survives. */
  function restartNode(current: ModelState, id: NodeId): ModelState {
    const { stored, start } = current.nodeStates[id - 1] as NodeState;
    const links = Object.fromEntries(Object.entries(current.links).filter(([link]) => !endsOf(link).includes(id)));
    return {
      ...current,
      links,
      nodeStates: current.nodeStates.with(id - 1, startNode(id, start + 1, stored)),
      crashes: current.crashes - 1,
      hasFault: true,
    };
  }

  function applyInput(current: ModelState, id: NodeId, input: Input<Election>): ModelState {
    const node = current.nodeStates[id - 1] as NodeState;
    return applyEffects(current, id, node, protocol.step(node.state, input, now));
  }

  function applyEffects(
    current: ModelState,
    id: NodeId,
    node: NodeState,
    { state, effects }: Step<Election>,
  ): ModelState {
    let updated: NodeState = { ...node, state };
    let { links } = current;
    const returned: Input<Election>[] = [];
    for (const effect of effects) {
      if (effect.kind === 'persist') updated = { ...updated, stored: effect.keep };
      if (effect.kind === 'clear-timer') updated = { ...updated, timers: withTimer(updated.timers, effect.timer) };
      if (effect.kind === 'set-timer')
        updated = { ...updated, timers: withTimer(updated.timers, effect.timer, effect.after) };
      if (effect.kind !== 'send') continue;
      const { to, message } = effect;
      if (to !== nodes) links = addMessage(links, linkOf(id, to), message);
      else if (isForwardedKind(message.kind)) returned.push({ kind: 'undelivered', to, message });
    }
    const next = { ...current, links, nodeStates: current.nodeStates.with(id - 1, updated) };
    return returned.reduce<ModelState>((reached, input) => applyInput(reached, id, input), next);
  }
}

const electCommand: Input<Election> = { kind: 'command', command: { kind: 'election.call' } };
