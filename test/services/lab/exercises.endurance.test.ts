/**
 * The exercises on real processes, in turn, and each at its largest size in the simulator. Message counts on real nodes
 * depend on timing.
 */
import { describe, expect, it, vi } from 'vitest';
import { lockNames } from '../../../shared/algorithms/locks/index.ts';
import { shareOfDay } from '../../../tools/suites/long/date.ts';
import { lockstep } from '../../helpers/run-command.ts';

// Vitest sets its own MODE, which Lockstep must not read.
vi.stubEnv('MODE', undefined);

async function resultOf(command) {
  const { code, out, err } = await lockstep('exercise', ...command.split(' '), '--json');
  expect({ code, err }, out.slice(0, 300)).toEqual({ code: 0, err: '' });
  return JSON.parse(out).result;
}

/** Matches a time in microseconds to within half a second. */
const aboutSeconds = (seconds) => expect.closeTo(seconds * 1e6, -6);

const realCases = [
  ['cristian --clients PHONE=+20s', { clients: [{ adjustmentUs: aboutSeconds(-20) }] }],
  [
    'berkeley --clocks KMC=3:00,MIT=3:25,TAPMI=2:50',
    { clocks: [300, -1_200, 900].map((seconds) => ({ adjustmentUs: aboutSeconds(seconds) })) },
  ],
  ['bully --nodes 6 --down 4,6 --initiator 2', { winner: 5 }],
  ['ring --order 3,5,0,1,4 --down 5 --initiator 0', { winner: 4 }],
  ['mutex', { total: 16 }],
  ['mutex --algorithm token-ring --nodes 0-5 --requests 1,4', { order: [1, 4], total: 4 }],
  [
    'cristian --round-trip 900ms,100ms --server-time 3:00,3:05 --t0 9:00,9:05',
    { exchange: 2, adjustmentUs: aboutSeconds(-6 * 3_600) },
  ],
  ['berkeley --clocks 3:00,3:25,2:50,9:10 --limit 1h', { averageUs: aboutSeconds(300), leftOut: ['D'] }],
  ['ring --algorithm chang-roberts --order 3,0,24,1 --initiator 0,1', { winner: 24 }],
  ['mutex --nodes 3 --requests 0=18,2=12', { order: [2, 0], total: 8 }],
];

it.each(shareOfDay(realCases, 3))('%s on processes', async (command, result) =>
  expect(await resultOf(`${command} --on processes`)).toMatchObject(result),
);

describe('with 50 nodes in the simulator', () => {
  const ids = Array.from({ length: 50 }, (_, i) => 50 - i);

  it.each([
    ['bully --nodes 50 --initiator 1', { winner: 49, total: 49 * 48 + 48 }],
    [`ring --order ${ids} --down ${ids.slice(0, 10)}`, { winner: 40, total: 80 }],
    [`berkeley --clocks ${ids.map((id) => `C${id}=${id}min`)}`, { endsAt: '+25 min 30 s' }],
    [`cristian --clients ${ids.slice(1).map((id) => `C${id}`)}`, { clients: { length: 49 } }],
  ])('%#', async (command, result) => expect(await resultOf(command)).toMatchObject(result));

  it.each(lockNames)('%s lets ten of them enter', async (name) => {
    const requests = ids.filter((id) => id % 5 === 0);
    expect(
      (await resultOf(`mutex --algorithm ${name} --requests ${requests}`)).order.toSorted((a, b) => b - a),
    ).toEqual(requests);
  });
});
