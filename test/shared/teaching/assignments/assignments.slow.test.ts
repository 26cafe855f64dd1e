/**
 * The assignments, with programs that run inside the test. The endurance suite plays more seeds, and real Python programs.
 */

import { describe, expect, it } from 'vitest';
import { ProgramError } from '../../../../shared/runtime/program/process.ts';
import { runProgram } from '../../../../shared/simulation/simulator/run-program.ts';
import { runTrial } from '../../../../shared/teaching/assignments/run-trial.ts';
import { shrinkFailure } from '../../../../shared/teaching/assignments/shrink.ts';
import { trialsOf } from '../../../../shared/teaching/assignments/stage-trials.ts';
import { assignments } from '../../../helpers/built-in-assignments.ts';
import { berkeley, bully, cristian, launcher, ricartAgrawala, send, timer } from '../../../helpers/unit/fake.ts';
import { centralLock, changRoberts, edited, follow, lowestWins, variants } from '../../../helpers/unit/variants.ts';
import { applyEdits, bugs } from '../../../programs/bugs.ts';
import { trialOf } from '../../../programs/trials.ts';

const failureOf = (assignment, stage, create, seed = 1, repeat = false) =>
  runTrial(trialOf(assignment, stage, seed, repeat), launcher(create)).failure;
const without = (create, isDropped) =>
  edited(create, { action: (each, line, id) => (isDropped(each, line, id) ? [] : [each]) });
const ignoring = (create, type) =>
  edited(create, { input: (line) => (line.type === type ? { type: 'ignored' } : line) });
const adjusting = (create, change) =>
  edited(create, { action: (each, line) => [each.type === 'adjust' ? { ...each, ...change(each, line) } : each] });
const printing = (create, text) => (id) => {
  const handle = create(id);
  return (line) => [{ type: 'log', text: text(line) }, ...handle(line)];
};
/** Every request seems to be earlier than the node's own. */
const alwaysReplies = edited(ricartAgrawala, {
  input: (line) => (line.message ? { ...line, message: { ...line.message, time: 0 } } : line),
});

describe.each(Object.values(assignments))('$name', ({ name, stages }) => {
  it('fails a program that does nothing in the first stage, and says what is missing', () => {
    const { message, hint } = failureOf(name, stages[0].name, () => () => []);
    expect(message).toMatch(/^[^.]*(\.\d[^.]*)*\.$/);
    expect(hint).toMatch(/^No node .* call(?:ed)? (adjust|follow|enter|report)/);
  });

  it('passes a correct program in every stage', () => {
    const [create] = Object.values(variants[name]);
    expect(stages.map((stage) => failureOf(name, stage.name, create)?.message)).toEqual(stages.map(() => undefined));
  });
});

const announcesTwice = edited(ricartAgrawala, {
  action: (each) => (each.message?.type === 'reply' ? [each, send(each.to, 'again')] : [each]),
});
const neverStops =
  (id) =>
  ({ type }) =>
    type === 'message' ? [] : [follow(3), send((id % 3) + 1, 'result'), timer('again', 1)];
const chatters = edited(changRoberts, {
  input: (line) => (line.message?.type === 'noise' ? { type: 'ignored' } : line),
  action: (each) => (each.type === 'send' ? [each, ...Array(10).fill(send(each.to, 'noise'))] : [each]),
});

it.each([
  [
    'clock.precision',
    'cristian',
    'slow-links',
    adjusting(cristian, ({ by, bound }) => ({ by: by - bound, bound: null })),
    /15 s after n1 started, the clock of n3 is 2\d\.?\d? ms ahead/,
  ],
  [
    'clock.precision',
    'cristian',
    'drift',
    without(cristian, (each) => each.after === 2e6),
    /^1 min 25 s after the start/,
  ],
  [
    'clock.bound',
    'cristian',
    'slow-links',
    adjusting(cristian, () => ({ bound: 0 })),
    /claims that its clock is within 0 ms/,
  ],
  ['clock.validity', 'cristian', 'offsets', berkeley, /the leader’s uncorrected clock/],
  ['clock.validity', 'berkeley', 'offsets', cristian, /the average of the uncorrected clocks/],
  [
    'clock.validity',
    'clock',
    'offsets',
    () =>
      ({ now, clock }) => [{ type: 'adjust', by: now - clock }],
    /behind every uncorrected clock/,
  ],
  [
    'election.agreement',
    'bully',
    'start',
    without(bully, (each) => each.message?.type === 'coordinator'),
    /^10 s after the start, n1 has no leader\.$/,
  ],
  ['election.agreement', 'election', 'start', (id) => () => [follow(id)], /n1 follows itself, but n3 follows itself/],
  [
    'election.agreement',
    'election',
    'leader-dies',
    () => () => [follow(1)],
    /^10 s after n1 crashed, n2 still follows n1, which is down\.$/,
  ],
  [
    'election.agreement',
    'bully',
    'successor-dies',
    without(bully, (each) => each.name === 'retry'),
    /^10 s after n2 crashed, n1 still follows n3/,
  ],
  ['election.highest', 'bully', 'start', lowestWins, /n1 made itself the leader while n3/],
  ['election.termination', 'ring', 'start', neverStops, /^The election does not end/],
  ['bully.announcement', 'bully', 'messages', changRoberts, /^n4 won the election, but it sent no message to n2\.$/],
  ['ring.neighbours', 'ring', 'messages', bully, /not its neighbour/],
  ['program.cost', 'ring', 'messages', chatters, /more than 60 messages/],
  ['mutex.exclusion', 'mutex', 'crowd', alwaysReplies, /while n\d was still inside/],
  ['mutex.progress', 'mutex', 'busy', centralLock((queue) => queue.pop()), /still waiting 5 s later/],
  ['mutex.progress', 'ricart-agrawala', 'restarts', ignoring(ricartAgrawala, 'reset'), /still waiting/],
  ['mutex.permission', 'ricart-agrawala', 'messages', centralLock(), /without the permission of/],
  ['program.cost', 'ricart-agrawala', 'messages', announcesTwice, /need only 4 for each request/],
])('reports %s in %s, stage %s', (invariant, assignment, stage, create, sentence) => {
  expect(failureOf(assignment, stage, create)).toMatchObject({ invariant, message: expect.stringMatching(sentence) });
});

it('reports a failed election although a later one succeeds', () => {
  const failure = failureOf('bully', 'restarts', ignoring(bully, 'suspect'), 1);
  expect(failure.message).toMatch(/^10 s after n3 crashed, n1 still follows n3/);
  const last = (node) =>
    failure.steps
      .filter((step) => step.node === node)
      .flatMap(({ actions }) => actions.filter(({ type }) => type === 'leader'))
      .at(-1).id;
  expect([1, 2, 3].map(last)).toEqual([3, 3, 3]);
});

it('reports a leader that changes after the election should have ended', () => {
  const wavers = (id) => {
    const handle = bully(id);
    return (line) =>
      line.name === 'waver'
        ? [follow(null)]
        : [...handle(line), ...(line.type === 'init' && id === 2 ? [timer('waver', 11)] : [])];
  };
  expect(failureOf('election', 'start', wavers).message).toMatch(/^11\.\d+ s after the start, n2 has no leader/);
});

describe('determinism', () => {
  let counter = 0;
  const counts = edited(ricartAgrawala, {
    action: (each) => [each.message?.type === 'reply' ? send(each.to, 'reply', { at: counter++ }) : each],
  });

  it('names the first step that differs, and both actions', () => {
    expect(failureOf('mutex', 'alone', counts, 1, true)).toMatchObject({
      invariant: 'program.determinism',
      message: expect.stringMatching(/in its step 2 \(message\)\.$/),
      hint: expect.stringMatching(/^First run: to n\d: reply\(at=\d+\)\. Second run: to n\d: reply\(at=\d+\)\./),
    });
  });

  it('comes before another failure, also in a trial that is not repeated', () => {
    expect(failureOf('mutex', 'alone', counts)).toBeUndefined();
    expect(
      failureOf(
        'mutex',
        'alone',
        without(counts, ({ type }) => type === 'enter'),
      ).invariant,
    ).toBe('program.determinism');
  });

  it('ignores printed text', () => {
    expect(
      failureOf(
        'mutex',
        'alone',
        printing(ricartAgrawala, () => `${counter++}`),
        1,
        true,
      ),
    ).toBeUndefined();
  });

  it('repeats the first trial of a stage only, and keeps seeds within 32 bits', () => {
    const trials = trialsOf(assignments.ring, assignments.ring.stages[0], { firstSeed: 2 ** 32 - 1, seeds: 2 });
    expect(trials.map(({ seed, repeat }) => [seed, repeat])).toEqual([
      [2 ** 32 - 1, true],
      [0, false],
    ]);
  });
});

it('asks a program that gives no answer only once, and keeps the input of that step', () => {
  let timeOuts = 0;
  const launch = launcher(() => ({ type }) => {
    if (type !== 'want') return [];
    timeOuts += 1;
    throw new ProgramError('the program gave no answer', 'last words');
  });
  const failure = shrinkFailure(runTrial(trialOf('mutex', 'alone', 1, true), launch).failure, launch);
  expect(failure).toMatchObject({
    invariant: 'program.protocol',
    message: 'On n3, in step 2 (want), the program gave no answer.',
    output: 'last words',
    at: 1e6,
  });
  expect(failure.trace.at(-2)).toMatch(/n3 +want +\(no valid answer\)$/);
  expect(failure.inputs[2].lines.map((line) => JSON.parse(line).type)).toEqual(['init', 'want']);
  expect(timeOuts).toBe(1);
  expect(launch.processes.every(({ ended }) => ended)).toBe(true);
});

describe('shrinking', () => {
  const shrunk = (assignment, stage, create, seed) =>
    shrinkFailure(failureOf(assignment, stage, create, seed), launcher(create));

  it('leaves two requests of two nodes, and shows printed text in its step', () => {
    const create = printing(alwaysReplies, ({ type }) => `got\u001b${type}`);
    const failure = shrunk('mutex', 'crowd', create, 2);
    expect(failure.original.nodes).toBe(5);
    expect(failure.scenario.nodes.map(({ id, name }) => [id, name])).toEqual([
      [1, 'n1'],
      [2, 'n2'],
    ]);
    expect(failure.trace.join('\n')).toMatchInlineSnapshot(`
      "time (s)  node  letter  input                     actions
      0.000000  n1            init                      print: got init
      0.000000  n2            init                      print: got init
      1.000000  n1            want                      print: got want
                                                        to n2: request(time=1)
      1.000000  n2            want                      print: got want
                                                        to n1: request(time=1)
      1.002951  n1    A       from n2: request(time=1)  print: got message
                                                        to n2: reply
      1.012108  n2    B       from n1: request(time=1)  print: got message
                                                        to n1: reply
      1.012108  n2    C       from n1: reply            print: got message
                                                        enter
      1.021141  n1    D       from n2: reply            print: got message
                                                        enter
      1.021141  !! mutex.exclusion is violated"
    `);
    expect(structuredClone(failure)).toEqual(failure);
    expect(runProgram(failure.scenario, launcher(create)).steps).toEqual(
      failure.steps.map((step) => ({ ...step, role: undefined })),
    );
  });

  it('keeps the request for an election, without which no program could notice the crash', () => {
    const { scenario, trace } = shrunk('ring', 'one-notices', ignoring(changRoberts, 'undelivered'), 1);
    expect(scenario.timeline.map(({ verb }) => verb)).toEqual(['kill', 'elect']);
    expect(trace.join('\n')).toMatch(/ n\d +(?:[A-Z] +)?elect /);
  });

  it('keeps the leader of the clocks if its followers cannot reach each other', () => {
    const neverMoves = without(berkeley, ({ type }) => type === 'adjust');
    const { scenario, steps } = shrunk('berkeley', 'offsets', neverMoves, 1);
    expect(scenario.nodes).toHaveLength(2);
    expect(steps.some(({ input }) => input.message?.type === 'report')).toBe(true);
  });

  it('keeps a majority running if any algorithm is allowed', () => {
    expect(shrunk('election', 'leader-dies', () => () => [follow(1)], 3).scenario.nodes).toHaveLength(3);
  });

  it('has the input of each start of a node', () => {
    const { inputs, scenario } = shrunk('ricart-agrawala', 'restarts', ignoring(ricartAgrawala, 'reset'), 1);
    const restarted = Number(scenario.timeline.find(({ verb }) => verb === 'kill').node.slice(1));
    expect(inputs.at(-1)).toMatchObject({ node: restarted, start: 2 });
    for (const { lines } of inputs)
      expect(lines.map((line) => JSON.parse(line).step)).toEqual(lines.map((_, i) => i + 1));
  });

  it.each([
    [3, 0.0065],
    [0, 0.004],
  ])('plays %d runs if a timer fires every %d s, and cuts the trace', (runs, period) => {
    const spins = () => () => [timer('spin', period)];
    const launch = launcher(spins);
    const failure = shrinkFailure(failureOf('mutex', 'alone', spins, 2), launch);
    expect(launch.processes).toHaveLength(runs * 2);
    expect(failure.trace.length).toBeLessThan(30);
  });
});

it('has at least 30 bugs, whose edits fit the programs', () => {
  expect(new Set(bugs.filter(({ edits }) => edits.length > 0).map(applyEdits)).size).toBeGreaterThanOrEqual(30);
});
