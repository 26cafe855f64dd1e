/** Checks of an election's algorithm, on the smallest programs that they must tell apart. */
import { expect, it } from 'vitest';
import { seconds } from '../../../../shared/core/time.ts';
import { runProgram } from '../../../../shared/simulation/simulator/run-program.ts';
import { checkNeighbours } from '../../../../shared/teaching/assignments/checks/election.ts';
import { checkLosersTakePart } from '../../../../shared/teaching/assignments/checks/election-algorithm.ts';
import { launcher, scenarioOf, send, timer } from '../../../helpers/unit/fake.ts';

const follow = (id) => ({ type: 'leader', id });

it('fails a Bully program whose lower node notices the crash of the leader and does nothing', () => {
  const scenario = scenarioOf('election', {
    span: seconds(22),
    timeline: [{ at: seconds(11), verb: 'kill', node: 'n3' }],
  });
  const check = (reactionOfN1) => {
    const launch = launcher((id) => ({ type, peer }) => {
      if (type === 'init') return [follow(3)];
      if (type === 'suspect') return id === 1 ? reactionOfN1 : [timer('wait', 1)];
      if (type === 'timer') return [send(1, 'coordinator'), follow(2)];
      return type === 'message' && id === 1 ? [follow(peer)] : [];
    });
    return checkLosersTakePart('later')(runProgram(scenario, launch));
  };
  expect(check([])).toMatchObject({ invariant: 'bully.challenge', nodes: [1, 2] });
  expect(check([send(2, 'election')])).toBeUndefined();
});

it('lets a node ping the leader across the ring, but not pass the answer on', () => {
  const nodes = [1, 2, 3, 4].map((id) => ({ id, name: `n${id}`, role: 'member', offset: 0, drift: 0 }));
  const check = (reactionOfN2) => {
    const launch = launcher((id) => ({ type, message }) => {
      if (type === 'init' && id === 2) return [timer('ping', 1)];
      if (type === 'timer') return [send(4, 'ping')];
      if (message?.type === 'ping') return [send(2, 'pong')];
      return message?.type === 'pong' ? reactionOfN2 : [];
    });
    return checkNeighbours(runProgram(scenarioOf('election', { nodes, span: seconds(11) }), launch));
  };
  expect(check([])).toBeUndefined();
  expect(check([send(3, 'coordinator')])).toMatchObject({ invariant: 'ring.neighbours', nodes: [4, 2] });
});
