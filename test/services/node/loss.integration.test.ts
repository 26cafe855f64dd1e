/** How a node detects that a peer is down, and which term it remembers after its own restart. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import { trueNow } from '../../../services/common/clock.ts';
import { watch } from '../../helpers/integration/node/clients.ts';
import {
  type Child,
  createLocalCluster,
  type LocalCluster,
  type State,
} from '../../helpers/integration/node/local-cluster.ts';
import { until } from '../../helpers/until.ts';

let cluster: LocalCluster;
afterEach(() => cluster.close());

const waitForLeader = (id: number, leader: string): Promise<State> =>
  until(`node ${id} follows ${leader}`, async () => {
    const state = await cluster.state(id);
    return state.leader === leader && state;
  });
const termOf = ({ term }: State): number => Number.parseInt(term ?? '', 10);

async function kill(child: Child): Promise<void> {
  child.process.kill('SIGKILL');
  await child.ended;
}

describe('a peer', () => {
  it.each([
    ['that was killed is suspected as soon as a redial fails', 'SIGKILL', 'unreachable'],
    ['that was paused closes no connection, and is suspected once its heartbeats are missed', 'SIGSTOP', 'missed'],
  ] as const)('%s', async (_, signal, why) => {
    cluster = await createLocalCluster('1', '2');
    await cluster.start(1);
    const child = cluster.fork(cluster.env(2));
    await child.ready;
    await waitForLeader(1, 'n2');
    const { events } = await watch(cluster, 1);
    const at = trueNow();
    child.process.kill(signal);
    const suspected = await until('it is suspected', () =>
      events.find((event) => event.kind === 'heartbeat.suspected' && event.trueUs > at),
    );
    expect(suspected).toMatchObject({ peer: 2, why });
    await waitForLeader(1, 'n1');
  });
});

describe('a node that restarts', () => {
  /**
   * Lets node 1 lead alone, restarts it, and returns both term numbers. The second shows whether it remembered the
   * first.
   */
  async function terms(between: (file: string) => void): Promise<readonly [before: number, after: number]> {
    cluster = await createLocalCluster('1');
    const env = cluster.env(1);
    const first = cluster.fork(env);
    await first.ready;
    const before = await waitForLeader(1, 'n1');
    const file = join(String(env.STATE_DIR), 'node.json');
    await until('the term is on disk', () => JSON.parse(readFileSync(file, 'utf8')).term !== null);
    await kill(first);
    between(file);
    await cluster.fork(env).ready;
    return [termOf(before), termOf(await waitForLeader(1, 'n1'))];
  }

  it('remembers the newest term, and leads in a later one', async () => {
    expect(await terms(() => undefined)).toEqual([1, 2]);
  });

  it('remembers no term if its state file is missing', async () => {
    expect(await terms((file) => rmSync(file))).toEqual([1, 1]);
  });

  it('remembers no term if its state file is damaged, but still starts', async () => {
    expect(await terms((file) => writeFileSync(file, '{"incarnation":'))).toEqual([1, 1]);
  });
});

describe('heartbeats and leader queries', () => {
  it('are sent, but are neither counted nor recorded as messages', async () => {
    cluster = await createLocalCluster('1', '2', '101:device');
    for (const id of [1, 2, 101]) await cluster.start(id);
    const watchers = await Promise.all([1, 2, 101].map((id) => watch(cluster, id)));
    // Members monitor each other with heartbeats. The device asks for the leader.
    await until('heartbeats', () => watchers[0]?.events.some(({ kind }) => kind === 'heartbeat.trusted'));
    await waitForLeader(101, 'n2');
    for (const [i, id] of [1, 2, 101].entries()) {
      const counted = Object.keys((await cluster.state(id)).messages);
      expect(counted).not.toEqual([]);
      expect(counted.filter((kind) => /^(heartbeat|node)\./.test(kind))).toEqual([]);
      const recorded = (watchers[i]?.events ?? []).flatMap((event) =>
        'message' in event && typeof event.message === 'object' ? [event.message.kind] : [],
      );
      expect(recorded.filter((kind) => /^(heartbeat|node)\./.test(kind))).toEqual([]);
    }
  });
});
