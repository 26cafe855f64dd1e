/** Mutation tests of the election checker, with common implementation mistakes. They show that the checker can fail. */

import { describe, expect, it } from 'vitest';
import { isFailure } from '../../../../shared/checkers/verdict.ts';
import { type Input, type Member, nodeId, type Protocol } from '../../../../shared/core/protocol.ts';
import { milliseconds, seconds } from '../../../../shared/core/time.ts';
import { constantDelay } from '../../../../shared/runtime/faults/delay.ts';
import type { Node } from '../../../../shared/runtime/node/node.ts';
import type { ElectionExperiment } from '../../../../shared/simulation/simulator/measure-election.ts';
import { ElectionCluster } from '../../../helpers/sim/election-cluster.ts';
import { measureElection } from '../../../helpers/sim/measure.ts';

type Mutation = (protocol: Protocol<Node>) => Protocol<Node>;
const correct: Mutation = (protocol) => protocol;

/** Changes the protocol's state and input before each step. */
const withChangedInput =
  (change: (state: Node['state'], input: Input<Node>) => readonly [Node['state'], Input<Node>]): Mutation =>
  (protocol) => ({ ...protocol, step: (state, input, now) => protocol.step(...change(state, input), now) });

const measure = (experiment: Partial<ElectionExperiment>) => {
  const elected: number[] = [];
  const base = {
    algorithm: 'bully',
    mode: 'classic',
    nodes: 10,
    down: [],
    initiators: [5],
    delay: constantDelay(milliseconds(10)),
    loss: 0,
  } as const;
  const result = measureElection({ ...base, span: undefined, runs: 1, seed: 1, ...experiment }, (e) => {
    if (e.kind === 'election.elected' && e.leader === e.node && e.term.number > 1) elected.push(e.node);
  });
  return { ...result, elected, failures: result.verdicts.filter(isFailure) };
};

describe('ids compared as strings', () => {
  /** The same algorithm, with the nodes renumbered in the string order of their ids. */
  const asStrings: Mutation = (protocol) => {
    let order: readonly number[] = [];
    const rank = (id: number): number => order.indexOf(id) + 1;
    const id = (r: number): number => order[r - 1] ?? r;
    const member = (m: Member): Member => ({
      ...m,
      self: nodeId(rank(m.self)),
      members: m.members
        .map(rank)
        .toSorted((a, b) => a - b)
        .map(nodeId),
    });
    return {
      start(m, now, found) {
        order = m.members.toSorted((a, b) => (`${a}` < `${b}` ? -1 : 1));
        const { state, effects } = protocol.start(member(m), now, found);
        return { state, effects: renamed(effects, id) };
      },
      step(state, input, now) {
        const next = protocol.step(state, renamed(input, rank), now);
        return { state: next.state, effects: renamed(next.effects, id) };
      },
    };
  };
  const names = new Set(['from', 'to', 'node', 'leader', 'peer']);
  const renamed = <T>(value: T, by: (id: number) => number, key = ''): T => {
    if (typeof value === 'number') return (names.has(key) ? by(value) : value) as T;
    if (Array.isArray(value)) return value.map((v) => renamed(v, by)) as T;
    if (typeof value !== 'object' || value === null) return value;
    return Object.fromEntries(Object.entries(value).map(([k, v]) => [k, renamed(v, by, k)])) as T;
  };

  it.each([
    [[], 10, 9],
    [[9], 10, 8],
  ] as const)('with %j down, %i should win, but %i does, which violates agreement', (down, right, wrong) => {
    expect(measure({ down, initiators: [5] })).toMatchObject({ elected: [right], failures: [] });
    const mutant = measure({ down, initiators: [5], mutate: asStrings });
    expect(mutant.elected).toEqual([wrong]);
    expect(mutant.failures).toContainEqual(expect.objectContaining({ rule: 'election.agreement', verdict: 'bug' }));
  });
});

describe('rings', () => {
  it('without a hop counter forward the message of a crashed initiator for ever', () => {
    const withoutHopCount = withChangedInput((state, input) => [
      state,
      input.kind === 'message' && 'hops' in input.message
        ? { ...input, message: { ...input.message, hops: 0 } }
        : input,
    ]);
    const crashInitiator = (mutate: Mutation): ElectionCluster => {
      const cluster = new ElectionCluster({ size: 5, election: { algorithm: 'ring', begins: 'manual' }, mutate });
      return cluster
        .at(milliseconds(100), () => cluster.startElection(2))
        .at(milliseconds(101), () => cluster.process(2).crash())
        .run(seconds(2));
    };
    expect(crashInitiator(correct).verdict('ring.hops').verdict).toBe('holds');
    expect(crashInitiator(correct).events('election.orphan').length).toBe(1);
    expect(crashInitiator(withoutHopCount).verdict('ring.hops').verdict).toBe('bug');
  });
});
