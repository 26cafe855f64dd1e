/**
 * A live cluster's first Berkeley round takes the mean of all clocks. A later round does so only if no two clocks
 * agree, so one faulty clock cannot move clocks that were in sync.
 */
import { describe, expect, it } from 'vitest';
import { protocolConfig } from '../../../../services/common/config/protocol-config.ts';
import { firstRoundExplainer } from '../../../../services/common/first-round.ts';
import { clusterOf } from '../../../../services/launcher/cluster.ts';
import { isFailure } from '../../../../shared/checkers/verdict.ts';
import { writeHistorySpan } from '../../../../shared/histories/file/history.ts';
import { scenarioConfigOf } from '../../../../shared/histories/file/run-record.ts';
import { checkReplay, replayOf } from '../../../../shared/histories/replay/replay.ts';
import { errorAt } from '../../../../shared/runtime/oracle.ts';
import { readScenario } from '../../../../shared/scenarios/file/reader.ts';
import { checkerOf } from '../../../../shared/scenarios/scenario.ts';
import { createScenarioSimulator } from '../../../../shared/simulation/simulator/run-scenario.ts';
import { parseHistory } from '../../../helpers/released-history.ts';

const members = clusterOf().filter(({ role }) => role === 'member');
const nodes = Object.fromEntries(
  members.map(({ name, offsetMs, driftPpm }) => [name, { offset: `${offsetMs}ms`, drift: driftPpm.real }]),
);
const { firstRound } = protocolConfig({}, 'member', []).berkeley;

function run(fields = {}, berkeley: object = { firstRound }, seed = 1) {
  const read = readScenario({ lockstep: 2, name: 'test', election: 'bully', span: '60s', nodes, ...fields });
  if (!read.ok) throw new Error(JSON.stringify(read));
  const scenario = { ...read.scenario, tuning: { berkeley: { settle: 3e6, ...berkeley } as never } };
  const history = [];
  createScenarioSimulator(scenario, { seed, vectors: false, observe: (event) => history.push(event) }).run(
    scenario.span,
  );
  const rounds = history.filter(({ kind }) => kind === 'berkeley.round-finished');
  const errorMsOf = (id) =>
    errorAt(
      history.findLast(({ kind, node }) => kind === 'clock.line' && node === id),
      scenario.span as never,
    ) / 1_000;
  const verdictsOf = (events = history) => {
    const checkers = checkerOf(scenario);
    for (const event of events) checkers.observe(event);
    return checkers.verdicts(scenario.span as never);
  };
  return { scenario, history, rounds, errorMsOf, verdictsOf };
}

const averageVerdict = (verdicts) => verdicts.find(({ rule }) => rule === 'berkeley.average');
const meanRounds = (rounds) => rounds.filter(({ rule }) => rule === 'mean');

describe.each(['strip', 'offset'])('with the discipline %s', (discipline) => {
  it('the first round moves all five clocks to their mean, and later rounds use gamma', () => {
    const { rounds, history, errorMsOf, verdictsOf } = run({ span: '10s' }, { firstRound, discipline });
    const [first, ...later] = rounds;
    expect(first).toMatchObject({ rule: 'mean', agreeing: 5, heard: 5 });
    expect(new Set(later.map(({ rule }) => rule))).toEqual(new Set(['gamma']));
    // The offsets of the five clocks add up to -20 ms, and master starts at +30 ms.
    expect(
      Math.abs(history.find(({ kind, node }) => kind === 'berkeley.adjusted' && node === 5).by + 34_000),
    ).toBeLessThan(3_000);
    for (const { id } of members) expect(Math.abs(errorMsOf(id) + 4)).toBeLessThan(5);
    expect(verdictsOf().filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
    expect(averageVerdict(verdictsOf()).detail).not.toContain('median');
  });

  const restartAll = (names) => names.flatMap((name) => [`10s kill ${name}`, `14s restart ${name}`]);
  it.each([
    ['the leader is killed while a clock jumps', ['10s kill master', '10s step mit 60s']],
    ['a follower restarts with a wild clock', ['9s step mit 60s', ...restartAll(['mit'])]],
    ['the leader restarts with a wild clock', ['9900ms step master 60s', ...restartAll(['master'])]],
    [
      'all members but kmc restart, one with a wild clock',
      ['9900ms step master 60s', ...restartAll(['mit', 'tapmi', 'sols', 'master'])],
    ],
    [
      'three members restart behind a partition, one with a wild clock',
      [
        '9900ms step sols 60s',
        '10s partition kmc,mit / tapmi,sols,master --for 15s',
        ...restartAll(['tapmi', 'sols', 'master']),
      ],
    ],
    ['a member lies to a restarted leader', ['9s lie mit 60s', ...restartAll(['master'])]],
  ])('the group keeps its time when %s', (_, timeline) => {
    for (const seed of [1, 2, 3]) {
      const { rounds, errorMsOf, verdictsOf } = run({ timeline }, { firstRound, discipline }, seed);
      expect(meanRounds(rounds)).toEqual([rounds[0]]);
      expect(Math.abs(errorMsOf(1))).toBeLessThan(1_000);
      expect(verdictsOf().filter(isFailure)).toEqual([]);
    }
  });
});

it('a restarted leader recognises corrected peers on slow links, and leaves its own clock out', () => {
  const timeline = ['10s kill master', '11s scramble', '12s restart master'];
  const { rounds } = run({ delay: 'uniform:40ms:90ms', timeline });
  const first = rounds.find(({ node, trueUs }) => node === 5 && trueUs > 12e6);
  expect(first.averaged).not.toContain(5);
});

it('takes the mean again after all members have restarted', () => {
  const { rounds, verdictsOf } = run({
    timeline: members.flatMap(({ name }) => [`20s kill ${name}`, `21s restart ${name}`]),
  });
  expect(meanRounds(rounds)).toHaveLength(2);
  expect(averageVerdict(verdictsOf()).verdict).toBe('holds');
});

it('leaves out a wild clock in the first round if the others agree', () => {
  const { rounds } = run({ span: '10s', nodes: { kmc: {}, mit: {}, tapmi: { offset: '60s' }, sols: {}, master: {} } });
  expect(rounds[0]).toMatchObject({ rule: 'gamma', agreeing: 4 });
});

it('is the median in a scenario', () => expect(run({ span: '10s' }, {}).rounds[0].rule).toBe('median'));

describe('the checker', () => {
  it('blames a liar that moves the first mean', () => {
    const { verdictsOf } = run({ timeline: ['0s lie mit 60s'] });
    expect(averageVerdict(verdictsOf())).toMatchObject({
      verdict: 'expected-violation',
      detail: expect.stringContaining('mit'),
    });
  });

  it('accepts the first mean if a majority only just fails to agree', () => {
    const close = {
      kmc: { offset: '0ms' },
      mit: { offset: '12ms' },
      tapmi: { offset: '26ms' },
      sols: { offset: '900ms' },
      master: { offset: '2s' },
    };
    const { rounds, verdictsOf } = run({ span: '10s', nodes: close });
    expect(rounds[0].rule).toBe('mean');
    expect(averageVerdict(verdictsOf()).verdict).toBe('holds');
  });

  it('reports a first mean outside the range of the clocks as a bug', () => {
    const { history, rounds, verdictsOf } = run({ span: '10s' });
    expect(
      averageVerdict(verdictsOf(history.map((e) => (e === rounds[0] ? { ...e, average: 600_000 } : e)))).verdict,
    ).toBe('bug');
  });

  it('reports a later mean that follows a wild clock as a bug', () => {
    const { history, rounds, verdictsOf } = run({ timeline: ['10s step mit 60s'] });
    const outvoting = rounds.find(({ agreeing, averaged }) => agreeing === 4 && averaged.length === 5);
    const later = rounds.slice(rounds.indexOf(outvoting));
    expect(
      averageVerdict(verdictsOf(history.map((e) => (later.includes(e) ? { ...e, rule: 'mean', average: 12e6 } : e))))
        .verdict,
    ).toBe('bug');
  });

  it.each([[[]], [['0s lie mit 60s']]])(
    'gives the same verdict for the saved history, with the faults %j',
    (timeline) => {
      const { scenario, history, verdictsOf } = run({ span: '10s', timeline });
      const info = {
        release: '0.2.0',
        runtime: 'simulator',
        config: scenarioConfigOf(scenario),
        switches: [],
        caveats: [],
      };
      const text = writeHistorySpan({ header: { run: info }, events: history, untilUs: scenario.span });
      expect(text).not.toContain('firstRound');
      expect(averageVerdict(checkReplay(replayOf(parseHistory(text))).verdicts)).toEqual(averageVerdict(verdictsOf()));
    },
  );
});

it('is explained with a sum that a reader can check', () => {
  const explain = firstRoundExplainer((id) => members[id - 1]?.name ?? '');
  const { history } = run({
    span: '10s',
    delay: 'none',
    nodes: Object.fromEntries(members.map((m) => [m.name, { offset: `${m.offsetMs}ms`, drift: 0 }])),
  });
  expect(history.flatMap((event) => explain(event) ?? [])).toEqual([
    "Berkeley round 1: each clock minus master's clock, in ms: kmc +450.0, mit -530.0, tapmi +180.0, sols -270.0, master 0",
    'Berkeley round 1: the mean is (450.0 - 530.0 + 180.0 - 270.0 + 0) / 5 = -170.0 / 5 = -34.0 ms; every clock moves to the mean',
  ]);
});
