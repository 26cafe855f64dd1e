/** Scenario files: which fields they accept, and that all errors of a file are reported together. */

import { describe, expect, it } from 'vitest';
import { lockNames } from '../../../../shared/algorithms/locks/index.ts';
import { nodeId } from '../../../../shared/core/protocol.ts';
import { none, seconds } from '../../../../shared/core/time.ts';
import { checkReplay, replayOf } from '../../../../shared/histories/replay/replay.ts';
import { withExpiries } from '../../../../shared/runtime/faults/intervals.ts';
import { nemesisKinds, planNemesis } from '../../../../shared/runtime/faults/nemesis.ts';
import { scenarios } from '../../../../shared/scenarios/catalog/index.ts';
import { readScenario } from '../../../../shared/scenarios/file/reader.ts';
import { checkRun, type Scenario } from '../../../../shared/scenarios/scenario.ts';
import { commandOf } from '../../../../shared/scenarios/text.ts';
import { parseTimelineLine } from '../../../../shared/scenarios/timeline.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';

const read = (value: object): Scenario => {
  const found = readScenario({ lockstep: 1, name: 'mine', ...value });
  return found.ok ? found.scenario : expect.fail(found.errors.join('\n'));
};
const errorsOf = (value: unknown): readonly string[] => {
  const found = readScenario(value);
  return found.ok ? [] : found.errors;
};

const isEntry = ({ kind }: { readonly kind: string }): boolean => kind === 'mutex.entered';

describe('a scenario file', () => {
  it('lets members enter on their own, unless the timeline has enter commands', () => {
    const entries = (value: object): number =>
      runScenario(read({ nodes: 3, mutex: 'central', span: '9s', ...value })).history.filter(isEntry).length;
    expect(entries({})).toBeGreaterThan(3);
    expect(entries({ timeline: ['6s enter kmc'] })).toBe(1);
    expect(entries({ mutex: { algorithm: 'central', think: 'off' } })).toBe(0);
  });

  it.each(lockNames)('lets a node enter with %s even if no election is configured', (algorithm) => {
    const scenario = read({
      nodes: 3,
      mutex: { algorithm, think: 'off', hold: '20ms' },
      span: '8s',
      timeline: ['3s enter kmc'],
    });
    expect(runScenario(scenario).history.filter(isEntry)).toHaveLength(1);
  });

  it('is run, and checked against its expectations', () => {
    const scenario = read({
      nodes: 3,
      election: 'bully',
      mutex: 'central',
      span: '9s',
      timeline: ['3s kill tapmi', '6s enter kmc'],
      expect: { leader: 'mit', entries: 1 },
    });
    expect(checkRun(runScenario(scenario))).toMatchObject({ held: true, expectations: [{ met: true }, { met: true }] });
    expect(checkRun(runScenario({ ...scenario, timeline: [] })).expectations.map(({ met }) => met)).toEqual([
      false,
      false,
    ]);
  });

  it('reports the verdicts that differ from the expected ones', () => {
    const split = { nodes: 3, election: 'bully', span: '15s', timeline: ['3s partition kmc/mit,tapmi 9s'] };
    const unexpected = (verdicts: object): readonly string[] =>
      checkRun(runScenario(read({ ...split, expect: { verdicts } }))).unexpected;
    expect(unexpected({})).toEqual([
      'election.one-leader was expected to end as holds, but its verdict is expected-violation',
    ]);
    expect(unexpected({ 'election.one-leader': 'expected-violation' })).toEqual([]);
    expect(unexpected({ 'election.one-leader': 'expected-violation', 'mutex.exclusion': 'bug' })).toEqual([
      'there is no verdict on mutex.exclusion',
    ]);
  });

  it('with several errors gets all of them reported', () => {
    const wrong = {
      lockstep: 1,
      name: 'My Split',
      nodes: { kmc: { offset: 5 }, bad: { role: 'boss' } },
      loss: 2,
      span: 'soon',
      colour: 'red',
    };
    expect(errorsOf(wrong).map((error) => error.split(':')[0])).toEqual([
      'name',
      'nodes.kmc.offset',
      'nodes.bad.role',
      'loss',
      'span',
      'colour',
    ]);
    expect(errorsOf({ lockstep: 1, name: 'My Split', nodes: 3, timeline: ['3s kill nobody'] })).toHaveLength(2);
    const lines = [
      'partition kmc',
      '3s partition kmc/kmc',
      '3s lose kmc/mit 2',
      '3s kill nobody',
      '4s dance kmc',
      '3s drop bully.maybe',
    ];
    expect(errorsOf({ lockstep: 1, name: 'x', nodes: 3, timeline: lines })).toHaveLength(lines.length);
  });

  it.each([
    [{ lockstep: 8 }, /version 8, but this Lockstep reads versions 1 to 7/],
    [{ lockstep: 3, name: 'x', logical: 'program', clock: 'cristian' }, /remove clock/],
    [{ lockstep: 3, name: 'x', logical: 'program', timeline: ['1s send 1'] }, /two different nodes/],
    [{ lockstep: 3, name: 'x', logical: 'program', timeline: ['1s local 1 2'] }, /unexpected argument/],
    [{ lockstep: 3, name: 'x', timeline: ['1s local 1'] }, /there is no command local/],
    [{ lockstep: 2, name: 'x', clock: 'program', mutex: 'program' }, /found program for both clock and mutex/],
    [
      { lockstep: 2, name: 'x', mutex: { algorithm: 'program', command: 'python3 main.py' } },
      /found the key "command"/,
    ],
    [{}, /this is not a scenario/],
    [null, /this is not a scenario/],
    [{ lockstep: 1, name: 'x', nodes: { a: { id: 1 }, b: { id: 1 } } }, /1 is the id of another node too/],
    [{ lockstep: 1, name: 'x', election: { algorithm: 'ring', mode: 'safe' } }, /only bully has a safe variant/],
    [
      { lockstep: 1, name: 'x', span: '10s', timeline: ['50s kill kmc'] },
      /kill kmc": this line runs 50 s after the start, but the span is 10 s/,
    ],
    [{ lockstep: 5, name: 'x', election: { waitsForMembers: 'on', begins: 'manual' } }, /set begins to auto/],
    [{ lockstep: 1, name: 'x', timeline: ['5s enter kmc'] }, /there is no mutex/],
    [{ lockstep: 1, name: 'x', timeline: ['5s elect kmc'] }, /there is no election/],
  ])('%j is refused in one sentence', (value, why) => expect(errorsOf(value)).toEqual([expect.stringMatching(why)]));
});

describe('a nemesis', () => {
  const plan = (seed: number) => planNemesis({ seed, nodes: ['a', 'b', 'c'], from: none, until: seconds(120) });

  it('depends only on its seed', () => {
    expect(plan(5)).toEqual(plan(5));
    expect(plan(6)).not.toEqual(plan(5));
  });

  it('is unchanged after formatting and parsing', () => {
    const nodes = ['a', 'b', 'c'].map((name, i) => ({ id: nodeId(i + 1), name }));
    for (const { at, ...entry } of Array.from({ length: 60 }, (_, seed) => plan(seed)).flat()) {
      const { verb, args } = commandOf({ at, ...entry });
      const line = [`${at}us`, verb, ...args].join(' ');
      expect(parseTimelineLine(line, { nodes, seed: 1 })).toEqual({ ok: true, entries: [{ at, ...entry }] });
    }
  });

  it('ends all its faults by its end time', () => {
    const all = Array.from({ length: 60 }, (_, seed) => plan(seed)).flat();
    expect(new Set(all.map(({ verb }) => verb)).size).toBeGreaterThan(nemesisKinds.length - 4);
    for (const entry of all)
      expect(entry.at + ('lasts' in entry ? (entry.lasts ?? Number.POSITIVE_INFINITY) : 0)).toBeLessThanOrEqual(
        seconds(120) + 1_000,
      );
    expect(Math.max(...withExpiries(all).map(({ at }) => at))).toBeLessThanOrEqual(seconds(120) + 1_000);
  });
});

it('a recorded history gets the same verdicts as its run', () => {
  const split = scenarios.find(({ name }) => name === 'split-classic') ?? expect.fail();
  const run = runScenario(split);
  const replay = replayOf({ lacksSilences: true, tolerated: [], events: run.history });
  // A history without a header ends at its last event, and the clocks drift on until the end of the span.
  const { span } = replay.run.scenario;
  expect(checkReplay(replay).verdicts).toEqual(checkRun({ ...run, scenario: { ...split, span } }).verdicts);
});
