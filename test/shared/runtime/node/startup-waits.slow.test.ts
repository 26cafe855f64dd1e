/** The waits of members for each other, judged by the checkers of a live cluster. */
import { expect, it } from 'vitest';
import { electionDefaults } from '../../../../shared/algorithms/elections/config.ts';
import { electionNames } from '../../../../shared/algorithms/elections/index.ts';
import { RunChecker } from '../../../../shared/checkers/run-checker.ts';
import { isFailure } from '../../../../shared/checkers/verdict.ts';
import { stream } from '../../../../shared/core/random.ts';
import { decodeReason } from '../../../../shared/core/reasons.ts';
import { milliseconds, seconds } from '../../../../shared/core/time.ts';
import { abandonedMembers } from '../../../../shared/runtime/node/node.ts';
import { verdictsOf } from '../../../../shared/scenarios/scenario.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';
import { algorithms, ElectionCluster } from '../../../helpers/sim/election-cluster.ts';
import { scenarioOf } from '../../../helpers/sim/scenario-of.ts';

const ids = [1, 2, 3, 4, 5];

/** `startsMs` has the start time of each member, or `null` for one that does not start. */
function startCluster(startsMs, settings = {}, mutate = (protocol) => protocol, terms = []) {
  const election = { ...electionDefaults, waitsForMembers: true, ...settings };
  const checker = new RunChecker({
    election,
    faults: { nodes: [], delay: null, loss: 0 },
    counting: { equalDelays: false, members: ids },
  });
  /** The pairs `from to` whose connection is not open. */
  const isCut = new Set();
  const withDisksAndCuts = (protocol) => ({
    start: (member, now, stored) =>
      protocol.start(member, now, terms[member.self - 1] ? { term: terms[member.self - 1] } : stored),
    step: (state, input, now) =>
      isCut.has(`${input.from} ${state.detector.member.self}`)
        ? { state, effects: [] }
        : protocol.step(state, input, now),
  });
  const observe = (event) => checker.observe(event);
  const cluster = new ElectionCluster({
    size: 5,
    election,
    down: ids,
    observe,
    mutate: (protocol) => withDisksAndCuts(mutate(protocol)),
  });
  for (const [i, ms] of startsMs.entries())
    if (ms !== null) cluster.at(milliseconds(ms), () => cluster.process(i + 1).start());
  const [violated, atRisk] = [new Set(), new Set()];
  for (let ms = 0; ms < 60_000; ms += 500)
    cluster.at(milliseconds(ms), () => {
      for (const { rule, isViolated, verdict } of checker.verdicts(cluster.sim.now())) {
        if (isViolated) violated.add(rule);
        if (verdict === 'at-risk') atRisk.add(rule);
      }
    });
  const eventsOf = (wanted) => cluster.history.filter(({ kind }) => kind === wanted);
  const wins = () => eventsOf('election.elected').filter(({ node, leader }) => node === leader);
  const reports = () =>
    ids.flatMap((by) => {
      const { state } = cluster.process(by);
      const missing = state ? abandonedMembers(state) : [];
      return missing.length > 0 ? [{ by, missing }] : [];
    });
  return { cluster, atRisk, reports, violated, eventsOf, wins, isCut };
}

const variants = [...algorithms.map((algorithm) => ({ algorithm })), { mode: 'safe' }];

it.each(variants)('with %j, elects the highest member once, soon after the last start, in any order', (settings) => {
  const random = stream(1, 'chance', 1);
  for (let round = 0; round < 5; round++) {
    const starts = ids.map(() => Math.round(14_000 * random()));
    const { cluster, reports, violated, eventsOf, wins } = startCluster(starts, settings);
    cluster.run(seconds(20));
    expect(wins(), `${starts}`).toMatchObject([{ node: 5 }]);
    expect(wins()[0].trueUs).toBeLessThan(milliseconds(Math.max(...starts) + 2_000));
    expect([...eventsOf('heartbeat.suspected'), ...reports(), ...violated]).toEqual([]);
  }
});

it.each([...electionNames.map((algorithm) => ({ algorithm })), { algorithm: 'bully', mode: 'safe' }])(
  'with %j, the first winner has a term above every persisted one',
  (settings) => {
    const random = stream(2, 'chance', 1);
    const upTo = (most) => 1 + Math.floor(most * random());
    for (let round = 0; round < 12; round++) {
      // A term may be of a node that is no longer a member.
      const terms = ids.map(() => (random() < 0.2 ? null : { number: upTo(9), node: upTo(10), incarnation: upTo(3) }));
      const starts = ids.map(() => upTo(3_000));
      const { cluster, wins, eventsOf } = startCluster(starts, settings, undefined, terms);
      cluster.run(seconds(12));
      const input = JSON.stringify({ terms, starts });
      expect(wins()[0].term.number, input).toBeGreaterThan(Math.max(...terms.map((term) => term?.number ?? 0)));
      expect(eventsOf('election.stale'), input).toEqual([]);
      if (settings.algorithm === 'bully') expect(wins(), input).toMatchObject([{ node: 5 }]);
    }
  },
);

it('puts no invariant at risk by its start, but by a later restart', () => {
  const { cluster, atRisk } = startCluster([0, 1_000, 2_000, 3_000, 4_000]);
  cluster.run(seconds(10));
  expect([...atRisk]).toEqual([]);
  cluster.process(1).crash();
  cluster.process(1).start();
  cluster.run(seconds(1));
  expect([...atRisk]).toContain('election.agreement');
});

it('counts the wait from the latest start', () => {
  const { cluster, wins } = startCluster([0, 4_000, 8_000, 12_000, 24_000]);
  cluster.run(seconds(30));
  expect(wins()).toMatchObject([{ node: 5 }]);
});

it.each([
  [[0, 1_000, 2_000, 3_000, null], 4, [5]],
  [[null, 3_000, null, 1_000, 0], 5, [1, 3]],
])('with the starts %j, goes on after 15 s, and only member %i reports %j', (starts, by, missing) => {
  const { cluster, reports, violated, wins } = startCluster(starts);
  cluster.run(seconds(18));
  expect(wins()).toEqual([]);
  cluster.run(seconds(12));
  expect(wins()).toMatchObject([{ node: by }]);
  expect(wins()[0].trueUs).toBeLessThan(seconds(20));
  expect(reports()).toEqual([{ by, missing }]);
  expect([...violated]).toEqual([]);
});

it('violates agreement if the members wait for ever', () => {
  const { cluster, violated } = startCluster([0, 0, 0, 0, null], {}, (protocol) => ({
    ...protocol,
    step: (state, input, now) =>
      input.timer === 'election.listen' ? { state, effects: [] } : protocol.step(state, input, now),
  }));
  cluster.run(seconds(30));
  expect(violated).toContain('election.agreement');
});

it('elects another member if the highest crashes before its election', () => {
  const { cluster } = startCluster([0, 0, 0, 0, 0]);
  cluster.at(milliseconds(400), () => cluster.process(5).crash()).run(seconds(5));
  expect(cluster.leaders()).toEqual([4]);
});

it('waits again after all members have crashed', () => {
  const { cluster, wins } = startCluster([0, 0, 0, 0, 0]);
  for (const id of ids)
    cluster
      .at(seconds(5), () => cluster.process(id).crash())
      .at(seconds(5 * id + 1), () => cluster.process(id).start());
  cluster.run(seconds(30));
  expect(wins().map(({ node }) => node)).toEqual([5, 5]);
});

it('does not delay a failover, and lets a returning leader wait for heartbeats but not for a missing member', () => {
  const [waiting, plain] = [true, false].map((waitsForMembers) => {
    const { cluster, reports, eventsOf, wins } = startCluster([0, 0, 0, 0, 0], { waitsForMembers });
    for (const id of [1, 5]) cluster.at(seconds(10), () => cluster.process(id).crash());
    cluster.at(seconds(15), () => cluster.process(5).start()).run(seconds(40));
    expect(reports()).toEqual([]);
    return [...wins().slice(-2), eventsOf('heartbeat.suspected').at(-1)];
  });
  expect(waiting).toMatchObject([{ node: 4 }, { node: 5 }, { node: 5, peer: 1 }]);
  // The two runs draw different link delays.
  // The returning leader needs its own heartbeat, the peers' next ones, and then the next claim of its successor.
  const waitsMs = [0, 3 * 250, 0];
  for (const [i, { trueUs }] of waiting.entries())
    expect(trueUs).toBeLessThan(plain[i].trueUs + milliseconds(waitsMs[i] + 20));
});

it.each([
  [2_500, 25],
  [60_000, 19],
])(
  'lets a returning leader wait for a connection that opens after %i ms, and has one election until %d s',
  (opensMs, latestS) => {
    const { cluster, wins, eventsOf, isCut } = startCluster([0, 0, 0, 0, 0]);
    cluster.at(seconds(10), () => cluster.process(5).crash());
    cluster.at(seconds(15), () => {
      isCut.add('2 5').add('5 2');
      cluster.process(5).start();
    });
    cluster.at(milliseconds(15_000 + opensMs), () => isCut.clear()).run(seconds(latestS));
    expect(wins().map(({ node }) => node)).toEqual([5, 4, 5]);
    expect(decodeReason(eventsOf('election.started').findLast(({ node }) => node === 5).why).kind).toBe('lower-leader');
    expect(eventsOf('election.started').find(({ trueUs }) => trueUs > seconds(15)).trueUs).toBeGreaterThan(
      seconds(17.5),
    );
  },
);

/** Member 5 leads, crashes at 10 s, and returns at 15 s. Then the connections `cuts` are not open. */
function returnOfLeader(cuts, settings = {}) {
  const started = startCluster([0, 0, 0, 0, 0], settings);
  const { cluster, isCut, eventsOf } = started;
  cluster.at(seconds(10), () => cluster.process(5).crash());
  cluster.at(seconds(15), () => {
    for (const cut of cuts) isCut.add(cut);
    cluster.process(5).start();
  });
  const firstAfterReturn = (kind, node = 5) =>
    eventsOf(kind).find((event) => event.node === node && event.trueUs > seconds(15));
  return { ...started, firstAfterReturn };
}

it('waits for a member that it hears, but that does not hear it yet', () => {
  const { cluster, isCut, wins, firstAfterReturn } = returnOfLeader(['5 2']);
  cluster.at(seconds(17.5), () => isCut.clear()).run(seconds(25));
  expect(firstAfterReturn('election.started').trueUs).toBeGreaterThan(seconds(17.5));
  expect(wins().map(({ node }) => node)).toEqual([5, 4, 5]);
});

it('begins its wait again after each answer', () => {
  const { cluster, isCut, firstAfterReturn } = returnOfLeader(['5 1', '5 2']);
  cluster.at(seconds(17.5), () => isCut.delete('5 1')).at(seconds(20), () => isCut.clear());
  cluster.run(seconds(25));
  expect(firstAfterReturn('election.started').trueUs).toBeGreaterThan(seconds(20));
});

it('follows a higher leader at once, although a member does not hear it', () => {
  const { cluster, isCut, eventsOf } = startCluster([0, 0, 0, 0, 0]);
  cluster.at(seconds(10), () => cluster.process(3).crash());
  cluster.at(seconds(15), () => {
    isCut.add('3 1');
    cluster.process(3).start();
  });
  cluster.run(seconds(15.3));
  expect(eventsOf('election.elected').at(-1)).toMatchObject({ node: 3, leader: 5, incarnation: 2 });
});

it('follows a lower leader at once if any node may lead', () => {
  const { cluster, firstAfterReturn } = returnOfLeader(['5 1', '5 2', '5 3', '5 4'], { algorithm: 'timed' });
  cluster.run(seconds(15.3));
  expect(firstAfterReturn('election.elected').leader).toBeLessThan(5);
});

it('gives its election a higher number than that of a claim which it has deferred', () => {
  // Member 5 hears only the leader, and the leader crashes before the wait ends.
  const { cluster, wins, firstAfterReturn } = returnOfLeader(['1 5', '2 5', '3 5', '5 1', '5 2', '5 3', '5 4']);
  cluster.at(seconds(16), () => cluster.process(4).crash()).run(seconds(25));
  const deferred = wins().find(({ node }) => node === 4).term;
  expect(firstAfterReturn('election.started').number).toBe(deferred.number + 1);
});

it('violates agreement soon if a member that returns never follows a leader', () => {
  const isDeaf = (state, { kind, timer, message }) =>
    state.detector.member.incarnation === 2 &&
    (timer === 'election.listen' || (kind === 'message' && message.leader === 5));
  const { cluster, violated } = startCluster([0, 0, 0, 0, 0], {}, (protocol) => ({
    ...protocol,
    step: (state, input, now) =>
      isDeaf(state, input) && input.kind === 'timer'
        ? { state, effects: [] }
        : protocol.step(
            state,
            isDeaf(state, input) ? { ...input, message: { ...input.message, leader: null, term: null } } : input,
            now,
          ),
  }));
  cluster.at(seconds(20), () => cluster.process(1).crash()).at(seconds(21), () => cluster.process(1).start());
  cluster.run(seconds(28));
  expect(violated).toContain('election.agreement');
});

const withWaits = (fields) =>
  runScenario(scenarioOf({ lockstep: 5, election: { algorithm: 'bully', waitsForMembers: 'on' }, ...fields }));

it.each([
  [[], 0, 2],
  [['0s kill ledger 8s', '1s restart a'], 8, 9],
  [['0s kill ledger', '1s restart a'], 16, 17],
])('with %j, the first request for the lock comes between %i s and %i s', (timeline, fromS, untilS) => {
  const nodes = { a: {}, ledger: { role: 'ledger' } };
  const { history } = withWaits({ nodes, mutex: { algorithm: 'central', think: 'saturated' }, span: '20s', timeline });
  const { trueUs } = history.find(
    ({ kind, incarnation }) => kind === 'mutex.requested' && incarnation === Math.max(1, timeline.length),
  );
  expect(trueUs).toBeGreaterThanOrEqual(seconds(fromS));
  expect(trueUs).toBeLessThan(seconds(untilS));
});

it.each([[[]], [['1s elect a']]])('raises no alarm while a long listen postpones a suspicion: %j', (commands) => {
  const election = { waitsForMembers: 'on', listen: '10s' };
  const run = withWaits({ nodes: ['a', 'b'], election, span: '30s', timeline: ['0s kill b', ...commands] });
  expect(run.history.find(({ kind }) => kind === 'heartbeat.suspected').trueUs).toBeGreaterThan(seconds(10));
  expect(verdictsOf(run).filter(isFailure)).toEqual([]);
});

it('raises no alarm in a scenario while a lone member waits', () => {
  const run = withWaits({
    nodes: ['a', 'b'],
    mutex: 'central',
    span: '34s',
    timeline: ['12s kill b', '20s restart a'],
  });
  expect(run.history.filter(({ kind, incarnation }) => kind === 'election.started' && incarnation === 2)).toEqual([]);
  expect(verdictsOf(run).filter(isFailure)).toEqual([]);
});

it('waits for no member, and so reports none as missing, if elections start on command', () => {
  const election = { ...electionDefaults, begins: 'manual', waitsForMembers: true };
  const cluster = new ElectionCluster({ size: 3, election, down: [1] });
  cluster.sim.run(seconds(5));
  expect(abandonedMembers(cluster.process(3).state)).toEqual([]);
});
