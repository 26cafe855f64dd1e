/**
 * A monitor that connects to a running cluster receives the retained history of one node after the other. Late events
 * must not cause a bug verdict.
 */
import { describe, expect, it } from 'vitest';
import { electionDefaults } from '../../../shared/algorithms/elections/config.ts';
import type { MutexAlgorithm } from '../../../shared/algorithms/locks/config.ts';
import { lockNames } from '../../../shared/algorithms/locks/index.ts';
import { nodeId } from '../../../shared/core/protocol.ts';
import { milliseconds, ppm, seconds } from '../../../shared/core/time.ts';
import type { ConsoleEvent } from '../../../shared/monitor/frames/live-frames.ts';
import { Monitor } from '../../../shared/monitor/monitor.ts';
import type { NodeRecord } from '../../../shared/monitor/nodes/node-record.ts';
import { uniformDelay } from '../../../shared/runtime/faults/delay.ts';
import type { HistoryEvent } from '../../../shared/runtime/history.ts';
import { mutexConfigOf } from '../../../shared/runtime/tuning.ts';
import type { TimelineEntry } from '../../../shared/scenarios/scenario.ts';
import { runScenario } from '../../../shared/simulation/simulator/run-scenario.ts';
import { scenarioOf } from '../../helpers/sim/scenario-of.ts';
import { isUnexplainedViolation } from '../../helpers/verdicts.ts';

const names = ['kmc', 'mit', 'tapmi', 'sols', 'master'];
const perfectClock = { offset: milliseconds(0), drift: ppm(0) };
const cluster = [
  ...names.map((name, i) => ({ ...perfectClock, id: nodeId(i + 1), name, role: 'member' as const })),
  { ...perfectClock, id: nodeId(103), name: 'ledger', role: 'ledger' as const },
];
const lockOf = (algorithm: MutexAlgorithm) =>
  mutexConfigOf({
    algorithm,
    ledger: nodeId(103),
    workload: { think: milliseconds(60), shortest: milliseconds(1), longest: milliseconds(5) },
  });

/** Returns the events that each node retains of its latest incarnation: at most `maxEvents` of the newest. */
function retainedEvents(
  algorithm: MutexAlgorithm,
  timeline: readonly TimelineEntry[],
  maxEvents: (name: string) => number,
) {
  const { history: all } = runScenario({
    name: 'at-work',
    title: 'All members request the lock repeatedly.',
    seed: 7,
    nodes: cluster,
    clock: 'berkeley',
    election: {},
    mutex: lockOf(algorithm),
    delay: uniformDelay(milliseconds(2), milliseconds(8)),
    loss: 0,
    span: seconds(9),
    timeline,
    expectations: [],
  });
  const history = all.slice(0, lastIdleIndex(all) + 1);
  const newest = new Map(history.map(({ node, incarnation }) => [node, incarnation]));
  const retained = new Map(
    cluster.map(({ id, name }) => {
      const own = history.filter((event) => event.node === id && event.incarnation === newest.get(id));
      return [name, own.map((event, i) => ({ ...event, seq: i + 1 })).slice(-maxEvents(name))] as const;
    }),
  );
  return { retained, endUs: history.at(-1)?.trueUs ?? 0 };
}

/**
 * Returns the index of the last event after which no node waits. A node that waits at the end of the run would appear
 * to starve.
 */
function lastIdleIndex(history: readonly HistoryEvent[]): number {
  const waiting = new Set<number>();
  let lastIdle = 0;
  history.forEach(({ kind, node }, i) => {
    if (kind === 'mutex.requested') waiting.add(node);
    if (kind === 'mutex.exited' || kind === 'node.stopped') waiting.delete(node);
    if (waiting.size === 0) lastIdle = i;
  });
  return lastIdle;
}

const newMonitor = (algorithm: MutexAlgorithm): Monitor =>
  new Monitor(cluster, 'processes', { rho: ppm(200) }, electionDefaults, lockOf(algorithm));

function reporterOf(
  monitor: Monitor,
  name: string,
): { report(events: readonly HistoryEvent[]): void; upto(at: number): void; readonly node: NodeRecord } {
  const node = monitor.nodes.find((n) => n.name === name) ?? expect.fail(name);
  return {
    node,
    report(events) {
      const incarnation = events[0]?.incarnation ?? 0;
      if (node.incarnation !== incarnation)
        monitor.handleFrame(node, { type: 'hello', bootId: 'b', name, role: node.role, incarnation, trueUs: 0 }, 0);
      monitor.handleFrame(node, { type: 'events', events: events as unknown as readonly ConsoleEvent[] }, 0);
    },
    upto: (at) => monitor.handleFrame(node, { type: 'upto', trueUs: at, messages: {} }, at),
  };
}

/** Sends the retained events of one node after the other, with a snapshot after each. */
function connectMonitor(
  algorithm: MutexAlgorithm,
  retained: ReadonlyMap<string, readonly HistoryEvent[]>,
  endUs: number,
  order = [...retained.keys()],
): Monitor {
  const monitor = newMonitor(algorithm);
  const reporters = order.map((name) => ({ name, ...reporterOf(monitor, name) }));
  reporters.forEach(({ name, report }, i) => {
    report(retained.get(name) ?? []);
    const at = endUs + 100_000 * (i + 1);
    for (const { upto } of reporters.slice(0, i + 1)) upto(at);
    monitor.tick(at);
  });
  for (const at of [2_000_000, 6_000_000]) {
    for (const { upto } of reporters) upto(endUs + at);
    monitor.tick(endUs + at);
  }
  return monitor;
}

const bugsOf = (monitor: Monitor) => monitor.snapshot.state.verdicts.filter(isUnexplainedViolation);
const verdictOf = (monitor: Monitor, rule: string): string | undefined =>
  monitor.snapshot.state.verdicts.find((v) => v.rule === rule)?.verdict;

const leaderRestart: readonly TimelineEntry[] = [
  { at: seconds(3), verb: 'kill', node: 'master' },
  { at: seconds(5), verb: 'restart', node: 'master' },
];

it('claims no start, and draws no election, that it has not seen', () => {
  const { retained, endUs } = retainedEvents('central', leaderRestart, (name) => (name === 'kmc' ? 200 : 1e9));
  const { journal } = connectMonitor('central', retained, endUs + 10e6);
  expect(journal).toMatchObject({ changes: [], episodes: [{ kind: 'convergence', origin: 'console' }] });
});

it('draws the last election if it has all its events', () => {
  const { retained, endUs } = retainedEvents('central', leaderRestart, () => Number.POSITIVE_INFINITY);
  const election = connectMonitor('central', retained, endUs).journal.lastAt('election');
  expect(election.results.map(({ leader }) => leader)).toEqual([5, 5, 5, 5, 5]);
  expect(election.absences).toMatchObject([{ node: 5, fromUs: null, toUs: 5e6 }]);
});

it.each([1, 1.3, 1.75, 2.6, 3])('has the whole start of a cluster whose members start %d s apart', (apart) => {
  const timeline = names.flatMap((name, i) => [`0s kill ${name}`, `${100 + i * apart * 1_000}ms restart ${name}`]);
  const scenario = { ...scenarioOf({ nodes: names, election: 'bully', span: '20s', timeline }), nodes: cluster };
  const { history } = runScenario(scenario);
  const monitor = newMonitor('central');
  const sources = cluster.map(({ id, name }) => {
    const own = history.filter(({ node }) => node === id);
    const start = own.findLastIndex(({ kind }) => kind === 'node.started');
    const events = own.slice(start).map((event, i) => ({ ...event, seq: i + 1 }));
    // A node reaches its peers before the console reaches it.
    return { ...reporterOf(monitor, name), events, connectsUs: events[0].trueUs + 900_000 };
  });
  for (let at = 100_000; at <= 20e6; at += 100_000) {
    for (const { report, upto, events } of sources.filter(({ connectsUs }) => connectsUs <= at)) {
      const due = events.splice(0, events.findLastIndex(({ trueUs }) => trueUs <= at) + 1);
      if (due.length > 0) report(due);
      upto(at);
    }
    monitor.tick(at);
  }
  expect(monitor.journal.changes.map(({ kind, nodes }) => `${kind} ${nodes}`)).toEqual(['started 103,1,2,3,4,5']);
  expect(bugsOf(monitor)).toEqual([]);
});

describe.each(lockNames)('a running cluster with the lock %s', (algorithm) => {
  it('is checked from its start if all events are retained', () => {
    const { retained, endUs } = retainedEvents(algorithm, [], () => Number.POSITIVE_INFINITY);
    for (const order of [[...retained.keys()], [...retained.keys()].reverse()]) {
      const monitor = connectMonitor(algorithm, retained, endUs, order);
      expect(bugsOf(monitor)).toEqual([]);
      expect(verdictOf(monitor, 'mutex.exclusion')).toBe('holds');
      expect(verdictOf(monitor, 'mutex.counts')).toBe('holds');
      expect(verdictOf(monitor, 'election.agreement')).toBe('holds');
      const entries = [...retained.values()].flat().filter(({ kind }) => kind === 'mutex.entered').length;
      expect(monitor.snapshot.state.verdicts.find(({ rule }) => rule === 'mutex.exclusion')?.detail).toContain(
        `mutual exclusion held in ${entries} ${entries === 1 ? 'entry' : 'entries'}, with no overlap`,
      );
    }
  });

  it('is otherwise checked from the first instant that all nodes retain', () => {
    const { retained, endUs } = retainedEvents(algorithm, [], (name) => ({ mit: 1_500, ledger: 150 })[name] ?? 2_500);
    const monitor = connectMonitor(algorithm, retained, endUs);
    expect(bugsOf(monitor)).toEqual([]);
    expect(verdictOf(monitor, 'mutex.exclusion')).toBe('holds');
    expect(verdictOf(monitor, 'election.agreement')).toBe('holds');
  });

  it('has no bug if a restarted member has lost its earlier events', () => {
    const { retained, endUs } = retainedEvents(algorithm, leaderRestart, () => Number.POSITIVE_INFINITY);
    const monitor = connectMonitor(algorithm, retained, endUs);
    expect(bugsOf(monitor)).toEqual([]);
    expect(verdictOf(monitor, 'mutex.exclusion')).toMatch(/^(?:holds|at-risk)$/);
  });

  it('has no bug if one node reports much later than the others', () => {
    const { retained, endUs } = retainedEvents(algorithm, [], () => Number.POSITIVE_INFINITY);
    const monitor = newMonitor(algorithm);
    const reporters = [...retained.keys()].map((name) => ({ name, ...reporterOf(monitor, name) }));
    for (const { name, report } of reporters) if (name !== 'mit') report(retained.get(name) ?? []);
    for (let at = endUs; at <= endUs + 7_000_000; at += 500_000) {
      for (const { name, upto } of reporters) if (name !== 'mit') upto(at);
      monitor.tick(at);
    }
    reporters.find(({ name }) => name === 'mit')?.report(retained.get('mit') ?? []);
    for (let at = endUs + 7_500_000; at <= endUs + 12_000_000; at += 500_000) {
      for (const { upto } of reporters) upto(at);
      monitor.tick(at);
    }
    expect(bugsOf(monitor)).toEqual([]);
    expect(verdictOf(monitor, 'election.agreement')).toMatch(/^(?:holds|at-risk)$/);
  });
});
