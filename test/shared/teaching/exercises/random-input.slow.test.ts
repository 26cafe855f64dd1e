/**
 * For 200 random inputs, the results of the exercises equal the textbook's calculation, which this file does on its
 * own.
 */
import { expect, it } from 'vitest';
import { between, pick, stream } from '../../../../shared/core/random.ts';
import { solve } from '../../../helpers/unit/solve.ts';

const range = (length, first = 1) => Array.from({ length }, (_, i) => first + i);
const sum = (numbers) => numbers.reduce((a, b) => a + b, 0);
const integer = (random, min, max) => Math.floor(between(random, min, max + 1));
const shuffled = (random, items) =>
  items
    .map((item) => [random(), item])
    .sort(([a], [b]) => a - b)
    .map(([, item]) => item);

function randomElection(random, ids) {
  const initiator = pick(random, ids);
  const downShare = pick(random, [0.1, 0.4, 0.8]);
  const down = ids.filter((id) => id !== initiator && random() < downShare);
  return {
    initiator,
    up: ids.filter((id) => !down.includes(id)),
    input: { down: down.join() || 'none', initiator: `${initiator}` },
  };
}

it.each(range(60))('Bully, seed %i', (seed) => {
  const random = stream(seed, 'bully');
  const ids = range(integer(random, 2, 12));
  const { initiator, up, input } = randomElection(random, ids);
  const { result, lines } = solve('bully', { nodes: `${ids.length}`, ...input });
  // Each pair of running processes from the initiator upwards exchanges one ELECTION and one OK.
  const askers = up.filter((id) => id >= initiator);
  const pairs = (askers.length * (askers.length - 1)) / 2;
  expect(result).toEqual({
    winner: Math.max(...up),
    messages: { 'bully.election': pairs, 'bully.ok': pairs, 'bully.coordinator': up.length - 1 },
    total: 2 * pairs + up.length - 1,
  });
  const answers = askers.flatMap((from) =>
    ids
      .filter((to) => to > from)
      .map((to) => `Message from process ${to} to ${from} is ${up.includes(to) ? 'OK' : 'NIL'}`),
  );
  expect(lines.slice(-answers.length - 1)).toEqual([...answers, `Process ${Math.max(...up)} is new coordinator`]);
});

it.each(range(60))('ring, seed %i', (seed) => {
  const random = stream(seed, 'ring');
  const ids = shuffled(random, range(30, 0)).slice(0, integer(random, 2, 10));
  const { initiator, up, input } = randomElection(random, ids);
  const { result, lines } = solve('ring', { order: ids.join(), ...input });
  const lap = up.length === 1 ? 0 : up.length;
  expect(result).toEqual({
    winner: Math.max(...up),
    messages: { 'ring.election': lap, 'ring.coordinator': lap },
    total: 2 * lap,
  });
  const list = [...up.slice(up.indexOf(initiator)), ...up.slice(0, up.indexOf(initiator))];
  expect(lines.slice(-2)).toEqual([
    `Election message is  [${list.join(', ')}]`,
    `Process ${Math.max(...up)} is the new coordinator`,
  ]);
});

it.each(range(30))('mutual exclusion, seed %i', (seed) => {
  const random = stream(seed, 'mutex');
  const requests = shuffled(random, range(7)).slice(0, integer(random, 1, 3));
  const n = Math.max(5, ...requests);
  const [algorithm, total] = pick(random, [
    ['ricart-agrawala', requests.length * 2 * (n - 1)],
    ['lamport', requests.length * 3 * (n - 1)],
    ['central', requests.filter((id) => id !== n).length * 3],
  ]);
  const { result, run } = solve('mutex', { algorithm, requests: requests.join() });
  expect(result.total).toBe(total);
  const stampOf = (id) => run.history.find(({ kind, node }) => kind === 'mutex.requested' && node === id).timestamp;
  // The coordinator's own request arrives first, and the others arrive in the order in which they were sent.
  const byArrival = (a, b) => (b === n) - (a === n);
  expect(result.order).toEqual(
    requests.toSorted(algorithm === 'central' ? byArrival : (a, b) => stampOf(a) - stampOf(b) || a - b),
  );
});

it.each(range(30))('Berkeley, seed %i', (seed) => {
  const random = stream(seed, 'berkeley');
  const master = integer(random, 0, 1_439);
  const offsets = [0, ...range(integer(random, 1, 7)).map(() => integer(random, -700, 700))];
  const time = (minutes) => {
    const hour = Math.floor(((minutes + 1_440) % 1_440) / 60);
    const half = hour < 1 || hour > 12 ? '' : hour < 12 ? 'AM' : 'PM';
    return `${hour}:${`${(minutes + 1_440) % 60}`.padStart(2, '0')}${half}`;
  };
  const { result, run } = solve('berkeley', {
    clocks: offsets.map((offset, i) => `C${i}=${time(master + offset)}`).join(),
  });
  const averageUs = Math.round((sum(offsets) * 60e6) / offsets.length);
  const clocks = offsets.map((offset, i) => ({
    name: `C${i}`,
    offsetUs: offset * 60e6,
    adjustmentUs: averageUs - offset * 60e6,
  }));
  expect(result).toMatchObject({ averageUs, clocks });
  expect(run.history.filter(({ kind }) => kind === 'message.sent')).toHaveLength(3 * (offsets.length - 1));
});

it.each(range(20))('Cristian, seed %i', (seed) => {
  const random = stream(seed, 'cristian');
  const offsetsMs = range(integer(random, 1, 6)).map(
    () => integer(random, -1, 1) * integer(random, 0, pick(random, [50, 5_000, 40_000_000])),
  );
  const { result, run } = solve('cristian', { clients: offsetsMs.map((ms, i) => `C${i}=${ms}ms`).join() });
  const delayOf = (kind, id) =>
    run.history.find((e) => e.kind === 'message.received' && e.message.kind === kind && [e.node, e.from].includes(id))
      .delayUs;
  expect(result.clients).toHaveLength(offsetsMs.length);
  for (const [i, { roundTripUs, adjustmentUs }] of result.clients.entries()) {
    const [there, back] = ['cristian.request', 'cristian.reply'].map((kind) => delayOf(kind, 101 + i));
    expect(roundTripUs).toBe(there + back);
    // The estimate is wrong by half the difference of the two delays, rounded to a microsecond.
    expect(Math.abs(adjustmentUs - (-1_000 * offsetsMs[i] + (there - back) / 2))).toBeLessThanOrEqual(0.5);
  }
});
