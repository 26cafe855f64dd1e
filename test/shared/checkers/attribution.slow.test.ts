/**
 * A violation of mutual exclusion is attributed to the node that was paused inside the critical section, not to one
 * that was paused earlier while idle.
 */
import { expect, it } from 'vitest';
import { mutexDefaults } from '../../../shared/algorithms/locks/config.ts';
import { lockNames } from '../../../shared/algorithms/locks/index.ts';
import { nodeId } from '../../../shared/core/protocol.ts';
import { milliseconds, ppm, seconds } from '../../../shared/core/time.ts';
import { uniformDelay } from '../../../shared/runtime/faults/delay.ts';
import { checkRun, type Scenario, type TimelineEntry } from '../../../shared/scenarios/scenario.ts';
import { runScenario } from '../../../shared/simulation/simulator/run-scenario.ts';

const names = ['kmc', 'mit', 'tapmi', 'sols', 'master'];
const exactClock = { offset: milliseconds(0), drift: ppm(0) };
const action = (at: number, verb: 'pause' | 'resume' | 'enter', node: string): TimelineEntry => ({
  at: seconds(at),
  verb,
  node,
});

const verdictsOf = (span: number, timeline: readonly TimelineEntry[], other: Partial<Scenario> = {}) => {
  const scenario: Scenario = {
    name: 'blamed',
    title: 'A node is paused.',
    seed: 1,
    nodes: [
      ...names.map((name, i) => ({ ...exactClock, id: nodeId(i + 1), name, role: 'member' as const })),
      { ...exactClock, id: nodeId(103), name: 'ledger', role: 'ledger' },
    ],
    clock: 'berkeley',
    election: {},
    mutex: { workload: { think: 'off', shortest: seconds(3), longest: seconds(3) } },
    delay: uniformDelay(milliseconds(2), milliseconds(8)),
    loss: 0,
    span: seconds(span),
    timeline,
    expectations: [],
    ...other,
  };
  return checkRun(runScenario(scenario)).verdicts;
};
const verdictLookup = (span: number, timeline: readonly TimelineEntry[]) => {
  const verdicts = verdictsOf(span, timeline);
  return (rule: string) => verdicts.find((v) => v.rule === rule);
};

const idle = [action(5, 'pause', 'kmc'), action(8, 'resume', 'kmc')];

it('names the holder that was paused in the critical section, not the node that was paused while idle', () => {
  const inside = [
    action(20, 'enter', 'mit'),
    action(20.5, 'pause', 'mit'),
    action(21, 'enter', 'sols'),
    action(23.5, 'resume', 'mit'),
  ];
  const found = verdictLookup(30, [...idle, ...inside]);
  expect(found('mutex.exclusion')).toMatchObject({
    verdict: 'expected-violation',
    detail: expect.stringMatching(
      /sols entered when mit had been in the critical section for \S+ s\. Cause: mit was paused for \S+ s\. The algorithm assumes that no node is paused/,
    ),
    evidence: [
      expect.objectContaining({ node: 2, kind: 'mutex.entered' }),
      expect.objectContaining({ node: 4, kind: 'mutex.entered' }),
      expect.objectContaining({ node: 2, kind: 'heartbeat.stalled' }),
    ],
  });
  expect(found('mutex.fencing')?.verdict).toBe('holds');
});

it('mutual exclusion is at risk for a limited time after a pause', () => {
  expect(verdictLookup(9, [...idle, action(8.5, 'enter', 'sols')])('mutex.exclusion')?.verdict).toBe('at-risk');
  expect(verdictLookup(20, [...idle, action(12, 'enter', 'sols')])('mutex.exclusion')?.verdict).toBe('holds');
});

const partitions = [
  [names.slice(0, 3), names.slice(3)],
  [names.slice(0, 2), [...names.slice(2), 'ledger']],
];
it.each(lockNames)('names the cut link in every verdict that a partition causes, under %s', (algorithm) => {
  const mutex = { algorithm, workload: { ...mutexDefaults.workload, think: milliseconds(300) } };
  const found = partitions
    .flatMap((sides) =>
      (['classic', 'safe'] as const).flatMap((mode) =>
        verdictsOf(13, [{ at: seconds(6), verb: 'partition', sides }], { mutex, election: { mode } }),
      ),
    )
    .filter(({ verdict }) => verdict !== 'holds');
  expect(found.length).toBeGreaterThan(3);
  expect(found.filter(({ detail }) => !/ cut\b/.test(detail)).map(({ rule, detail }) => `${rule}: ${detail}`)).toEqual(
    [],
  );
});

it.each([12, 14, 16])('does not blame the clients of two coordinators for their overlap, at %i s', (span) => {
  const mutex = { algorithm: 'central-lease', workload: { ...mutexDefaults.workload, think: milliseconds(100) } };
  const partition = { at: seconds(6), verb: 'partition', sides: [names.slice(0, 2), names.slice(2)] };
  const { ongoing } = verdictsOf(span, [partition], { mutex }).find(({ rule }) => rule === 'mutex.exclusion');
  expect(ongoing.cause.description).toMatch(/^(mit suspected master|master and mit were both leader)/);
});

it('gives the whole length of a wait that is over, and not its limit', () => {
  const timeline = [action(5, 'pause', 'mit'), action(6, 'enter', 'kmc'), action(46, 'resume', 'mit')];
  const mutex = { algorithm: 'ricart-agrawala', workload: { ...mutexDefaults.workload, think: 'off' } };
  const { finding } = verdictsOf(55, timeline, { mutex }).find(({ rule }) => rule === 'mutex.progress');
  expect(finding).toMatch(/^kmc waited 40(\.\d)? s/);
});
