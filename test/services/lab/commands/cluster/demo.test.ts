/** The last lines of `lockstep demo`. */
import { expect, it } from 'vitest';
import { summariseVerdicts } from '../../../../../services/lab/commands/cluster/demo.ts';

const summarise = (...kinds) =>
  summariseVerdicts(kinds.map((verdict, i) => ({ rule: `rule.${i}`, verdict, finding: 'why' })));

it('do not list an invariant that is only at risk', () =>
  expect(summarise('holds', 'at-risk')).toEqual([
    'Lockstep checked 2 invariants (rules that must always be true) during the run. None was violated.',
  ]));

it.each(['bug', 'inconclusive', 'expected-violation'])('list the verdict %s', (verdict) => {
  const lines = summarise('at-risk', verdict);
  expect(lines.slice(1, 3)).toEqual([
    expect.stringContaining(`(${verdict}):`),
    expect.stringMatching(/^ {2}rule.1: why/),
  ]);
  expect(lines.at(-1)).toBe('1 other invariant holds (1 is at risk).');
  expect(lines.join().includes('not a bug')).toBe(verdict === 'expected-violation');
});
