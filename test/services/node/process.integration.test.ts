/** A node as a process: how it starts, refuses to start, exits and rejoins. */
import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import { compareTerms } from '../../../shared/core/protocol.ts';
import { termOf } from '../../helpers/integration/history-checks.ts';
import { createLocalCluster, type LocalCluster, type State } from '../../helpers/integration/node/local-cluster.ts';
import { until } from '../../helpers/until.ts';

let cluster: LocalCluster;
afterEach(() => cluster.close());

/** Waits until node `id` is synchronised and follows `leader`, which may be the node itself. */
const waitForLeader = (id: number, leader: string): Promise<State> =>
  until(`node ${id} follows ${leader}`, async () => {
    const state = await cluster.state(id);
    return state.leader === leader && state.status === 'synchronized' && state;
  });
/** Whether the term of `a` is older than that of `b`. */
const isOlder = (a: State, b: State): boolean => compareTerms(termOf(a.term), termOf(b.term)) < 0;

describe('a node', () => {
  it('whose program fails in its first step stays down, and says why', async () => {
    cluster = await createLocalCluster('1');
    const PROGRAM_COMMAND = `"${process.execPath}" -e "process.exit(3)"`;
    await cluster.fork(cluster.env(1, { CLOCK: 'program', PROGRAM_COMMAND })).ready;
    expect(await (await fetch(cluster.url(1, '/readyz'))).text()).toMatch(/the program failed.*exited with code 3/);
  });

  it.each(['SIGTERM', 'SIGINT'] as const)('shuts down gracefully on %s', async (signal) => {
    cluster = await createLocalCluster('1', '2');
    await cluster.start(1);
    const child = cluster.fork(cluster.env(2));
    await child.ready;
    await until('they are connected', async () => (await cluster.state(1)).peers[0]?.up === true);
    child.process.kill(signal);
    // A node that misses its shutdown deadline exits with code 1.
    expect(await child.ended).toEqual({ code: 0, signal: null, stderr: '' });
    await until('the peer sees it down', async () => (await cluster.state(1)).peers[0]?.up === false);
  });

  it('exits when its launcher is gone', async () => {
    cluster = await createLocalCluster('1');
    const child = cluster.fork(cluster.env(1));
    await child.ready;
    child.process.disconnect();
    expect((await child.ended).code).toBe(0);
  });

  it('prints every error in its environment, without a stack trace', async () => {
    cluster = await createLocalCluster('1');
    const { code, stderr } = await cluster.fork(
      cluster.env(1, {
        CLUSTER: '1=n1,2=n2:king@x:1',
        NODE_ID: 'one',
        CLOCK: 'ntp',
        LINK_DELAY: '5',
        KEY_FILE: '/nowhere',
      }),
    ).ended;
    expect(code).toBe(78);
    expect(stderr.trimEnd().split('\n')).toHaveLength(6);
    for (const name of ['CLUSTER', 'NODE_ID', 'CLOCK', 'LINK_DELAY', 'KEY_FILE']) expect(stderr).toContain(name);
    expect(stderr).not.toContain('    at ');
  });

  it.skipIf(process.platform !== 'linux')(
    'exits on a full disk in safe mode, at startup and later, and says what to do',
    async () => {
      cluster = await createLocalCluster('1', '2');
      const env = cluster.env(1, { MODE: 'safe' });
      const child = cluster.fork(env);
      await child.ready;
      const file = join(env.STATE_DIR ?? '', 'node.json');
      for (const ending of ['new', 'next']) symlinkSync('/dev/full', `${file}.${ending}`);
      const expectedExit = {
        code: 78,
        signal: null,
        stderr: expect.stringMatching(/^STATE_DIR=\S+ has no space left; free some space .*\n$/),
      };
      // Node 2 asks for a vote, which node 1 must persist.
      await cluster.start(2, { MODE: 'safe' });
      expect(await child.ended).toEqual(expectedExit);
      expect(await cluster.fork(env).ended).toEqual(expectedExit);
    },
  );

  it('exits with 78 if its state file is of a later version, and leaves the file unchanged', async () => {
    cluster = await createLocalCluster('1');
    const env = cluster.env(1);
    const file = join(env.STATE_DIR ?? '', 'node.json');
    const text = '{"format":"lockstep-state","version":4,"terms":[]}';
    writeFileSync(file, text);
    const { code, stderr } = await cluster.fork(env).ended;
    expect(code).toBe(78);
    expect(stderr).toContain(`${file} has state format version 4, and this build reads versions up to 3.`);
    expect(stderr).not.toContain('    at ');
    expect(readFileSync(file, 'utf8')).toBe(text);
  });

  it('explains what to do about a port that is in use', async () => {
    cluster = await createLocalCluster('1');
    const taken = createServer();
    await new Promise<void>((resolve) => taken.listen(cluster.port(1), '127.0.0.1', resolve));
    const { code, stderr } = await cluster.fork(cluster.env(1)).ended;
    taken.close();
    expect(code).toBe(78);
    expect(stderr).toContain(`port ${cluster.port(1)} is in use: set LOCKSTEP_PORT_BASE`);
    expect(stderr).not.toContain('    at ');
  });

  it('exits with an explanation if a later process uses its id', async () => {
    cluster = await createLocalCluster('1', '2', '9');
    const PING_MS = '20';
    await cluster.start(2, { PING_MS });
    const child = cluster.fork(cluster.env(1, { PING_MS }));
    await child.ready;
    await until('it is connected', async () => (await cluster.state(2)).peers.find(({ id }) => id === 1)?.up === true);
    await cluster.start(1, { PING_MS, STATE_DIR: join(cluster.folder, 'another') }, 9);
    const { code, stderr } = await child.ended;
    expect(code).toBe(78);
    expect(stderr).toMatch(/^another process with the id 1 \(n1\).*give each node a unique NODE_ID.*\n$/);
    expect(await cluster.metric(2, 'lockstep_peer_reconnects_total')).toBeLessThan(20);
  });

  it('that is killed as leader is replaced, and leads again in a newer term after its restart', async () => {
    cluster = await createLocalCluster('1', '2');
    await cluster.start(1, { OFFSET_MS: '150' });
    const first = cluster.fork(cluster.env(2));
    await first.ready;
    const before = await waitForLeader(1, 'n2');
    first.process.kill('SIGKILL');
    expect((await first.ended).signal).toBe('SIGKILL');
    const meanwhile = await waitForLeader(1, 'n1');
    expect(meanwhile.peers[0]?.up).toBe(false);

    await cluster.fork(cluster.env(2)).ready;
    const after = await waitForLeader(1, 'n2');
    expect([isOlder(before, meanwhile), isOlder(meanwhile, after)]).toEqual([true, true]);
    expect((await cluster.state(2)).incarnation).toBeGreaterThan(Number(before.term?.split('.')[2]));
    expect(await cluster.metric(1, 'lockstep_peer_reconnects_total')).toBe(1);
  });

  it('that is paused counts as down, and reconnects when it resumes', async () => {
    cluster = await createLocalCluster('1', '2');
    await cluster.start(1);
    const child = cluster.fork(cluster.env(2));
    await child.ready;
    await waitForLeader(1, 'n2');
    child.process.kill('SIGSTOP');
    await until('it counts as down', async () => (await cluster.state(1)).peers[0]?.up === false);
    const meanwhile = await waitForLeader(1, 'n1');
    child.process.kill('SIGCONT');
    await until('it is connected again', async () => (await cluster.state(1)).peers[0]?.up === true);
    expect(await cluster.metric(2, 'lockstep_stalls_total')).toBeGreaterThan(0);
    expect(isOlder(meanwhile, await waitForLeader(1, 'n2'))).toBe(true);
  });
});
