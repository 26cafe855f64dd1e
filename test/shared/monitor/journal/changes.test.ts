import { expect, it } from 'vitest';
import { AwaitedEffects } from '../../../../shared/monitor/journal/awaited-effects.ts';
import { JournalWriter } from '../../../../shared/monitor/journal/writer.ts';
import { describeChangeInFull } from '../../../../shared/monitor/sentences/changes.ts';
import { partitionExplainer } from '../../../../shared/monitor/steps/partition.ts';
import { mutexConfigOf, nodeConfig } from '../../../../shared/runtime/tuning.ts';

const setup = { election: 'bully', mode: 'classic', clock: 'berkeley', discipline: 'strip', mutex: 'central' };

/** Each line is `[seconds, node, kind, fields]`. */
function journalOf(lines) {
  const nodes = [1, 2, 3].map((id) => ({ id, name: `p${id}`, role: 'member' }));
  const writer = new JournalWriter(nodes, { mutex: mutexConfigOf({}) }, nodeConfig('member', 'berkeley'));
  writer.assumeSetup({ ...setup, number: 0 });
  for (const [seconds, node, kind, fields] of lines)
    writer.observe({ seq: 1, incarnation: 1, node, kind, trueUs: Math.round(seconds * 1e6), ...fields });
  writer.advanceTo(100e6, []);
  return writer.journal;
}

const changesOf = (lines) =>
  journalOf(lines).changes.map(({ fromUs, kind, nodes }) => `${fromUs / 1e6} ${kind} ${nodes}`.trim());

/** The sentences of the changes after the start. */
function sentencesOf(lines) {
  const sentenceOf = (change) => describeChangeInFull(change, (id) => 'abc'[id - 1]).replaceAll('\u00a0', ' ');
  return journalOf([...start, ...lines])
    .changes.slice(1)
    .map((change) => `${change.fromUs / 1e6} ${sentenceOf(change)}`);
}

const start = [1, 2, 3].map((node) => [1, node, 'node.started']);
const shape = (seconds, node, verb, to = [], more = {}) => [
  seconds,
  node,
  'link.shaped',
  { verb, to, how: '', lasts: null, ...more },
];
const split = (seconds, more) => [
  shape(seconds, 1, 'partition', [2, 3], more),
  ...[2, 3].map((node) => shape(seconds + 0.001, node, 'partition', [1], more)),
];
const heal = (seconds) => [1, 2, 3].map((node) => shape(seconds, node, 'heal'));

it('dates the start of the cluster by its first node, and not by when the console heard of it', () => {
  expect(
    changesOf([
      [3, 1, 'node.started'],
      [1, 2, 'node.started'],
    ]),
  ).toEqual(['1 started 1,2']);
});

it('has a crash once, whether the node or the console records it, or both', () => {
  const lines = [
    [5, 1, 'node.stopped', { how: 'crashed' }],
    [5, 1, 'node.silent'],
    [6, 2, 'node.silent'],
  ];
  const restart = [
    [20, 1, 'node.started', { incarnation: 2 }],
    [20, 1, 'node.heard', { incarnation: 2 }],
  ];
  expect(changesOf([...start, ...lines, ...restart]).slice(1)).toEqual([
    '5 crashed 1',
    '6 crashed 2',
    '20 restarted 1',
  ]);
});

it('keeps a node that was cut off unreachable until the console hears it, although it recorded events', () => {
  const changes = changesOf([
    ...start,
    [5, 3, 'node.silent', { state: 'unreachable' }],
    [7, 3, 'heartbeat.suspected', { peer: 1 }],
    [13, 3, 'node.heard'],
  ]);
  expect(changes.slice(1)).toEqual(['5 unreachable 3', '13 resumed 3']);
});

it('calls a process unreachable that seemed to have crashed, but went on', () => {
  const changes = changesOf([...start, [5, 1, 'node.silent'], [5, 2, 'node.silent'], [9, 1, 'node.heard']]);
  expect(changes.slice(1)).toEqual(['5 crashed 2', '5 unreachable 1', '9 resumed 1']);
});

it('keeps two partitions apart that follow each other at once', () => {
  const second = [shape(5.1, 2, 'partition', [1, 3]), ...[1, 3].map((node) => shape(5.1, node, 'partition', [2]))];
  expect(changesOf([...start, ...split(5), ...second]).slice(1)).toEqual([
    '5 partitioned 1,2,3',
    '5.1 partitioned 2,1,3',
  ]);
});

it('says that a partition remains when another one ends', () => {
  const second = [shape(7, 2, 'partition', [3], { lasts: 2e6 })];
  const last = journalOf([...start, ...split(5), ...second]).episodes.findLast(({ kind }) => kind === 'partition');
  expect(partitionExplainer.headline(last, { nameOf: (id) => 'abc'[id - 1] })).toBe(
    'Another partition remained: a was cut off from b and c',
  );
});

it('has a partition once, and its end by a heal or by its duration', () => {
  expect(changesOf([...start, ...split(5), ...heal(9), ...split(20, { lasts: 3e6 })]).slice(1)).toEqual([
    '5 partitioned 1,2,3',
    '9 healed 1,2,3',
    '20 partitioned 1,2,3',
    '23 healed',
  ]);
});

it('has no new partition when a restarted node records it, or when another fault is healed', () => {
  const restart = [
    [7, 1, 'node.silent'],
    [8, 1, 'node.started', { incarnation: 2 }],
    shape(8, 1, 'partition', [2, 3], { incarnation: 2 }),
  ];
  const changes = changesOf([...start, ...split(5), ...restart, ...heal(12), ...split(12)]);
  expect(changes.slice(1)).toEqual(['5 partitioned 1,2,3', '7 crashed 1', '8 restarted 1']);
});

const partitioned = '5 The network was partitioned: a was cut off from b and c';
const lose = (seconds, node, to, more) => shape(seconds, node, 'lose', to, { how: '0.3', ...more });

it('names the sides of a partition, and does not call a cut in one direction a partition', () => {
  expect(sentencesOf(split(5, { lasts: 3e6 }))).toEqual([partitioned, '8 The partition ended']);
  expect(sentencesOf([shape(5, 1, 'partition', [3])])).toEqual(['5 The links from a to c were cut']);
  const apart = [1, 2, 3].map((node) => shape(5, node, 'partition', [1, 2, 3].toSpliced(node - 1, 1)));
  expect(sentencesOf(apart)).toEqual(['5 The network was partitioned into 3 sides: a; b; c']);
});

it('does not end a partition again that was healed', () =>
  expect(sentencesOf([...split(5, { lasts: 3e6 }), ...heal(6)])).toEqual([partitioned, '6 The partition ended']));

it('has a command once, although a slow node records it much later', () => {
  const [first, ...others] = split(5);
  const [slowHeal, ...heals] = heal(9);
  const lines = [...others, first.with(0, 5.8), ...heals, slowHeal.with(0, 9.8)];
  expect(sentencesOf(lines)).toEqual([partitioned.replace('5', '5.001'), '9 The partition ended']);
  expect(journalOf([...start, ...lines]).episodes).toMatchObject([{ healedUs: 9e6, cuts: { length: 3 } }]);
});

it('ends a partition when it is healed, although a paused node learns of that later', () => {
  const [late, ...heals] = heal(9);
  const pause = [7, 1, 'node.silent', { state: 'paused' }];
  const lines = [...split(5), pause, ...heals, lose(12, 2, [3]), [20, 1, 'node.heard'], late.with(0, 20)];
  expect(sentencesOf(lines).slice(2)).toEqual([
    '9 The partition ended',
    '12 The links from b to c got the fault “lose 0.3”',
    '20 a resumed',
  ]);
});

it('says which of two faults was healed', () =>
  expect(sentencesOf([...split(5), lose(8, 1, [], { lasts: 60e6 }), ...heal(12), ...split(12)])).toEqual([
    partitioned,
    '8 The links from a to all nodes got the fault “lose 0.3” for 1 min',
    '12 The fault “lose 0.3” ended',
  ]));

it('has no new fault for one message when a restarted node records it', () => {
  const nth = { how: '1 number 3' };
  const again = { ...nth, incarnation: 2 };
  const lines = [lose(5, 1, [], nth), [7, 1, 'node.silent'], [8, 1, 'node.started', again], lose(9, 1, [], again)];
  expect(sentencesOf(lines).slice(1)).toEqual(['7 a crashed', '8 a restarted']);
});

it('joins the jumps of several clocks, but not two jumps of one', () => {
  const jump = (seconds, node) => [seconds, node, 'clock.fault', { fault: 'step', by: 1e5 * node }];
  expect(sentencesOf([jump(5, 1), jump(5, 2), jump(5.25, 2)])).toEqual([
    '5 2 clocks jumped: a by +100.0 ms and b by +200.0 ms',
    '5.25 b’s clock jumped by +200.0 ms',
  ]);
});

const switched = (seconds, node, number, more) => [
  seconds,
  node,
  'node.switched',
  { ...setup, number, generation: number, ...more },
];

it('tells each switch once, with the old and the new algorithm', () => {
  const [off, ring] = [{ mutex: null }, { election: 'ring', mutex: 'raymond' }];
  const lines = [switched(2, 3, 1, off), switched(3, 1, 1, off), switched(5, 3, 2, ring), switched(7, 3, 3, ring)];
  expect(sentencesOf([...lines, switched(20, 1, 3, ring), switched(30, 1, 3, ring)])).toEqual([
    '2 The cluster switched the lock from Central lock to off (change 1)',
    '5 The cluster switched the election algorithm from Bully to Ring, and the lock from off to Raymond (change 2)',
    '7 c restarted the lock (change 3)',
  ]);
});

it('does not tell a switch again when a node catches up on several', () => {
  const [ring, timed] = [{ election: 'ring' }, { election: 'timed' }];
  const lines = [switched(5, 3, 1, ring), switched(6, 3, 2, timed), switched(9, 1, 1, ring), switched(9, 1, 2, timed)];
  expect(changesOf([...start, ...lines]).slice(1)).toEqual(['5 switched 3', '6 switched 3']);
});

it('has the switches of both sides of a partition, which have one number', () => {
  const [ring, cristian] = [{ election: 'ring' }, { clock: 'cristian' }];
  expect(sentencesOf([switched(5, 3, 1, ring), switched(6, 2, 1, cristian), switched(9, 2, 1, ring)])).toEqual([
    '5 The cluster switched the election algorithm from Bully to Ring (change 1)',
    '6 The cluster switched the clock algorithm from Berkeley to Cristian (change 1)',
  ]);
});

it('says that a restart needed no election, unless a node has started one', () => {
  const restart = [
    [5, 1, 'node.silent'],
    [8, 1, 'node.started', { incarnation: 2 }],
  ];
  const accept = [9, 1, 'election.elected', { incarnation: 2, leader: 3, term: { number: 1, node: 3 } }];
  expect(sentencesOf([...restart, accept]).at(-1)).toBe(
    '8 a restarted. a found a higher leader, c, and so started no election',
  );
  expect(sentencesOf([...restart, [8.5, 2, 'election.started'], accept]).at(-1)).toBe('8 a restarted');
});

/** The note of a console's command, and of its result. */
const given = (seconds, node, verb, number, more) => [
  seconds,
  node,
  'command.given',
  { verb, args: ['abc'[node - 1]], nodes: [node], afterUs: 0, number, ...more },
];
const result = (seconds, node, number, ok = true) => [seconds, node, 'command.result', { number, ok }];
const crash = (seconds, node) => [seconds, node, 'node.silent', { clockUs: null }];

it('keeps two commands apart, however soon one follows the other', () => {
  const lines = [given(5, 3, 'kill', 1), crash(5, 3), given(5.05, 2, 'kill', 2), crash(5.05, 2)];
  expect(sentencesOf([...lines, result(6, 3, 1), result(6, 2, 2)])).toEqual(['5 c crashed', '5.05 b crashed']);
});

it('has one change for the commands of one action, however late their effects are', () => {
  const commands = [1, 2].map((node) => given(5, node, 'kill', node, { group: 'all' }));
  expect(sentencesOf([...commands, crash(5, 1), result(6, 1, 1), crash(9, 2), result(9, 2, 2)])).toEqual([
    '5 a and b crashed',
  ]);
});

it('does not list a command that has failed, or blame it for a later crash', () => {
  const { changes } = journalOf([...start, given(5, 3, 'kill', 1), result(5.1, 3, 1, false), crash(8, 3)]);
  expect(changes.slice(1).map(({ fromUs, kind, commands }) => [fromUs, kind, commands])).toEqual([
    [8e6, 'crashed', undefined],
  ]);
});

it('gives a command that is reported when it is done the time of its effect', () => {
  const silence = [5, 3, 'node.silent', { state: 'unreachable' }];
  expect(sentencesOf([silence, given(7, 3, 'pause', undefined, { isDone: true })])).toEqual(['5 c was paused']);
});

it('names the command calm as its button does', () => {
  expect(sentencesOf([given(5, 1, 'calm', 1, { args: [], nodes: [] }), result(5.1, 1, 1)])).toEqual([
    '5 All faults were undone',
  ]);
});

it('says that a stalled node was stalled, although the console only finds it unreachable', () => {
  const lines = [given(5, 3, 'stall', 1, { lasts: 4e6 }), [5.05, 3, 'node.silent', { state: 'unreachable' }]];
  expect(sentencesOf([...lines, [9.06, 3, 'node.heard'], result(9.06, 3, 1)])).toEqual([
    '5 c was stalled for 4 s',
    '9 c resumed',
  ]);
});

it('has one change for the pause of a stalled node', () => {
  const silence = (seconds, state) => [seconds, 3, 'node.silent', { state }];
  const lines = [silence(5, 'unreachable'), given(6, 3, 'pause', undefined), silence(6.1, 'paused')];
  expect(changesOf([...start, ...lines]).slice(1)).toEqual(['5 unreachable 3', '6 paused 3']);
});

it('has a pause of the whole cluster and its console, which only the nodes can report', () => {
  const stalls = [1, 2, 3].map((node) => [25, node, 'heartbeat.stalled', { gap: 20e6 }]);
  expect(sentencesOf(stalls)).toEqual(['5 a, b and c stalled for 20 s']);
});

it('does not take a silence after the end of a short pause for the effect of that pause', () => {
  const pause = { verb: 'pause', nodes: [3], trueUs: 5e6, afterUs: 0, lasts: 1e6 };
  const causeAt = (trueUs) => {
    const awaited = new AwaitedEffects();
    awaited.add(pause, new Map([[3, 'running']]));
    return awaited.take('paused', { kind: 'node.silent', node: 3, trueUs });
  };
  expect([causeAt(5.5e6), causeAt(7e6)]).toEqual([pause, undefined]);
});
