/** A console that is killed and started again has the journal of one that has watched all the time. */
import { expect, it } from 'vitest';
import { stream } from '../../../../shared/core/random.ts';
import { temporaryFolder } from '../../../helpers/run-command.ts';
import { watchWithRestarts } from '../../../helpers/swarm/restarted-console.ts';
import { asyncSwarm } from '../../../helpers/swarm/swarm.ts';

const sides = [
  [1, 2],
  [3, 4, 5],
];
/** About 20 s of a member's events. */
const shortMemory = 150_000;

/** Returns the journal with the gaps, and that of the same run without them. */
async function watchBoth(options) {
  const twin = await watchWithRestarts({ ...options, folder: temporaryFolder(), gaps: [] });
  return { ...(await watchWithRestarts({ ...options, folder: temporaryFolder() })), twin, whole: twin.journal };
}

const ofKind = ({ episodes }, kind) => episodes.filter((episode) => episode.kind === kind);
const listChanges = ({ changes }) => changes.flatMap(({ kind, nodes }) => nodes.map((id) => `${kind} ${id}`)).sort();
const listElections = (journal) =>
  ofKind(journal, 'election').map(({ fromUs, winners, messageCount, cause }) => ({
    fromUs,
    winners,
    messageCount,
    cause: cause?.kind,
  }));
const listPartitions = (journal) => ofKind(journal, 'partition').map(({ fromUs, healedUs }) => [fromUs, healedUs]);

const listViolations = ({ cluster }) =>
  cluster.monitor.snapshot.state.verdicts.flatMap(({ rule, verdict, isViolated }) =>
    isViolated ? `${rule} ${verdict}` : [],
  );

function expectSameStory({ journal, whole }, context = '') {
  expect(listChanges(journal), context).toEqual(listChanges(whole));
  expect(listElections(journal), context).toEqual(listElections(whole));
  expect(listPartitions(journal), context).toEqual(listPartitions(whole));
  expect(journal.changes.map(({ id }) => id).sort((a, b) => a - b)).toEqual(journal.changes.map((_, i) => i + 1));
  expect(new Set(journal.episodes.map(({ id }) => id)).size).toBe(journal.episodes.length);
  for (const { cause } of journal.episodes.filter((episode) => episode.cause !== null))
    expect(journal.changes.find(({ id }) => id === cause.id)?.fromUs, context).toBe(cause.fromUs);
}

it.each([Infinity, shortMemory])('keeps all when it restarts while a member is down (%d)', async (retained) => {
  const lines = [
    [10, 'kill', 5],
    [14, 'start', 5],
    [18, 'split', sides],
    [28, 'heal'],
    [32, 'kill', 1],
    [56, 'start', 1],
  ];
  const both = await watchBoth({ lines, gaps: [[36, 37]], endS: 70, retained });
  const { journal, whole } = both;
  expectSameStory(both);
  const listConvergences = (one) =>
    ofKind(one, 'convergence').map(({ origin, nodes, fromUs, togetherUs }) => [origin, nodes, fromUs, togetherUs]);
  expect(listConvergences(journal)).toEqual(listConvergences(whole));
  expect(journal.curve.samples).toEqual(whole.curve.samples);
  expect(journal.run).toMatchObject({ id: 'run-1', gaps: [{}] });
  const [{ fromUs, toUs }] = journal.run.gaps;
  expect([Math.round(fromUs / 1e6), Math.round(toUs / 1e6)]).toEqual([36, 37]);
  expect(listViolations(both)).toContain('election.one-leader expected-violation');
  expect(listViolations(both)).toEqual(listViolations(both.twin));
});

it.each([Infinity, shortMemory])('finds the crash and the election in its gap (%d)', async (retained) => {
  const both = await watchBoth({ lines: [[33, 'kill', 5]], gaps: [[30, 38]], endS: 50, retained });
  expectSameStory(both);
  expect(listElections(both.journal).at(-1)).toMatchObject({ winners: [4], cause: 'crashed' });
  expect(Math.abs(both.journal.changes.at(-1).fromUs - 33e6)).toBeLessThan(500_000);
});

it.each([
  ['a partition', ['split', sides], ['heal']],
  ['a pause', ['pause', 5], ['resume', 5]],
])('sees the end of %s that began before its gap', async (_, begin, end) => {
  for (const endS of [17, 30]) {
    const lines = [
      [10, ...begin],
      [endS, ...end],
    ];
    expectSameStory(await watchBoth({ lines, gaps: [[15, 20]], endS: 45 }), `it ends at ${endS} s`);
  }
});

it('notes a pause that began in its gap, as the cause of the election', async () => {
  const lines = [
    [10, 'pause', 5],
    [22, 'resume', 5],
  ];
  expectSameStory(await watchBoth({ lines, gaps: [[9, 12]], endS: 30 }));
});

it.each([
  [[]],
  [[[20, 'kill', 2]]],
  [
    [
      [20, 'kill', 2],
      [20.1, 'start', 2],
    ],
  ],
])('shows the states of the nodes that were down or silent, and then %j', async (later) => {
  const lines = [[6, 'kill', 1], [8, 'pause', 2], ...later];
  const both = await watchBoth({ lines, gaps: [[14, 15]], endS: 26 });
  const listStates = ({ cluster }) => cluster.monitor.snapshot.state.nodes.map(({ state }) => state);
  expect(listStates(both)).toEqual(listStates(both.twin));
  const kinds = both.journal.changes.filter(({ fromUs }) => fromUs >= 20e6).map(({ kind }) => kind);
  expect(kinds).toEqual(['crashed', 'restarted'].slice(0, later.length));
  expectSameStory(both);
});

it('goes on at once, without waiting for a member that is down', async () => {
  const lines = [
    [6, 'kill', 1],
    [12.5, 'kill', 5],
  ];
  const { journal } = await watchWithRestarts({ folder: temporaryFolder(), lines, gaps: [[10, 11]], endS: 15.5 });
  expect(journal.lastAt('election')).toMatchObject({ winners: [4], cause: { kind: 'crashed', nodes: [5] } });
});

it('notes the crash of a node that it has reached, but never seen running', async () =>
  expectSameStory(await watchBoth({ lines: [[12, 'kill', 5]], gaps: [[11.67, 11.97]], endS: 20 })));

it('follows clocks that were still coming together', async () => {
  const { journal, whole } = await watchBoth({ lines: [], gaps: [[2, 3]], endS: 15 });
  const [{ id, origin, togetherUs }] = ofKind(whole, 'convergence');
  expect(togetherUs).toBeGreaterThan(3e6);
  expect(ofKind(journal, 'convergence')).toMatchObject([{ id, origin, togetherUs, isOver: true }]);
});

it('does not explain a crash with a command that the old console never finished', async () => {
  const lines = [
    [9, 'recordUnfinishedKill', 5],
    [15, 'kill', 5],
  ];
  const { journal } = await watchWithRestarts({ folder: temporaryFolder(), lines, gaps: [[10, 11]], endS: 20 });
  expect(journal.changes.map(({ kind, commands }) => [kind, commands])).toEqual([
    ['started', undefined],
    ['crashed', undefined],
  ]);
});

it('draws no line through a gap of which the nodes have forgotten the most', async () => {
  const options = { folder: temporaryFolder(), lines: [], gaps: [[10, 90]], endS: 100, retained: shortMemory };
  const { journal } = await watchWithRestarts(options);
  const [before, empty, after] = journal.curve.samples.filter(({ atUs }) => atUs >= 9e6);
  expect([before.errorsUs[0], empty.errorsUs[0]]).toEqual([expect.any(Number), null]);
  expect(after.atUs).toBeGreaterThan(30e6);
  expect(journal.episodes.filter(({ fromUs }) => fromUs > 10e6)).toEqual([]);
});

it('begins a new run if no process of the stored one is left', async () => {
  const ids = [1, 2, 3, 4, 5, 101, 102, 103];
  const lines = ids.flatMap((id) => [
    [10.2, 'kill', id],
    [10.4, 'start', id],
  ]);
  const { journal } = await watchWithRestarts({ folder: temporaryFolder(), lines, gaps: [[10, 11]], endS: 20 });
  expect(journal.run).toEqual({ id: 'run-2', gaps: [] });
  expect(journal.changes.map(({ kind, fromUs }) => [kind, fromUs])).toEqual([['started', 10_400_000]]);
});

function drawRun(seed) {
  const random = stream(seed, 'restarts');
  const pick = (list) => list[Math.floor(random() * list.length)];
  const lines = [];
  let atS = 8;
  for (const id of [5, pick([1, 2, 3, 4]), pick([4, 5])]) {
    const [begin, end] = pick([
      [
        ['kill', id],
        ['start', id],
      ],
      [['split', sides], ['heal']],
    ]);
    lines.push([atS, ...begin], [atS + 7, ...end]);
    atS += 14;
  }
  // The events of a process that ends in a gap are lost with it, so a gap has at most one line.
  const gaps = [12, 30].map((earliestS) => {
    const fromS = earliestS + 10 * random();
    return [fromS, fromS + pick([0.3, 1, 3])];
  });
  return { seed, lines, gaps, endS: atS + 5, retained: pick([Infinity, shortMemory]) };
}

it('loses and repeats no change, election or partition, whenever it restarts', () =>
  asyncSwarm(3, async (seed) => {
    const run = drawRun(seed);
    const both = await watchBoth(run);
    expectSameStory(both, JSON.stringify(run));
    expect(both.journal.run.gaps).toHaveLength(2);
  }));
