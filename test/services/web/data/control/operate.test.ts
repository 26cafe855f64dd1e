/** Tests the operator commands of the web UI: nodes can parse each one, and drastic ones need confirmation. */
import { describe, expect, it } from 'vitest';
import { parseCluster } from '../../../../../services/common/cluster.ts';
import { parseNodeCommand } from '../../../../../services/common/control/commands.ts';
import { interpretStroke } from '../../../../../services/web/components/operate/stroke.ts';
import * as commands from '../../../../../services/web/data/control/commands.ts';
import { countLinksBetween, defaultSecondSide } from '../../../../../services/web/data/control/sides.ts';
import { nodeView, stateView } from '../../../../helpers/unit/frames.ts';

const parsed = parseCluster('1=kmc@kmc:4100,2=mit@mit:4100,101=mobile:device@mobile:4100');
const cluster = parsed.ok ? parsed.cluster : expect.fail(parsed.errors.join());
const state = stateView({
  setup: { number: 0, election: 'bully', mode: 'classic', clock: 'berkeley', discipline: 'strip', mutex: null },
});

const all: readonly commands.OperatorCommand[] = [
  commands.killCommand('kmc'),
  ...commands.faultDurations.map(([value]) => commands.pauseCommand('kmc', value, true)),
  commands.electCommand('kmc'),
  commands.enterCommand('kmc'),
  commands.partitionCommand([['kmc', 'mobile'], ['mit']], '10s', false),
  commands.partitionCommand([['kmc'], ['mit']], '10min', true),
  commands.linkFaultCommand('delay', 'kmc/mit', 50, '30s'),
  commands.linkFaultCommand('lose', 'kmc:all', 20, '30s'),
  commands.linkFaultCommand('duplicate', 'all', 2.5, '30s'),
  commands.stepCommand('kmc', -500),
  commands.driftCommand(nodeView('kmc'), 1_200),
  commands.freezeCommand('kmc'),
  commands.switchCommand({ election: 'ring', mutex: 'raymond' }, state),
];

it.each(
  all
    .flatMap((command) => [command, ...(command.undo === undefined ? [] : [command.undo.command])])
    .map((command) => [command.summary, command] as const),
)('a node can parse: %s', (_, { verb, args }) => {
  if (verb === 'resume') return;
  const own = ['partition', 'delay', 'lose', 'duplicate', 'heal', 'switch'].includes(verb) ? args : args.slice(1);
  expect(parseNodeCommand(verb, own, cluster)).toMatchObject({ ok: true });
});

describe('a warning appears', () => {
  const members = (...up: readonly boolean[]) => up.map((one, i) => nodeView(`n${i}`, {}, { up: one }));
  const safe = stateView({
    setup: { number: 1, election: 'bully', mode: 'safe', clock: 'berkeley', discipline: 'strip', mutex: null },
  });
  it.each([
    ['the last member', stateView({ nodes: members(true, false, false) }), /last running member/],
    ['the majority, in safe mode', { ...safe, nodes: members(true, true, false) }, /no majority/],
  ])('before %s is killed', (_, before, why) =>
    expect(commands.warningFor(commands.killCommand('n0'), before)).toMatch(why),
  );
  it('only if a kill leaves too few members', () => {
    expect(
      commands.warningFor(commands.killCommand('n0'), stateView({ nodes: members(true, true, false) })),
    ).toBeUndefined();
    expect(
      commands.warningFor(commands.killCommand('n0'), { ...safe, nodes: members(true, true, true) }),
    ).toBeUndefined();
    expect(
      commands.warningFor(commands.restartCommand('n0'), stateView({ nodes: members(false, false) })),
    ).toBeUndefined();
  });
});

it('the default partition separates the leader and another member, and the cut links are counted', () => {
  const names = ['a', 'b', 'c', 'd', 'e'].map((name) => ({ name, role: 'member' }));
  expect(defaultSecondSide(names, 'e')).toEqual(['e', 'd']);
  expect(defaultSecondSide(names.slice(0, 3), null)).toEqual(['c']);
  const [phone, ledger] = [
    { name: 'phone', role: 'device' },
    { name: 'book', role: 'ledger' },
  ];
  expect(countLinksBetween([...names.slice(0, 3), phone], [...names.slice(3), ledger])).toBe(3 * 2 + 3 + 2);
});

describe('a stroke over the topology', () => {
  // A square with its diagonals.
  const places = new Map([
    [1, { x: 0, y: 0 }],
    [2, { x: 100, y: 0 }],
    [3, { x: 100, y: 100 }],
    [4, { x: 0, y: 100 }],
  ]);
  const links = [1, 2, 3, 4].flatMap((a) => [1, 2, 3, 4].filter((b) => b > a).map((b) => [a, b] as const));
  const drawn = (x1: number, y1: number, x2: number, y2: number) =>
    interpretStroke({ from: { x: x1, y: y1 }, to: { x: x2, y: y2 } }, places, links);

  it('cuts the one link that it crosses', () => expect(drawn(50, -20, 50, 20)).toEqual({ cuts: 'link', ends: [1, 2] }));
  it('partitions the nodes along its extended line if it crosses several links or none', () => {
    expect(drawn(50, -20, 50, 120)).toEqual({ cuts: 'nodes', beyond: [1, 4] });
    expect(drawn(50, 180, 50, 120)).toEqual({ cuts: 'nodes', beyond: [2, 3] });
  });
  it('is ignored if it is a click or has all nodes on one side', () => {
    expect(drawn(50, 40, 55, 45)).toBeUndefined();
    expect(drawn(-20, -20, 120, -20)).toBeUndefined();
  });
});

it('reports a large step in minutes', () =>
  expect(commands.stepCommand('kmc', 600_000)).toMatchObject({
    args: ['kmc', '600000ms'],
    summary: expect.stringContaining('10 min'),
  }));

it('names the settings of a switch in words', () => {
  const { summary, undo } = commands.switchCommand({ mode: 'safe', mutex: 'program' }, state);
  expect([summary, undo?.command.summary]).toEqual([
    'Switched the mode to safe and the lock to your program',
    'Switched the mode back to classic and the lock off',
  ]);
});
