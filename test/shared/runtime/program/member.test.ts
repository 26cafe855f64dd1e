import { describe, expect, test } from 'vitest';
import { seconds } from '../../../../shared/core/time.ts';
import { messages } from '../../../../shared/runtime/wire/messages.ts';
import { checkRun } from '../../../../shared/scenarios/scenario.ts';
import { runProgram } from '../../../../shared/simulation/simulator/run-program.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';
import { bully, cristian, launcher, ricartAgrawala, scenarioOf, send, timer } from '../../../helpers/unit/fake.ts';

const inputsOf = ({ steps }, node) => steps.filter((step) => step.node === node).map(({ input }) => input);
const eventsOf = ({ run }, kind) => run.history.filter((event) => event.kind === kind);
const at = (time, verb, node, more = {}) => ({ at: seconds(time), verb, node, ...more });
const onInit = (actions) => launcher(() => (line) => (line.type === 'init' ? actions : []));

describe('every workload', () => {
  test('timers fire in order of time, and setting or cancelling a timer replaces it', () => {
    const actions = [timer('a', 3), timer('b', 2), timer('a', 1), timer('c', 1.5), { type: 'cancel_timer', name: 'c' }];
    const timers = inputsOf(runProgram(scenarioOf('clock'), onInit(actions)), 1).filter(({ type }) => type === 'timer');
    expect(timers.map(({ name, now }) => [name, Math.round(now / 1e3)])).toEqual([
      ['a', 1_000],
      ['b', 2_000],
    ]);
  });

  test('a message to the node itself arrives in a later step of the same instant', () => {
    const [init, next] = inputsOf(runProgram(scenarioOf('clock'), onInit([send(1, 'hello', { name: 'x' })])), 1);
    expect(next).toMatchObject({
      step: 2,
      now: init.now,
      type: 'message',
      peer: 1,
      message: { type: 'hello', name: 'x' },
    });
  });

  test.each(['clock', 'election', 'mutex'])(
    '%s: a restart gets a fresh program and the stored value, which a wipe removes',
    (workload) => {
      const launch = launcher(
        () => (line) => (line.type === 'init' ? [{ type: 'store', value: (line.stored ?? 0) + 1 }] : []),
      );
      const timeline = [
        at(1, 'kill', 'n1', { lasts: seconds(1) }),
        at(3, 'kill', 'n1', { lasts: seconds(1) }),
        at(5, 'wipe', 'n1'),
        at(6, 'restart', 'n1'),
      ];
      const inits = inputsOf(runProgram(scenarioOf(workload, { timeline, span: seconds(9) }), launch), 1).filter(
        ({ type }) => type === 'init',
      );
      expect(inits.map(({ step, stored }) => [step, stored])).toEqual([
        [1, null],
        [1, 1],
        [1, 2],
        [1, null],
      ]);
      expect(launch.processes.map(({ ended }) => ended)).toEqual(Array(6).fill(true));
    },
  );

  test('a timer that never lets time pass ends the run, and the programs with it', () => {
    const launch = launcher(() => () => [timer('again', 0)]);
    expect(runProgram(scenarioOf('clock'), launch).error.message).toMatch(
      /^node \d, step \d+ \(timer\): the program took more than 20000 steps/,
    );
    expect(launch.processes.every(({ ended }) => ended)).toBe(true);
  });

  test.each(['clock', 'election', 'mutex'])('%s: the scenario does not run without a program', (workload) => {
    expect(() => runScenario(scenarioOf(workload))).toThrow(
      `the ${workload} algorithm is "program", but no program was given`,
    );
  });

  test('the part of the program cannot be switched, but the other parts can', () => {
    const timeline = [
      at(2, 'switch', undefined, { choice: { election: 'ring' } }),
      at(3, 'switch', undefined, { choice: { clock: 'berkeley' } }),
    ];
    const result = runProgram(scenarioOf('election', { timeline }), launcher(bully));
    expect(eventsOf(result, 'node.unswitched').map(({ why }) => why)).toEqual([
      expect.stringContaining('cannot be switched to or from a program'),
    ]);
    expect(eventsOf(result, 'node.switched').map(({ election, clock }) => `${election} ${clock}`)).toEqual(
      Array(3).fill('program berkeley'),
    );
  });

  test('the wire accepts the messages, but no body that is not a JSON object', () => {
    const { message } = eventsOf(runProgram(scenarioOf('election'), launcher(bully)), 'message.sent')[0];
    const isValid = (body) => messages['program.election'].safeParse({ ...message, body }).success;
    expect([message.body, '{', '[]', 'null'].map(isValid)).toEqual([true, false, false, false]);
  });
});

describe('an election', () => {
  test('peers trust a restarted node before a message of its program arrives', () => {
    const timeline = [{ at: seconds(1), verb: 'kill', node: 'n1', lasts: seconds(2.1) }];
    const { steps } = runProgram(scenarioOf('election', { timeline }), launcher(bully));
    const inputs = steps
      .filter(({ node, input }) => node === 2 && input.peer === 1 && input.now > 1.5e6)
      .map(({ input }) => input.type);
    expect(inputs.slice(0, 3)).toEqual(['suspect', 'trust', 'message']);
  });

  const timeline = [at(2, 'kill', 'n3')];

  test('all nodes reach the same term of the leader that their programs name', () => {
    const result = runProgram(scenarioOf('election', { timeline, span: seconds(8) }), launcher(bully));
    const last = [1, 2].map(
      (node) => eventsOf(result, 'election.elected').findLast((event) => event.node === node).term,
    );
    expect(last[0].node).toBe(2);
    expect(last[1]).toEqual(last[0]);
    expect(checkRun(result.run).unexpected).toEqual([]);
  });

  test('heartbeats do not announce a winner that tells no other node', () => {
    const silent = launcher((id) => (line) => (line.type === 'init' && id === 3 ? [{ type: 'leader', id }] : []));
    expect(eventsOf(runProgram(scenarioOf('election'), silent), 'election.elected').map(({ node }) => node)).toEqual([
      3,
    ]);
  });

  test('a message to a crashed node comes back', () => {
    const launch = launcher(() => (line) => (line.type === 'suspect' ? [send(3, 'election', { ids: [1] })] : []));
    const returned = inputsOf(runProgram(scenarioOf('election', { timeline }), launch), 1).at(-1);
    expect(returned).toMatchObject({ type: 'undelivered', peer: 3, message: { type: 'election', ids: [1] } });
  });

  test('the failure detector is withheld if elections begin on command', () => {
    const scenario = scenarioOf('election', {
      election: { algorithm: 'program', begins: 'manual' },
      timeline: [...timeline, at(4, 'elect', 'n1')],
    });
    expect(inputsOf(runProgram(scenario, onInit([])), 1).map(({ type }) => type)).toEqual(['init', 'elect']);
  });
});

describe('a lock', () => {
  test('a request from before the nodes have connected arrives', () => {
    const result = runProgram(
      scenarioOf('mutex', { timeline: [at(0, 'enter', 'n1'), at(0, 'enter', 'n2')] }),
      launcher(ricartAgrawala),
    );
    expect(eventsOf(result, 'mutex.entered').map(({ node }) => node)).toEqual([1, 2]);
    expect(checkRun(result.run).unexpected).toEqual([]);
  });

  test('the restart of a peer is a reset', () => {
    const result = runProgram(
      scenarioOf('mutex', { timeline: [at(1, 'kill', 'n2', { lasts: seconds(2) })] }),
      onInit([]),
    );
    expect(inputsOf(result, 1).map(({ type }) => type)).toEqual(['init', 'suspect', 'reset', 'trust']);
  });

  test.each([
    ['init', [{ type: 'enter' }], 'did not want to enter'],
    ['want', [{ type: 'enter' }, { type: 'enter' }], 'was already inside'],
  ])('entering at %s out of turn fails', (input, actions, reason) => {
    const launch = launcher(() => (line) => (line.type === input ? actions : []));
    const { error } = runProgram(scenarioOf('mutex', { timeline: [at(1, 'enter', 'n1')] }), launch);
    expect(error.position).toMatchObject({ node: 1, input });
    expect(error.reason).toContain(reason);
  });
});

describe('a clock', () => {
  test('an adjustment in init is part of the clock in the next input', () => {
    const create = () => (line) => (line.type === 'init' ? [{ type: 'adjust', by: 7 }] : []);
    const { steps } = runProgram(scenarioOf('clock', { election: undefined }), launcher(create));
    const [init, leader] = steps.filter(({ node }) => node === 1).map(({ input }) => input);
    expect(leader).toMatchObject({ type: 'leader', now: 0, clock: init.clock + 7 });
  });

  test('adjust steps the clock, and the claimed bound is checked', () => {
    const verdictOf = (create) =>
      checkRun(runProgram(scenarioOf('clock'), launcher(create)).run).verdicts.find(
        ({ rule }) => rule === 'clock.bound',
      );
    const overconfident = (id) => {
      const handle = cristian(id);
      return (line) => handle(line).map((action) => (action.type === 'adjust' ? { ...action, bound: 0 } : action));
    };
    expect([cristian, overconfident].map((create) => verdictOf(create).verdict)).toEqual(['holds', 'bug']);
  });
});
