/**
 * Events that reach the console late, or never, must not give a sound lock the verdict `bug`, and must not hide an
 * overlap.
 */
import { describe, expect, it } from 'vitest';
import { MutexChecker } from '../../../../shared/checkers/mutex/mutex.ts';
import { Monitor } from '../../../../shared/monitor/monitor.ts';
import { EventMerger } from '../../../../shared/monitor/nodes/event-merger.ts';
import { createNodeRecord, recordHello } from '../../../../shared/monitor/nodes/node-record.ts';
import { delaysOf, electionConfigOf, mutexConfigOf } from '../../../../shared/runtime/tuning.ts';
import { readScenario } from '../../../../shared/scenarios/file/reader.ts';
import { clockAssumptionsOf } from '../../../../shared/scenarios/scenario.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';
import { isFailureBeyondGaps } from '../../../helpers/verdicts.ts';

const { scenario, errors } = readScenario({
  lockstep: 1,
  name: 'busy',
  nodes: 5,
  span: '12s',
  mutex: { algorithm: 'ricart-agrawala', think: '300ms' },
});
if (scenario === undefined) throw new Error(errors.join());
const { history } = runScenario(scenario);
/** The trouble starts while this node is in the critical section. */
const entry = history.find(({ kind, trueUs }) => kind === 'mutex.entered' && trueUs > 3e6);

/**
 * From `entry` until 8 s the `silent` nodes send nothing. Then they send the events of that time, or have lost them.
 */
function finalVerdicts(silent, outcome) {
  const mutex = { ...mutexConfigOf(scenario.mutex, delaysOf(scenario)), fencing: true };
  const monitor = new Monitor(
    scenario.nodes,
    'processes',
    clockAssumptionsOf(scenario),
    electionConfigOf(scenario),
    mutex,
  );
  const unsent = new Map(
    monitor.nodes.map(({ id }) => [
      id,
      history.filter(({ node }) => node === id).map((e, i) => ({ ...e, seq: i + 1 })),
    ]),
  );
  for (const node of monitor.nodes)
    monitor.handleFrame(
      node,
      { type: 'hello', bootId: 'b', name: node.name, role: node.role, incarnation: entry.incarnation, trueUs: 0 },
      0,
    );
  for (let nowUs = 1e5; nowUs <= scenario.span; nowUs += 1e5) {
    for (const node of monitor.nodes) {
      const isAffected = silent.includes(node.id);
      const untilUs = isAffected && nowUs < 8e6 ? Math.min(nowUs, entry.trueUs) : nowUs;
      const isLost = ({ trueUs }) => isAffected && outcome === 'lost' && trueUs > entry.trueUs && trueUs < 8e6;
      const due = unsent.get(node.id).filter(({ trueUs }) => trueUs <= untilUs);
      unsent.get(node.id).splice(0, due.length);
      monitor.handleFrame(node, { type: 'events', events: due.filter((event) => !isLost(event)) }, nowUs);
      if (untilUs === nowUs) monitor.handleFrame(node, { type: 'upto', trueUs: nowUs, messages: {} }, nowUs);
    }
    monitor.tick(nowUs);
  }
  return monitor.snapshot.state.verdicts;
}

const others = [1, 2, 3, 4, 5].filter((id) => id !== entry.node);

it.each([
  ['late', 1],
  ['late', 3],
  ['lost', 1],
  ['lost', 3],
])('finds no bug if events are %s, from %i nodes', (outcome, count) => {
  const verdicts = finalVerdicts([entry.node, ...others].slice(0, count), outcome);
  expect(verdicts.filter(isFailureBeyondGaps).map(({ rule, detail }) => `${rule}: ${detail}`)).toEqual([]);
  expect(verdicts.find(({ rule }) => rule === 'mutex.exclusion').verdict).toBe('inconclusive');
});

describe('a node that is paused between two ticks', () => {
  const term = { number: 1, node: 2, incarnation: 1 };
  const entered = { kind: 'mutex.entered', request: 1, token: null, waited: 0 };
  const sent = (kind) => ({ kind: 'message.sent', to: 2, message: { kind, term } });
  const received = (kind) => ({
    kind: 'message.received',
    from: 2,
    message: { kind, term },
    delayUs: 100,
    sentLamport: 1,
  });

  /**
   * Node 2 enters at 2 s, while node 1 is silent from 1 s to 3.2 s. Node 1 then sends the events `withheld`, which
   * happened at 1.05 s. If it is a member, it has been in the critical section since 0.9 s. `living` lists the nodes
   * that are not known to have crashed during the silence.
   */
  function resumeWith(withheld, { mode = 'safe', role = 'member', living = [1, 2] } = {}) {
    const nodes = [createNodeRecord(1, 'kmc', role), createNodeRecord(2, 'mit', 'member')];
    const checker = new MutexChecker({ ...mutexConfigOf({ algorithm: 'central' }), fencing: true });
    const [delivered, missed, lastSeq] = [[], [], { 1: 0, 2: 0 }];
    const merger = new EventMerger(nodes, {
      onEvent(event) {
        checker.observe(event);
        if (event.node === 1 && event.trueUs > 0) delivered.push(event.kind);
      },
      onMissed: (_, assumption) => missed.push(assumption),
      onSilent: () => undefined,
      onSilenceEnded: () => undefined,
    });
    function advanceTo(at, up, alive = up) {
      for (const node of nodes) {
        Object.assign(node, { connected: alive.includes(node.id), gone: !alive.includes(node.id) });
        if (up.includes(node.id)) node.watermark = at;
      }
      merger.advanceTo(at, new Set(up));
    }
    function add(node, trueUs, body) {
      const seq = ++lastSeq[node];
      merger.addEvent({
        seq,
        node,
        incarnation: 1,
        trueUs,
        clockUs: trueUs,
        lamport: seq,
        vector: {},
        hybrid: { l: trueUs, c: 0 },
        ...body,
      });
    }
    function enter(node, trueUs) {
      add(node, trueUs, { kind: 'mutex.requested', request: 1 });
      add(node, trueUs, entered);
    }
    for (const node of nodes) {
      recordHello(node, 'b', 1);
      node.setup = { mode };
      add(node.id, 0, { kind: 'node.started', name: node.name, role: node.role });
    }
    if (role === 'member') enter(1, 0.9e6);
    advanceTo(1e6, [1, 2]);
    delivered.length = 0;
    enter(2, 2e6);
    advanceTo(3.2e6, [2], living);
    for (const body of withheld) add(1, 1.05e6, body);
    advanceTo(3.3e6, [1, 2]);
    return { delivered, missed, overlaps: checker.overlaps };
  }

  it.each([
    ['a poll and its report', [received('berkeley.poll'), sent('berkeley.report')]],
    ['a report', [received('berkeley.report')]],
    ['a request', [sent('cristian.request')]],
    [
      'a reply and its sample',
      [received('cristian.reply'), { kind: 'cristian.sampled', of: 2, server: 0, roundTrip: 200 }],
    ],
  ])('stays in the critical section if it withheld only %s', (_, withheld) => {
    expect(resumeWith(withheld)).toEqual({ delivered: withheld.map(({ kind }) => kind), missed: [], overlaps: 1 });
  });

  it('stays in the critical section if it withheld a poll in classic mode', () => {
    expect(resumeWith([sent('berkeley.poll')], { mode: 'classic' })).toEqual({
      delivered: ['message.sent'],
      missed: [],
      overlaps: 1,
    });
  });

  it('breaks no assumption if it is a device that withheld a sample', () => {
    const { delivered, missed } = resumeWith([{ kind: 'cristian.sampled', of: 2, server: 0, roundTrip: 200 }], {
      role: 'device',
    });
    expect([delivered, missed]).toEqual([['cristian.sampled'], []]);
  });

  it('is started again if it was taken for crashed', () => {
    const { delivered } = resumeWith([sent('berkeley.report')], { living: [2] });
    expect(delivered.filter((kind) => kind.startsWith('node.'))).toEqual(['node.stopped', 'node.started']);
  });

  it.each([
    ['an exit', { kind: 'mutex.exited', request: 1 }],
    ['a poll, which must not be checked against the lease of a later time', sent('berkeley.poll')],
  ])('counts as restarted if it also withheld %s', (_, event) => {
    expect(resumeWith([received('berkeley.report'), event])).toMatchObject({
      delivered: ['node.stopped', 'node.started'],
      missed: ['awake-observer'],
    });
  });
});
