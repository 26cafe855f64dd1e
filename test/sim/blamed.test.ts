/** Who is to blame where two are inside: whoever stood still inside, and not somebody who had stood still idle a while before. */
import { expect, it } from 'vitest';
import { uniformDelay } from '../../shared/faults/delay.ts';
import { mutexDefaults } from '../../shared/locks/config.ts';
import { lockNames } from '../../shared/locks/index.ts';
import { nodeId } from '../../shared/protocol.ts';
import { checkRun, type Scenario, type TimelineEntry } from '../../shared/scenario/scenario.ts';
import { runScenario } from '../../shared/sim/run-scenario.ts';
import { milliseconds, ppm, seconds } from '../../shared/time.ts';

const names = ['kmc', 'mit', 'tapmi', 'sols', 'master'];
const right = { offset: milliseconds(0), drift: ppm(0) };
const does = (at: number, verb: 'pause' | 'resume' | 'enter', node: string): TimelineEntry => ({ at: seconds(at), verb, node });

const verdictsOf = (span: number, timeline: readonly TimelineEntry[], other: Partial<Scenario> = {}) => {
  const scenario: Scenario = {
    name: 'blamed',
    title: 'Somebody stands still.',
    seed: 1,
    nodes: [
      ...names.map((name, i) => ({ ...right, id: nodeId(i + 1), name, role: 'member' as const })),
      { ...right, id: nodeId(103), name: 'ledger', role: 'ledger' },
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
const played = (span: number, timeline: readonly TimelineEntry[]) => {
  const verdicts = verdictsOf(span, timeline);
  return (rule: string) => verdicts.find((v) => v.rule === rule);
};

const idle = [does(5, 'pause', 'kmc'), does(8, 'resume', 'kmc')];

it('blames the holder that stood still inside, by name, and not the one that was idle', () => {
  const inside = [does(20, 'enter', 'mit'), does(20.5, 'pause', 'mit'), does(21, 'enter', 'sols'), does(23.5, 'resume', 'mit')];
  const found = played(30, [...idle, ...inside]);
  expect(found('mutex.exclusion')).toMatchObject({
    verdict: 'expected-violation',
    detail: expect.stringMatching(/sols entered, and mit was inside for \S+ ms by then; mit stood still for \S+ ms$/),
    evidence: [
      expect.objectContaining({ node: 2, kind: 'mutex.entered' }),
      expect.objectContaining({ node: 4, kind: 'mutex.entered' }),
      expect.objectContaining({ node: 2, kind: 'heartbeat.stalled' }),
    ],
  });
  expect(found('mutex.fencing')?.verdict).toBe('holds');
});

it('is at risk after a pause, and not for ever', () => {
  expect(played(9, [...idle, does(8.5, 'enter', 'sols')])('mutex.exclusion')?.verdict).toBe('at-risk');
  expect(played(20, [...idle, does(12, 'enter', 'sols')])('mutex.exclusion')?.verdict).toBe('holds');
});

const divisions = [
  [names.slice(0, 3), names.slice(3)],
  [names.slice(0, 2), [...names.slice(2), 'ledger']],
];
it.each(lockNames)('names the cut in every verdict that a partition brings about, under %s', (algorithm) => {
  const mutex = { algorithm, workload: { ...mutexDefaults.workload, think: milliseconds(300) } };
  const found = divisions
    .flatMap((sides) =>
      (['classic', 'safe'] as const).flatMap((mode) => verdictsOf(13, [{ at: seconds(6), verb: 'partition', sides }], { mutex, election: { mode } })),
    )
    .filter(({ verdict }) => verdict !== 'holds');
  expect(found.length).toBeGreaterThan(3);
  expect(found.filter(({ detail }) => !/ cut\b/.test(detail)).map(({ rule, detail }) => `${rule}: ${detail}`)).toEqual([]);
});
