/** The operator's commands: validation, who executes each one, and the answer if none can. */
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { createCommandRouter as operate, parseCommand } from '../../../../services/console/control/commands.ts';
import { LinkFaults } from '../../../../services/console/control/link-faults.ts';
import {
  createProcessControl,
  type RunProcessCommand,
  type SendCommand,
} from '../../../../services/console/control/process-control.ts';
import { runnableScenarios } from '../../../../services/console/control/timelines.ts';
import { ppm } from '../../../../shared/core/time.ts';
import { Monitor } from '../../../../shared/monitor/monitor.ts';
import { cluster, createMonitor, startNodes } from '../../../helpers/unit/fake-nodes.ts';

const sendFails: SendCommand = () => Promise.resolve({ ok: false, error: 'is down' });
const operator = (monitor: Monitor, runProcessCommand: RunProcessCommand | undefined, send: SendCommand) =>
  operate(
    monitor,
    createProcessControl(
      monitor,
      () => 0,
      send,
      runProcessCommand,
      () => undefined,
    ),
    send,
    (verb) => Promise.resolve({ ok: true, understood: verb === 'heal' }),
    () => 0,
  );
let lastId = 0;
const command = (verb: string, ...args: (string | number)[]) => {
  lastId += 1;
  return { id: `c${lastId}`, verb, args };
};

describe('a command request', () => {
  it.each([
    [{}, 'id'],
    [{ id: 'a b', verb: 'kill' }, 'id'],
    [{ id: 'a', verb: 7 }, 'verb'],
    [{ id: 'a', verb: 'kill', args: [{}] }, 'args'],
    [{ id: 'a', verb: 'kill', args: Array.from({ length: 9 }, () => 'x') }, 'args'],
    [{ id: 'a', verb: 'kill', extra: 1 }, 'extra'],
    ['kill', 'body'],
  ])('%o is rejected, and the error names %s', (body, named) => {
    const parsed = parseCommand(body);
    expect(parsed).toMatchObject({ ok: false, error: expect.stringContaining(named) });
  });

  it('may omit its arguments', () =>
    expect(parseCommand({ id: 'a', verb: 'kill' })).toEqual({
      ok: true,
      command: { id: 'a', verb: 'kill', args: [] },
    }));
});

describe('a process command', () => {
  it.each([
    ['name', 'master'],
    ['id', '5'],
    ['number', 5],
  ])('reaches the launcher with the node given by %s', async (_, node) => {
    const calls: unknown[] = [];
    const runProcessCommand: RunProcessCommand = (...args) => {
      calls.push(args);
      return Promise.resolve({ ok: true });
    };
    expect(await operator(createMonitor(), runProcessCommand, sendFails).execute(command('pause', node))).toEqual({
      ok: true,
      understood: true,
    });
    // A pause without a duration gets the maximum one.
    expect(calls).toEqual([['pause', 'master', 600_000_000]]);
  });

  it('is executed by the container itself if possible, and otherwise returns a shell command', async () => {
    const sent: unknown[] = [];
    const send: SendCommand = (node, verb, args) => {
      sent.push([node.name, verb, ...args]);
      return Promise.resolve({ ok: node.name !== 'mit', error: 'mit is down' });
    };
    const { execute, executors } = operator(new Monitor(cluster, 'docker', { rho: ppm(200) }), undefined, send);
    expect(executors()).toMatchObject({
      kill: 'inside',
      restart: 'inside',
      pause: 'inside',
      resume: 'line',
      elect: 'inside',
      heal: 'inside',
    });
    expect(await execute(command('resume', 'kmc'))).toMatchObject({
      ok: false,
      error: 'run: docker compose unpause kmc',
      shellCommand: 'docker compose unpause kmc',
    });
    expect(await execute(command('restart', 'mit'))).toMatchObject({
      ok: false,
      error: 'run: docker compose restart mit',
    });
    expect(await execute(command('pause', 'kmc', '5s'))).toMatchObject({ ok: true });
    const line = 'run: docker compose exec kmc sh -c "xargs -a /tmp/paused echo kill | sh"';
    expect(await execute(command('resume', 'kmc'))).toMatchObject({ ok: false, error: line });
    expect(await execute(command('kill', 'kmc'))).toMatchObject({
      ok: false,
      error: `kmc is paused and cannot receive commands. To resume it, ${line}`,
    });
    expect(sent).toEqual([
      ['mit', 'restart'],
      ['kmc', 'pause', '5000000us'],
    ]);
  });

  it('is only recorded if the host has executed it, and then explains the silence of its node', async () => {
    const monitor = createMonitor();
    startNodes(monitor, {});
    monitor.tick(100_000);
    const { execute } = operator(monitor, () => expect.fail('executed twice'));
    expect(await execute({ id: 'a', verb: 'pause', args: ['kmc'], done: true })).toMatchObject({ ok: true });
    expect(
      monitor
        .tick(2_000_000)
        .state.nodes.slice(0, 2)
        .map(({ state }) => state),
    ).toEqual(['paused', 'unreachable']);
  });

  it('is an active fault until it is undone, it expires, or the node reports again', async () => {
    const monitor = createMonitor();
    const { kmc, mit } = startNodes(monitor, {});
    const faults = (nowUs: number) =>
      monitor.tick(nowUs).state.faults.map(({ verb, args, untilUs }) => [verb, ...args, untilUs]);
    const { execute } = operator(monitor, () => Promise.resolve({ ok: true }), sendFails);
    await execute(command('pause', 'kmc', '5s'));
    await execute(command('kill', 'mit', '30s'));
    await execute(command('pause', 'master'));
    expect(faults(100_000)).toEqual([
      ['pause', 'kmc', 5e6],
      ['kill', 'mit', 30e6],
      ['pause', 'master', 600e6],
    ]);
    await execute(command('resume', 'master'));
    kmc?.upto(2_000_000);
    expect(faults(2_000_000)).toEqual([['kill', 'mit', 30e6]]);
    mit?.hello(2);
    expect(faults(2_000_000)).toEqual([]);
    await execute(command('pause', 'kmc', '5s'));
    expect([faults(4_000_000), faults(5_000_000)]).toEqual([[['pause', 'kmc', 5e6]], []]);
  });

  it('is recorded in the history', async () => {
    const monitor = createMonitor();
    await operator(monitor, () => Promise.resolve({ ok: true }), sendFails).execute(command('kill', 'kmc'));
    expect(monitor.history.after(0, 10).events).toMatchObject([
      { kind: 'command.given', node: 1, verb: 'kill', nodes: [1], number: 1 },
      { kind: 'command.result', node: 1, verb: 'kill', ok: true, number: 1 },
    ]);
  });
});

it('a lasting node fault is active until its undo command is executed', async () => {
  const monitor = createMonitor();
  const { execute } = operator(monitor, undefined, () => Promise.resolve({ ok: true }));
  const faults = () =>
    monitor.activeFaults
      .at(0)
      .map(({ verb, args, untilUs, undo }) => [verb, ...args, untilUs, '/', undo.verb, ...undo.args].join(' '));
  for (const request of [
    command('freeze', 'kmc'),
    command('lie', 'mit', '500ms', 'kmc'),
    command('strobe', 'kmc', '50ms', '30s'),
    command('step', 'kmc', '5ms'),
  ])
    await execute(request);
  expect(faults()).toEqual([
    'freeze kmc 600000000 / thaw kmc',
    'lie mit 500000us kmc 600000000 / lie mit 0us',
    'strobe kmc 50000us 30000000 / steady kmc',
  ]);
  for (const { undo } of monitor.activeFaults.at(0)) await execute(command(undo.verb, ...undo.args));
  expect(faults()).toEqual([]);
});

it('a command for an outdated term is not executed', async () => {
  const monitor = createMonitor();
  startNodes(monitor, {});
  monitor.tick(100_000);
  const calls: string[] = [];
  const { execute } = operator(monitor, (verb) => Promise.resolve({ ok: calls.push(verb) > 0 }), sendFails);
  const rejected = { ok: false, understood: true, outdated: true };
  expect(await execute({ ...command('kill', 'master'), when: { term: '1.2.7' } })).toEqual({
    ...rejected,
    error: 'master is now the leader, in a new term: check the cluster, then repeat the command',
  });
  expect(calls).toEqual([]);
  expect(await execute({ ...command('kill', 'master'), when: { term: '1.5.7' } })).toEqual({
    ok: true,
    understood: true,
  });
  expect(calls).toEqual(['kill']);
});

it('a node command is sent to the node without the node name', async () => {
  const sent: unknown[] = [];
  const send: SendCommand = (node, verb, args) => {
    sent.push([node.name, verb, args]);
    return Promise.resolve({ ok: true });
  };
  await operator(createMonitor(), undefined, send).execute(command('drift', 'kmc', '200ppm'));
  expect(sent).toEqual([['kmc', 'drift', ['200ppm']]]);
});

it('a link command needs no node', async () => {
  expect(await operator(createMonitor(), undefined, sendFails).execute(command('heal'))).toEqual({
    ok: true,
    understood: true,
  });
});

it.each([
  [command('explode', 'kmc'), 'unknown command explode: use one of kill'],
  [command('kill', 'nobody'), 'there is no node nobody: use one of kmc, mit, master, mobile'],
  [command('kill'), 'kill needs a node'],
  [command('restart', 'kmc', 'mit'), 'restart has an unexpected argument "mit"'],
  [command('kill', 'kmc', '30s', 'mit'), 'kill has an unexpected argument "mit"'],
  [command('kill', 'kmc', 'mit'), 'mit is not a valid duration for kill: use up to 10min, such as 30s'],
  [command('pause', 'kmc', '11min'), '11min is not a valid duration for pause'],
  [command('drift', 'kmc', 'fast'), 'drift needs a rate'],
  [command('elect', 'mobile'), 'mobile is a device: elect is for members'],
  [command('switch', 'kmc', 'election=ring', 'mode=safe'), 'there is no safe variant of ring'],
  [command('scenario'), 'choose a scenario'],
  [command('scenario', 'split-classic', 'now'), 'scenario has an unexpected argument "now"'],
  [command('profile', 'mobile', 'nobody'), 'there is no node nobody'],
  [command('nemesis', '--kinds', 'rain'), 'there is no kind of fault "rain"'],
  [command('calm', 'down'), 'calm takes no arguments, found down'],
])('%o is invalid', async (request, error) => {
  const result = await operator(createMonitor(), () => expect.fail('was tried'), sendFails).execute(request);
  expect(result).toMatchObject({ ok: false, understood: false, error: expect.stringContaining(error) });
});

describe('every command of the API', () => {
  const monitor = createMonitor();
  const unreachable = () => expect.fail('was executed');
  const links = new LinkFaults(monitor, unreachable, () => 0);
  const processes = createProcessControl(monitor, () => 0, unreachable, unreachable, unreachable);
  const { execute, executors } = operate(monitor, processes, unreachable, links.execute.bind(links), () => 0);

  it.each(Object.keys(executors()))('%s refuses invalid arguments as invalid', async (verb) => {
    for (const args of [['?'], ['kmc', '?'], ['--nothing'], ['kmc', '1s', '2s', '3s', '?']])
      expect(await execute(command(verb, ...args)), args.join(' ')).toEqual({
        ok: false,
        understood: false,
        error: expect.any(String),
      });
  });

  it.each(['elect', 'scramble'])('%s is valid even if no member is up to execute it', async (verb) =>
    expect(await execute(command(verb))).toMatchObject({ ok: false, understood: true }),
  );
});

it('executes a repeated command with the same id once', async () => {
  const answers = [{ ok: true }];
  const { execute } = operator(createMonitor(), () => Promise.resolve(answers.pop() ?? { ok: false }), sendFails);
  const twice = command('kill', 'kmc');
  expect(await Promise.all([execute(twice), execute(twice)])).toEqual([
    { ok: true, understood: true },
    { ok: true, understood: true },
  ]);
  expect(await execute(command('kill', 'kmc'))).toMatchObject({ ok: false });
});

it('rejects a different command with an id that was already used', async () => {
  const calls: string[] = [];
  const { execute } = operator(createMonitor(), (verb) => Promise.resolve({ ok: calls.push(verb) > 0 }), sendFails);
  const first = command('pause', 'kmc');
  await execute(first);
  for (const other of [command('resume', 'kmc'), command('pause', 'mit')])
    expect(await execute({ ...other, id: first.id })).toMatchObject({
      ok: false,
      understood: false,
      error: expect.stringContaining(first.id),
    });
  expect(calls).toEqual(['pause']);
});

describe('a timeline', () => {
  beforeEach(() => void vi.useFakeTimers());
  afterEach(() => void vi.useRealTimers());

  function setUp() {
    const monitor = createMonitor();
    const sent: string[] = [];
    const send: SendCommand = (node, verb, args) => {
      sent.push([verb, node.name, ...args].join(' '));
      return Promise.resolve({ ok: true });
    };
    return { monitor, sent, ...operator(monitor, (verb, node) => send({ name: node } as never, verb, []), send) };
  }

  it('of the nemesis is the same for the same seed, and ends with all faults undone', async () => {
    const runs = [setUp(), setUp()];
    for (const { execute } of runs)
      expect(await execute(command('nemesis', 7, '60s'))).toEqual({ ok: true, understood: true });
    const [{ monitor, sent }, other] = runs as [(typeof runs)[0], (typeof runs)[0]];
    expect(monitor.activeFaults.at(0)).toMatchObject([
      { verb: 'nemesis', args: ['7'], untilUs: 60e6, undo: { verb: 'calm' } },
    ]);
    await vi.advanceTimersByTimeAsync(59_000);
    expect(sent.length).toBeGreaterThan(5);
    await vi.advanceTimersByTimeAsync(1_000);
    expect(monitor.activeFaults.at(0)).toEqual([]);
    const before = sent.length;
    await vi.advanceTimersByTimeAsync(60_000);
    expect([sent.length, sent]).toEqual([before, other.sent]);
  });

  it('is stopped by calm, and replaced by a new timeline', async () => {
    const { monitor, sent, execute } = setUp();
    await execute(command('nemesis', 7, '60s'));
    await execute(command('nemesis', 8, '10s'));
    expect(monitor.activeFaults.at(0)).toMatchObject([{ args: ['8'] }]);
    await execute(command('calm'));
    await vi.advanceTimersByTimeAsync(60_000);
    expect([sent, monitor.activeFaults.at(0)]).toEqual([[], []]);
  });

  it.each([
    ['the frozen clock of a stalled node thawed when the node runs again', false, 1],
    ['nothing sent later to a node that has restarted', true, 0],
  ])('has, after calm, %s', async (_, restarts, laterCommands) => {
    const monitor = createMonitor();
    const send = vi.fn<SendCommand>(async () => ({ ok: true }));
    const { execute } = operator(monitor, undefined, send);
    await execute(command('freeze', 'kmc'));
    send.mockResolvedValueOnce({ ok: false, error: 'kmc does not answer', isUndelivered: true });
    await execute(command('calm'));
    await vi.advanceTimersByTimeAsync(10_000);
    expect(monitor.activeFaults.at(0)).toMatchObject([{ verb: 'freeze' }]);
    send.mockClear();
    if (restarts) monitor.activeFaults.handleRestart('kmc');
    // The first report of a node is no restart here.
    vi.spyOn(monitor.activeFaults, 'handleRestart').mockReturnValue();
    startNodes(monitor, {});
    monitor.tick(100_000);
    await vi.advanceTimersByTimeAsync(10_000);
    expect(send.mock.calls.map(([, verb]) => verb)).toEqual(Array(laterCommands).fill('thaw'));
    expect(monitor.activeFaults.at(0)).toEqual([]);
  });

  it('makes calm fail with the reason if a node cannot be restarted, and has the other faults undone', async () => {
    const monitor = createMonitor();
    const run: RunProcessCommand = async (verb, node) =>
      verb === 'restart' && node === 'kmc' ? { ok: false, error: 'port 4101 is in use' } : { ok: true };
    const { execute } = operator(monitor, run, sendFails);
    for (const node of ['kmc', 'mit']) await execute(command('kill', node));
    expect(await execute(command('calm'))).toEqual({
      ok: false,
      understood: true,
      error: expect.stringMatching(/restart kmc.*port 4101 is in use$/),
    });
    expect(monitor.activeFaults.at(0)).toMatchObject([{ verb: 'kill', args: ['kmc'] }]);
  });

  it.each([
    [
      'fail with a command for the host if a killed container stays down',
      ['kill', 'kmc'],
      'docker compose restart kmc',
    ],
    ['succeed although only the host can resume a container', ['pause', 'kmc', '5s'], undefined],
    ['succeed although a node with a frozen clock is stalled', ['freeze', 'kmc'], undefined],
  ])('makes calm %s', async (_, [verb, ...args], shellCommand) => {
    const send = vi.fn<SendCommand>(async () => ({ ok: true }));
    const { execute } = operator(new Monitor(cluster, 'docker', { rho: ppm(200) }), undefined, send);
    expect(await execute(command(verb, ...args))).toMatchObject({ ok: true });
    send.mockResolvedValue({ ok: false, error: 'kmc does not answer', isUndelivered: true });
    const calmed = execute(command('calm'));
    await vi.advanceTimersByTimeAsync(20_000);
    const result = await calmed;
    expect([result.ok, result.shellCommand]).toEqual([shellCommand === undefined, shellCommand]);
  });

  it('has a kill undone that was still being executed at calm', async () => {
    const monitor = createMonitor();
    const killed = Promise.withResolvers<{ ok: true }>();
    const run = vi.fn<RunProcessCommand>((verb) => (verb === 'kill' ? killed.promise : Promise.resolve({ ok: true })));
    const { execute } = operator(monitor, run, sendFails);
    await execute(command('nemesis', 7, '60s', '--kinds', 'crash'));
    await vi.advanceTimersToNextTimerAsync();
    const calmed = execute(command('calm'));
    killed.resolve({ ok: true });
    await calmed;
    expect(run.mock.calls.map(([verb]) => verb)).toEqual(['kill', 'restart']);
    expect(monitor.activeFaults.at(0)).toEqual([]);
  });

  it.each([
    [['x'], 'nemesis needs a seed'],
    [[7, '11min'], '11min is not a valid duration for nemesis'],
  ])('of nemesis %j is rejected', async (args, error) =>
    expect(await setUp().execute(command('nemesis', ...args))).toMatchObject({
      ok: false,
      error: expect.stringContaining(error),
    }),
  );
  it('of a scenario is available only if the cluster has its nodes', async () => {
    expect(await setUp().execute(command('scenario', 'split-classic'))).toMatchObject({
      ok: false,
      error: expect.stringContaining('whose nodes are all in this cluster'),
    });
    const lab = ['kmc', 'mit', 'tapmi', 'sols', 'master', 'mobile', 'laptop', 'ledger'].map((name) => ({ name }));
    expect(runnableScenarios(lab).map(({ name }) => name)).toContain('coordinator-killed');
  });
});

describe('scramble', () => {
  function setUp(choice = {}, failing = '') {
    const monitor = createMonitor();
    const nodes = Object.values(startNodes(monitor, {}));
    const setup = {
      number: 1,
      generation: 1,
      election: 'bully',
      mode: 'classic',
      clock: 'berkeley',
      discipline: 'strip',
      mutex: null,
      ...choice,
    };
    for (const node of nodes) {
      node.event('node.switched', setup);
      node.upto(200_000);
    }
    monitor.tick(200_000);
    const send = vi.fn<SendCommand>(({ name }) =>
      Promise.resolve(name === failing ? { ok: false, error: `${name} does not answer` } : { ok: true }),
    );
    return {
      execute: operator(monitor, undefined, send).execute,
      sent: () => send.mock.calls.map(([{ name }, verb, args]) => [verb, name, ...args].join(' ')),
    };
  }

  it('steps every node but the leader under Cristian, and lists the steps', async () => {
    const { execute, sent } = setUp({ clock: 'cristian' });
    const steps = [
      { node: 'kmc', byUs: 480_000 },
      { node: 'mit', byUs: -480_000 },
      { node: 'mobile', byUs: 240_000 },
    ];
    expect(await execute(command('scramble'))).toEqual({ ok: true, understood: true, steps });
    expect(sent()).toEqual(['step kmc 480ms', 'step mit -480ms', 'step mobile 240ms']);
  });

  it('steps the leader too under Berkeley', async () => {
    const { execute, sent } = setUp({ discipline: 'offset' });
    await execute(command('scramble'));
    expect(sent()).toEqual(['step kmc 440ms', 'step mit -0.4s', 'step master 0.2s', 'step mobile 240ms']);
  });

  it('names a node that was not stepped', async () =>
    expect(await setUp({}, 'mit').execute(command('scramble'))).toMatchObject({
      ok: false,
      error: 'mit was not stepped: mit does not answer',
      steps: [{ node: 'kmc' }, { node: 'master' }, { node: 'mobile' }],
    }));

  it('is rejected without a leader', async () =>
    expect(await operator(createMonitor(), undefined, sendFails).execute(command('scramble'))).toMatchObject({
      ok: false,
      error: expect.stringContaining('there is no leader'),
    }));

  it('takes no arguments', async () =>
    expect(await setUp().execute(command('scramble', 'kmc'))).toEqual({
      ok: false,
      understood: false,
      error: 'scramble takes no arguments, found kmc',
    }));
});

it.each([
  [['slow', 'KMC', '4', '--for', '6 s'], 'kmc slow 4 6s'],
  [['step', 'kmc -20 ms'], 'kmc step -20ms'],
  [['elect', '--from', 'MIT'], 'mit elect'],
  [['switch', 'master', '--mutex', 'Ricart_Agrawala'], 'master switch mutex=ricart-agrawala'],
])('the API reads %j as a timeline does', async ([verb = '', ...args], expected) => {
  const send = vi.fn<SendCommand>(() => Promise.resolve({ ok: true }));
  expect(await operator(createMonitor(), undefined, send).execute(command(verb, ...args))).toEqual({
    ok: true,
    understood: true,
  });
  expect(send.mock.calls.map(([{ name }, verb, values]) => [name, verb, ...values].join(' '))).toEqual([expected]);
});

it('a killed container that starts again has restarted, even if its answer is lost', async () => {
  const monitor = new Monitor([{ id: 1, name: 'kmc', role: 'member' }], 'docker', { rho: 200 });
  const [kmc] = monitor.nodes;
  monitor.handleFrame(kmc, { type: 'down', forUs: 6e8 }, 0);
  const send = async () => {
    monitor.handleFrame(kmc, { type: 'hello', bootId: 'b', name: 'kmc', role: 'member', incarnation: 2, trueUs: 0 }, 0);
    return { ok: false, error: 'kmc does not answer' };
  };
  expect(await operator(monitor, undefined, send).execute(command('restart', 'kmc'))).toMatchObject({ ok: true });
});

it('a running container that does not answer has not restarted', async () => {
  const monitor = new Monitor([{ id: 1, name: 'kmc', role: 'member' }], 'docker', { rho: 200 });
  const [kmc] = monitor.nodes;
  monitor.handleFrame(kmc, { type: 'hello', bootId: 'b', name: 'kmc', role: 'member', incarnation: 1, trueUs: 0 }, 0);
  const send = async () => ({ ok: false, error: 'kmc does not answer' });
  expect(await operator(monitor, undefined, send).execute(command('restart', 'kmc'))).toMatchObject({ ok: false });
});
