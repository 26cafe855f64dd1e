/** Very slow links, as over a satellite. Timeouts grow with the delay, unless they are configured. */
import { expect, it } from 'vitest';
import { protocolConfig } from '../../../services/common/config/protocol-config.ts';
import { constantDelay, p90DelayOf, uniformDelay } from '../../../shared/faults/delay.ts';
import { errorAt } from '../../../shared/oracle.ts';
import { nodeId } from '../../../shared/protocol.ts';
import { checkRun, configOf, type Scenario } from '../../../shared/scenario/scenario.ts';
import { runScenario } from '../../../shared/sim/run-scenario.ts';
import { milliseconds, ppm, seconds, type TrueTime } from '../../../shared/time.ts';
import { delaysOf, tuneForDelays } from '../../../shared/tuning.ts';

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
  expect(byLinks).toMatchObject({ berkeley: { gather: 375_000 }, election: { answerWithin: 375_000 }, mutex: { leaseMargin: 187_500 } });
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
  expect(tuneForDelays(constantDelay(milliseconds(400)), { cristian: { answerWithin: milliseconds(50) } })).toMatchObject({
    cristian: { answerWithin: milliseconds(50), acceptWithin: seconds(1) },
    berkeley: { gather: seconds(1) },
  });
});
