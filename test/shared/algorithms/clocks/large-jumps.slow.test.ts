/** The smallest scenarios in which a large jump, a partition or a restart can move the group to a wrong time. */
import { describe, expect, it } from 'vitest';
import { checkRun, verdictsOf } from '../../../../shared/scenarios/scenario.ts';
import { runClocks } from '../../../helpers/sim/run-clocks.ts';
import { summaryOf } from '../../../helpers/summary-of.ts';

const withOffsets = (...offsets) => Object.fromEntries(offsets.map((offset, i) => [`p${i + 1}`, { offset }]));
const tanenbaum = withOffsets('25min', '-10min', '0s');
const scattered = withOffsets('480ms', '-500ms', '210ms', '-240ms', '550ms');
const threeSteps = ['20s step kmc 200ms', '20s step mit 300ms', '20s step tapmi 700ms'];
const eventsOf = ({ history }, wanted) => history.filter(({ kind }) => kind === wanted);
const verdictOn = (run, invariant) => verdictsOf(run).find(({ rule }) => rule === invariant);

function expectTargets(fields, ms: number | readonly number[], seed = 1) {
  const run = runClocks(fields, seed);
  expect(run.clocks.map(({ targetMs }) => targetMs)).toEqual(run.clocks.map((_, i) => expect.closeTo(ms[i] ?? ms, -1)));
  expect(run.failures()).toEqual([]);
  return run;
}

const storyOf = (run): string => summaryOf(run).story.join('\n');

describe('a jump back', () => {
  it.each([
    ['berkeley', 0],
    ['cristian', -5_000],
  ])('of the leader and a follower together ends, under %s, at %d ms', (clock, ms) => {
    expectTargets({ clock, timeline: ['20s step master -5s', '20s step kmc -5s'] }, ms);
  });

  it.each([
    ['master -5s', [1, 2, 3, 4]],
    ['kmc -2s', [2, 3, 4, 5]],
  ])('of %s leaves out that clock, and takes none for frozen', (step, ids) => {
    const run = expectTargets({ timeline: [`20s step ${step}`] }, 0);
    const { counted } = eventsOf(run, 'berkeley.round-finished').find(({ agreeing }) => agreeing < 5);
    expect(counted.map(({ of }) => of)).toEqual(ids);
    expect(eventsOf(run, 'berkeley.excluded')).toEqual([]);
  });
});

it('readings from before a jump of the leader are not used, although the peer that it reads last jumps with it', () => {
  const run = expectTargets({ timeline: ['20.35s step master 10min', '20.35s step sols 10min'] }, 0);
  expect(eventsOf(run, 'berkeley.round-refused')).toMatchObject([{ reason: expect.stringContaining('jumped') }]);
});

describe('a leader that has not read every member', () => {
  const split = ['10s partition sols,master/kmc,mit,tapmi', '15s step master 500ms'];

  it.each([1, 2, 3, 4])('lets no minority win after a heal, with seed %d', (seed) => {
    expectTargets({ election: 'ring', span: '32s', timeline: [...split, '25s heal'] }, 0, seed);
  });

  it('lets no minority win if the heal comes just before the end of a round', () => {
    expectTargets({ timeline: [...split, '24.3s heal'] }, 0);
  });

  it('takes the mean of all five after all have restarted, although three answer only 3 s later', () => {
    const restarts = Object.keys(scattered).flatMap((name) => [`10s kill ${name}`, `11s restart ${name}`]);
    const deaf = ['p1', 'p2', 'p3'].map((name) => `11.1s lose p5:${name} 1 --message berkeley.poll --for 4s`);
    expectTargets({ lockstep: 4, election: 'bully', nodes: scattered, timeline: [...restarts, ...deaf] }, 100);
  });

  it.each([
    ['is dead', '0s kill p1', 0],
    ['sends heartbeats, but never gets a poll', '0s lose p5:p1 1 --message berkeley.poll', 3],
  ])('goes on without a member that %s', (_, fault, waits) => {
    const run = runClocks({ lockstep: 4, election: 'bully', nodes: scattered, span: '12s', timeline: [fault] });
    expect(eventsOf(run, 'berkeley.round-finished')[0]).toMatchObject({ round: waits + 1, heard: 4 });
  });
});

describe('a clock does not count', () => {
  it('if its node has restarted within the round', () => {
    expectTargets(
      { nodes: tanenbaum, tuning: { berkeley: { average: 'mean' } }, timeline: ['20s restart p1'] },
      300_000,
    );
  });

  it("if it is the leader's, and refuses its adjustment", () => {
    const timeline = ['20s step master 25min', '30s scramble', '40s restart master'];
    expectTargets({ election: 'bully', span: '45s', timeline }, (-440 + 400 - 200 + 160) / 4);
  });

  it("if it is a peer's that refuses, and had a large correction before", () => {
    const timeline = ['10s step p1 25min', '20s step p2 100ms', '20s step p3 500ms'];
    expectTargets({ nodes: withOffsets('1s', '0s', '0s', '0s'), timeline }, [1_500_000, 200, 200, 200]);
  });
});

describe('the first round of a scenario file', () => {
  it.each([
    [['25min', '-10min', '0s'], 300_000],
    [['0s', '0s', '0s', '500ms', '500ms'], 0],
    [['-300ms', '-100ms', '80ms', '320ms', '500ms'], 100],
    [['0s', '0s', '200ms', '300ms', '700ms'], 200],
  ])('follows the table from version 4 on: %j end at %d ms', (offsets, ms) => {
    expectTargets({ lockstep: 4, nodes: withOffsets(...offsets), span: '1s' }, ms);
  });

  it.each([1, 2, 3])('takes the median in version %d, and says so', (lockstep) => {
    expect(storyOf(expectTargets({ lockstep, nodes: tanenbaum, span: '1s' }, 0))).toMatch(
      /median of 3 .*firstRound is median/,
    );
  });
});

describe('the report of a run', () => {
  it('names a median, and the offsets that gave it', () => {
    const story = storyOf(expectTargets({ delay: 'none', timeline: threeSteps }, 200));
    expect(story).toMatch(/median of 5 of 5 clocks: kmc \+200.*mit \+300.*tapmi \+700.*sols 0 ms.*master 0 ms$/m);
  });

  it('names the clock that refuses, and says where the others are moving', () => {
    const timeline = ['20s step b 25min', '20s step c -10min'];
    const run = expectTargets(
      { nodes: ['b', 'c', 'master'], timeline, expect: { clocks: { all: '0s' } } },
      [1_500_000, 300_000, 300_000],
    );
    expect(verdictOn(run, 'clock.convergence').outlook).toMatch(/restart b$/);
    expect(checkRun(run).expectations[0].instead).toMatch(/b ends at .* c is moving to/);
  });

  it.each(['bully', undefined])('names a time server that has jumped too far, with the election %s', (election) => {
    const fields = { election, clock: 'cristian', span: '45s', timeline: ['10s step master 25min'] };
    expect(verdictOn(runClocks(fields), 'clock.convergence')).toMatchObject({
      finding: expect.stringContaining('master, the leader, was 25 min'),
      outlook: expect.stringMatching(/restart master$/),
    });
    expectTargets({ ...fields, timeline: [...fields.timeline, '30s restart master'] }, 0);
  });

  it('names a frozen leader', () => {
    const run = runClocks({ span: '45s', timeline: ['10s freeze master'] });
    expect(eventsOf(run, 'berkeley.round-refused').at(-1).reason).toContain("leader's clock has stopped");
    expect(verdictOn(run, 'clock.convergence').finding).toContain('master, the leader, was');
  });

  it('does not call a clock frozen after its thaw', () => {
    const { detail } = verdictOn(runClocks({ timeline: ['5s freeze kmc --for 10s'] }), 'clock.bound');
    expect(detail).toContain('kmc froze');
  });
});

describe('berkeley.average finds the bug if a round', () => {
  const run = runClocks({ span: '24s', timeline: threeSteps });
  const round = eventsOf(run, 'berkeley.round-finished').find(({ rule }) => rule === 'median');
  const segment = eventsOf(run, 'clock.line').find(({ node, trueUs }) => node === 5 && trueUs === round.trueUs);

  it.each([
    ['takes the median of too few clocks', round, { average: 0, counted: round.counted.slice(-1) }, 'middle clock'],
    ['records a value that it did not read', round, { counted: [{ of: 1, offset: 7 }] }, 'had not read'],
    ['records clocks that do not give its result', round, { counted: round.counted.slice(-1) }, 'counted give'],
    ['slews the leader the wrong way', segment, { pendingUs: -segment.pendingUs }, 'slewed'],
  ])('%s', (_, event, change, finding) => {
    const history = run.history.map((e) => (e === event ? { ...e, ...change } : e));
    expect(verdictOn({ ...run, history }, 'berkeley.average')).toMatchObject({
      verdict: 'bug',
      finding: expect.stringContaining(finding),
    });
  });
});

it('berkeley.average takes no clock for uncorrected if a history begins in the middle of the adjustments', () => {
  const run = runClocks({ span: '6s' });
  const from = run.history.indexOf(eventsOf(run, 'berkeley.round-started')[1]);
  const history = [...eventsOf(run, 'node.started'), ...run.history.slice(from)];
  expect(verdictOn({ ...run, history }, 'berkeley.average').isViolated).toBe(false);
});
