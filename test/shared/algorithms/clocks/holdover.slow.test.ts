/** A change of leader must not disturb clocks that agree, and a leader must not stay apart from its group. */
import { describe, expect, it } from 'vitest';
import { median } from '../../../../shared/algorithms/clocks/berkeley/averaging-rules.ts';
import { isFailure } from '../../../../shared/checkers/verdict.ts';
import { errorAt } from '../../../../shared/runtime/oracle.ts';
import { readScenario } from '../../../../shared/scenarios/file/reader.ts';
import { checkerOf } from '../../../../shared/scenarios/scenario.ts';
import { createScenarioSimulator } from '../../../../shared/simulation/simulator/run-scenario.ts';

const members = {
  kmc: { offset: '480ms', drift: '80ppm' },
  mit: { offset: '-500ms', drift: '-60ppm' },
  tapmi: { offset: '210ms', drift: '100ppm' },
  sols: { offset: '-240ms', drift: '-95ppm' },
  master: { offset: '30ms', drift: '15ppm' },
};
const devices = {
  mobile: { role: 'device', offset: '-350ms', drift: '45ppm' },
  laptop: { role: 'device', offset: '290ms', drift: '-75ppm' },
};

/**
 * Runs the default cluster. Every clock is linear between two `clock.line` events, so the extremes lie at those events.
 */
function simulate(fields, seed = 1) {
  const read = readScenario({
    lockstep: 1,
    name: 'test',
    election: 'bully',
    delay: 'uniform:2ms:8ms',
    nodes: { ...members, ...devices },
    ...fields,
  });
  if (!read.ok) throw new Error(read.errors.join('\n'));
  const { scenario } = read;
  const names = new Map(scenario.nodes.map(({ id, name }) => [id, name]));
  const checkers = checkerOf(scenario);
  const lines = new Map();
  const samples = [];
  const events = [];
  const sample = (at) =>
    samples.push({ second: at / 1e6, errors: new Map([...lines].map(([name, line]) => [name, errorAt(line, at)])) });
  const observe = (event) => {
    checkers.observe(event);
    if (/^(berkeley\.round-|cristian\.read)/.test(event.kind)) events.push({ ...event, name: names.get(event.node) });
    if (event.kind !== 'clock.line') return;
    lines.set(names.get(event.node), event);
    sample(event.trueUs);
  };
  createScenarioSimulator(scenario, { seed, vectors: false, observe }).run(scenario.span);
  sample(scenario.span);
  return {
    events,
    lines,
    verdicts: checkers.verdicts(scenario.span),
    error: (name, second) => samples.findLast((each) => each.second <= second).errors.get(name),
    peakSpread(from, until, without = undefined) {
      const spreads = samples
        .filter(({ second }) => second >= from && second <= until)
        .map(({ errors }) => [...errors].filter(([name]) => name !== without).map(([, error]) => error))
        .map((errors) => Math.max(...errors) - Math.min(...errors));
      expect(spreads.length).toBeGreaterThan(0);
      return Math.max(...spreads);
    },
  };
}

const failed = ({ verdicts }) => verdicts.filter(({ verdict }) => verdict !== 'holds' && verdict !== 'at-risk');
const bugs = ({ verdicts }) => verdicts.filter(isFailure);

describe.each(['berkeley', 'cristian'])('under %s', (clock) => {
  it('the peak spread of the survivors after a kill and after a return is at most twice the spread without faults, in the median of 8 seeds', () => {
    const runs = [1, 2, 3, 4, 5, 6, 7, 8].map((seed) =>
      simulate({ clock, span: '130s', timeline: ['70s kill master', '100s restart master'] }, seed),
    );
    const peak = (from, until) => median(runs.map((run) => run.peakSpread(from, until, 'master')));
    expect(peak(70, 100)).toBeLessThanOrEqual(2 * peak(40, 70));
    expect(peak(100, 130)).toBeLessThanOrEqual(2 * peak(40, 70));
    expect(runs.flatMap(failed)).toEqual([]);
  });

  it.each(['strip', 'regression', 'kalman', 'offset'])(
    "a leader that joins late takes the group's time, with the discipline %s",
    (discipline) => {
      const nodes = { ...members, master: { offset: '3s', drift: '15ppm' } };
      const run = simulate({
        clock,
        nodes,
        tuning: { [clock]: { discipline } },
        span: '110s',
        timeline: ['0s kill master 30s'],
      });
      expect(run.lines.get('kmc').leader).toBe(5);
      expect(Math.abs(run.error('kmc', 40) - run.error('kmc', 30))).toBeLessThan(10_000);
      expect(run.peakSpread(35, 110)).toBeLessThan(10_000);
      expect(failed(run)).toEqual([]);
    },
  );

  it('a new leader that is slow to receive for a moment does not pull the clocks apart', () => {
    const run = simulate({
      clock,
      span: '90s',
      timeline: ['70s kill master', '70s delay kmc:sols constant:40ms 1.5s', '70s delay sols:mit constant:40ms 1.5s'],
    });
    expect(run.lines.get('kmc').leader).toBe(4);
    expect(run.peakSpread(70, 90, 'master')).toBeLessThan(1_000);
  });

  it('a clock that jumps by less than the delay during the election is not held at its wrong time', () => {
    const run = simulate({ clock, span: '100s', timeline: ['70s kill master', '70.1s step kmc 3ms'] });
    expect(run.peakSpread(85, 100, 'master')).toBeLessThan(1_000);
    expect(bugs(run)).toEqual([]);
  });
});

it("devices do not follow a returning Berkeley leader that misread the group's time in its first round", () => {
  const run = simulate({
    span: '120s',
    timeline: ['70s kill master', '100s restart master', '100s delay all:master constant:16ms 1.2s'],
  });
  expect(run.peakSpread(102, 104)).toBeGreaterThan(3_000);
  expect(run.peakSpread(100, 120, 'master')).toBeLessThan(1_000);
  expect(failed(run)).toEqual([]);
});

it("under Cristian a restarted leader stops reading its members once it has adopted the group's time", () => {
  const run = simulate({ clock: 'cristian', span: '100s', timeline: ['10s kill master 5s'] });
  const readings = run.events.filter(({ kind, name }) => kind === 'cristian.read' && name === 'master');
  expect(readings.map(({ how }) => how)).toEqual(['step', ...Array(31).fill('slew')]);
});

it.each(['0ms', '2ms'])(
  'under Cristian a restarted leader reports the whole round trip, with a minimum delay of %s',
  (leastDelay) => {
    const run = simulate({
      clock: 'cristian',
      delay: 'constant:5ms',
      tuning: { cristian: { leastDelay } },
      span: '20s',
      timeline: ['10s kill master 2s'],
    });
    const readings = run.events.filter(({ kind, name }) => kind === 'cristian.read' && name === 'master');
    expect(readings.length).toBeGreaterThan(1);
    for (const { roundTrip } of readings) expect(Math.abs(roundTrip - 10_000)).toBeLessThanOrEqual(2);
  },
);

describe('a Berkeley leader does not stay apart from its followers', () => {
  it('if it stalls while it reads them', () => {
    const timeline = [
      '0s kill mit 7.2s',
      '0s kill sols 7.3s',
      '5.7s stall master 2.1s',
      '7.5s delay master uniform:2ms:480ms 4s',
    ];
    for (const seed of [1, 2, 3, 4, 5, 6]) {
      const run = simulate({ nodes: members, span: '40s', timeline }, seed);
      expect(run.peakSpread(38, 40)).toBeLessThan(3_000);
      expect(bugs(run)).toEqual([]);
    }
  });

  it("if it was paused for ten minutes: it moves to the group's time, and the group stays", () => {
    const run = simulate({
      nodes: members,
      span: '650s',
      timeline: ['20s pause master 600s', '21s drift master 190ppm'],
    });
    expect(run.peakSpread(630, 650)).toBeLessThan(3_000);
    expect(Math.abs(run.error('kmc', 630) - run.error('kmc', 619))).toBeLessThan(3_000);
    expect(bugs(run)).toEqual([]);
  });
});

it('a Berkeley group whose clocks jumped apart refuses one round, and then converges', () => {
  const run = simulate({
    span: '60s',
    timeline: ['20s step kmc 480ms', '20s step mit -480ms', '20s step tapmi 240ms', '20s step sols -240ms'],
  });
  expect(run.events.filter(({ kind }) => kind === 'berkeley.round-refused')).toHaveLength(1);
  expect(run.peakSpread(45, 60)).toBeLessThan(3_000);
  expect(bugs(run)).toEqual([]);
});

it.each([1, 2, 3])('does not keep a rate that a leader had only seconds to measure, with seed %i', (seed) => {
  const { lines } = simulate(
    { clock: 'berkeley', span: '70s', timeline: ['6s kill master', '10s restart master'] },
    seed,
  );
  const { driftPpm, frequencyPpm } = lines.get('master');
  expect(Math.abs(driftPpm + frequencyPpm - (80 - 60 + 100 - 95 + 15) / 5)).toBeLessThan(5);
});
