import { expect, it } from 'vitest';
import { errorAt, slewAt } from '../../../../shared/runtime/oracle.ts';
import { describeRepair } from '../../../../shared/runtime/sentences/step-repair.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';
import { scenarioOf } from '../../../helpers/sim/scenario-of.ts';
import { realLimits } from '../../../helpers/unit/clock-limits.ts';

const clusterOf = (clock: string, kmc = {}) => ({
  leader: 'master',
  setup: { clock },
  clockLimits: realLimits,
  nodes: ['kmc', 'mit', 'master', 'ledger'].map((name) => ({
    name,
    role: name === 'ledger' ? 'ledger' : 'member',
    up: true,
    clock: { errorUs: 0, driftPpm: 0, status: 'synchronized', ...(name === 'kmc' && kmc) },
  })),
});

it.each([
  ['berkeley', 'kmc', -5, /^kmc .* 1 min 40 s .* kill kmc, and then restart it/],
  ['berkeley', 'master', 600, /^master .* 3 h .* kill master, and then restart it/],
  ['berkeley', 'kmc', 1_500, /^kmc will refuse .* 16 min 40 s.* restart kmc/],
  ['cristian', 'master', 60, /^The other nodes .* 20 min to follow\.$/],
  ['cristian', 'master', -1_500, /^The other nodes will refuse .* restart master/],
])('under %s, explains a step of %s by %d s', (clock, name, s, text) =>
  expect(describeRepair(clusterOf(clock), name, s * 1e6)).toMatch(text),
);

it.each([
  ['a short repair', clusterOf('berkeley'), 'kmc', 0.5],
  ['the ledger', clusterOf('berkeley'), 'ledger', 600],
  ["a user's program", clusterOf('program'), 'kmc', 600],
  ['a step that undoes another', clusterOf('berkeley', { errorUs: 1_500e6 }), 'kmc', -1_500],
])('says nothing about %s', (_, cluster, name, s) => expect(describeRepair(cluster, name, s * 1e6)).toBeUndefined());

it('adds an unfinished slew to the time, but not to the limit', () =>
  expect(
    describeRepair(
      clusterOf('berkeley', { errorUs: 600e6, slew: { pendingUs: -600e6, ratePpm: 50_000 } }),
      'kmc',
      600e6,
    ),
  ).toContain('6 h 40 min'));

it.each([
  [{ earlyCorrections: 2 }, /^kmc has just started, .* step/],
  [{ driftPpm: -1e6 }, /^kmc .* frozen.* thaw kmc/],
])('promises no slew of a clock with %o', (kmc, text) =>
  expect(describeRepair(clusterOf('berkeley', kmc), 'kmc', 60e6)).toMatch(text),
);

it('does not blame a step for the unfinished slew of another clock', () => {
  const cluster = clusterOf('cristian', { errorUs: 600e6, slew: { pendingUs: -600e6, ratePpm: 50_000 } });
  expect(describeRepair(cluster, 'master', 500_000)).toMatch(/^kmc is still/);
});

it.each([
  ['berkeley', 'kmc'],
  ['berkeley', 'master'],
  ['cristian', 'kmc'],
])('under %s, it is indeed quicker to restart %s', (clock, name) => {
  expect(describeRepair(clusterOf(clock), name, 600e6)).toContain(`quicker to kill ${name}, and then restart it`);
  const timeline = [`10s step ${name} 10min`, `15s restart ${name}`];
  const fields = { lockstep: 5, nodes: ['kmc', 'mit', 'master'], election: 'bully', clock, timeline, span: '25s' };
  const { history, scenario } = runScenario(scenarioOf(fields));
  for (const { id } of scenario.nodes) {
    const segment = history.findLast(({ kind, node }) => kind === 'clock.line' && node === id);
    expect(Math.abs(errorAt(segment, scenario.span))).toBeLessThan(10_000);
  }
});

it.each([
  [1, /may move the other clocks/, true],
  [5, /^kmc will refuse/, false],
])('foresees what a large step does %d s after a scramble', (delay, text, movesOthers) => {
  const timeline = ['10s scramble', `${10 + delay}s step kmc 20min`];
  const fields = { lockstep: 5, nodes: ['kmc', 'mit', 'master'], election: 'bully', clock: 'berkeley', timeline };
  const { history, scenario } = runScenario(scenarioOf({ ...fields, span: '20s' }));
  const segmentBefore = (id, us) =>
    history.findLast(({ kind, node, trueUs }) => kind === 'clock.line' && node === id && trueUs < us);
  const at = scenario.timeline[1].at;
  const nodes = scenario.nodes.map(({ id, name, role }) => {
    const segment = segmentBefore(id, at);
    return { name, role, clock: { ...segment, errorUs: errorAt(segment, at), slew: slewAt(segment, at) } };
  });
  expect(describeRepair({ ...clusterOf('berkeley'), nodes }, 'kmc', 1_200e6)).toMatch(text);
  expect(segmentBefore(scenario.nodes[1].id, scenario.span).pendingUs > 60e6).toBe(movesOthers);
});

it('foresees no refusal if exactly half of the clocks agree', () => {
  const cluster = clusterOf('berkeley');
  const sols = { ...cluster.nodes[1], name: 'sols', clock: { ...cluster.nodes[1].clock, errorUs: 500_000 } };
  expect(describeRepair({ ...cluster, nodes: [...cluster.nodes, sols] }, 'kmc', 1_200e6)).toMatch(/may move the other/);
});
