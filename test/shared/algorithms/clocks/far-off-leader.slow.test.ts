/** The clocks come together again after any one of them jumps or is misread, even the leader's. */
import { describe, expect, it } from 'vitest';
import type { SegmentEvent } from '../../../../shared/checkers/clock/bound.ts';
import { isFailure } from '../../../../shared/checkers/verdict.ts';
import type { NodeId } from '../../../../shared/core/protocol.ts';
import type { TrueTime } from '../../../../shared/core/time.ts';
import type { HistoryEvent } from '../../../../shared/runtime/history.ts';
import { type ClockAt, clockAt, isWithinBound } from '../../../../shared/runtime/oracle.ts';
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
const nodes = { ...members, mobile: { role: 'device', offset: '-350ms', drift: '45ppm' } };
const followers = ['kmc', 'mit', 'tapmi', 'sols'];

interface Sample {
  readonly second: number;
  readonly clocks: ReadonlyMap<string, ClockAt & Pick<SegmentEvent, 'status'>>;
}

interface Run {
  /** Every clock is linear between two samples, so the extremes lie at the samples. */
  readonly samples: readonly Sample[];
  readonly bugs: readonly string[];
  readonly verdictOn: (invariant: string) => string | undefined;
}

function simulate(seed: number, fields: object): Run {
  const read = readScenario({
    lockstep: 2,
    name: 'test',
    election: 'bully',
    delay: 'uniform:2ms:8ms',
    nodes,
    ...fields,
  });
  const scenario = read.ok ? read.scenario : expect.fail(read.errors.join());
  const checker = checkerOf(scenario);
  const segments = new Map<NodeId | null, SegmentEvent>();
  const samples: Sample[] = [];
  function takeSample(at: TrueTime): void {
    const clocks = scenario.nodes.flatMap(({ id, name }) => {
      const own = segments.get(id);
      return own === undefined
        ? []
        : [[name, { ...clockAt(own, segments.get(own.leader), at), status: own.status }] as const];
    });
    samples.push({ second: at / 1e6, clocks: new Map(clocks) });
  }
  function observe(event: HistoryEvent): void {
    checker.observe(event);
    if (event.kind === 'node.stopped') segments.delete(event.node);
    if (event.kind !== 'clock.line') return;
    takeSample(event.trueUs);
    segments.set(event.node, event);
    takeSample(event.trueUs);
  }
  const end = scenario.span as number as TrueTime;
  createScenarioSimulator(scenario, { seed, vectors: false, observe }).run(scenario.span);
  takeSample(end);
  const verdicts = checker.verdicts(end);
  return {
    samples,
    bugs: verdicts.filter(isFailure).map(({ detail }) => detail),
    verdictOn: (invariant) => verdicts.find(({ rule }) => rule === invariant)?.verdict,
  };
}

const rangeOf = (values: readonly number[]): number => Math.max(...values) - Math.min(...values);

/** The samples from the last one before `second`. */
const since = ({ samples }: Run, second: number): readonly Sample[] =>
  samples.slice(samples.findLastIndex((sample) => sample.second < second));

const peakSpread = (run: Run, second: number): number =>
  Math.max(...since(run, second).map(({ clocks }) => rangeOf([...clocks.values()].map(({ errorUs }) => errorUs))));

/** How far the error of a clock has varied since `second`. */
const movementOf = (run: Run, name: string, second: number): number =>
  rangeOf(since(run, second).flatMap(({ clocks }) => clocks.get(name)?.errorUs ?? []));

/** A round ends near 7 s. Each phase has its own seed, and several fall among the round's last probes. */
const phases = [5.1, 5.9, 6.65, 6.75, 6.85, 6.95].map((second, i) => ({ second, seed: i + 1 }));

describe.each(['berkeley', 'cristian'])('under %s', (clock) => {
  describe.each(['master', 'kmc'])('the spread is below 5 ms', (name) => {
    it.each([
      { fault: `step ${name} 500ms`, within: 20 },
      { fault: `step ${name} -500ms`, within: 20 },
      { fault: `step ${name} 19ms`, within: 20 },
      { fault: `step ${name} -9ms`, within: 20 },
      { fault: `leap ${name}`, within: 30 },
    ])('within $within s of `$fault`', ({ fault, within }) => {
      for (const { second, seed } of phases) {
        const run = simulate(seed, { clock, span: `${within + 10}s`, timeline: [`${second}s ${fault}`] });
        expect(peakSpread(run, second + within)).toBeLessThan(5_000);
        // Cristian's followers come to their leader. Any other clock that jumps returns to the group.
        const stays = clock === 'cristian' && name === 'master' ? 'master' : 'mit';
        expect(movementOf(run, stays, second + 0.5)).toBeLessThan(10_000);
        expect(run.bugs).toEqual([]);
      }
    });
  });

  it('the clocks come together if the leader jumps just after its restart', () => {
    const run = simulate(1, { clock, span: '50s', timeline: ['10s kill master --for 5s', '16.1s step master 500ms'] });
    expect(peakSpread(run, 36.1)).toBeLessThan(5_000);
  });

  it.each([1, 2, 3, 4, 5, 6])(
    'no clock leaves the group if the later readings of a restarted leader are slow, with seed %d',
    (seed) => {
      const timeline = ['6s kill master --for 3s', '11.5s delay all:master constant:120ms --for 13s'];
      const run = simulate(seed, { clock, span: '18s', timeline });
      for (const name of Object.keys(nodes)) expect(movementOf(run, name, 11.5)).toBeLessThan(15_000);
    },
  );

  describe.each([
    { cluster: 'clocks that need no correction', nodes: 5 },
    { cluster: 'clocks that drift', nodes },
  ])('a restarted leader of $cluster', ({ nodes }) => {
    const restart = (seed: number, slowFor: string, ...more: readonly string[]): Run => {
      const delays = followers.map((name) => `14s delay master:${name} constant:100ms --for ${slowFor}`);
      return simulate(seed, { clock, nodes, span: '45s', timeline: ['10s kill master --for 5s', ...delays, ...more] });
    };

    it.each([1, 2, 3])('moves no clock if its first reading is slow, with seed %d', (seed) => {
      const run = restart(seed, '3s');
      for (const name of [...followers, 'mobile']) expect(movementOf(run, name, 14)).toBeLessThan(3_000);
      expect(peakSpread(run, 21)).toBeLessThan(5_000);
      expect([run.bugs, run.verdictOn('clock.bound')]).toEqual([[], 'holds']);
    });

    it.each([1, 2, 3])('returns to the group if its readings stay slow for 15 s, with seed %d', (seed) => {
      const run = restart(seed, '15s');
      expect(peakSpread(run, 25)).toBeGreaterThan(40_000);
      for (const name of followers) expect(movementOf(run, name, 14)).toBeLessThan(3_000);
      expect(peakSpread(run, 43)).toBeLessThan(5_000);
      expect([run.bugs, run.verdictOn('clock.bound')]).toEqual([[], 'holds']);
    });

    if (nodes !== 5)
      it('keeps the bound of a device that followed it and is then cut off', () => {
        const run = restart(1, '15s', '27s lose master:mobile 1');
        expect(movementOf(run, 'master', 27)).toBeGreaterThan(40_000);
        expect(run.samples.at(-1)?.clocks.get('mobile')?.boundUs).toBeGreaterThan(0);
        expect(run.verdictOn('clock.bound')).toBe('holds');
      });
  });
});

describe('a Berkeley leader that has jumped', () => {
  it.each([
    ['a member is down', { timeline: ['3s kill kmc'] }],
    ['a member has just restarted', { timeline: ['3s kill kmc --for 2s'] }],
    ['a tenth of the messages is lost', { loss: 0.1 }],
    ['the discipline is `offset`', { tuning: { berkeley: { discipline: 'offset' } } }],
    ['there are only three members', { nodes: { mit: members.mit, sols: members.sols, master: members.master } }],
  ])(
    'returns within 20 s if %s',
    (_, { timeline = [], ...fields }: { timeline?: string[]; [key: string]: unknown }) => {
      for (const { second, seed } of phases) {
        const run = simulate(seed, { ...fields, span: '30s', timeline: [...timeline, `${second}s step master 500ms`] });
        expect(peakSpread(run, second + 20)).toBeLessThan(5_000);
        expect(movementOf(run, 'mit', second)).toBeLessThan(10_000);
        expect(run.bugs).toEqual([]);
      }
    },
  );

  it.each([
    ['a follower jumps with it', { timeline: ['7s step kmc 500ms'] }],
    ['the links take 50 ms', { nodes: 5, delay: '50ms', timeline: [] }],
    ['the discipline is switched', { timeline: ['7.3s switch --discipline kalman'] }],
    ["the cluster switches to Cristian's algorithm", { timeline: ['9.5s switch --clock cristian'] }],
  ])('also returns if %s', (_, { timeline, ...fields }) => {
    const run = simulate(1, { ...fields, span: '30s', timeline: ['7s step master 500ms', ...timeline] });
    expect(peakSpread(run, 27)).toBeLessThan(5_000);
    expect(movementOf(run, 'mit', 7)).toBeLessThan(10_000);
    expect(run.bugs).toEqual([]);
  });

  it('by an hour keeps the other nodes together, and a restart repairs it', () => {
    const timeline = ['10s step master 1h', '20s step kmc 200ms', '20s step mobile 200ms', '45s restart master'];
    const run = simulate(1, { span: '55s', timeline });
    const others = [...(since(run, 44)[0]?.clocks ?? expect.fail())].filter(([name]) => name !== 'master');
    expect(rangeOf(others.map(([, { errorUs }]) => errorUs))).toBeLessThan(5_000);
    expect(peakSpread(run, 54)).toBeLessThan(5_000);
    expect(run.bugs).toEqual([]);
  });

  it('returns if it jumped just before it became the leader', () => {
    const run = simulate(1, { span: '30s', timeline: ['7s step sols 500ms', '7.1s kill master'] });
    expect(peakSpread(run, 27)).toBeLessThan(5_000);
    expect(movementOf(run, 'mit', 7)).toBeLessThan(5_000);
  });

  it.each([1, 2, 3, 4, 5, 6])(
    'breaks no bound that a follower gets after the jump, under loss, with seed %d',
    (seed) => {
      const losses = ['berkeley.adjust', 'cristian.reply'].map((kind) => `7s lose all 0.4 --message ${kind}`);
      const run = simulate(seed, { span: '40s', timeline: [...losses, '7s step master -500ms'] });
      for (const name of [...followers, 'mobile']) {
        const clocks = since(run, 7).flatMap((sample) => sample.clocks.get(name) ?? []);
        const noticed = clocks.findIndex(({ status }) => status === 'disrupted');
        const checks = clocks.slice(noticed).map(isWithinBound);
        expect([noticed > 0, checks.includes(true), checks.includes(false)]).toEqual([true, true, false]);
      }
    },
  );

  it('makes the bound of a follower that hears nothing right again', () => {
    const run = simulate(1, { span: '30s', timeline: ['6s lose master:mobile 1', '7s step master 500ms'] });
    const checks = (second: number) =>
      since(run, second).map(({ clocks }) => isWithinBound(clocks.get('mobile') as ClockAt));
    expect(checks(8)[0]).toBe(false);
    expect(new Set(checks(22))).toEqual(new Set([true]));
  });
});

it.each(phases)('a Berkeley leader that freezes at $second s does not move the group', ({ second, seed }) => {
  for (const seconds of [4, 4.9]) {
    const run = simulate(seed, { span: '22s', timeline: [`${second}s freeze master --for ${seconds}s`] });
    // The round in which the clock runs again may misread a minority, and the next round corrects that.
    const ends = { ...run, samples: [...since(run, second).slice(0, 1), ...run.samples.slice(-1)] };
    for (const name of followers) expect(movementOf(ends, name, second)).toBeLessThan(10_000);
    const peaks = followers.map((name) => movementOf(run, name, second));
    // One period of slewing at 5 % is 100 ms.
    expect(Math.max(...peaks)).toBeLessThan(105_000);
    expect(peaks.filter((us) => us > 10_000).length).toBeLessThanOrEqual(2);
    expect(run.bugs).toEqual([]);
  }
});

describe('a Berkeley leader whose peers have jumped', () => {
  const isDeviceRight = (jumped: readonly string[], ...more: readonly string[]): boolean => {
    const run = simulate(1, { span: '30s', timeline: [...more, ...jumped.map((name) => `7s step ${name} 500ms`)] });
    expect(run.bugs).toEqual([]);
    return since(run, 7).every(({ clocks }) => isWithinBound(clocks.get('mobile') as ClockAt));
  };
  const cutOff = '6s lose master:mobile 1';

  it('keeps the bound of a device that hears nothing, if only a minority did', () =>
    expect(isDeviceRight(followers.slice(2), cutOff)).toBe(true));

  it('keeps the bound of a device that hears the announcement, if all did', () =>
    expect(isDeviceRight(followers)).toBe(true));

  it('breaks the bound of a device that hears nothing, if all did, which is no bug', () =>
    expect(isDeviceRight(followers, cutOff)).toBe(false));
});
