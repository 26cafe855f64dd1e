/** Very slow links, as over a satellite. Timeouts grow with the delay, unless they are configured. */

import { expect, it } from 'vitest';
import { protocolConfig } from '../../../services/common/config/protocol-config.ts';
import { nodeId } from '../../../shared/core/protocol.ts';
import { milliseconds, ppm, seconds, type TrueTime } from '../../../shared/core/time.ts';
import { constantDelay, p90DelayOf, uniformDelay } from '../../../shared/runtime/faults/delay.ts';
import { errorAt } from '../../../shared/runtime/oracle.ts';
import { delaysOf, electionConfigOf, tuneForDelays } from '../../../shared/runtime/tuning.ts';
import { readScenario } from '../../../shared/scenarios/file/reader.ts';
import { toScenarioFile } from '../../../shared/scenarios/file/writer.ts';
import { checkRun, configOf, type Scenario } from '../../../shared/scenarios/scenario.ts';
import { runScenario } from '../../../shared/simulation/simulator/run-scenario.ts';
import { randomScenario } from '../../helpers/swarm/scenario-generator.ts';

const slow: Scenario = {
  name: 'slow',
  title: 'A round trip of half a second.',
  seed: 1,
  nodes: [
    { id: nodeId(1), name: 'kmc', role: 'member', offset: milliseconds(300), drift: ppm(80) },
    { id: nodeId(2), name: 'mit', role: 'member', offset: milliseconds(-200), drift: ppm(-60) },
    { id: nodeId(3), name: 'sols', role: 'member', offset: milliseconds(50), drift: ppm(0) },
    { id: nodeId(101), name: 'phone', role: 'device', offset: seconds(1), drift: ppm(20) },
  ],
  clock: 'berkeley',
  delay: uniformDelay(milliseconds(240), milliseconds(260)),
  loss: 0,
  span: seconds(60),
  timeline: [],
  expectations: [],
};

it.each<[string, Partial<Scenario>]>([
  ['berkeley', {}],
  ['cristian', { clock: 'cristian' }],
  ['marzullo', { tuning: { servers: 'all' } }],
])('%s keeps clocks synchronised over slow links', (_, overrides) => {
  const run = runScenario({ ...slow, ...overrides });
  const errors = slow.nodes.map(({ id }) => {
    const segment = run.history.findLast((event) => event.kind === 'clock.line' && event.node === id);
    return segment?.kind === 'clock.line' ? errorAt(segment, (run.from + slow.span) as TrueTime) : Number.NaN;
  });
  expect(Math.max(...errors) - Math.min(...errors)).toBeLessThan(milliseconds(10));
  expect(checkRun(run).verdicts.filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
});

const exception = { verb: 'delay', links: { from: ['kmc'] }, delay: constantDelay(milliseconds(150)) } as const;

it('derives the same timeouts from `links` as from `delay`', () => {
  const cluster = { ...slow, election: {}, mutex: {} };
  const byLinks = configOf({ ...cluster, delay: constantDelay(milliseconds(1)), links: [exception] }, 'member');
  expect(byLinks).toEqual(configOf({ ...cluster, delay: exception.delay }, 'member'));
  expect(byLinks).toMatchObject({
    berkeley: { gather: 375_000 },
    election: { answerWithin: 375_000 },
    mutex: { leaseMargin: 187_500 },
  });
});

it('derives the same timeouts from LINKS as from LINK_DELAY on a real node', () => {
  const byLinks = protocolConfig({ LINKS: 'lose kmc/mit 0.1; delay kmc:all constant:150ms' }, 'member', []);
  expect(byLinks).toEqual(protocolConfig({ LINK_DELAY: exception.delay }, 'member', []));
  expect(byLinks.berkeley.gather).toBe(375_000);
});

it('treats a delay of single messages as a fault, which does not change timeouts', () => {
  expect(
    delaysOf({
      links: [
        { ...exception, message: 'bully.ok' },
        { ...exception, nth: 1 },
      ],
    }),
  ).toEqual([]);
});

it('changes nothing for fast links, and keeps configured timeouts', () => {
  expect(p90DelayOf(uniformDelay(milliseconds(2), milliseconds(8)))).toBe(milliseconds(7.4));
  expect(tuneForDelays(uniformDelay(milliseconds(2), milliseconds(8)), { servers: 'all' })).toEqual({ servers: 'all' });
  expect(
    tuneForDelays(constantDelay(milliseconds(400)), { cristian: { answerWithin: milliseconds(50) } }),
  ).toMatchObject({
    cristian: { answerWithin: milliseconds(50), acceptWithin: seconds(1) },
    berkeley: { gather: seconds(1) },
  });
});

it('keeps every timeout that is set, and derives the others from it', () => {
  const election = {
    coordinatorWithin: milliseconds(70),
    lease: milliseconds(80),
    detector: { every: milliseconds(90), missed: 2 },
  };
  const mutex = { lease: milliseconds(60) };
  expect(configOf({ ...slow, election, mutex }, 'member')).toMatchObject({
    election: { ...election, answerWithin: 650_000 },
    mutex,
  });
  expect(electionConfigOf({ election: { answerWithin: seconds(1) } })).toMatchObject({
    answerWithin: seconds(1),
    coordinatorWithin: seconds(3),
  });
});

it('gives a real node the timeouts of a scenario', () => {
  const { election, mutex } = configOf({ ...slow, election: { detector: { every: seconds(1) } }, mutex: {} }, 'member');
  const real = protocolConfig({ LINK_DELAY: slow.delay, HEARTBEAT_MS: seconds(1) }, 'member', []);
  expect(real.election).toEqual({ ...election, listen: seconds(2) });
  expect(real.mutex).toEqual(mutex);
});

it('derives the same timeouts after a scenario is written to a file and read again', () => {
  for (let seed = 1; seed <= 30; seed += 1) {
    const { scenario } = randomScenario(seed);
    expect(configOf(readScenario(toScenarioFile(scenario)).scenario, 'member')).toEqual(configOf(scenario, 'member'));
  }
});

const scenarioOf = (fields: object): Scenario => readScenario({ lockstep: 2, name: 'x', nodes: 3, ...fields }).scenario;

it('allows for a delay in `links` that states a duration, because it lasts for the whole run all the same', () => {
  expect(delaysOf(scenarioOf({ links: ['delay kmc constant:150ms 1s'] }))).toContainEqual(exception.delay);
  expect(protocolConfig({ LINKS: 'delay kmc constant:150ms 1s' }, 'member', []).berkeley.gather).toBe(375_000);
});

it.each(['token-ring', 'lamport'])(
  'gives %s the heartbeats that it needs if a switch turns it on in a cluster without an election',
  (lock) => {
    const { history } = runScenario(scenarioOf({ span: '10s', timeline: [`2s switch --mutex ${lock}`] }));
    expect(history.filter(({ kind }) => kind === 'mutex.entered').length).toBeGreaterThan(3);
  },
);
