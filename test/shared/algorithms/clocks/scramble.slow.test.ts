/** `scramble` sets the clocks apart, and every clock algorithm brings them together again. */
import { describe, expect, it } from 'vitest';
import { isFailure } from '../../../../shared/checkers/verdict.ts';
import { errorAt } from '../../../../shared/runtime/oracle.ts';
import { readScenario } from '../../../../shared/scenarios/file/reader.ts';
import { checkerOf } from '../../../../shared/scenarios/scenario.ts';
import { createScenarioSimulator } from '../../../../shared/simulation/simulator/run-scenario.ts';

const nodes = {
  kmc: {},
  mit: {},
  tapmi: {},
  sols: {},
  master: {},
  mobile: { role: 'device' },
  laptop: { role: 'device' },
  ledger: { role: 'ledger' },
};

function start(fields, seed = 1) {
  const read = readScenario({
    lockstep: 1,
    name: 'test',
    election: 'bully',
    delay: 'uniform:2ms:8ms',
    span: '100s',
    nodes,
    ...fields,
  });
  if (!read.ok) throw new Error(read.errors.join('\n'));
  const { scenario } = read;
  const checkers = checkerOf(scenario);
  const segments = new Map();
  const observe = (event) => {
    checkers.observe(event);
    if (event.kind === 'clock.line') segments.set(scenario.nodes.find(({ id }) => id === event.node).name, event);
  };
  const sim = createScenarioSimulator(scenario, { seed, vectors: false, observe });
  /** Runs until that second, and returns each clock's distance in milliseconds from the reference node, or true time. */
  const offsetsAt = (second, reference = 'master') => {
    sim.run(Math.round(second * 1e6) - sim.now());
    const errorOf = (name) => errorAt(segments.get(name), sim.now()) / 1_000;
    return Object.fromEntries(
      [...segments.keys()].map((name) => [name, errorOf(name) - (reference === null ? 0 : errorOf(reference))]),
    );
  };
  return { offsetsAt, verdicts: () => checkers.verdicts(sim.now()) };
}

const apart = (offsets) => Object.keys(offsets).filter((name) => Math.abs(offsets[name]) > 20);

describe.each(['berkeley', 'cristian'])('under %s', (clock) => {
  it.each(['strip', 'regression', 'kalman', 'offset'])(
    'the clocks go apart and come together again with the discipline %s',
    (discipline) => {
      const members = ['kmc', 'mit', 'tapmi', 'sols', ...(clock === 'berkeley' ? ['master'] : [])];
      for (const seed of [1, 2, 3]) {
        const run = start({ clock, tuning: { [clock]: { discipline } }, timeline: ['30s scramble'] }, seed);
        expect(apart(run.offsetsAt(29.9))).toEqual([]);
        expect(apart(run.offsetsAt(30.001, null)).toSorted()).toEqual([...members, 'mobile', 'laptop'].toSorted());
        // The ledger's clock is never corrected, so it does not follow a group that moves.
        expect(apart(run.offsetsAt(60))).toEqual(clock === 'berkeley' ? ['ledger'] : []);
        expect(run.verdicts().filter(isFailure)).toEqual([]);
        expect(run.verdicts()).toContainEqual(
          expect.objectContaining({ rule: 'clock.bound', verdict: 'expected-violation' }),
        );
      }
    },
  );
});

it("does not move the clock of Cristian's time server", () => {
  const offsets = start({ clock: 'cristian', timeline: ['20s kill master', '30s scramble'] }).offsetsAt(30.001, 'sols');
  expect(['kmc', 'mit', 'tapmi', 'mobile', 'laptop'].map((name) => Math.round(offsets[name] / 20) * 20)).toEqual([
    480, -480, 240, -240, 360,
  ]);
});

it.each([
  [3, 2],
  [4, 2],
  [5, 20],
  [9, 2],
  [10, 2],
])('%d Berkeley members meet at a mean that is no clock, and %d scrambles do not add up', (size, presses) => {
  const seconds = Array.from({ length: presses }, (_, i) => 10 + 25.1 * i);
  const timeline = seconds.map((second) => `${second.toFixed(1)}s scramble`);
  const run = start({
    nodes: Array.from({ length: size }, (_, i) => `p${i}`),
    election: undefined,
    span: '520s',
    timeline,
  });
  for (const second of seconds) {
    const errors = Object.values(run.offsetsAt(second + 0.001, null));
    const mean = errors.reduce((sum, ms) => sum + ms) / size;
    expect(Math.abs(mean)).toBeLessThan(125);
    for (const ms of errors) expect(Math.abs(ms - mean)).toBeGreaterThan(100);
    for (const ms of Object.values(run.offsetsAt(second + 25, null))) expect(Math.abs(ms - mean)).toBeLessThan(5);
  }
  expect(run.verdicts().find(({ rule }) => rule === 'berkeley.average').verdict).toBe('holds');
});

it('has no effect without a leader', () => {
  const timeline = ['20s kill master', '20s kill sols', '20s kill tapmi', '30s scramble'];
  expect(apart(start({ election: { algorithm: 'bully', mode: 'safe' }, timeline }).offsetsAt(30.001))).toEqual([]);
});
