/** What a node does to its own process when it is ordered to: as in a container, where nobody else can, and somebody starts it again. */
import { readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { connect, join as dial, identityOf, watch } from './guests.ts';
import { type Child, type Lab, lab, until } from './lab.ts';

let world: Lab;
let node: Child;
/** Where the node notes what its pause waits for. */
const TMPDIR = tmpdir();
beforeEach(async () => {
  world = await lab('1', '2');
  node = world.fork(world.env(2, { TMPDIR }));
  await node.ready;
});
afterEach(() => world.close());

let commands = 0;
const order = (verb: string, ...args: readonly string[]): string => {
  commands += 1;
  return JSON.stringify({ type: 'command', id: `c${commands}`, verb, args });
};

describe.skipIf(process.platform === 'win32')('a pause', () => {
  /** The longest time between two instants of which the node told, in microseconds. */
  const longest = (upto: readonly { readonly trueUs: number }[]): number =>
    Math.max(...upto.map(({ trueUs }, i) => trueUs - (upto[i - 1]?.trueUs ?? trueUs)));

  it('is answered first, lasts as long as it was ordered to, and ends by itself', async () => {
    const console = await watch(world, 2);
    await until('it tells', () => console.upto.length > 1);
    console.socket.send(order('pause', '1s'));
    await until('it is answered', () => console.results.length === 1);
    expect(console.results).toEqual([{ type: 'result', id: `c${commands}`, ok: true }]);
    await until('it goes on', () => longest(console.upto) >= 1e6);
    console.socket.send(order('pause'));
    await until('it is answered', () => console.results.length === 2);
    expect(console.results[1]).toMatchObject({ ok: false, error: expect.stringContaining('say for how long') });
  });

  it('ends early where the program is ended that it waits for', async () => {
    const console = await watch(world, 2);
    await until('it tells', () => console.upto.length > 1);
    console.socket.send(order('pause', '10min'));
    const paused = await until('there is a note of it', () => Number(read(join(TMPDIR, 'paused'))) || undefined);
    const told = console.upto.length;
    process.kill(paused);
    await until('it goes on', () => console.upto.length > told + 2);
  });
});

describe('a node that is killed by order', () => {
  it('stays down when it is started again, and says so to whoever may know, until it is ordered to start', async () => {
    const console = await watch(world, 2);
    console.socket.send(order('kill', '10min'));
    expect((await node.ended).signal).toBe('SIGKILL');
    expect(console.results).toMatchObject([{ ok: true }]);

    const again = world.fork(world.env(2));
    const status = async (path: string): Promise<number> => (await fetch(world.url(2, path))).status;
    await until('it answers', () => status('/healthz').catch(() => undefined));
    expect(await Promise.all(['/healthz', '/readyz', '/metrics', '/state'].map(status))).toEqual([200, 503, 404, 404]);
    await expect(connect(world, 2, '/peer')).rejects.toThrow('status 404');

    const operator = await dial(world, identityOf(world, 100), 2, 'console');
    expect(operator.outcome).toMatchObject({ ok: true, session: { incarnation: 0 } });
    operator.socket.send(order('elect'));
    operator.socket.send(order('restart'));
    await again.ready;
    const [down, refused, started] = operator.frames.slice(-3).map((text) => JSON.parse(text));
    expect(down).toMatchObject({ type: 'down', forUs: expect.any(Number) });
    expect(down.forUs).toBeLessThanOrEqual(600e6);
    expect([refused, started]).toMatchObject([{ ok: false, error: 'n2 was killed by order: restart it first' }, { ok: true }]);
    expect((await world.state(2)).incarnation).toBeGreaterThan(0);
  });

  it('starts by itself when its time is over, and at once where it was only to be restarted', async () => {
    for (const [verb, ...args] of [['kill', '1s'], ['restart']] as const) {
      const console = await watch(world, 2);
      console.socket.send(order(verb, ...args));
      expect((await node.ended).signal).toBe('SIGKILL');
      node = world.fork(world.env(2));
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
