/** A copy of a duplicated message is no message of the algorithm, wherever messages are counted. */
import { describe, expect, it } from 'vitest';
import { electionNames } from '../../../shared/algorithms/elections/index.ts';
import { lockNames } from '../../../shared/algorithms/locks/index.ts';
import { Copies } from '../../../shared/checkers/copies.ts';
import { duplicateWindow } from '../../../shared/checkers/limits.ts';
import type { HistoryEvent } from '../../../shared/runtime/history.ts';
import { checkRun } from '../../../shared/scenarios/scenario.ts';
import { figuresOf } from '../../../shared/simulation/report/figures.ts';
import { runScenario } from '../../../shared/simulation/simulator/run-scenario.ts';
import { scenarioOf } from '../../helpers/sim/scenario-of.ts';

const duplicateAll = '0s duplicate all 1';

function simulate(fields: object) {
  const run = runScenario(scenarioOf({ nodes: ['p1', 'p2', 'p3', 'p4'], delay: '10ms', span: '5s', ...fields }));
  const result = checkRun(run);
  const verdictOn = (name: string) => result.verdicts.find(({ rule }) => rule === name);
  return { ...result, verdictOn, history: run.history, figures: figuresOf(run, result) };
}

const meanOf = (detail = ''): number => Number.parseFloat(detail);

it.each(lockNames)('%s costs the same if every message arrives twice', (algorithm) => {
  const mutex = { algorithm, think: 'off' };
  const timeline = ['2s enter p1', '3s enter p2'];
  const plain = simulate({ mutex, timeline }).verdictOn('mutex.counts');
  expect(plain?.verdict).toBe('holds');
  const doubled = simulate({ mutex, timeline: [duplicateAll, ...timeline] }).verdictOn('mutex.counts');
  expect(doubled?.verdict).toBe('holds');
  // An idle token makes a few hops more or fewer, because its sessions begin at other times.
  expect(Math.abs(meanOf(doubled?.detail) / meanOf(plain?.detail) - 1)).toBeLessThan(0.1);
});

it.each(electionNames)(
  '%s delivers each message that it sends once, in the verdict and in the figures',
  (algorithm) => {
    const election = { algorithm, begins: 'manual' };
    const { verdictOn, history, figures } = simulate({ election, timeline: [duplicateAll, '2s elect p1'] });
    const count = (kind: string): number =>
      history.filter((e) => e.kind === kind && 'message' in e && e.message.kind.startsWith(`${algorithm}.`)).length;
    const sent = count('message.sent');
    expect(count('message.received')).toBe(2 * sent);
    const delivered = Object.entries(figures.messages).filter(([kind]) => kind.startsWith(`${algorithm}.`));
    expect(delivered.reduce((sum, [, n]) => sum + n, 0)).toBe(sent);
    expect(verdictOn('election.counts')).toMatchObject({
      detail: expect.stringContaining(`${sent} messages were delivered`),
      cause: { assumption: 'no-duplication' },
    });
  },
);

it('meets an expected number of messages, and does not join two elections', () => {
  const { expectations, verdictOn } = simulate({
    election: { algorithm: 'bully', begins: 'manual' },
    timeline: [duplicateAll, '2s elect p4', '2200ms elect p4'],
    expect: { messages: { 'bully.coordinator': 6 } },
  });
  expect(expectations.filter(({ met }) => !met)).toEqual([]);
  expect(verdictOn('election.counts')).toMatchObject({ elections: 2, finding: expect.stringContaining('3 + 3') });
});

describe('a receipt', () => {
  const receipt = (sentLamport: number, sentUs: number, node = 2) =>
    ({ kind: 'message.received', from: 1, node, sentLamport, trueUs: 500, delayUs: 500 - sentUs }) as HistoryEvent;
  const restart = { kind: 'node.started', node: 1, trueUs: 100 } as HistoryEvent;
  function isLastACopy(...events: readonly HistoryEvent[]): boolean | undefined {
    const copies = new Copies();
    return events.map((event) => copies.observe(event)).at(-1);
  }

  it('is a copy only on the same link', () => {
    expect(isLastACopy(receipt(7, 50), receipt(7, 50))).toBe(true);
    expect(isLastACopy(receipt(7, 50), receipt(7, 50, 3))).toBe(false);
  });

  it('is a copy after a restart of its sender only if it was sent before', () => {
    expect(isLastACopy(receipt(7, 50), restart, receipt(7, 50))).toBe(true);
    expect(isLastACopy(receipt(7, 50), restart, receipt(7, 150))).toBe(false);
    expect(isLastACopy(restart, receipt(7, 50), receipt(7, 150))).toBe(false);
  });

  it('is remembered for a limited number of later messages', () => {
    const others = (length: number) => Array.from({ length }, (_, i) => receipt(8 + i, 60));
    expect(isLastACopy(receipt(7, 50), ...others(duplicateWindow), receipt(7, 50))).toBe(true);
    expect(isLastACopy(receipt(7, 50), ...others(2 * duplicateWindow), receipt(7, 50))).toBe(false);
  });
});
