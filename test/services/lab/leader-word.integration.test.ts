/** The words `leader` and `holder` in place of a node. The cluster is a fake that records what the command line sends. */
import { beforeAll, beforeEach, expect, it, vi } from 'vitest';
import { findCluster } from '../../../services/lab/client/find.ts';
import { lockstep } from '../../helpers/run-command.ts';

// No command may reach a real cluster.
beforeAll(() => expect(findCluster(undefined).name).toBe('fake'));

const cluster = vi.hoisted(() => ({ nodes: [], sent: [] }));

vi.mock('../../../services/lab/client/find.ts', () => {
  const control = async (verb, node) => ({ ok: cluster.sent.push(`${verb} ${node}`) > 0 });
  return {
    findCluster: () => ({
      runtime: 'processes',
      name: 'fake',
      console: {},
      listNodes: () => cluster.nodes,
      control,
    }),
  };
});
// The fake answers with a failure, so that a command does not wait for an outcome.
vi.mock('../../../services/lab/client/console-client.ts', () => ({
  fetchState: async () => ({ nodes: cluster.nodes, setup: { election: 'program' } }),
  fetchNewestSeq: async () => 0,
  sendCommand: async (_, { verb, args }) => ({
    ok: false,
    error: `recorded ${cluster.sent.push([verb, ...args].join(' '))}`,
  }),
}));

/** `follows` has the leader of each member, or `down`. */
function setMembers(follows) {
  cluster.nodes = Object.entries(follows).map(([name, leader], i) => ({
    ...{ id: i + 1, name, role: 'member', up: leader !== 'down' },
    ...{ leader: leader === 'down' ? null : leader, term: `${i + 1}.1.7` },
  }));
}
const run = (line) => lockstep(...line.split(' '));

beforeEach(() => {
  cluster.sent = [];
  setMembers({ kmc: 'sols', mit: 'sols', sols: 'sols' });
});

const lines = [
  ...['kill', 'wipe', 'stop', 'pause', 'restart', 'crash', 'freeze', 'enter'].map((verb) => `${verb} leader`),
  'step LEADER 20ms',
  'lie kmc 5ms mit leader',
  'elect --from leader',
  'partition kmc,leader/mit',
  'delay leader:kmc constant:5ms',
  'lose leader 0.5',
  'drop OK mit:leader',
];

it.each(lines)('%s does the same as with the name of the leader', async (line) => {
  await run(line);
  await run(line.replace(/leader/i, 'sols'));
  expect(cluster.sent).toEqual([expect.stringContaining('sols'), cluster.sent[0]]);
});

it.each(lines)('%s does nothing if there is no leader, or several', async (line) => {
  setMembers({ kmc: null, mit: 'sols', sols: null });
  expect(await run(line)).toMatchObject({ code: 1, err: expect.stringContaining('there is no leader at the moment') });
  setMembers({ kmc: 'mit', mit: 'mit', sols: 'sols' });
  const several = 'there are 2 leaders: mit (term 2), sols (term 3); write mit or sols instead of leader';
  expect(await run(line)).toMatchObject({ code: 1, err: expect.stringContaining(several) });
  expect(cluster.sent).toEqual([]);
});

it.each(['restart', 'resume'])('%s leader does not act on the successor of a leader that is down', async (verb) => {
  setMembers({ kmc: 'mit', mit: 'mit', sols: 'down' });
  expect((await run(`${verb} leader`)).err).toContain(`no longer the leader: write ${verb} sols`);
  expect(cluster.sent).toEqual([]);
});

it('a node that is named leader keeps its name', async () => {
  setMembers({ leader: 'sols', mit: 'sols', sols: 'sols' });
  for (const line of ['kill leader', 'freeze leader', 'break leader']) await run(line);
  expect(cluster.sent).toEqual(['kill leader', 'freeze leader', expect.stringMatching(/^break leader/)]);
});

it("a program's type of message that is named LEADER keeps its name", async () => {
  await run('drop LEADER kmc:mit');
  expect(cluster.sent).toEqual(['lose kmc:mit 1 message=program.election.leader nth=1']);
});

it('leaves `kill holder` to the console, unless a node has that name', async () => {
  setMembers({ kmc: 'mit', mit: 'mit' });
  cluster.sent = [];
  await lockstep('kill', 'Holder', '--for', '5s');
  expect((await lockstep('pause', 'holder')).err).toContain('there is no node holder');
  setMembers({ holder: 'mit', mit: 'mit' });
  expect((await lockstep('kill', 'holder')).code).toBe(0);
  expect(cluster.sent).toEqual(['kill holder 5000000us', 'kill holder']);
});
