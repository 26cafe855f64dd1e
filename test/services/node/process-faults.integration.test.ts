/**
 * A node pauses or kills its own process on command. This is needed in a container, where no launcher can do it and the
 * engine restarts the node.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { connect, authenticate as dial, identityOf, watch } from '../../helpers/integration/node/clients.ts';
import { type Child, createLocalCluster, type LocalCluster } from '../../helpers/integration/node/local-cluster.ts';
import { until } from '../../helpers/until.ts';

let cluster: LocalCluster;
let node: Child;
beforeEach(async () => {
  cluster = await createLocalCluster('1', '2');
  // In TMPDIR, the node writes the id of the process that times its pause.
  node = cluster.fork(cluster.env(2, { TMPDIR: cluster.folder }));
  await node.ready;
});
afterEach(() => cluster.close());

let commands = 0;
const commandFrame = (verb: string, ...args: readonly string[]): string => {
  commands += 1;
  return JSON.stringify({ type: 'command', id: `c${commands}`, verb, args });
};

describe.skipIf(process.platform === 'win32')('a pause', () => {
  /** The longest gap between two watermarks of the node, in microseconds. */
  const longestGap = (upto: readonly { readonly trueUs: number }[]): number =>
    Math.max(...upto.map(({ trueUs }, i) => trueUs - (upto[i - 1]?.trueUs ?? trueUs)));

  it('is acknowledged first, lasts for the given duration, and ends by itself', async () => {
    const console = await watch(cluster, 2);
    await until('the node sends watermarks', () => console.upto.length > 1);
    console.socket.send(commandFrame('pause', '1s'));
    await until('the result arrives', () => console.results.length === 1);
    expect(console.results).toEqual([{ type: 'result', id: `c${commands}`, ok: true }]);
    await until('the node resumes', () => longestGap(console.upto) >= 1e6);
    console.socket.send(commandFrame('pause'));
    await until('the result arrives', () => console.results.length === 2);
    expect(console.results[1]).toMatchObject({ ok: false, error: expect.stringContaining('give a duration') });
  });

  it('ends early if the process that times it is killed', async () => {
    const console = await watch(cluster, 2);
    await until('the node sends watermarks', () => console.upto.length > 1);
    console.socket.send(commandFrame('pause', '10min'));
    const paused = await until(
      'the process id is written',
      () => Number(read(join(cluster.folder, 'paused'))) || undefined,
    );
    const countBefore = console.upto.length;
    process.kill(paused);
    await until('the node resumes', () => console.upto.length > countBefore + 2);
  });
});

describe('a node that is killed by a command', () => {
  it('stays down when its process restarts, and reports that to the console, until it receives restart', async () => {
    const console = await watch(cluster, 2);
    console.socket.send(commandFrame('kill', '10min'));
    expect((await node.ended).signal).toBe('SIGKILL');
    expect(console.results).toMatchObject([{ ok: true }]);

    const restarted = cluster.fork(cluster.env(2));
    const status = async (path: string): Promise<number> => (await fetch(cluster.url(2, path))).status;
    await until('it answers', () => status('/healthz').catch(() => undefined));
    expect(await Promise.all(['/healthz', '/readyz', '/metrics', '/state'].map(status))).toEqual([200, 503, 404, 404]);
    await expect(connect(cluster, 2, '/peer')).rejects.toThrow('status 404');

    const operator = await dial(cluster, identityOf(cluster, 100), 2, 'console');
    expect(operator.outcome).toMatchObject({ ok: true, session: { incarnation: 0 } });
    operator.socket.send(commandFrame('elect'));
    operator.socket.send(commandFrame('restart'));
    await restarted.ready;
    const [down, refused, started] = operator.frames.slice(-3).map((text) => JSON.parse(text));
    expect(down).toMatchObject({ type: 'down', forUs: expect.any(Number) });
    expect(down.forUs).toBeLessThanOrEqual(600e6);
    expect([refused, started]).toMatchObject([
      { ok: false, error: 'n2 was killed by the operator: restart it first' },
      { ok: true },
    ]);
    expect((await cluster.state(2)).incarnation).toBeGreaterThan(0);
  });

  it('starts by itself when the kill expires, and at once after restart', async () => {
    for (const [verb, ...args] of [['kill', '1s'], ['restart']] as const) {
      const console = await watch(cluster, 2);
      console.socket.send(commandFrame(verb, ...args));
      expect((await node.ended).signal).toBe('SIGKILL');
      node = cluster.fork(cluster.env(2));
      await node.ready;
    }
  });
});

function read(file: string): string {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    return '';
  }
}
