/** The questions of textbooks and problem sheets get their published answers, and other numbers get the formula's. */
import { describe, expect, it } from 'vitest';
import { isFailure } from '../../../../shared/checkers/verdict.ts';
import { between, stream } from '../../../../shared/core/random.ts';
import { verdictsOf } from '../../../../shared/scenarios/scenario.ts';
import { exercises } from '../../../../shared/teaching/exercises/index.ts';
import { solve } from '../../../helpers/unit/solve.ts';

const integer = (random, min, max) => Math.floor(between(random, min, max + 1));
const seeds = Array.from({ length: 12 }, (_, i) => i + 1);
const shuffled = (random, items) =>
  items
    .map((item) => [random(), item])
    .sort(([a], [b]) => a - b)
    .map(([, item]) => item);

const oneExchange = { t0: '5:08:15.100', t1: '5:08:15.900', 'server-time': '5:09:25.300' };
const table = { 'round-trip': '22ms,25ms,20ms', 'server-time': '10:54:23.674,10:54:25.450,10:54:28.342' };

describe('Cristian', () => {
  it('shows each formula with the numbers of the question', () => {
    const { working, run } = solve('cristian', { ...oneExchange, 'min-delay': '200ms' });
    expect(working).toEqual([
      'round trip    RTT = T1 - T0 = 5:08:15.900 - 5:08:15.100 = 800 ms',
      'new time      Ts + RTT / 2 = 5:09:25.300 + 800 ms / 2 = 5:09:25.700',
      'adjustment    new time - T1 = 5:09:25.700 - 5:08:15.900 = +1 min 9.8 s',
      'accuracy      ±(RTT / 2 - Tmin) = ±(800 ms / 2 - 200 ms) = ±200 ms',
      'without Tmin  ±RTT / 2 = ±400 ms',
      '',
      "By this estimate, the client's clock is 1 min 9.8 s behind the server's.",
      'The client sets its clock to 5:09:25.700, with an accuracy of ±200 ms.',
      "The server's clock is then between 5:09:25.500 and 5:09:25.900.",
      'The output\'s "Synchronization error" is the error before the adjustment.',
      'The error that remains after it is at most the accuracy.',
    ]);
    expect(run.history.find(({ kind }) => kind === 'cristian.read').by).toBe(69_800_000);
  });

  it.each([
    [table, { exchange: 3, newTime: '10:54:28.352', accuracyUs: 10_000, adjustmentUs: null }],
    [
      { ...table, 'min-delay': '8 ms' },
      { exchange: 3, newTime: '10:54:28.352', accuracyUs: 2_000 },
    ],
    [
      { t0: '11:59:59.9 PM', t1: '12:00:00.3 AM', 'server-time': '11:59:59.95 p.m.' },
      { roundTripUs: 400_000, newTime: '0:00:00.150', adjustmentUs: -150_000 },
    ],
    [
      { t1: '0:00:01', 'round-trip': '2s', 'server-time': '23:59:50' },
      { newTime: '23:59:51', adjustmentUs: -10e6 },
    ],
    [
      { t0: '100ms', t1: '130ms', 'server-time': '1.5s' },
      { newTime: '1.515 s', adjustmentUs: 1_385_000 },
    ],
  ])('answers %j', (input, result) => expect(solve('cristian', input).result).toMatchObject(result));

  it('names a tie', () =>
    expect(solve('cristian', { ...table, 'round-trip': '30ms,20ms,20ms' }).working).toContain(
      'Requests 2 and 3 have the shortest round trip, so they are equally accurate. The client uses the first.',
    ));

  it.each(seeds)('agrees with the formula, seed %i', (seed) => {
    const random = stream(seed, 'question');
    const time = (ms) => new Date(ms).toISOString().slice(11, 23);
    const rows = seeds.slice(0, integer(random, 1, 5)).map(() => {
      const t0 = integer(random, 0, 86_400_000);
      return { t0, t1: t0 + 2 * integer(random, 5, 900), ts: t0 + integer(random, -9e6, 9e6) };
    });
    const column = (key) => rows.map((row) => time(row[key])).join();
    const min = integer(random, 0, 5);
    const input = { t0: column('t0'), t1: column('t1'), 'server-time': column('ts'), 'min-delay': `${min}ms` };
    const [best] = rows.toSorted((a, b) => a.t1 - a.t0 - (b.t1 - b.t0));
    const half = (best.t1 - best.t0) / 2;
    expect(solve('cristian', input).result).toEqual({
      exchange: rows.indexOf(best) + 1,
      roundTripUs: 2_000 * half,
      newTime: time(best.ts + half).replace(/^0/, ''),
      adjustmentUs: 1_000 * (best.ts + half - best.t1),
      accuracyUs: 1_000 * (half - min),
    });
  });
});

describe('Berkeley', () => {
  it.each([
    ['3:00,3:25,2:50,9:10', '1h', '3:05', ['D'], [5, -20, 15, -365]],
    ['3:00,3:25,2:50,9:10', '30min', '3:05', ['D'], [5, -20, 15, -365]],
    ['9:10,2:50,3:25,3:00', '35min', '3:05', ['A'], [-365, 15, -20, 5]],
    ['23:50,0:10,6:00', '20min', '0:00', ['C'], [10, -10, -360]],
    ['3:00,3:02,5:00,7:00,9:00', '5min', '3:01', ['C', 'D', 'E'], [1, -1, -119, -239, -359]],
    ['3:00 PM,3:05 AM,2:55 AM', '1h', '3:00', ['A'], [-720, -5, 5]],
    ['3:00 PM, 3:25pm, 14:50', '2h', '15:05', [], [5, -20, 15]],
  ])('%s with a limit of %s ends at %s', (clocks, limit, endsAt, leftOut, minutes) => {
    const { result, run } = solve('berkeley', { clocks, limit });
    expect(result).toMatchObject({ endsAt, leftOut, clocks: minutes.map((each) => ({ adjustmentUs: each * 60e6 })) });
    expect(verdictsOf(run).filter(isFailure)).toEqual([]);
  });

  it("also gives the answer for a limit from the master's clock, if it differs", () =>
    expect(solve('berkeley', { clocks: '0,+2s,-3s,+4s,+5s', limit: '3s' }).working.slice(-4)).toEqual([
      'Every clock ends at +3.666667 s.',
      '',
      "If your course measures the limit from the master's clock, it averages A, B and C instead:",
      '(0 + 2 s + (-3 s)) / 3 = (-1 s) / 3 ≈ -333.333 ms, so every clock would end at -333.333 ms.',
    ]));

  it('answers in AM and PM if the question does', () =>
    expect(solve('berkeley', { clocks: '11:50 AM,12:30 PM' }).working.at(-1)).toBe('Every clock ends at 12:10 PM.'));
});

describe('elections', () => {
  it.each([{ nodes: '0-7' }, { nodes: '7..0' }, { nodes: '0,1,2,3,4,5,6,7' }])('Bully among %j', (input) =>
    expect(solve('bully', { ...input, initiator: 'P4' }).result).toEqual({
      winner: 6,
      messages: { 'bully.election': 3, 'bully.ok': 3, 'bully.coordinator': 6 },
      total: 12,
    }),
  );

  it('both initiators of a ring collect all running processes', () => {
    const { working, result } = solve('ring', { order: '0-7', initiator: '2,5' });
    expect(working[0]).toContain('[2, 3, 4, 5, 6, 0, 1] and in [5, 6, 0, 1, 2, 3, 4]');
    expect(result).toMatchObject({ winner: 6, total: 28 });
  });

  it.each([
    ['1-8', '1', 3 * 8 - 1],
    ['1-8', '8', 2 * 8],
    ['8-1', 'all', (8 * 9) / 2 + 8],
    ['1-8', 'all', 2 * 8 - 1 + 8],
  ])('Chang-Roberts on %s from %s takes %i messages', (order, initiator, total) =>
    expect(solve('ring', { algorithm: 'chang-roberts', order, initiator }).result).toMatchObject({ winner: 8, total }),
  );

  it.each(seeds)("Hirschberg-Sinclair agrees with the textbook's rules, seed %i", (seed) => {
    const random = stream(seed, 'hirschberg-sinclair');
    const ids = shuffled(random, [0, ...seeds]).slice(0, integer(random, 2, 13));
    const phases = [];
    for (let [candidates, distance] = [ids, 1]; distance < 2 * ids.length; distance *= 2) {
      // A probe ends at its distance, or at the first process that is not lower.
      const probes = candidates.flatMap((id) =>
        [1, -1].map((way) => {
          const path = ids.map((_, i) => ids.at((ids.indexOf(id) + way * (i + 1)) % ids.length)).slice(0, distance);
          const stop = path.findIndex((other) => other >= id) + 1;
          return { id, hops: stop || distance, back: stop === 0 ? distance : 0 };
        }),
      );
      const total = (key) => probes.reduce((sum, probe) => sum + probe[key], 0);
      phases.push({ candidates, probes: total('hops'), replies: total('back') });
      candidates = candidates.filter((id) => probes.every((probe) => probe.id !== id || probe.back > 0));
    }
    const [input, winner] = [{ algorithm: 'hirschberg-sinclair', order: ids.join() }, Math.max(...ids)];
    expect(solve('ring', input).result).toMatchObject({ winner, phases });
    expect(solve('ring', { ...input, initiator: `${Math.min(...ids)}` }).result.winner).toBe(winner);
  });

  it('Hirschberg-Sinclair finishes if the old leader is running and joins late', () =>
    expect(
      solve('ring', { algorithm: 'hirschberg-sinclair', order: '6,9,0,19,7,8,10', down: '6', initiator: '9' }).result
        .winner,
    ).toBe(19));

  it.each(seeds)("Chang-Roberts agrees with the textbook's rules, seed %i", (seed) => {
    const random = stream(seed, 'chang-roberts');
    const ids = shuffled(random, [0, ...seeds]).slice(0, integer(random, 2, 7));
    const initiators = shuffled(random, ids).slice(0, integer(random, 1, 3));
    const next = (id) => ids[(ids.indexOf(id) + 1) % ids.length];
    const participants = new Set(initiators);
    const queue = initiators.map((id) => [next(id), id]);
    for (const [at, candidate] of queue) {
      if (candidate > at || (candidate < at && !participants.has(at))) queue.push([next(at), Math.max(at, candidate)]);
      participants.add(at);
    }
    const input = { algorithm: 'chang-roberts', order: ids.join(), initiator: initiators.join() };
    expect(solve('ring', input).result).toMatchObject({ winner: Math.max(...ids), total: queue.length + ids.length });
  });
});

describe('mutual exclusion', () => {
  it.each([
    [{ nodes: '3', requests: '0=8,2=12' }, [0, 2], 8, 'Process 0 defers its REPLY to 2 until it leaves.'],
    [{ nodes: '3', requests: 'p1=41, p2=34' }, [2, 1], 8, 'Process 2 defers its REPLY to 1 until it leaves.'],
    [{ algorithm: 'lamport', requests: '3=7,0=900,2=7' }, [2, 3, 0], 36, '2 and 3 have the same timestamp, 7'],
    [{ algorithm: 'central', requests: '0,4' }, [4, 0], 3, 'none for the coordinator, process 4'],
  ])('answers %j', (input, order, total, sentence) => {
    const { result, working, run } = solve('mutex', input);
    expect(result).toMatchObject({ order, total });
    expect(working.join('\n')).toContain(sentence);
    expect(verdictsOf(run).filter(isFailure)).toEqual([]);
  });

  it("sends the student's timestamps", () => {
    const { history } = solve('mutex', { nodes: '2', requests: '1=41,2=34' }).run;
    const requests = history.filter((e) => e.kind === 'message.sent' && e.message.kind === 'ricart-agrawala.request');
    expect(requests.map(({ message }) => message.time)).toEqual([41, 34]);
  });
});

it.each([
  ['cristian', { t0: '3:25 PM', 'round-trip': '20 ms', 'server-time': '3:26 p.m.' }],
  ['berkeley', { clocks: '3:00 PM, 3:25 PM', limit: '1 h' }],
  ['bully', { nodes: '8', initiator: '0, 3' }],
  ['ring', { algorithm: 'Chang-Roberts', order: '3-0', initiator: 'all' }],
  ['mutex', { nodes: '3', requests: 'P0 = 8, P2 = 12' }],
])('the command in the report of %s %j needs no quotes, and gives the same run', (name, input) => {
  const task = exercises[name].prepare(input, false);
  expect(Object.values(task.input).join()).toMatch(/^[\w:.,=+-]+$/);
  expect(exercises[name].prepare(task.input, false).scenario).toEqual(task.scenario);
});
