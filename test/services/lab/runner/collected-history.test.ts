/**
 * Preparation of a history collected from real nodes: missing stop events are added, and the start is cut to the span
 * that all nodes cover.
 */
import { expect, it } from 'vitest';
import { commonSpan } from '../../../../services/lab/runner/collected-history.ts';
import { nodeId } from '../../../../shared/core/protocol.ts';
import { guessScenario } from '../../../../shared/histories/replay/guess.ts';
import type { HistoryEvent } from '../../../../shared/runtime/history.ts';
import { scenarios } from '../../../../shared/scenarios/catalog/index.ts';
import { checkRun } from '../../../../shared/scenarios/scenario.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';
import { prepareHistory } from '../../../helpers/prepare-history.ts';
import { isFailureBeyondGaps } from '../../../helpers/verdicts.ts';

const at = (trueUs: number, node: number, incarnation: number, kind = 'heartbeat.stalled', more: object = {}) =>
  ({ trueUs, node, incarnation, kind, seq: trueUs, ...more }) as unknown as HistoryEvent;
const stopsOf = (events: readonly HistoryEvent[]) =>
  events.flatMap((e) => (e.kind === 'node.stopped' ? [[e.node, e.incarnation, e.trueUs, e.how]] : []));

it('a killed or restarted node gets a stop event at its last event', () => {
  const collected = [at(30, 1, 1), at(10, 1, 1), at(50, 2, 8), at(20, 2, 7), at(90, 3, 1)];
  expect(stopsOf(prepareHistory(collected, new Set([nodeId(1)])))).toEqual([
    [2, 7, 20, 'crashed'],
    [1, 1, 30, 'crashed'],
  ]);
});

it("a node's own stop event is kept, and an event added by the console does not count as its last", () => {
  const collected = [at(10, 1, 1, 'node.stopped', { how: 'left' }), at(20, 2, 1), at(99, 2, 1, 'command.result')];
  expect(stopsOf(prepareHistory(collected, new Set([nodeId(1), nodeId(2)])))).toEqual([
    [1, 1, 10, 'left'],
    [2, 1, 20, 'crashed'],
  ]);
});

it('a history whose nodes begin at different points is checked from the latest of them', () => {
  const { history, scenario } = runScenario(scenarios.find(({ name }) => name === 'mutual-exclusion') ?? expect.fail());
  const seqs = new Map<number, number>();
  const numbered = history.map((event) => {
    const seq = (seqs.get(event.node) ?? 0) + 1;
    seqs.set(event.node, seq);
    return { ...event, seq };
  });
  const retained = numbered.filter(({ node, seq }) => seq > (seqs.get(node) ?? 0) / (2 + (node % 3)));
  const verdictsOn = (history: readonly HistoryEvent[]) => checkRun({ scenario, history, from: 0 }).verdicts;
  expect(verdictsOn(retained).map(({ verdict }) => verdict)).toContain('bug');
  const common = commonSpan(retained, scenario.nodes);
  expect(verdictsOn(common).filter(isFailureBeyondGaps)).toEqual([]);
  expect(
    guessScenario(common)
      .nodes.map(({ name }) => name)
      .toSorted(),
  ).toEqual(scenario.nodes.map(({ name }) => name).toSorted());
});

it('a history with all start events is exported whole, although the nodes started at different times', () => {
  const started = (trueUs, node) => at(trueUs, node, 1, 'node.started', { name: `n${node}`, role: 'member' });
  const history = [started(1, 1), at(2, 1, 1), started(3, 2), at(4, 2, 1)];
  expect(
    commonSpan(history, [
      { id: 1, name: 'n1', role: 'member' },
      { id: 2, name: 'n2', role: 'member' },
    ]),
  ).toEqual(history);
});
