/** The clock verdicts on whole scenarios: no false `bug`, no bug that explains itself, and the present state. */
import { describe, expect, it } from 'vitest';
import { berkeley, defaults } from '../../../shared/algorithms/clocks/berkeley/berkeley.ts';
import { mutants } from '../../../shared/algorithms/clocks/berkeley/mutants.ts';
import { alterSentMessages, mutateSteps } from '../../../shared/algorithms/clocks/mutant.ts';
import { ppm, seconds } from '../../../shared/core/time.ts';
import { writeHistorySpan } from '../../../shared/histories/file/history.ts';
import { scenarioConfigOf } from '../../../shared/histories/file/run-record.ts';
import { checkReplay, replayOf } from '../../../shared/histories/replay/replay.ts';
import { outlier } from '../../../shared/scenarios/catalog/clock/averaging.ts';
import { checkRun } from '../../../shared/scenarios/scenario.ts';
import { runScenario } from '../../../shared/simulation/simulator/run-scenario.ts';
import { parseHistory } from '../../helpers/released-history.ts';
import { scenarioOf } from '../../helpers/sim/scenario-of.ts';

/** `more` changes the run after it has ended. */
function check(scenario, plant = undefined, more = {}) {
  const tuning = { ...scenario.tuning, berkeley: { ...scenario.tuning?.berkeley, ...(plant && { plant }) } };
  const { verdicts, held } = checkRun({ ...runScenario({ ...scenario, tuning }), ...more });
  const of = (name) => verdicts.find(({ rule }) => rule === name);
  return { held, verdicts, of, progress: of('clock.progress'), convergence: of('clock.convergence') };
}
const play = (fields, plant = undefined, more = {}) => check(scenarioOf(fields), plant, more);
const mutant = (name) => mutants.find((one) => one.name === `berkeley/${name}`).plant;
const violated = ({ verdicts }) => verdicts.filter(({ isViolated }) => isViolated).map(({ rule }) => rule);
const lasting = ({ verdicts }) => verdicts.filter(({ ongoing }) => ongoing).map(({ rule }) => rule);
const device = { nodes: { a: {}, b: { offset: '300ms' }, c: {}, d: { role: 'device', offset: '-2s' } } };
const slowBerkeley = { berkeley: { period: '40s', settle: '10s', gather: '5s' } };
const slowCristian = { cristian: { period: '40s', settle: '10s', answerWithin: '4s', acceptWithin: '4s' } };

describe('slow settings violate nothing', () => {
  it.each([
    [
      'a new election while Berkeley settles',
      { election: 'bully', tuning: { berkeley: { settle: '15s' } }, timeline: ['12s elect'], span: '40s' },
    ],
    [
      'a new election while Cristian settles',
      {
        nodes: 3,
        clock: 'cristian',
        election: 'bully',
        tuning: { cristian: { settle: '10s' } },
        timeline: ['9s elect', '18s elect'],
        span: '35s',
      },
    ],
    ['a device that waits for a slow coordinator', { ...device, tuning: slowBerkeley, span: '100s' }],
    ['a device that asks all members', { ...device, tuning: { ...slowBerkeley, servers: 'all' }, span: '100s' }],
    [
      'a switch to a slow algorithm',
      { ...device, tuning: slowCristian, timeline: ['5s switch --clock cristian'], span: '60s' },
    ],
    [
      'a switch, then a restart',
      {
        nodes: 3,
        election: 'bully',
        tuning: slowBerkeley,
        clock: 'cristian',
        timeline: ['5s switch --clock berkeley', '6s restart kmc'],
        span: '50s',
      },
    ],
    [
      'a restarted leader whose first reading is slow',
      {
        election: 'bully',
        delay: 'uniform:2ms:8ms',
        span: '70s',
        timeline: [
          '10s kill master --for 5s',
          ...['kmc', 'mit', 'tapmi', 'sols'].map((peer) => `14s delay master:${peer} constant:100ms --for 3s`),
        ],
      },
    ],
  ])('%s', (_, fields) => {
    const result = play(fields);
    expect(violated(result)).toEqual([]);
    expect([result.progress.verdict, result.convergence.verdict]).toEqual(['holds', 'holds']);
    expect(result.convergence.finding).toMatch(/^the clocks are now up to \d(\.\d\d?)? ms apart$/);
  });
});

describe('clock.progress', () => {
  it('takes its limit from the algorithm that runs, and not from a slower one', () => {
    const { progress } = play({ nodes: 3, tuning: slowCristian, span: '30s' }, mutant('refuses-later-rounds'));
    expect(progress).toMatchObject({ verdict: 'bug', ongoing: { verdict: 'bug' } });
  });

  it('is violated although new elections keep restarting the wait', () => {
    const timeline = ['5s elect', '10s elect', '15s elect', '20s elect'];
    const neverAdjusts = mutateSteps({
      effects: ({ effects }) => effects.filter(({ message }) => message?.kind !== 'berkeley.adjust'),
    });
    const { progress } = play({ nodes: 3, election: 'bully', timeline, span: '22s' }, neverAdjusts);
    expect(progress.isViolated).toBe(true);
  });

  it('is not explained by the disagreement that the refused rounds leave', () => {
    const timeline = ['5s step kmc 1s', '5s step mit 2s'];
    expect(play({ nodes: 3, timeline, span: '110s' }, mutant('refuses-later-rounds')).progress.verdict).toBe('bug');
  });

  it('is not explained on real nodes by the silence of an algorithm that has stopped', () => {
    const stops = mutateSteps({ effects: ({ state, effects }) => (state.round > 2 ? [] : effects) });
    expect(play({ nodes: 3, election: 'bully', span: '20s' }, stops, { jitter: 1 }).progress.verdict).toBe('bug');
  });

  it('allows for a recorded wait at the start, and so does clock.convergence', () => {
    const scenario = scenarioOf(device);
    const late = { ...scenario, span: seconds(70), tuning: { berkeley: { settle: seconds(59) } } };
    const judged = { ...scenario, span: late.span, prometheusWait: seconds(60) };
    expect(violated(check(late, undefined, { scenario: judged }))).toEqual([]);
    expect(check(late, undefined, { scenario: { ...judged, prometheusWait: undefined } }).progress.verdict).toBe('bug');
  });
});

describe('clock.convergence', () => {
  const apart = { nodes: { a: { offset: '-60ms' }, b: {}, c: { offset: '70ms' } }, span: '90s' };

  it('is a bug if the slew is 1,000 times too slow, even if the policy says so', () => {
    const policy = { ...defaults.policy, follower: ppm(50), leader: ppm(0.5) };
    const { convergence, held } = play(apart, () => berkeley({ ...defaults, policy }));
    expect(convergence).toMatchObject({ verdict: 'bug', ongoing: { verdict: 'bug' } });
    expect(held).toBe(false);
    expect(play(apart).convergence.verdict).toBe('holds');
  });

  it('says how far off a follower is, and how long it needs', () => {
    const { convergence } = play({ timeline: ['10s step kmc 1min'], span: '30s' });
    expect(convergence.isViolated).toBe(false);
    expect(convergence.finding).toBe(
      'kmc is still 59 s from the clock of master. The correction will take another 19 min 41 s',
    );
  });

  const pulled = { tuning: { berkeley: { average: 'mean' } }, timeline: ['10s step kmc 3s'], span: '100s' };

  it('says the same of a leader', () =>
    expect(play({ timeline: ['10s step master 3s'], span: '40s' }).convergence).toMatchObject({
      verdict: 'holds',
      outlook: expect.stringMatching(
        /^master is still 1\.\d+ s from the group's time\. The correction will take another 3\d(\.\d)? s$/,
      ),
    }));

  it('is a bug if only the leader slews too slowly', () => {
    const slowLeader = mutateSteps({ after: (state) => ({ ...state, sync: { ...state.sync, slewLimit: ppm(0) } }) });
    expect(play(pulled, slowLeader).convergence.verdict).toBe('bug');
  });

  it.each(['master', 'kmc'])('names %s and the remedy if its clock is beyond the panic limit', (name) => {
    const { ongoing, outlook } = play({ timeline: [`10s step ${name} 1h`], span: '45s' }).convergence;
    expect(ongoing.finding).toContain(`${name} was 1 h from`);
    expect(ongoing.cause.description).toContain(`${name} refused to move its clock by 1 h`);
    expect(outlook).toContain(`restart ${name}`);
  });

  it('holds while a follower and the leader slew side by side, and names the one that needs longer', () =>
    expect(play({ timeline: ['10s step master 3s', '10s step kmc 5s'], span: '60s' }).convergence).toMatchObject({
      verdict: 'holds',
      outlook: expect.stringMatching(/^kmc is still 2\.\d+ s from the group's time/),
    }));

  it('holds soon after a jump of the leader', () =>
    expect(play({ election: 'bully', timeline: ['10s leap master'], span: '60s' }).convergence).toMatchObject({
      verdict: 'holds',
      finding: expect.stringMatching(/^the clocks are now up to 0\.\d\d? ms apart$/),
    }));

  it('names a frozen clock, and is over when that clock catches up', () => {
    const frozen = (span) => play({ nodes: 3, timeline: ['5s freeze kmc --for 25s'], span }).convergence;
    expect(frozen('29s').ongoing.cause.description).toBe('the clock of kmc froze');
    expect(frozen('36s')).toMatchObject({ isViolated: false, finding: expect.stringContaining('kmc is still') });
  });
});

describe('berkeley.average', () => {
  it('checks the round in which a clock jumps', () => {
    const fields = { timeline: ['10s step kmc 1min'] };
    expect(play(fields, mutant('averages-every-clock')).of('berkeley.average').verdict).toBe('bug');
    expect(play(fields).of('berkeley.average').verdict).toBe('holds');
  });

  it('is not explained by small jumps that were read correctly', () => {
    const averagesAll = () => berkeley({ ...defaults, ...outlier.tuning.berkeley, gamma: seconds(3_600) });
    expect(check(outlier, averagesAll).of('berkeley.average').verdict).toBe('bug');
  });
});

describe('a fast slew of the leader', () => {
  const jumps = ['mit', 'tapmi', 'sols'].map((name) => `10s step ${name} 500ms`);

  it('explains the wrong bound of a follower that could not hear of it', () =>
    expect(play({ timeline: ['9s lose master:kmc 1', ...jumps] }).of('clock.bound').ongoing).toMatchObject({
      verdict: 'expected-violation',
      cause: { assumption: 'announced-slew' },
    }));

  it('is a bug if it was not announced', () => {
    const silent = mutateSteps({
      effects: ({ effects }) =>
        alterSentMessages(effects, (m) => (m.kind === 'berkeley.adjust' ? { ...m, limit: 600 } : m)),
    });
    expect(play({ timeline: jumps }, silent).of('clock.bound').verdict).toBe('bug');
  });
});

describe('a check that is newer than a file', () => {
  it.each([
    [2, true],
    [3, false],
  ])('shows its verdict for a scenario of version %d, which passes: %s', (lockstep, held) => {
    const verdicts = { 'clock.bound': 'expected-violation', 'clock.steady': 'expected-violation' };
    const tuning = { berkeley: { average: 'mean' } };
    const result = play({
      lockstep,
      nodes: 4,
      tuning,
      span: '12s',
      timeline: ['5s step kmc 60s'],
      expect: { verdicts },
    });
    expect([result.of('berkeley.average').verdict, result.held]).toEqual(['expected-violation', held]);
  });

  it.each([
    ['0.4.0', true],
    ['0.5.0', false],
  ])('shows its verdict for a history of release %s, which passes: %s', (release, held) => {
    const scenario = scenarioOf({ timeline: ['5s step master 500ms'], span: '10s' });
    const { history } = runScenario({
      ...scenario,
      tuning: { berkeley: { plant: mutant('follows-a-leader-that-jumped') } },
    });
    const run = {
      release,
      runtime: 'simulator',
      config: scenarioConfigOf(scenario),
      switches: [],
      caveats: [],
    };
    const result = checkReplay(
      replayOf(parseHistory(writeHistorySpan({ header: { run }, events: history, untilUs: scenario.span }))),
    );
    expect(result.verdicts).toContainEqual(expect.objectContaining({ rule: 'berkeley.average', verdict: 'bug' }));
    expect(result.held).toBe(held);
  });
});

it('a jump explains the wrong bound of an adjustment that was held back since before the jump', () => {
  const timeline = ['0s hold mit:kmc 100s --message berkeley.adjust', '1s hold mit:kmc 99.1s', '8s step kmc -2s'];
  expect(play({ nodes: ['kmc', 'mit'], timeline, span: '110s' }).of('clock.bound').verdict).toBe('expected-violation');
});

it('a jump does not explain a late step', () =>
  expect(
    play({ timeline: ['10s step kmc 1s'], span: '14s' }, mutant('always-steps')).of('clock.monotonic').verdict,
  ).toBe('bug'));

it.each(['berkeley', 'cristian'])(
  'under %s, the violations of a scramble begin at once, and are over after 20 s',
  (clock) => {
    const after = (span) => play({ clock, election: 'bully', timeline: ['10s scramble'], span });
    expect(lasting(after('10.001s'))).toContain('clock.bound');
    const recovered = after('30s');
    expect(lasting(recovered)).toEqual([]);
    expect(violated(recovered)).toEqual(['clock.bound', 'clock.steady', 'clock.monotonic']);
  },
);

describe('a file that does not name clock.progress or clock.convergence', () => {
  it('fails if a clock stays 25 minutes wrong', () => {
    const nodes = { a: {}, b: {}, c: { offset: '25min' } };
    const { held, progress } = play({
      nodes,
      clock: 'cristian',
      election: 'bully',
      timeline: ['0s pause c --for 15s'],
      span: '60s',
    });
    expect(progress).toMatchObject({
      verdict: 'expected-violation',
      cause: { description: 'a refused to move its clock by 25 min, because its limit is 16 min 40 s' },
    });
    expect(held).toBe(false);
  });

  const cutOff = { nodes: { a: { offset: '3s' }, b: {}, c: {} }, timeline: ['0s partition a/b,c'], span: '40s' };

  it('passes if its own partition keeps a clock from the others', () => {
    const result = play(cutOff);
    expect(lasting(result)).toEqual(['clock.progress', 'clock.convergence']);
    expect(result.held).toBe(true);
  });

  it.each([
    [{ 'clock.progress': 'at-risk' }, true],
    [{ 'clock.progress': 'expected-violation', 'clock.convergence': 'expected-violation' }, true],
    [{ 'clock.progress': 'holds' }, false],
    [{ 'clock.convergence': 'holds' }, false],
  ])('but with %j, it passes: %s', (verdicts, held) =>
    expect(play({ ...cutOff, expect: { verdicts } }).held).toBe(held),
  );
});

it('finds no bug in a real device that falls silent, even if its history has an event of a failure detector', () => {
  const run = runScenario(scenarioOf({ ...device, election: 'bully', span: '60s' }));
  const { id } = run.scenario.nodes.find(({ name }) => name === 'd');
  const last = run.history.findLast(({ node, trueUs }) => node === id && trueUs < seconds(20));
  const history = run.history
    .filter(({ node, trueUs }) => node !== id || trueUs <= last.trueUs)
    .flatMap((event) => (event === last ? [event, { ...event, kind: 'heartbeat.trusted', peer: 1 }] : [event]));
  const { verdicts } = checkRun({ ...run, history, hasUnknownFaults: true });
  expect(verdicts.find(({ rule }) => rule === 'clock.progress')).toMatchObject({
    verdict: 'expected-violation',
    cause: { assumption: 'no-long-pause' },
  });
});
