/** The default cluster with large drifts: its teeth are the textbook's 2 rho T, and switches change them. */
import { describe, expect, it } from 'vitest';
import { spreadOf } from '../../../../shared/runtime/clock-agreement.ts';
import { errorAt } from '../../../../shared/runtime/oracle.ts';
import { defaultNodes } from '../../../../shared/scenarios/default-cluster.ts';
import { verdictsOf } from '../../../../shared/scenarios/scenario.ts';
import { runClocks } from '../../../helpers/sim/run-clocks.ts';

const nodes = defaultNodes
  .filter(({ role }) => role !== 'ledger')
  .map(({ name, role, offsetMs, driftPpm }) => ({ name, role, offset: `${offsetMs}ms`, drift: driftPpm.large }));
const rho = 0.01;
/** Links take 2 to 8 ms, so each of two readings is wrong by at most 3 ms. */
const readingErrorMs = 6;

const run = (fields, seed = 1) =>
  runClocks({ lockstep: 7, nodes, election: 'bully', tuning: { drifts: 'large' }, ...fields }, seed);

/** The errors of the clocks at an instant, in ms. */
function errorsAt({ history }, us, isCounted) {
  const segments = new Map();
  for (const event of history) {
    if (event.trueUs > us) break;
    if (event.kind === 'clock.line' && isCounted(event.node)) segments.set(event.node, event);
  }
  return [...segments.values()].map((segment) => errorAt(segment, us) / 1_000);
}

const isMember = (id) => id <= 5;
const isAny = () => true;

/** The largest spread in a span, in ms. Clocks are straight between their segments, so it is at the start of one. */
function peakMs(result, fromS, toS, isCounted = isMember) {
  const corners = result.history
    .filter(({ kind, trueUs }) => kind === 'clock.line' && trueUs > fromS * 1e6 && trueUs < toS * 1e6)
    .map(({ trueUs }) => trueUs);
  return Math.max(...[...corners, toS * 1e6].map((us) => spreadOf(errorsAt(result, us, isCounted))));
}

const unheld = (result) => verdictsOf(result).flatMap(({ rule, verdict }) => (verdict === 'holds' ? [] : rule));
const eventsIn = ({ history }, kind, fromS, toS) =>
  history.filter((event) => event.kind === kind && event.trueUs > fromS * 1e6 && event.trueUs < toS * 1e6);

function expectTeeth(result, fromS, periodS, count) {
  const formulaMs = 2 * rho * periodS * 1_000;
  // A period on the slowest clock is 1 % longer.
  const toothS = periodS * (1 + rho);
  for (let tooth = 0; tooth < count; tooth += 1) {
    const span = [fromS + tooth * toothS, fromS + (tooth + 1) * toothS];
    expect(peakMs(result, ...span)).toBeLessThanOrEqual(formulaMs + readingErrorMs);
    expect(peakMs(result, ...span)).toBeGreaterThanOrEqual(formulaMs / 2);
    expect(peakMs(result, ...span, isAny)).toBeLessThanOrEqual(2 * formulaMs);
  }
}

describe.each(['berkeley', 'cristian'])('%s', (clock) => {
  it.each([2, 5, 20].flatMap((periodS) => [1, 2].map((seed) => [periodS, seed])))(
    'has teeth of about 2 rho T with a period of %i s, seed %i',
    (periodS, seed) => {
      const period = `${periodS}s`;
      const tuning = { drifts: 'large', berkeley: { period }, cristian: { period } };
      const result = run({ clock, tuning, span: `${5 + 7 * periodS}s` }, seed);
      expectTeeth(result, 5 + periodS, periodS, 5);
      expect(unheld(result)).toEqual([]);
    },
  );

  it('follows a switch of the period, in both directions', () => {
    const result = run({ clock, span: '95s', timeline: ['12s switch --period 20s', '77s switch --period 2s'] });
    expectTeeth(result, 14, 20, 3);
    expectTeeth(result, 84, 2, 5);
    expect(unheld(result)).toEqual([]);
  });

  it.each([1, 2, 3])('flattens the teeth to a tenth within a minute of rate correction, seed %i', (seed) => {
    const result = run({ clock, span: '100s', timeline: ['20s switch --rate-correction on'] }, seed);
    expect(peakMs(result, 80, 100, isAny)).toBeLessThan(peakMs(result, 10, 20) / 10);
    expect(peakMs(result, 20, 80, isAny)).toBeLessThan(200);
    expect(unheld(result)).toEqual([]);
  });

  it('corrects no clock while it is stopped, and brings all together when it resumes', () => {
    const result = run({ clock, span: '75s', timeline: ['12s switch --sync off', '47s switch --sync on'] });
    const clockMessages = eventsIn(result, 'message.sent', 14, 47).filter(({ message }) =>
      /^(berkeley|cristian)\./.test(message.kind),
    );
    expect(clockMessages).toEqual([]);
    expect(peakMs(result, 46, 47)).toBeGreaterThan(600);
    expectTeeth(result, 62, 5, 2);
    expect(unheld(result)).toEqual([]);
  });

  it('resumes the devices when all members have restarted and lost the switch', () => {
    const restarts = nodes.slice(0, 5).map(({ name }) => `15s kill ${name} --for 2s`);
    const result = run({ clock, span: '45s', timeline: ['8s switch --sync off', ...restarts] });
    expect(new Set(eventsIn(result, 'cristian.read', 17, 45).map(({ node }) => node))).toContain(101);
    expect(result.failures()).toEqual([]);
  });

  it('logs no refusal in a calm cluster, and has corrected every clock within 5 s of the first leader', () => {
    const tuning = { drifts: 'large', berkeley: { settle: '3s', firstRound: 'mean' }, cristian: { settle: '3s' } };
    const result = run({ clock, tuning, span: '30s' });
    const electedS = result.history.find(({ kind }) => kind === 'election.elected').trueUs / 1e6;
    expect(peakMs(result, electedS + 5, 30, isAny)).toBeLessThan(200);
    expect(eventsIn(result, 'berkeley.round-refused', 0, 30)).toEqual([]);
  });
});

it("stays level under Berkeley, and climbs with master's clock under Cristian", () => {
  const climbPpm = (clock) => {
    const result = run({ clock, span: '70s' });
    const meanAt = (s) => errorsAt(result, s * 1e6, isMember).reduce((sum, ms) => sum + ms, 0) / 5;
    return ((meanAt(70) - meanAt(10)) / 60) * 1_000;
  };
  expect(Math.abs(climbPpm('berkeley'))).toBeLessThan(500);
  expect(Math.abs(climbPpm('cristian') - 5_000)).toBeLessThan(500);
});

it("lets no follower's estimate keep a slew that the leader has finished", () => {
  const settled = eventsIn(run({ span: '30s' }), 'clock.line', 10, 30).filter(({ slewing }) => !slewing);
  expect(new Set(settled.map(({ offsetUs }) => offsetUs))).toEqual(new Set([0]));
});

it('takes the mean of all after a scramble, and is in sync again within 20 s', () => {
  const result = run({ span: '45s', timeline: ['21s scramble'] });
  expect(eventsIn(result, 'berkeley.round-finished', 21, 45)[0]).toMatchObject({ rule: 'mean', agreeing: 5 });
  expect(peakMs(result, 41, 45, isAny)).toBeLessThan(200);
  expect(result.failures()).toEqual([]);
});

describe('a Berkeley round with large drifts', () => {
  const pollsOf = (result, fromS, toS) =>
    eventsIn(result, 'message.sent', fromS, toS).filter(({ message }) => message.kind === 'berkeley.poll');
  /** Returns the run, and the start of its round after 10 s. */
  function withFault(fault) {
    const startS = eventsIn(run({ span: '16s' }), 'berkeley.round-started', 10, 16)[0].trueUs / 1e6;
    return [
      run({ span: `${Math.ceil(startS) + 3}s`, timeline: [`${Math.floor(startS * 1e3) - 1}ms ${fault}`] }),
      startS,
    ];
  }
  const readingOfKmc = (result, startS) =>
    eventsIn(result, 'berkeley.sampled', startS, startS + 3).find(({ of }) => of === 1);

  it("has the textbook's 3(n - 1) messages", () => {
    const result = run({ span: '20s' });
    const sent = eventsIn(result, 'message.sent', 10, 15).filter(({ message }) => message.kind.startsWith('berkeley.'));
    expect(sent).toHaveLength(12);
  });

  it.each([
    ['slow', 'delay kmc:master constant:100ms --for 150ms --message berkeley.report'],
    ['lost', 'lose kmc:master 1 --for 150ms --message berkeley.report'],
  ])('repeats only the poll whose report was %s, and uses the fast one', (_, fault) => {
    const [result, startS] = withFault(fault);
    expect(pollsOf(result, startS + 0.1, startS + 3).map(({ to, message }) => [to, message.probe])).toEqual([[1, 1]]);
    expect(readingOfKmc(result, startS).roundTrip).toBeLessThanOrEqual(16_000);
    expect(result.failures()).toEqual([]);
  });

  it('uses the fastest of five polls if a link stays slow', () => {
    const [result, startS] = withFault('delay kmc:master constant:100ms --message berkeley.report');
    expect(pollsOf(result, startS - 0.1, startS + 3).filter(({ to }) => to === 1)).toHaveLength(5);
    expect(readingOfKmc(result, startS).roundTrip).toBeGreaterThan(100_000);
  });

  it('leaves out a member whose every report takes longer than the wait', () => {
    const [result, startS] = withFault('delay kmc:master constant:300ms --message berkeley.report');
    expect(readingOfKmc(result, startS)).toBeUndefined();
    expect(eventsIn(result, 'berkeley.round-finished', startS, startS + 3)).toMatchObject([{ heard: 4 }]);
  });

  it('does not wait for a member that is down', () => {
    const result = run({ span: '20s', timeline: ['7s kill kmc'] });
    const [started] = eventsIn(result, 'berkeley.round-started', 10, 20);
    const [finished] = eventsIn(result, 'berkeley.round-finished', started.trueUs / 1e6, 20);
    expect(finished.trueUs - started.trueUs).toBeLessThanOrEqual(16_000);
  });
});
