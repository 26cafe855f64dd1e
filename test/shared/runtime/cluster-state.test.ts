import { describe, expect, it } from 'vitest';
import { nodeId } from '../../../shared/core/protocol.ts';
import {
  type ClusterState,
  clusterStateOf,
  type HistoryEntry,
  latestSwitchOf,
  leadersOf,
  nextClusterState,
  stateOf,
} from '../../../shared/runtime/cluster-state.ts';

type Step = readonly [node: number, kind: string, fields?: object];

const term = (number: number, node: number) => ({ number, node, incarnation: 1 });
const entryOf = ([node, kind, fields]: Step, trueUs: number) =>
  ({ node, kind, incarnation: 1, trueUs, ...fields }) as HistoryEntry;
const fold = (...steps: readonly Step[]): ClusterState => clusterStateOf(steps.map(entryOf));

const [a, b] = [nodeId(1), nodeId(2)];
/** b leads and holds the lock, and a waits for it. */
const busy: readonly Step[] = [
  [a, 'node.started'],
  [b, 'node.started'],
  [b, 'election.elected', { leader: b, term: term(1, b) }],
  [a, 'election.elected', { leader: b, term: term(1, b) }],
  [a, 'heartbeat.trusted', { peer: b }],
  [b, 'mutex.requested'],
  [b, 'mutex.entered'],
  [a, 'mutex.requested'],
];

const outline = (state: ClusterState) => ({
  b: stateOf(state, b),
  up: [...state.up.keys()],
  leaders: leadersOf(state),
  waiting: [...state.waiting.keys()],
  inside: [...state.inside.keys()],
});
const undisturbed = { b: 'running', up: [a, b], leaders: [b], waiting: [a], inside: [b] };
const withoutB = { b: 'down', up: [a], leaders: [], waiting: [a], inside: [] };
const withNewB = { ...undisturbed, leaders: [], inside: [] };
const paused: Step = [b, 'node.silent', { state: 'paused' }];
const presumedDead: Step = [b, 'node.silent', { state: 'down' }];

describe('the state of the cluster', () => {
  it.each<[string, readonly Step[], object]>([
    ['nothing', [], undisturbed],
    ['a stop', [[b, 'node.stopped']], withoutB],
    ['a note that the node is down', [presumedDead], withoutB],
    ['a note without a state', [[b, 'node.silent']], withoutB],
    ['a pause', [paused], { ...undisturbed, b: 'paused' }],
    ['a late event of a paused node', [paused, [b, 'clock.line']], { ...undisturbed, b: 'paused' }],
    ['the end of a pause', [paused, [b, 'node.heard']], undisturbed],
    ['a crash during a pause', [paused, [b, 'node.stopped'], [b, 'node.heard']], withoutB],
    ['a wrong note, and a later one', [presumedDead, [b, 'node.heard']], undisturbed],
    ['a wrong note, and a later event', [presumedDead, [b, 'clock.line']], undisturbed],
    ['an event from before the note', [presumedDead, [b, 'mutex.requested', { trueUs: 0 }]], withoutB],
    ['a restart without a stop', [[b, 'node.started', { incarnation: 2 }]], withNewB],
    ['a restart without a start', [presumedDead, [b, 'clock.line', { incarnation: 2 }]], withNewB],
    ['a step down', [[b, 'election.stepped-down']], { ...undisturbed, leaders: [] }],
    ['an exit', [[b, 'mutex.exited']], { ...undisturbed, inside: [] }],
    ['a second entry', [[a, 'mutex.entered']], { ...undisturbed, waiting: [], inside: [b, a] }],
    ['a switch of the lock', [[a, 'node.switched', { number: 1, generation: 1 }]], { ...undisturbed, waiting: [] }],
    [
      'a missed switch of the lock',
      [[a, 'node.switched', { number: 2, generation: 1 }]],
      { ...undisturbed, waiting: [] },
    ],
    ['a switch of the clock', [[a, 'node.switched', { number: 1, generation: 0 }]], undisturbed],
    ['the opening of a lock', [[a, 'node.opened']], { ...undisturbed, waiting: [] }],
  ])('follows %s', (_, steps, expected) => expect(outline(fold(...busy, ...steps))).toEqual(expected));

  it('knows a node from its first event, even without its start', () => {
    const state = fold([a, 'clock.line']);
    expect([stateOf(state, a), stateOf(state, b)]).toEqual(['running', 'starting']);
    expect(state.processes.get(a)?.start).toBeUndefined();
  });

  it('lists the processes in the order of their last start or stop', () => {
    const orderAfter = (...steps: readonly Step[]) => [...fold(...busy, ...steps).processes.keys()];
    expect(orderAfter([a, 'node.stopped'])).toEqual([b, a]);
    expect(orderAfter([a, 'node.stopped'], [b, 'node.started', { incarnation: 2 }])).toEqual([a, b]);
  });

  it('keeps what a process was doing when it went down, and the time of that', () => {
    expect(fold(...busy, presumedDead, [b, 'node.stopped', { trueUs: 8 }]).processes.get(b)).toMatchObject({
      sinceUs: 8,
      stop: { kind: 'node.stopped' },
      interrupted: { follows: { leader: b }, waiting: undefined, inside: { node: b } },
    });
  });

  it.each<Step>([
    [a, 'message.sent', { message: { kind: 'bully.ok' } }],
    [a, 'clock.line'],
    [a, 'node.heard'],
    [a, 'mutex.exited'],
    [a, 'heartbeat.trusted', { peer: b }],
    [3, 'command.result'],
    [3, 'a.later-kind'],
  ])('stays the same object when node %i records %s', (...step) => {
    const state = fold(...busy);
    expect(nextClusterState(state, entryOf(step, 100))).toBe(state);
  });

  it('leaves the earlier state as it was, and shares the parts that have not changed', () => {
    const before = fold(...busy);
    const after = nextClusterState(before, entryOf([b, 'node.stopped'], 100));
    expect(outline(before)).toEqual(undisturbed);
    expect(after.waiting).toBe(before.waiting);
  });

  it('orders two switches of one number by their terms, and loses a switch with the last node that knows it', () => {
    const switches: readonly Step[] = [
      [a, 'message.received', { message: { kind: 'node.switch', number: 1, term: term(2, 3) } }],
      [a, 'node.switched', { number: 1, clock: 'cristian' }],
      [b, 'node.switched', { number: 1, clock: 'berkeley' }],
    ];
    expect(latestSwitchOf(fold(...busy, ...switches))?.clock).toBe('cristian');
    expect(latestSwitchOf(fold(...busy, ...switches, [a, 'node.started', { incarnation: 2 }]))?.clock).toBe('berkeley');
    expect(latestSwitchOf(fold(...busy, ...switches, [a, 'node.stopped'], [b, 'node.stopped']))).toBeUndefined();
  });

  it('keeps a link fault until its node heals it, or any node does after that one has stopped', () => {
    const cut: Step = [b, 'link.shaped', { verb: 'partition', to: [a], how: '', lasts: null }];
    const heal = (node: number): Step => [node, 'link.shaped', { verb: 'heal', to: [], how: '', lasts: null }];
    const countAfter = (...steps: readonly Step[]): number => fold(...busy, cut, ...steps).linkFaults.length;
    expect([countAfter(), countAfter(heal(a)), countAfter(heal(b))]).toEqual([1, 1, 0]);
    expect([countAfter([b, 'node.stopped']), countAfter([b, 'node.stopped'], heal(a))]).toEqual([1, 0]);
  });
});
