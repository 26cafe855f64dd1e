/** Draws questions that can be worked out by hand: they are small, and every division comes out even. */
import { pick, type Random, randomInteger } from '../../core/random.ts';
import type { AnyExerciseName } from './fields.ts';
import { formatClock } from './format.ts';
import type { Input } from './types.ts';

const upTo = (count: number): readonly number[] => Array.from({ length: count }, (_, i) => i + 1);

/** Draws `count` different numbers from 1 to `max`. */
const drawDistinct = (random: Random, count: number, max: number): readonly number[] =>
  upTo(max)
    .map((value) => ({ value, rank: random() }))
    .toSorted((a, b) => a.rank - b.rank)
    .slice(0, count)
    .map(({ value }) => value);

const drawSigned = (random: Random, max: number): number => pick(random, [-1, 1]) * randomInteger(random, 1, max);

function drawCristian(random: Random, current: Input): Input {
  const time = (ms: number): string => formatClock(ms * 1_000, 3);
  const sent = 60_000 * randomInteger(random, 120, 660) + 100 * randomInteger(random, 200, 400);
  if (!('round-trip' in current))
    return {
      t0: time(sent),
      t1: time(sent + 20 * randomInteger(random, 2, 30)),
      'server-time': time(sent + 100 * drawSigned(random, 90)),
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

function drawBerkeley(random: Random): Input {
  const master = 60 * randomInteger(random, 2, 10);
  const offsets = [0, ...upTo(randomInteger(random, 2, 4)).map(() => 5 * drawSigned(random, 6))];
  const total = offsets.reduce((a, b) => a + b);
  if (total === 0 || total % offsets.length !== 0) return drawBerkeley(random);
  return {
    clocks: offsets
      .map((offset, i) => `${'ABCD'[i - 1] ?? 'MASTER'}=${formatClock((master + offset) * 60e6)}`)
      .join(', '),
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

function drawMutex(random: Random, current: Input): Input {
  const size = randomInteger(random, 3, 6);
  const requesters = drawDistinct(random, randomInteger(random, 2, 3), size).toSorted((a, b) => a - b);
  return {
    // In the other locks, the order of entry depends on the network.
    algorithm: current.algorithm === 'lamport' ? 'lamport' : 'ricart-agrawala',
    nodes: `${size}`,
    requests: requesters.map((id) => `${id}=${randomInteger(random, 5, 12)}`).join(', '),
  };
}

function drawNtp(random: Random): Input {
  const [sent, offset] = [10 * randomInteger(random, 10, 50), 10 * drawSigned(random, 9)];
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
  /** The new question has the form of the `current` one, if that form can be worked out by hand. */
  draw(random: Random, current: Input): Input;
  /** Says what the student must find. */
  ask(input: Input): string;
}

const election: Practice = {
  draw: drawElection,
  ask: () => 'Which process wins, and how many messages are delivered?',
};

export const practices: Readonly<Record<AnyExerciseName, Practice>> = {
  cristian: { draw: drawCristian, ask: () => 'To which time does the client set its clock, and with what accuracy?' },
  berkeley: { draw: drawBerkeley, ask: () => 'At which time do the clocks end, and what is the adjustment of each?' },
  bully: election,
  ring: election,
  mutex: { draw: drawMutex, ask: () => 'In which order do the processes enter, and how many messages are delivered?' },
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
