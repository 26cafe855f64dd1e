/** `simulate` counts every election alone. */
import { expect, it } from 'vitest';
import type { Verdict } from '../../../../shared/checkers/verdict.ts';
import type { Protocol } from '../../../../shared/core/protocol.ts';
import { milliseconds } from '../../../../shared/core/time.ts';
import { uniformDelay } from '../../../../shared/runtime/faults/delay.ts';
import type { Node } from '../../../../shared/runtime/node/node.ts';
import { runElection } from '../../../helpers/sim/run-election.ts';

const delay = uniformDelay(milliseconds(1), milliseconds(30));
const countsOf = (...experiment: Parameters<typeof runElection>): Verdict | undefined =>
  runElection(...experiment).verdicts.find(({ rule }) => rule === 'election.counts');

/** Node 1 calls one more election after a second. */
const callAgain = (protocol: Protocol<Node>): Protocol<Node> => ({
  start(member, now, stored) {
    const { state, effects } = protocol.start(member, now, stored);
    const timer = { kind: 'set-timer', timer: 'mutex.want', after: milliseconds(1_000) } as const;
    return { state, effects: member.self === 1 ? [...effects, timer] : effects };
  },
  step: (state, input, now) =>
    input.kind === 'timer' && input.timer === 'mutex.want'
      ? protocol.step(state, { kind: 'command', command: { kind: 'election.call' } }, now)
      : protocol.step(state, input, now),
});

it('tells the elections of a run apart', () => {
  expect(countsOf('bully', 3, [], [1], { mutate: callAgain, span: milliseconds(2_000), runs: 2 })).toMatchObject({
    verdict: 'holds',
    elections: 4,
    finding: expect.stringContaining('8 + 8 + 8 + 8'),
  });
});

it('finds no bug if a late message of safe Bully causes more elections', () => {
  expect(countsOf('bully', 3, [], [1, 2, 3], { mode: 'safe', delay, seed: 22 })?.verdict).toBe('holds');
});

it('does not let one run make up for another', () => {
  // The first run sends each OK twice, and the second none. Together they send as many as the formula predicts.
  let starts = 0;
  const mutate = (protocol: Protocol<Node>): Protocol<Node> => {
    const copies = starts++ < 4 ? 2 : 0;
    return {
      start: protocol.start,
      step(state, input, now) {
        const step = protocol.step(state, input, now);
        const effects = step.effects.flatMap((e) =>
          e.kind === 'send' && e.message.kind === 'bully.ok' ? Array(copies).fill(e) : [e],
        );
        return { ...step, effects };
      },
    };
  };
  const { counts, verdicts } = runElection('bully', 2, [], [1], { mutate, runs: 2 });
  expect(counts.ok?.attempted).toBe(2);
  expect(verdicts.at(-1)).toMatchObject({ verdict: 'bug', finding: expect.stringContaining('election 1') });
});

it.each([20, 35, 45])('finds no violation in an election that the run ends after %i ms', (ms) => {
  expect(countsOf('bully', 10, [10], [5], { span: milliseconds(ms) })).toMatchObject({
    verdict: 'holds',
    finding: expect.stringContaining('run ended'),
  });
});

it('allows for a message of Chang and Roberts that overtakes that of another initiator', () => {
  const { counts, verdicts } = runElection('chang-roberts', 5, [], [1, 5], { delay, runs: 30 });
  expect(counts.election?.delivered).toBeLessThan(30 * 9);
  expect(verdicts.at(-1)).toMatchObject({ rule: 'election.counts', verdict: 'holds' });
});
