/** Links by satellite: clocks wait for answers as long as these take, unless it is said how long. */
import { expect, it } from 'vitest';
import { constant, uniform, usualOf } from '../../../shared/faults/delay.ts';
import { errorAt } from '../../../shared/oracle.ts';
import { nodeId } from '../../../shared/protocol.ts';
import { judge, type Scenario } from '../../../shared/scenario.ts';
import { play } from '../../../shared/sim/play.ts';
import { milliseconds, ppm, seconds, type TrueTime } from '../../../shared/time.ts';
import { atPaceOf } from '../../../shared/tuning.ts';

const slow: Scenario = {
  name: 'slow',
  title: 'Half a second to and fro.',
  seed: 1,
  nodes: [
    { id: nodeId(1), name: 'kmc', role: 'member', offset: milliseconds(300), drift: ppm(80) },
    { id: nodeId(2), name: 'mit', role: 'member', offset: milliseconds(-200), drift: ppm(-60) },
    { id: nodeId(3), name: 'sols', role: 'member', offset: milliseconds(50), drift: ppm(0) },
    { id: nodeId(101), name: 'phone', role: 'device', offset: seconds(1), drift: ppm(20) },
  ],
  clock: 'berkeley',
  delay: uniform(milliseconds(240), milliseconds(260)),
  loss: 0,
  span: seconds(60),
  timeline: [],
  expectations: [],
};

it.each<[string, Partial<Scenario>]>([
  ['berkeley', {}],
  ['cristian', { clock: 'cristian' }],
  ['marzullo', { tuning: { servers: 'all' } }],
])('%s keeps clocks together over slow links', (_, rule) => {
  const run = play({ ...slow, ...rule });
  const errors = slow.nodes.map(({ id }) => {
    const line = run.history.findLast((event) => event.kind === 'clock.line' && event.node === id);
    return line?.kind === 'clock.line' ? errorAt(line, (run.from + slow.span) as TrueTime) : Number.NaN;
  });
  expect(Math.max(...errors) - Math.min(...errors)).toBeLessThan(milliseconds(10));
  expect(judge(run).verdicts.filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
});

it('nothing changes where links are fast, and what is said stays as it is', () => {
  expect(usualOf(uniform(milliseconds(2), milliseconds(8)))).toBe(milliseconds(7.4));
  expect(atPaceOf(uniform(milliseconds(2), milliseconds(8)), { servers: 'all' })).toEqual({ servers: 'all' });
  expect(atPaceOf(constant(milliseconds(400)), { cristian: { answerWithin: milliseconds(50) } })).toMatchObject({
    cristian: { answerWithin: milliseconds(50), acceptWithin: seconds(1) },
    berkeley: { gather: seconds(1) },
  });
});
