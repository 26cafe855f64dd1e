/** The exercises `ntp` and `logical`: random inputs against independent models, and the forms of their input. */

import { describe, expect, it } from 'vitest';
import { between, pick, stream } from '../../../../shared/core/random.ts';
import { calculations } from '../../../../shared/teaching/exercises/index.ts';
import { readInput } from '../../../helpers/unit/solve.ts';

const { ntp, logical } = calculations;
const range = (length) => Array.from({ length }, (_, i) => i);
const integer = (random, min, max) => Math.floor(between(random, min, max + 1));

/** Plays random events one after another. `past` has the names of all events that lead to an event. */
function playEvents(random) {
  const processes = range(integer(random, 2, 5));
  const [starts, rates] = [processes.map(() => pick(random, [0, 0, 7])), processes.map(() => pick(random, [1, 1, 6]))];
  const events = [];
  for (const i of range(integer(random, 1, 14))) {
    const process = pick(random, processes);
    const others = events.filter((event) => event.process !== process);
    const sender = others.length > 0 && random() < 0.5 ? pick(random, others) : undefined;
    const previous = events.findLast((event) => event.process === process);
    const causes = [previous, sender].filter(Boolean);
    const dots = pick(random, [0, 0, 2]);
    const own = (previous?.lamport ?? starts[process]) + (dots + 1) * rates[process];
    const lamport = Math.max(own, (sender?.lamport ?? 0) + 1);
    const past = new Set(causes.flatMap((cause) => [cause.name, ...cause.past]));
    events.push({ name: `e${i}`, process, sender, causes, dots, lamport, past });
  }
  const on = (process) => events.filter((event) => event.process === process);
  const input = {
    events: processes.map((p) => `P${p}: ${on(p).map(({ dots, name }) => `${'.'.repeat(dots)} ${name}`)}`).join(';'),
    messages: events.flatMap(({ sender, name }) => (sender ? `${sender.name}>${name}` : [])).join(),
    start: starts.join(),
    rates: rates.join(),
  };
  return { processes, events, on, input };
}

describe('logical', () => {
  it.each(range(60))('agrees with the chains of events, seed %i', (seed) => {
    const { processes, events, on, input } = playEvents(stream(seed, 'logical'));
    const find = (name) => events.find((event) => event.name === name);
    const pairs = events.flatMap((a) => events.filter((b) => b !== a).map((b) => `${a.name},${b.name}`));
    const solution = logical.solve({ ...input, compare: [...pairs, 'e0'].join(';') });
    const { result } = solution;
    expect([result.events.length, result.comparisons.length]).toEqual([events.length, pairs.length + 1]);
    for (const { name, lamport, vector } of result.events) {
      const known = new Set([name, ...find(name).past]);
      expect(vector).toEqual(processes.map((p) => on(p).filter((event) => known.has(event.name)).length));
      expect(lamport).toBe(find(name).lamport);
    }
    for (const { events: names, relation, chain } of result.comparisons.slice(0, -1)) {
      const [a, b] = names.map(find);
      expect(relation).toBe(b.past.has(a.name) ? 'before' : a.past.has(b.name) ? 'after' : 'concurrent');
      if (relation !== 'before') continue;
      expect([chain[0], chain.at(-1)]).toEqual(names);
      expect(chain.slice(1).every((name, i) => find(name).causes.includes(find(chain[i])))).toBe(true);
      expect(result.order.indexOf(a.name)).toBeLessThan(result.order.indexOf(b.name));
    }
    const unrelated = events.slice(1).filter(({ past }) => !past.has('e0'));
    expect(new Set(result.comparisons.at(-1).concurrent)).toEqual(new Set(unrelated.map(({ name }) => name)));
    // The input now says that there are no messages.
    const remarks = solution.remarks.filter(({ kind }) => kind !== 'no-messages');
    expect(logical.solve(solution.input)).toEqual({ ...solution, remarks });
  });

  it('orders equal timestamps by process', () =>
    expect(logical.solve({ events: 'Z: z y; A: a b' }).result.order).toEqual(['z', 'a', 'y', 'b']));

  it.each([
    { events: 'P1：a，b；P2：c，d；', messages: 'a → d', start: 'p2=4' },
    { events: 'P1=a b\nP2=c d', messages: 'A->D', start: '0, 4', rates: '1' },
  ])('reads %j', (input) =>
    expect(logical.solve(input).lines.slice(0, 2)).toEqual([
      'P1: a = 1 (1,0), b = 2 (2,0)',
      'P2: c = 5 (0,1), d = 6 (1,2)',
    ]),
  );

  it.each([
    [{ messages: 'c>d,f>b' }, '--messages: b -> c -> d -> e -> f -> b is a cycle'],
    [{ events: 'P: x; Q: a; R: b', messages: 'a>x,a>b,b>a' }, '--messages: a -> b -> a is a cycle'],
    [{ messages: 'b>x' }, '--messages: there is no event "x": use a, b, c, d, e, f, g or h'],
    [{ messages: 'b' }, '--messages: found "b", expected the event that sends'],
    [{ messages: 'c>a' }, 'c>a stays on one process'],
    [{ messages: 'a>e,g>e' }, 'e receives two messages, a>e and g>e'],
    [{ events: 'P1: a b P2: c' }, '--events: found "P2:", expected a name'],
    [{ events: 'P1: a b; c d' }, '--events: found "c d", expected a process and its events'],
    [{ events: 'P1: a; P2: a' }, '--events: found a twice'],
    [{ events: 'P1: a; P1: b' }, '--events: found P1 twice'],
    [{ events: 'P: e1..e999999999; Q: b' }, 'a range of up to 60 events'],
    [{ events: 'P:; Q:' }, '--events: found no events, expected at least 1'],
    [{ events: `P: ${range(60)}; Q: a` }, 'found 61 events, expected at most 60'],
    [{ compare: 'a,q' }, '--compare: there is no event "q"'],
    [{ compare: 'a,a' }, '--compare: found "a,a"'],
    [{ compare: 'a,b,c' }, '--compare: found "a,b,c"'],
    [{ rates: '6,8' }, '--rates: found 2 values, expected one for each of P1, P2, P3'],
    [{ rates: '0' }, '--rates: found "0", expected a whole number from 1'],
    [{ start: 'P9=1' }, '--start: there is no process "P9": use P1, P2 or P3'],
    [{ start: 'P1=1,2' }, '--start: found "2" without a name'],
  ])('refuses %j', (input, message) => expect(() => readInput(() => logical.solve(input))).toThrow(message));
});

describe('ntp', () => {
  const clock = (ms) => new Date(ms).toISOString().slice(11, 23);

  it.each(range(40))('is wrong by half the difference of the two delays, seed %i', (seed) => {
    const random = stream(seed, 'ntp');
    const offset = integer(random, -1, 1) * integer(random, 0, pick(random, [50, 40_000_000]));
    const trips = range(integer(random, 1, 5)).map(() => range(3).map(() => integer(random, 0, 400)));
    // The exchanges are around midnight.
    const times = trips.map(([there, wait, back], i) => {
      const t1 = 86_398_000 + 1_000 * i;
      return [t1, t1 + there - offset, t1 + there + wait - offset, t1 + there + wait + back].map(clock);
    });
    const solution = ntp.solve({ times: times.join(';') });
    const { exchange, exchanges, combined } = solution.result;
    const delays = trips.map(([there, , back]) => 1_000 * (there + back));
    expect(exchange).toBe(delays.indexOf(Math.min(...delays)) + 1);
    expect(exchanges).toMatchObject(
      trips.map(([there, , back], i) => ({ delayUs: delays[i], offsetUs: 1_000 * offset + 500 * (back - there) })),
    );
    for (const { offsetUs, accuracyUs } of [...exchanges, combined].filter(Boolean))
      expect(Math.abs(offsetUs - 1_000 * offset)).toBeLessThanOrEqual(accuracyUs);
    expect(ntp.solve(solution.input)).toEqual(solution);
  });

  it.each([
    ['1100,800,850,1200', "325 ahead of the server's", '875'],
    ['-1.5,0.25,0.5,0', "1.125 behind the server's", '1.125'],
    ['0ms,10ms,20ms,30ms', "equal to the server's", '30 ms'],
    ['3:00PM,3:10PM,3:11PM,3:03PM', "9 min behind the server's", '15:12:00'],
    ['0:00:00,11:59:59,12:00:01,0:00:04', "11 h 59 min 58 s behind the server's", '12:00:02'],
  ])('says which clock is ahead for %s', (times, words, newTime) => {
    const { lines, result } = ntp.solve({ times });
    expect([lines.at(-1), result.newTime]).toEqual([`The client's clock is ${words}.`, newTime]);
  });

  it('remarks on a reply that is earlier than its request', () =>
    expect(ntp.solve({ times: 'T1=10,T2=50,T3=40,T4=30' }).lines.join(' ')).toMatch(
      /^A reply is earlier.*check the order.*Offset/,
    ));

  it('combines no exchanges that contradict each other', () =>
    expect(ntp.solve({ times: '0,11,12,3; 100,121,122,103' }).result.combined).toBeNull());

  it.each([
    ['1,2,3', 'found "1,2,3", expected the four times'],
    ['1,2,3,4,5,6,7,8', 'a semicolon before the next exchange'],
    ['1,2,3,4; 10,20,50,15', '10,20,50,15 gives the delay -25'],
    ['1s,2s,3s,4', 'found "4" without a unit beside "1s"'],
    ['3:00,20s,3:01,3:02', /20s is a duration, but 3:00 is a time of day: write all times in the same way$/],
    ['3:00,3:61,3:01,3:02', 'found "3:61"'],
    ['T1=1,T2=2,T3=3, 4', 'each of the labels T1 to T4 once'],
    ['T1=1,T2=2,T2=3,T4=4', 'each of the labels T1 to T4 once'],
    ['T0=1,T1=2,T2=3,T4=4', 'each of the labels T1 to T4 once'],
    ['a=1,b=2,c=3,d=4', 'each of the labels T1 to T4 once'],
    ['1,2,3,4;'.repeat(21), 'found 21 exchanges'],
  ])('refuses %s', (times, message) => expect(() => readInput(() => ntp.solve({ times }))).toThrow(message));
});
