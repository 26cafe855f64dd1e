/** What an operator may ask for, who does it, and what is answered where nobody can. */
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { createCommandRouter as operate, parseCommand } from '../../../../../services/console/control/commands.ts';
import { createProcessControl, type RunProcessCommand, type SendCommand } from '../../../../../services/console/control/process-control.ts';
import { runnableScenarios } from '../../../../../services/console/control/timelines.ts';
import { Monitor } from '../../../../../services/console/monitor/monitor.ts';
import { ppm } from '../../../../../shared/time.ts';
import { cluster, newRoom, steady } from '../cast.ts';

const nobody: SendCommand = () => Promise.resolve({ ok: false, error: 'is down' });
const operator = (room: Monitor, act: RunProcessCommand | undefined, tell: SendCommand) =>
  operate(
    room,
    createProcessControl(
      room,
      () => 0,
      tell,
      act,
      () => undefined,
    ),
    tell,
    (verb) => Promise.resolve({ ok: true, understood: verb === 'heal' }),
    () => 0,
  );
let asked = 0;
const command = (verb: string, ...args: (string | number)[]) => {
  asked += 1;
  return { id: `c${asked}`, verb, args };
};

describe('what is asked', () => {
  it.each([
    [{}, 'id'],
    [{ id: 'a b', verb: 'kill' }, 'id'],
    [{ id: 'a', verb: 7 }, 'verb'],
    [{ id: 'a', verb: 'kill', args: [{}] }, 'args'],
    [{ id: 'a', verb: 'kill', args: Array.from({ length: 9 }, () => 'x') }, 'args'],
    [{ id: 'a', verb: 'kill', extra: 1 }, 'extra'],
    ['kill', 'body'],
  ])('%o is refused, and %s is named', (body, named) => {
    const parsed = parseCommand(body);
    expect(parsed).toMatchObject({ ok: false, error: expect.stringContaining(named) });
  });

  it('may leave its arguments out', () =>
    expect(parseCommand({ id: 'a', verb: 'kill' })).toEqual({ ok: true, command: { id: 'a', verb: 'kill', args: [] } }));
});

describe('an outside verb', () => {
  it.each([
    ['name', 'master'],
    ['id', '5'],
    ['number', 5],
  ])('reaches the launcher with a node by %s', async (_, node) => {
    const acts: unknown[] = [];
    const act: RunProcessCommand = (...args) => {
      acts.push(args);
      return Promise.resolve({ ok: true });
    };
    expect(await operator(newRoom(), act, nobody).execute(command('pause', node))).toEqual({ ok: true, understood: true });
    // Nobody forgets a paused node for ever.
    expect(acts).toEqual([['pause', 'master', 600_000_000]]);
  });

  it('is done by a container to itself, as far as it can, and is a line to type beyond that', async () => {
    const told: unknown[] = [];
    const tell: SendCommand = (node, verb, args) => {
      told.push([node.name, verb, ...args]);
      return Promise.resolve({ ok: node.name !== 'mit', error: 'mit is down' });
    };
    const { execute: perform, executors: ways } = operator(new Monitor(cluster, 'docker', { rho: ppm(200) }), undefined, tell);
    expect(ways()).toMatchObject({ kill: 'inside', restart: 'inside', pause: 'inside', resume: 'line', elect: 'inside', heal: 'inside' });
    expect(await perform(command('resume', 'kmc'))).toMatchObject({ ok: false, error: 'run: docker compose unpause kmc' });
    expect(await perform(command('restart', 'mit'))).toMatchObject({ ok: false, error: 'run: docker compose restart mit' });
    expect(await perform(command('pause', 'kmc', '5s'))).toMatchObject({ ok: true });
    const line = "run: docker compose exec kmc sh -c 'kill $(cat /tmp/paused)'";
    expect(await perform(command('resume', 'kmc'))).toMatchObject({ ok: false, error: line });
    expect(await perform(command('kill', 'kmc'))).toMatchObject({
      ok: false,
      error: `kmc stands still, and hears nothing. To let it go on, ${line}`,
    });
    expect(told).toEqual([
      ['mit', 'restart'],
      ['kmc', 'pause', '5000000us'],
    ]);
  });

  it('is in force until it is undone, its time is over, or the node is heard again', async () => {
    const room = newRoom();
    const { kmc, mit } = steady(room, {});
    const faults = (nowUs: number) => room.tick(nowUs).state.faults.map(({ verb, args, untilUs }) => [verb, ...args, untilUs]);
    const { execute: perform } = operator(room, () => Promise.resolve({ ok: true }), nobody);
    await perform(command('pause', 'kmc', '5s'));
    await perform(command('kill', 'mit', '30s'));
    await perform(command('pause', 'master'));
    expect(faults(100_000)).toEqual([
      ['pause', 'kmc', 5e6],
      ['kill', 'mit', 30e6],
      ['pause', 'master', 600e6],
    ]);
    await perform(command('resume', 'master'));
    kmc?.upto(2_000_000);
    expect(faults(2_000_000)).toEqual([['kill', 'mit', 30e6]]);
    mit?.hello(2);
    expect(faults(2_000_000)).toEqual([]);
    await perform(command('pause', 'kmc', '5s'));
    expect([faults(4_000_000), faults(5_000_000)]).toEqual([[['pause', 'kmc', 5e6]], []]);
  });

  it('leaves a mark in the history', async () => {
    const room = newRoom();
    await operator(room, () => Promise.resolve({ ok: true }), nobody).execute(command('kill', 'kmc'));
    expect(room.history.after(0, 10).events).toMatchObject([{ kind: 'command.result', node: 1, verb: 'kill', ok: true }]);
  });
});

it('what lasts inside a node is in force until it is undone, each with the command for that', async () => {
  const room = newRoom();
  const { execute: perform } = operator(room, undefined, () => Promise.resolve({ ok: true }));
  const faults = () =>
    room.activeFaults.at(0).map(({ verb, args, untilUs, undo }) => [verb, ...args, untilUs, '/', undo.verb, ...undo.args].join(' '));
  for (const asked of [
    command('freeze', 'kmc'),
    command('lie', 'mit', '500ms', 'kmc'),
    command('strobe', 'kmc', '50ms', '30s'),
    command('step', 'kmc', '5ms'),
  ])
    await perform(asked);
  expect(faults()).toEqual([
    'freeze kmc 600000000 / thaw kmc',
    'lie mit 500000us kmc 600000000 / lie mit 0us',
    'strobe kmc 50000us 30000000 / steady kmc',
  ]);
  for (const { undo } of room.activeFaults.at(0)) await perform(command(undo.verb, ...undo.args));
  expect(faults()).toEqual([]);
});

it('a command for another term than the one that lasts is not carried out', async () => {
  const room = newRoom();
  steady(room, {});
  room.tick(100_000);
  const acts: string[] = [];
  const { execute: perform } = operator(room, (verb) => Promise.resolve({ ok: acts.push(verb) > 0 }), nobody);
  const refused = { ok: false, understood: true, outdated: true };
  expect(await perform({ ...command('kill', 'master'), when: { term: '1.2.7' } })).toEqual({
    ...refused,
    error: 'master leads now, in another term: look again, and ask again',
  });
  expect(acts).toEqual([]);
  expect(await perform({ ...command('kill', 'master'), when: { term: '1.5.7' } })).toEqual({ ok: true, understood: true });
  expect(acts).toEqual(['kill']);
});

it('an inside verb is told to the node, without its name', async () => {
  const told: unknown[] = [];
  const tell: SendCommand = (node, verb, args) => {
    told.push([node.name, verb, args]);
    return Promise.resolve({ ok: true });
  };
  await operator(newRoom(), undefined, tell).execute(command('drift', 'kmc', '200ppm'));
  expect(told).toEqual([['kmc', 'drift', ['200ppm']]]);
});

it('what is done to links needs no node', async () => {
  expect(await operator(newRoom(), undefined, nobody).execute(command('heal'))).toEqual({ ok: true, understood: true });
});

it.each([
  [command('explode', 'kmc'), 'there is no verb explode: use one of kill'],
  [command('kill', 'nobody'), 'there is no node nobody: use one of kmc, mit, master, mobile'],
  [command('kill'), 'kill needs a node'],
  [command('restart', 'kmc', 'mit'), 'restart does not know what to do with "mit"'],
  [command('kill', 'kmc', '30s', 'mit'), 'kill does not know what to do with "mit"'],
  [command('kill', 'kmc', 'mit'), 'mit is no time that kill may last: up to 10min, such as 30s'],
  [command('pause', 'kmc', '11min'), '11min is no time that pause may last'],
  [command('drift', 'kmc', 'fast'), 'drift needs a rate'],
  [command('elect', 'mobile'), 'mobile is a device: elect is for members'],
  [command('switch', 'kmc', 'election=ring', 'mode=safe'), 'there is no safe variant of ring'],
])('%o is not understood', async (asked, error) => {
  const result = await operator(newRoom(), () => expect.fail('was tried'), nobody).execute(asked);
  expect(result).toMatchObject({ ok: false, understood: false, error: expect.stringContaining(error) });
});

it('does once what is asked twice under one id', async () => {
  const answers = [{ ok: true }];
  const { execute: perform } = operator(newRoom(), () => Promise.resolve(answers.pop() ?? { ok: false }), nobody);
  const twice = command('kill', 'kmc');
  expect(await Promise.all([perform(twice), perform(twice)])).toEqual([
    { ok: true, understood: true },
    { ok: true, understood: true },
  ]);
  expect(await perform(command('kill', 'kmc'))).toMatchObject({ ok: false });
});

it('does nothing for another command under an id that was used, and says so', async () => {
  const acts: string[] = [];
  const { execute: perform } = operator(newRoom(), (verb) => Promise.resolve({ ok: acts.push(verb) > 0 }), nobody);
  const first = command('pause', 'kmc');
  await perform(first);
  for (const other of [command('resume', 'kmc'), command('pause', 'mit')])
    expect(await perform({ ...other, id: first.id })).toMatchObject({ ok: false, understood: false, error: expect.stringContaining(first.id) });
  expect(acts).toEqual(['pause']);
});

describe('a timeline', () => {
  beforeEach(() => void vi.useFakeTimers());
  afterEach(() => void vi.useRealTimers());

  function begin() {
    const room = newRoom();
    const told: string[] = [];
    const tell: SendCommand = (node, verb, args) => {
      told.push([verb, node.name, ...args].join(' '));
      return Promise.resolve({ ok: true });
    };
    return { room, told, ...operator(room, (verb, node) => tell({ name: node } as never, verb, []), tell) };
  }

  it('of misfortunes is the same for the same seed, and all is undone when its time is over', async () => {
    const runs = [begin(), begin()];
    for (const { execute: perform } of runs) expect(await perform(command('nemesis', 7, '60s'))).toEqual({ ok: true, understood: true });
    const [{ room, told }, other] = runs as [(typeof runs)[0], (typeof runs)[0]];
    expect(room.activeFaults.at(0)).toMatchObject([{ verb: 'nemesis', args: ['7'], untilUs: 60e6, undo: { verb: 'calm' } }]);
    await vi.advanceTimersByTimeAsync(59_000);
    expect(told.length).toBeGreaterThan(5);
    await vi.advanceTimersByTimeAsync(1_000);
    expect(room.activeFaults.at(0)).toEqual([]);
    const before = told.length;
    await vi.advanceTimersByTimeAsync(60_000);
    expect([told.length, told]).toEqual([before, other.told]);
  });

  it('ends at once where somebody calms it, and only one runs at a time', async () => {
    const { room, told, execute: perform } = begin();
    await perform(command('nemesis', 7, '60s'));
    await perform(command('nemesis', 8, '10s'));
    expect(room.activeFaults.at(0)).toMatchObject([{ args: ['8'] }]);
    await perform(command('calm'));
    await vi.advanceTimersByTimeAsync(60_000);
    expect([told, room.activeFaults.at(0)]).toEqual([[], []]);
  });

  it.each([
    [['x'], 'nemesis needs a seed'],
    [[7, '11min'], '11min is no time that nemesis may last'],
  ])('of nemesis %j is refused', async (args, error) =>
    expect(await begin().execute(command('nemesis', ...args))).toMatchObject({ ok: false, error: expect.stringContaining(error) }),
  );
  it('of a scenario is there where its nodes are', async () => {
    expect(await begin().execute(command('scenario', 'split-classic'))).toMatchObject({
      ok: false,
      error: expect.stringContaining('whose nodes are here'),
    });
    const lab = ['kmc', 'mit', 'tapmi', 'sols', 'master', 'mobile', 'laptop', 'ledger'].map((name) => ({ name }));
    expect(runnableScenarios(lab).map(({ name }) => name)).toContain('coordinator-killed');
  });
});

describe('scramble', () => {
  function begin(choice = {}, failing = '') {
    const room = newRoom();
    const speakers = Object.values(steady(room, {}));
    const setup = { number: 1, generation: 1, election: 'bully', mode: 'classic', clock: 'berkeley', discipline: 'strip', mutex: null, ...choice };
    for (const node of speakers) {
      node.event('node.switched', setup);
      node.upto(200_000);
    }
    room.tick(200_000);
    const tell = vi.fn<SendCommand>(({ name }) => Promise.resolve(name === failing ? { ok: false, error: `${name} does not answer` } : { ok: true }));
    return {
      perform: operator(room, undefined, tell).execute,
      told: () => tell.mock.calls.map(([{ name }, verb, args]) => [verb, name, ...args].join(' ')),
    };
  }

  it('steps every node but the leader, and lists the steps', async () => {
    const { perform, told } = begin();
    const steps = [
      { node: 'kmc', byUs: 480_000 },
      { node: 'mit', byUs: -480_000 },
      { node: 'mobile', byUs: 240_000 },
    ];
    expect(await perform(command('scramble'))).toEqual({ ok: true, understood: true, steps });
    expect(told()).toEqual(['step kmc 480ms', 'step mit -480ms', 'step mobile 240ms']);
  });

  it('steps a minority of the members under Berkeley with the discipline offset', async () => {
    const { perform, told } = begin({ discipline: 'offset' });
    await perform(command('scramble'));
    expect(told()).toEqual(['step kmc 480ms', 'step mobile -480ms']);
  });

  it('names a node that was not stepped', async () =>
    expect(await begin({}, 'mit').perform(command('scramble'))).toMatchObject({
      ok: false,
      error: 'mit was not stepped: mit does not answer',
      steps: [{ node: 'kmc' }, { node: 'mobile' }],
    }));

  it('is refused without a leader', async () =>
    expect(await operator(newRoom(), undefined, nobody).execute(command('scramble'))).toMatchObject({
      ok: false,
      error: expect.stringContaining('there is no leader'),
    }));

  it('takes no arguments', async () =>
    expect(await begin().perform(command('scramble', 'kmc'))).toEqual({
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
  const tell = vi.fn<SendCommand>(() => Promise.resolve({ ok: true }));
  expect(await operator(newRoom(), undefined, tell).execute(command(verb, ...args))).toEqual({ ok: true, understood: true });
  expect(tell.mock.calls.map(([{ name }, told, values]) => [name, told, ...values].join(' '))).toEqual([expected]);
});
