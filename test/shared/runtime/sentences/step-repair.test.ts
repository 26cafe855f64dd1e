import { expect, it } from 'vitest';
import { describeRepair } from '../../../../shared/runtime/sentences/step-repair.ts';

const clusterOf = (clock: string, kmc = { errorUs: 0, slewing: false }) => ({
  leader: 'master',
  setup: { clock },
  nodes: ['kmc', 'mit', 'master', 'ledger'].map((name) => ({
    name,
    role: name === 'ledger' ? 'ledger' : 'member',
    up: true,
    clock: name === 'kmc' ? kmc : { errorUs: 0, slewing: false },
  })),
});

it.each([
  ['berkeley', 'kmc', -5, /^kmc .* 100 s .* restart kmc/],
  ['berkeley', 'master', 600, /^master .* 3 h .* restart master/],
  ['berkeley', 'kmc', 1_500, /^kmc will refuse .* 1000 s.* restart kmc/],
  ['cristian', 'master', 60, /^The other nodes .* 20 min .* restart them/],
  ['cristian', 'master', -1_500, /^The other nodes will refuse .* restart master/],
])('under %s, explains a step of %s by %d s', (clock, name, s, text) =>
  expect(describeRepair(clusterOf(clock), name, s * 1e6)).toMatch(text),
);

it.each([
  ['a short repair', clusterOf('berkeley'), 'kmc', 0.5],
  ['the ledger', clusterOf('berkeley'), 'ledger', 600],
  ["a user's program", clusterOf('program'), 'kmc', 600],
  ['a step that undoes another', clusterOf('berkeley', { errorUs: 1_500e6, slewing: false }), 'kmc', -1_500],
])('says nothing about %s', (_, cluster, name, s) => expect(describeRepair(cluster, name, s * 1e6)).toBeUndefined());

it('adds an unfinished slew to the time, but not to the limit', () =>
  expect(describeRepair(clusterOf('berkeley', { errorUs: 600e6, slewing: true }), 'kmc', 600e6)).toContain('7 h'));
