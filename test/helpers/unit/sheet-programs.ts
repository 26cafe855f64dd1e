/** Draws questions for the tasks of the lab sheet, and compares a correct program's run with the worked answer. */
import { expect } from 'vitest';
import { pick, randomInteger, stream } from '../../../shared/core/random.ts';
import { runProgram } from '../../../shared/simulation/simulator/run-program.ts';
import { formatClock } from '../../../shared/teaching/exercises/format.ts';
import { exercises } from '../../../shared/teaching/exercises/index.ts';
import { playTask } from '../../../shared/teaching/exercises/program/play.ts';
import { toProgramEntry } from '../../../shared/teaching/exercises/program/report.ts';
import { toProgramTask } from '../../../shared/teaching/exercises/program/task.ts';
import { writeWorkedAnswer } from '../../../shared/teaching/exercises/report.ts';
import { simulateTask } from '../../../shared/teaching/exercises/simulate.ts';
import { launchInProcess } from '../../programs/examples.ts';

const listOf = (length, item) => Array.from({ length }, (_, i) => item(i));
const shuffle = (random, items) =>
  items
    .map((item) => [random(), item])
    .toSorted(([a], [b]) => a - b)
    .map(([, item]) => item);

/** Times of day or plain numbers, with round trips from milliseconds to minutes. */
function drawTimes(random) {
  const isPlain = random() < 0.2;
  const base = randomInteger(random, 13 * 3_600, 22 * 3_600);
  const unit = isPlain ? '' : pick(random, ['ms', 'ms', '0ms', 's']);
  return {
    time() {
      const seconds = base + randomInteger(random, -900, 900);
      return isPlain ? `${seconds}` : formatClock(seconds * 1e6, 0);
    },
    roundTrip: () => `${randomInteger(random, 4, 90)}${unit}`,
  };
}

function drawCristian(random, count) {
  const { time, roundTrip } = drawTimes(random);
  const clients = (value) => listOf(count, (i) => `C${i}=${value()}`).join(', ');
  if (random() < 0.2) return { clients: clients(() => `${randomInteger(random, -9_000, 9_000)}ms`) };
  return {
    clients: clients(time),
    'round-trip': listOf(pick(random, [1, count]), roundTrip).join(', '),
    'server-time': listOf(pick(random, [1, count]), time).join(', '),
  };
}

function drawBerkeley(random, count) {
  const { time, roundTrip } = drawTimes(random);
  const clocks = listOf(count + 1, time).join(', ');
  return random() < 0.3 ? { clocks } : { clocks, 'round-trip': listOf(count, roundTrip).join(', ') };
}

function drawElection(random, exercise) {
  const areLetters = random() < 0.2;
  const name = (id) => (areLetters ? String.fromCodePoint(65 + id) : `P${id}`);
  const ids = shuffle(random, listOf(12, Number)).slice(0, randomInteger(random, 3, 7));
  const [initiator, ...others] = shuffle(random, ids);
  const down = others.slice(0, randomInteger(random, 0, others.length - 1));
  const late = others.find((id) => !down.includes(id) && id > initiator && id < Math.max(...ids));
  const crashes = exercise === 'bully' && late !== undefined && random() < 0.4 ? [`${name(late)} after OK`] : [];
  return {
    nodes: ids.map(name).join(', '),
    down: [...down.map(name), ...crashes].join(', ') || 'none',
    initiator: name(initiator),
    ...(exercise === 'bully' && down.length > 0 && random() < 0.4 && { recover: down.slice(0, 2).map(name).join() }),
  };
}

export function drawQuestion({ task, exercise }, seed) {
  const random = stream(seed, task);
  const count = task.startsWith('example') ? 1 : randomInteger(random, 2, 4);
  if (exercise === 'cristian') return drawCristian(random, count);
  return exercise === 'berkeley' ? drawBerkeley(random, count) : drawElection(random, exercise);
}

const followsRing = [
  'this.nodes.find((id) => id > node) ?? this.nodes[0]',
  'this.ring[(this.ring.indexOf(node) + 1) % this.ring.length]',
];

/** These make each solution print its result. */
const edits = {
  cristian: [
    [
      'this.adjust(time + oneWay - this.clock, oneWay + margin)',
      'console.log(this.adjust(time + oneWay - this.clock))',
    ],
  ],
  berkeley: [['this.adjust(by)', 'console.log(by, this.adjust(by))']],
  bully: [['this.follow(leader);', 'this.follow(leader); console.log(leader);']],
  ring: [
    followsRing,
    ["if (type === 'election') this.announce(", "if (type === 'election') console.log(visited.join()), this.announce("],
  ],
};

export function runOn(exercise, input, launch = launchInProcess(`solutions/${exercise}.mjs`, ...edits[exercise])) {
  const prepared = exercises[exercise].prepare(input, false);
  const task = toProgramTask(exercise, prepared);
  const run = (scenario, options) => runProgram(scenario, launch, options);
  return { task, account: playTask(task, run, { language: 'javascript' }), worked: simulateTask(prepared) };
}

/** A plain number, or a time of day with or without seconds. */
const toSeconds = (time) =>
  time.split(':').reduce((total, part, i, { length }) => total + part * (length === 1 ? 1 : 60 ** (2 - i)), 0);

/** `printed` has the last text of each node. */
const comparisons = {
  cristian(printed, { result }, input) {
    for (const { name, newTime, adjustmentUs } of result.clients) {
      // Without given times, each run has its own delays.
      if (input['server-time'] === undefined) expect(printed.has(name), name).toBe(true);
      else expect(Number(printed.get(name)), `${name}, adjusted by ${adjustmentUs}`).toBeCloseTo(toSeconds(newTime), 5);
    }
  },
  berkeley(printed, { result }, input, { summary }) {
    const workedTime = toSeconds(input.clocks.split(',')[0]) + result.clocks[0].adjustmentUs / 1e6;
    const [, statedDelay] = /clocks run on during the ([\d.]+) s/.exec(summary.join());
    for (const { name, adjustmentUs } of result.clocks) {
      const [adjustment, time] = printed.get(name).split(' ').map(Number);
      expect(adjustment, name).toBeCloseTo(adjustmentUs / 1e6, 5);
      expect(time, name).toBeGreaterThanOrEqual(workedTime);
      // The sentence gives whole milliseconds.
      expect(time - workedTime, name).toBeLessThanOrEqual(Number(statedDelay) + 0.001);
    }
  },
  bully: (printed, { result }) => expect(new Set(printed.values())).toContain(`${toId(result.winner)}`),
  ring(printed, { working }) {
    const list = /\[(.*)\]/.exec(working[0])[1].split(', ');
    expect([...printed.values()]).toEqual([list.map(toId).join()]);
  },
};

const toId = (name) => (/^[A-Z]$/.test(name) ? name.codePointAt(0) - 64 : Number(name));

export function toEntry(exercise, { task, account, worked }) {
  const work = { sources: [], run: { ...task, account }, check: { command: '', lines: [], summary: '' } };
  return toProgramEntry('', writeWorkedAnswer(exercises[exercise], worked), work, undefined, true);
}

export function expectAgreement(exercise, input) {
  const { task, account, worked } = runOn(exercise, input);
  expect([account.isCorrect, account.outputRemark], account.summary.join('\n')).toEqual([true, undefined]);
  comparisons[exercise](new Map(account.printed.map((line) => line.split(/: +/))), worked, input, account);
  if (task.election !== undefined) expect(account.result.winner).toBe(toId(worked.result.winner));
  expect(toEntry(exercise, { task, account, worked }).sections.join()).toContain(account.output.join('\n'));
}
