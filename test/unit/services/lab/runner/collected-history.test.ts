/** Where the end of a node that could not tell of it is put. */
import { expect, it } from 'vitest';
import { commonSpan, prepareHistory } from '../../../../../services/lab/runner/collected-history.ts';
import type { HistoryEvent } from '../../../../../shared/history.ts';
import { nodeId } from '../../../../../shared/protocol.ts';
import { guessScenario } from '../../../../../shared/replay/guess.ts';
import { scenarios } from '../../../../../shared/scenario/catalog/index.ts';
import { checkRun } from '../../../../../shared/scenario/scenario.ts';
import { runScenario } from '../../../../../shared/sim/run-scenario.ts';

const at = (trueUs: number, node: number, incarnation: number, kind = 'heartbeat.stalled', more: object = {}) =>
  ({ trueUs, node, incarnation, kind, seq: trueUs, ...more }) as unknown as HistoryEvent;
const ends = (course: readonly HistoryEvent[]) =>
  course.flatMap((e) => (e.kind === 'node.stopped' ? [[e.node, e.incarnation, e.trueUs, e.how]] : []));

it('is where it was last heard of, of one who was killed and of one who was started anew', () => {
  const collected = [at(30, 1, 1), at(10, 1, 1), at(50, 2, 8), at(20, 2, 7), at(90, 3, 1)];
  expect(ends(prepareHistory(collected, new Set([nodeId(1)])))).toEqual([
    [2, 7, 20, 'crashed'],
    [1, 1, 30, 'crashed'],
  ]);
});

it('is where it says itself, where it does, and not where the console noted something', () => {
  const collected = [at(10, 1, 1, 'node.stopped', { how: 'left' }), at(20, 2, 1), at(99, 2, 1, 'command.result')];
  expect(ends(prepareHistory(collected, new Set([nodeId(1), nodeId(2)])))).toEqual([
    [1, 1, 10, 'left'],
    [2, 1, 20, 'crashed'],
  ]);
});

it('that begins in the middle, and earlier for one node than for another, is judged from where all of it reaches back to', () => {
  const { history, scenario } = runScenario(scenarios.find(({ name }) => name === 'mutual-exclusion') ?? expect.fail());
  const seqs = new Map<number, number>();
  const numbered = history.map((event) => {
    const seq = (seqs.get(event.node) ?? 0) + 1;
    seqs.set(event.node, seq);
    return { ...event, seq };
  });
  const kept = numbered.filter(({ node, seq }) => seq > (seqs.get(node) ?? 0) / (2 + (node % 3)));
  const bugs = (course: readonly HistoryEvent[]) =>
    checkRun({ scenario, history: course, from: 0 }).verdicts.flatMap(({ rule, verdict }) => (verdict === 'bug' ? [rule] : []));
  expect(bugs(kept)).not.toEqual([]);
  const whole = commonSpan(kept, scenario.nodes);
  expect(bugs(whole)).toEqual([]);
  expect(
    guessScenario(whole)
      .nodes.map(({ name }) => name)
      .toSorted(),
  ).toEqual(scenario.nodes.map(({ name }) => name).toSorted());
});

it('that has every start is exported whole, although the nodes started at different times', () => {
  const started = (trueUs, node) => at(trueUs, node, 1, 'node.started', { name: `n${node}`, role: 'member' });
  const history = [started(1, 1), at(2, 1, 1), started(3, 2), at(4, 2, 1)];
  expect(
    commonSpan(history, [
      { id: 1, name: 'n1', role: 'member' },
      { id: 2, name: 'n2', role: 'member' },
    ]),
  ).toEqual(history);
});
