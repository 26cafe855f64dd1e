/**
 * The stages tell the algorithm of an assignment from its imitations, and one mistake costs only the stages that are
 * about it.
 */

import { describe, expect, it } from 'vitest';
import { milliseconds } from '../../../../shared/core/time.ts';
import { uniformDelay } from '../../../../shared/runtime/faults/delay.ts';
import { runProgram } from '../../../../shared/simulation/simulator/run-program.ts';
import { causalStepsOf, happenedBefore } from '../../../../shared/teaching/assignments/checks/causality.ts';
import { runTrial } from '../../../../shared/teaching/assignments/run-trial.ts';
import { assignments } from '../../../helpers/built-in-assignments.ts';
import { bully, cristian, launcher, ricartAgrawala, scenarioOf, send, timer } from '../../../helpers/unit/fake.ts';
import { changRoberts, edited, follow, variants } from '../../../helpers/unit/variants.ts';
import { partlyCaught, silentPrograms, wrongAlgorithms } from '../../../helpers/unit/wrong-algorithms.ts';
import { failuresOf } from '../../../programs/submissions.ts';
import { trialOf } from '../../../programs/trials.ts';

it.each(wrongAlgorithms)('%s: a program that %s gets less than half of the points', (name, _, create, invariant) => {
  const failures = failuresOf(name, launcher(create));
  expect(failures.length).toBeGreaterThan(assignments[name].stages.length / 2);
  expect(failures.map((failure) => failure.invariant)).toContain(invariant);
});

it.each(Object.values(assignments).filter(({ name }) => name !== 'election'))(
  '$name: a program that sends no message gets no point',
  ({ name, workload, stages }) => {
    expect(failuresOf(name, launcher(silentPrograms[workload]))).toHaveLength(stages.length);
  },
);

const otherVariants = Object.entries(variants).flatMap(([name, all]) =>
  Object.entries(all)
    .slice(1)
    .map((variant) => [name, ...variant]),
);

it.each(otherVariants)('%s: the variant "%s" passes', (name, _, create) => {
  expect(failuresOf(name, launcher(create), { firstSeed: 2, seeds: 1 }).map(({ message }) => message)).toEqual([]);
});

const keepsTimer = edited(bully, {
  action: (each) => (each.type === 'cancel_timer' && each.name === 'retry' ? [] : [each]),
});
const leadsAtFirst = (id) => {
  const handle = changRoberts(id);
  return (line) => [...(line.type === 'init' ? [follow(id)] : []), ...handle(line)];
};
const repliesTwice = edited(ricartAgrawala, {
  action: (each) => (each.message?.type === 'reply' ? [each, send(each.to, 'again')] : [each]),
});
const ignoresDelay = edited(cristian, {
  action: (each) => [each.type === 'adjust' ? { type: 'adjust', by: each.by - each.bound } : each],
});

it.each([
  ['cristian', 'makes a round trip, but ignores the delay', ignoresDelay, ['slow-links']],
  ['bully', 'repeats its election for ever', keepsTimer, ['start', 'messages']],
  ['ring', 'follows itself when it starts', leadsAtFirst, ['start', 'restarts']],
  ['ricart-agrawala', 'sends surplus messages', repliesTwice, ['messages']],
  ['election', 'follows the failure detector, and sends no message', silentPrograms.election, ['one-notices']],
])('%s: a program that %s fails only some stages', (name, _, create, stages) => {
  expect(failuresOf(name, launcher(create), { seeds: 2 }).map(({ trial }) => trial.stage)).toEqual(stages);
});

it.each(partlyCaught)('%s: a program that %s loses some stages', (name, _, create, stages) => {
  expect(failuresOf(name, launcher(create)).map(({ trial }) => trial.stage)).toEqual(stages);
});

it('starts a late node once, and gives it another `now`', () => {
  const launch = launcher(cristian);
  const { steps } = runProgram(
    scenarioOf('clock', { timeline: [{ at: 0, verb: 'kill', node: 'n2', lasts: milliseconds(70) }] }),
    launch,
  );
  expect(
    steps.filter(({ input }) => input.type === 'init').map(({ node, at, input }) => [node, at, input.now]),
  ).toEqual([
    [1, 0, 0],
    [3, 0, 0],
    [2, 70_000, 0],
  ]);
  expect(launch.processes).toHaveLength(3);
});

it('plays a lock only once if none of its entries relies on time', () => {
  const launch = launcher(ricartAgrawala);
  runTrial(trialOf('mutex', 'crowd'), launch);
  expect(launch.processes).toHaveLength(3);
});

describe('the causal order', () => {
  it('matches a message with its own send, although an equal message was lost', () => {
    const repeats =
      (id) =>
      ({ type }) =>
        id === 1 && (type === 'init' || type === 'timer') ? [send(2, 'same'), timer('again', 1)] : [];
    const timeline = [{ at: milliseconds(500), verb: 'lose', links: {}, probability: 1, lasts: milliseconds(2_000) }];
    const steps = causalStepsOf(runProgram(scenarioOf('clock', { timeline }), launcher(repeats)));
    const arrivals = steps.filter(({ input }) => input.type === 'message');
    expect(arrivals.map(({ trigger }) => Math.round(trigger.at / 1e6))).toEqual([0, 3, 4]);
  });

  it.each(['clock', 'election', 'mutex'])(
    'finds the send of each message of %s that is slowed or doubled',
    (workload) => {
      const counts =
        (id) =>
        ({ type, now }) =>
          type === 'init' || type === 'timer'
            ? [
                ...[1, 2].map((to) => send(to, 'same')),
                ...(id === 1 ? [send(3, 'count', { now })] : []),
                timer('again', 0.1),
              ]
            : [];
      const fault = { at: milliseconds(500), links: {}, lasts: milliseconds(500) };
      const timeline = [
        { ...fault, verb: 'delay', delay: uniformDelay(milliseconds(50), milliseconds(400)) },
        { ...fault, verb: 'duplicate', probability: 0.5 },
      ];
      const played = runProgram(scenarioOf(workload, { timeline, span: milliseconds(2_000) }), launcher(counts));
      const arrivals = causalStepsOf(played).filter(({ input }) => input.type === 'message');
      expect(arrivals.some(({ at, trigger }) => at - trigger.at > milliseconds(200))).toBe(true);
      for (const { input, trigger } of arrivals)
        expect([trigger.node, trigger.input.now]).toEqual([input.peer, input.message.now ?? trigger.input.now]);
    },
  );

  it('follows a chain through another node, in one direction only', () => {
    const relays =
      (id) =>
      ({ type }) =>
        (id === 1 && type === 'init') || (id === 2 && type === 'message') ? [send(id + 1, 'on')] : [];
    const steps = causalStepsOf(runProgram(scenarioOf('clock'), launcher(relays)));
    const find = (id, type) => steps.find(({ node, input }) => node === id && input.type === type);
    expect(happenedBefore(find(1, 'init'), find(3, 'message'))).toBe(true);
    expect(happenedBefore(find(3, 'init'), find(2, 'message'))).toBe(false);
  });
});
