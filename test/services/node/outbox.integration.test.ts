/** Election messages arrive although their link is not open, unless the receiver is down. */
import { afterEach, expect, it } from 'vitest';
import { hasSignals } from '../../../services/common/platform.ts';
import type { HistoryEvent } from '../../../shared/runtime/history.ts';
import { electionMessages } from '../../helpers/integration/history-checks.ts';
import { type Watcher, watch } from '../../helpers/integration/node/clients.ts';
import { createLocalCluster, type LocalCluster, type State } from '../../helpers/integration/node/local-cluster.ts';
import { until } from '../../helpers/until.ts';

let cluster: LocalCluster;
afterEach(() => cluster.close());

/** Only a command starts an election. */
const manual = { ELECTION_BEGINS: 'manual' };

const elect = ({ socket }: Watcher): void =>
  socket.send(JSON.stringify({ type: 'command', id: 'c', verb: 'elect', args: [] }));
const historyOf = (watchers: readonly Watcher[]): readonly HistoryEvent[] => watchers.flatMap(({ events }) => events);

async function expectArrivals(watchers: readonly Watcher[], expected: readonly string[]): Promise<void> {
  await expect
    .poll(() => electionMessages(historyOf(watchers)))
    .toEqual({ arrived: expect.arrayContaining([...expected]), missing: [] });
}

it.each([
  ['that dials', 1, 2, 'bully.election from 1 to 2'],
  ['that is dialled', 2, 1, 'bully.coordinator from 2 to 1'],
])('a node %s reaches a peer before the next regular attempt', async (_, sender, receiver, message) => {
  cluster = await createLocalCluster('1', '2');
  const watchers = new Map<number, Watcher>();
  for (const id of [1, 2]) {
    await cluster.start(id, manual);
    watchers.set(id, await watch(cluster, id));
  }
  elect(watchers.get(sender) ?? expect.fail());
  await expectArrivals([...watchers.values()], [message]);
  expect((await cluster.state(receiver)).peers[0]?.up).toBe(true);
});

it.each([
  ['higher', 1, 2],
  ['lower', 2, 1],
])('a message to a %s node that is down is unanswered, and does not reach it later', async (_, sender, receiver) => {
  cluster = await createLocalCluster('1', '2');
  await cluster.start(sender, manual);
  const first = await watch(cluster, sender);
  elect(first);
  await expect.poll(async () => (await cluster.state(sender)).messages['bully.coordinator']?.unanswered).toBe(1);
  await cluster.start(receiver, manual);
  const { events } = await watch(cluster, receiver);
  await until('a poll or a report has arrived', () => events.some(({ kind }) => kind === 'message.received'));
  expect(events.filter((event) => event.kind === 'message.received' && /^bully/.test(event.message.kind))).toEqual([]);
});

it.skipIf(!hasSignals)('a leader that was paused until its peers closed their links loses no message', async () => {
  cluster = await createLocalCluster('1', '2', '3');
  const leader = cluster.fork(cluster.env(3));
  await leader.ready;
  for (const id of [1, 2]) await cluster.start(id);
  const allShow = (isMet: (state: State) => boolean) => async () =>
    (await Promise.all([1, 2].map((id) => cluster.state(id)))).every(isMet);
  const followsLeader = ({ leader }: State): boolean => leader === 'n3';
  await until('node 3 leads', allShow(followsLeader));
  const followers = await Promise.all([1, 2].map((id) => watch(cluster, id)));

  leader.process.kill('SIGSTOP');
  const isCutOff = ({ leader, peers }: State): boolean => leader === 'n2' && peers.at(-1)?.up === false;
  await until('node 2 leads, and the links to node 3 are closed', allShow(isCutOff));
  leader.process.kill('SIGCONT');
  await until('node 3 leads again', allShow(followsLeader));
  await expectArrivals(
    [...followers, await watch(cluster, 3)],
    ['bully.election from 2 to 3', 'bully.coordinator from 2 to 3', 'bully.ok from 3 to 2'],
  );
});
