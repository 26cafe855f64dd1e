/** The nine locks in whole clusters: mutual exclusion, message cost, and the effects of pauses and crashes. */

import { describe, expect, it } from 'vitest';
import { lockNames } from '../../../../shared/algorithms/locks/index.ts';
import { isFailure } from '../../../../shared/checkers/verdict.ts';
import { milliseconds, seconds } from '../../../../shared/core/time.ts';
import { scenarios } from '../../../../shared/scenarios/catalog/index.ts';
import type { Scenario } from '../../../../shared/scenarios/scenario.ts';
import { measureSections, runAndCheck } from '../../../helpers/sim/sections.ts';
import { amount, swarm } from '../../../helpers/swarm/swarm.ts';

const scenarioNamed = (name: string): Scenario =>
  scenarios.find((s) => s.name === name) ?? expect.fail(`no scenario ${name}`);
const entryCount = amount(1_000, 10_000);

describe('thousands of entries', () => {
  it.each(lockNames)('do not overlap: %s', (algorithm) => {
    const stay = milliseconds(1);
    const { mutex, bugs, verdicts } = measureSections({
      lock: { algorithm, workload: { think: 'saturated', shortest: stay, longest: stay } },
      nodes: 4,
      entries: entryCount,
    });
    expect(mutex).toMatchObject({ entries: entryCount, overlaps: 0 });
    expect(bugs).toEqual([]);
    expect(verdicts.filter(isFailure)).toEqual([]);
    expect(verdicts.map(({ verdict }) => verdict)).not.toContain('expected-violation');
  });
});

describe('an entry', () => {
  const perEntry = (
    algorithm: (typeof lockNames)[number],
    nodes: number,
    lock = {},
    each = amount(50, 100),
  ): number => {
    const { mutex, verdictOn: finding } = measureSections({
      lock: { algorithm, ...lock },
      nodes,
      entries: each * nodes,
    });
    expect(finding('mutex.counts')).toBe('holds');
    return mutex.messagesPerEntry;
  };

  it.each([
    ['lamport', 4, 9],
    ['lamport', 9, 24],
    ['ricart-agrawala', 4, 6],
    ['ricart-agrawala', 9, 16],
  ] as const)('under %s with %i nodes costs exactly %i messages', (algorithm, nodes, cost) => {
    const { delivered, mutex } = measureSections({ lock: { algorithm }, nodes, entries: 200 });
    expect(mutex.messagesPerEntry).toBe(cost);
    expect(delivered).toBe(200 * cost);
  });
  it.each([
    ['central', 4, 2.25, {}],
    ['central-lease', 4, 2.25, {}],
    ['central', 9, 8 / 3, {}],
    ['central-lease', 9, 8 / 3, {}],
    ['roucairol-carvalho', 4, 6, {}],
    ['roucairol-carvalho', 9, 16, {}],
    ['maekawa', 4, 8, {}],
    ['maekawa', 9, 16, {}],
    ['suzuki-kasami', 4, 3.99, {}],
    ['suzuki-kasami', 9, 9, {}],
    ['raymond', 4, 3, { tree: 'star' }],
    ['raymond', 9, 32 / 9, { tree: 'binary' }],
    ['token-ring', 4, 1, {}],
    ['token-ring', 9, 1, {}],
  ] as const)('under %s with %i saturated nodes costs %f messages', (algorithm, nodes, cost, lock) => {
    expect(Math.abs(perEntry(algorithm, nodes, lock) / cost - 1)).toBeLessThan(0.03);
  });
  it('under Maekawa without contention costs three messages for each other member of the quorum', () => {
    const workload = { think: seconds(20), shortest: milliseconds(5), longest: milliseconds(5) };
    expect(Math.abs(perEntry('maekawa', 4, { workload }, 25) / 6 - 1)).toBeLessThan(0.03);
    expect(Math.abs(perEntry('maekawa', 9, { workload }, 25) / 12 - 1)).toBeLessThan(0.03);
  });
  it('has the same measurement for the same seed, and a different one for another seed', () => {
    const bytes = (seed: number): string =>
      JSON.stringify(measureSections({ lock: { algorithm: 'raymond' }, nodes: 5, entries: 100, seed }));
    expect(bytes(3)).toBe(bytes(3));
    expect(bytes(3)).not.toBe(bytes(4));
  });
});

describe('the order of entries', () => {
  it.each(['lamport', 'ricart-agrawala'] as const)('is that of (timestamp, id): %s', (algorithm) => {
    const workload = { think: milliseconds(60), shortest: milliseconds(5), longest: milliseconds(20) };
    swarm(2, (seed) =>
      expect(
        measureSections({ lock: { algorithm, workload }, nodes: 6, entries: 300, seed }).verdictOn('mutex.order'),
      ).toBe('holds'),
    );
  });
  it('under Suzuki-Kasami bypasses no node more than n - 1 times', () => {
    expect(
      measureSections({ lock: { algorithm: 'suzuki-kasami' }, nodes: 9, entries: amount(500, 2_000) }).verdictOn(
        'mutex.bypass',
      ),
    ).toBe('holds');
  });
});

describe('a holder that is paused past its lease', () => {
  it('has its late write refused, every time', () => {
    swarm(8, (seed) => {
      const { held, run, verdictOn: finding } = runAndCheck(scenarioNamed('holder-paused'), seed);
      expect([held, finding('mutex.fencing'), finding('ledger.value')]).toEqual([true, 'holds', 'holds']);
      expect(run.history.some((e) => e.kind === 'mutex.fenced')).toBe(true);
    });
  });
  it('corrupts the register without fencing, and that is reported', () => {
    swarm(3, (seed) => {
      const { verdictOn: finding } = runAndCheck(scenarioNamed('holder-paused-unfenced'), seed);
      expect([finding('ledger.value'), finding('mutex.fencing')]).toEqual(['expected-violation', 'expected-violation']);
    });
  });
});

describe('a paused token holder', () => {
  it.each(['token-ring', 'suzuki-kasami', 'raymond'] as const)(
    'is presumed crashed, and its token and its late write are refused: %s',
    (algorithm) => {
      const scenario = scenarioNamed('holder-paused');
      swarm(2, (seed) => {
        const { run, verdictOn: finding } = runAndCheck(
          {
            ...scenario,
            mutex: {
              ...scenario.mutex,
              algorithm,
              workload: { think: 'off', shortest: seconds(1), longest: seconds(1) },
            },
          },
          seed,
        );
        expect(run.history.filter((e) => e.kind === 'mutex.regenerated' && e.instead !== null)).toHaveLength(1);
        expect(run.history.filter((e) => e.kind === 'mutex.fenced')).toHaveLength(1);
        expect(finding('mutex.exclusion')).toBe('expected-violation');
        expect([finding('mutex.census'), finding('mutex.fencing'), finding('ledger.value')]).toEqual([
          'holds',
          'holds',
          'holds',
        ]);
      });
    },
  );
});

describe('a crash', () => {
  it.each(['token-ring', 'suzuki-kasami', 'raymond'])('of the holder makes exactly one new token: %s', (algorithm) => {
    swarm(3, (seed) => {
      const { held, verdictOn: finding, run } = runAndCheck(scenarioNamed(`holder-killed-${algorithm}`), seed);
      expect(held).toBe(true);
      expect(finding('mutex.census')).toBe('holds');
      const killed = run.history.find((e) => e.kind === 'node.stopped')?.trueUs ?? 0;
      const made =
        run.history.find((e) => e.kind === 'mutex.regenerated' && e.instead !== null)?.trueUs ??
        Number.POSITIVE_INFINITY;
      expect(made - killed).toBeLessThan(seconds(2.5));
    });
  });
  it.each(['coordinator-killed', 'permission-missing', 'permission-skipped'])(
    'has the expected outcome with any seed: %s',
    (name) => {
      swarm(3, (seed) => expect(runAndCheck(scenarioNamed(name), seed).held).toBe(true));
    },
  );
  it('blocks a lock that needs every permission, and the verdict names the missing node', () => {
    const {
      mutex,
      verdicts,
      verdictOn: finding,
    } = measureSections({ lock: { algorithm: 'ricart-agrawala' }, nodes: 4, entries: 10, down: [2] });
    expect(mutex.entries).toBe(0);
    expect(finding('mutex.progress')).toBe('expected-violation');
    expect(verdicts.find(({ rule }) => rule === 'mutex.progress')?.detail).toContain('p1 is waiting for node 2');
    const suspecting = measureSections({
      lock: { algorithm: 'ricart-agrawala', onCrash: 'suspect' },
      nodes: 4,
      entries: 100,
      down: [2],
    });
    expect(suspecting.mutex).toMatchObject({ entries: 100, overlaps: 0 });
    // The skipped node really was down.
    expect(suspecting.verdictOn('mutex.exclusion')).toBe('holds');
  });
});
