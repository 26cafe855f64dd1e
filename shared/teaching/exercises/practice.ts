/** Draws questions that can be worked out by hand: they are small, and every division comes out even. */

import { pick, type Random, randomInteger } from '../../core/random.ts';
import type { AnyExerciseName, Input } from './fields.ts';
import { formatClock } from './format.ts';
import { splitList } from './reader/list.ts';

const upTo = (count: number): readonly number[] => Array.from({ length: count }, (_, i) => i + 1);

/** Draws `count` different numbers from 1 to `max`. */
const drawDistinct = (random: Random, count: number, max: number): readonly number[] =>
  upTo(max)
    .map((value) => ({ value, rank: random() }))
    .toSorted((a, b) => a.rank - b.rank)
    .slice(0, count)
    .map(({ value }) => value);

const drawSigned = (random: Random, max: number): number => pick(random, [-1, 1]) * randomInteger(random, 1, max);

const countItems = (text = ''): number => splitList(text).length;

function drawCristian(random: Random, current: Input): Input {
  const time = (ms: number): string => formatClock(ms * 1_000, 3);
  const sent = 60_000 * randomInteger(random, 120, 660) + 100 * randomInteger(random, 200, 400);
  if (current.clients !== undefined) {
    const names = ['MOBILE', 'LAPTOP', 'TABLET', 'PC'].slice(0, countItems(current.clients));
    return {
      clients: names.map((name) => `${name}=${time(sent + 100 * drawSigned(random, 90))}`).join(', '),
      'round-trip': drawDistinct(random, names.length, 12)
        .map((n) => `${20 * n}ms`)
        .join(', '),
      'server-time': names.map((_, i) => time(sent + 1_000 * i)).join(', '),
    };
  }
  if (current['round-trip'] === undefined)
    return {
      t0: time(sent),
      t1: time(sent + 20 * randomInteger(random, 2, 30)),
      'server-time': time(sent + 100 * drawSigned(random, 90)),
      ...(current['min-delay'] !== undefined && { 'min-delay': `${randomInteger(random, 2, 9)}ms` }),
    };
  return {
    'round-trip': drawDistinct(random, 3, 12)
      .map((n) => `${18 + 2 * n}ms`)
      .join(', '),
    'server-time': upTo(3)
      .map((n) => time(sent + 2_000 * n))
      .join(', '),
    'min-delay': `${randomInteger(random, 2, 9)}ms`,
  };
}

/** The faulty clock of a question with a limit is hours away from the others. */
function drawBerkeley(random: Random, current: Input): Input {
  const master = 60 * randomInteger(random, 2, 5);
  const clients = countItems(current.clocks) === 2 ? 1 : randomInteger(random, 2, 4);
  const offsets = [0, ...upTo(clients).map(() => 5 * drawSigned(random, 6))];
  const total = offsets.reduce((a, b) => a + b);
  if (total === 0 || total % offsets.length !== 0) return drawBerkeley(random, current);
  const all = current.limit === undefined ? offsets : [...offsets, 60 * randomInteger(random, 3, 5)];
  const roundTrips = all.slice(1).map(() => `${2 * offsets.length * randomInteger(random, 1, 5)}s`);
  return {
    clocks: all.map((offset, i) => `${'ABCDE'[i - 1] ?? 'MASTER'}=${formatClock((master + offset) * 60e6)}`).join(', '),
    ...(current.limit !== undefined && { limit: '90min' }),
    ...(current['round-trip'] !== undefined && { 'round-trip': roundTrips.join(', ') }),
  };
}

function drawElection(random: Random): Input {
  const size = randomInteger(random, 5, 7);
  const initiator = randomInteger(random, 1, size - 3);
  const other = pick(
    random,
    upTo(size).filter((id) => id !== initiator),
  );
  return { nodes: `${size}`, down: [...new Set([other, size])].join(', '), initiator: `${initiator}` };
}

function drawBully(random: Random, current: Input): Input {
  const election = drawElection(random);
  const size = Number(election.nodes);
  return {
    ...election,
    ...(/\bok\b/i.test(current.down ?? '') && { down: `${size}, ${size - 1} after OK` }),
    ...(current.recover !== undefined && { recover: `${size}` }),
  };
}

function drawRing(random: Random, { algorithm = 'ring', initiator }: Input): Input {
  const ids = drawDistinct(random, randomInteger(random, 4, 6), 30);
  const initiators = ids.slice(0, Math.min(2, countItems(initiator)) || 1);
  if (algorithm === 'ring' && initiators.length === 1) return drawElection(random);
  const startsAll = algorithm === 'hirschberg-sinclair' || initiator === 'all' || countItems(initiator) > 2;
  const order = drawDistinct(random, ids.length, ids.length).map((n) => ids[n - 1]);
  return { order: order.join(', '), down: 'none', initiator: startsAll ? 'all' : initiators.join(', '), algorithm };
}

function drawDrift(random: Random, { nominal, interval, residual }: Input): Input {
  const ticks = pick(random, [200, 500, 1_000]);
  const ppm = pick(random, [5, 10, 20, 25, 50, 100]);
  const limit = randomInteger(random, 2, 20);
  return {
    ...(nominal === undefined
      ? { rates: `${ppm} ppm` }
      : { rates: `${ticks + randomInteger(random, 0, 1)}, ${ticks - pick(random, [1, 4])}`, nominal: `${ticks}` }),
    ...(interval === undefined ? { limit: `${limit} ms` } : { interval: `${10 * randomInteger(random, 1, 12)} s` }),
    ...(residual !== undefined && { residual: `${randomInteger(random, 1, limit - 1)} ms` }),
  };
}

function drawMutex(random: Random, { algorithm = 'ricart-agrawala' }: Input): Input {
  // In the other locks, the order of two requests depends on the network.
  if (!['ricart-agrawala', 'lamport'].includes(algorithm)) {
    const nodes = algorithm === 'maekawa' ? pick(random, [4, 9, 16]) : randomInteger(random, 4, 8);
    return { algorithm, nodes: `${nodes}`, requests: `${randomInteger(random, 1, nodes)}` };
  }
  const size = randomInteger(random, 3, 6);
  const requesters = drawDistinct(random, randomInteger(random, 2, 3), size).toSorted((a, b) => a - b);
  return {
    algorithm,
    nodes: `${size}`,
    requests: requesters.map((id) => `${id}=${randomInteger(random, 5, 12)}`).join(', '),
  };
}

function drawNtp(random: Random): Input {
  const sent = 10 * randomInteger(random, 10, 50);
  const offset = 10 * drawSigned(random, 9);
  const [there = 0, inServer = 0, back = 0] = upTo(3).map(() => 2 * randomInteger(random, 1, 9));
  const received = sent + offset + there;
  return { times: [sent, received, received + inServer, sent + there + inServer + back].join(', ') };
}

function drawLogical(random: Random, current: Input): Input {
  if (isOnlyVectors(current))
    return {
      compare: upTo(2)
        .map(() => `[${upTo(3).map(() => randomInteger(random, 1, 5))}]`)
        .join(', '),
    };
  const names = ['abc', 'def', 'ghi'];
  const [p = '', q = '', r = ''] = drawDistinct(random, 3, 3).map((n) => names[n - 1]);
  // Messages go only from p to q and from q to r, so they form no cycle.
  const [received, sent] = drawDistinct(random, 2, 3).map((n) => q[n - 1]);
  return {
    events: names.map((events, i) => `P${i + 1}: ${[...events].join(' ')}`).join(';'),
    messages: `${pick(random, [...p])}>${received}, ${sent}>${pick(random, [...r])}`,
    compare: `${pick(random, [...p.slice(0, 2)])}, ${pick(random, [...q.slice(1), ...r.slice(1)])}`,
  };
}

const isOnlyVectors = ({ events, compare }: Input): boolean => events === undefined && compare !== undefined;

interface Practice {
  /** The new question is of the kind of the `current` one, which has no empty fields. */
  draw(random: Random, current: Input): Input;
  /** Says what the student must find. */
  ask(input: Input): string;
}

const askElection = (): string => 'Which process wins, and how many messages are delivered?';

function askMutex({ algorithm, requests }: Input): string {
  if (algorithm === 'maekawa') return 'What is the quorum of each requester, and how many messages are delivered?';
  return `${countItems(requests) === 1 ? 'How' : 'In which order do the processes enter, and how'} many messages are delivered?`;
}

export const practices: Readonly<Record<AnyExerciseName, Practice>> = {
  cristian: {
    draw: drawCristian,
    ask: ({ clients }) =>
      `To which time does ${countItems(clients) > 1 ? 'each' : 'the'} client set its clock, and with what accuracy?`,
  },
  drift: {
    draw: drawDrift,
    ask: ({ interval }) =>
      interval ? 'How far apart can the clocks get?' : 'How often must the clocks be synchronised?',
  },
  berkeley: { draw: drawBerkeley, ask: () => 'At which time do the clocks end, and what is the adjustment of each?' },
  bully: { draw: drawBully, ask: askElection },
  ring: { draw: drawRing, ask: askElection },
  mutex: { draw: drawMutex, ask: askMutex },
  ntp: { draw: drawNtp, ask: () => 'What are the offset and the delay?' },
  logical: {
    draw: drawLogical,
    ask: (input) =>
      [
        !isOnlyVectors(input) && 'What are the Lamport and vector timestamps of each event?',
        input.compare && 'Did one of the compared events happen before the other?',
      ]
        .filter(Boolean)
        .join(' '),
  },
};
