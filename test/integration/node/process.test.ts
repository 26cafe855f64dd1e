/** A node as a process: how it starts, how it refuses to, how it ends, and how it is found again. */
import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import { compareTerms } from '../../../shared/protocol.ts';
import { termOf } from '../course.ts';
import { type Lab, lab, type State, until } from './lab.ts';

let world: Lab;
afterEach(() => world.close());

/** Node `id` follows `leader`, itself where it leads, and its clock is set. */
const following = (id: number, leader: string): Promise<State> =>
  until(`node ${id} follows ${leader}`, async () => {
    const state = await world.state(id);
    return state.leader === leader && state.status === 'synchronized' && state;
  });
/** Whether the term of `a` is older than that of `b`. */
const isOlder = (a: State, b: State): boolean => compareTerms(termOf(a.term), termOf(b.term)) < 0;

describe('a node', () => {
  it.each(['SIGTERM', 'SIGINT'] as const)('leaves in good order on %s', async (signal) => {
    world = await lab('1', '2');
    await world.start(1);
    const child = world.fork(world.env(2));
    await child.ready;
    await until('they are connected', async () => (await world.state(1)).peers[0]?.up === true);
    child.process.kill(signal);
    // One that needs longer than its own deadline ends with code 1.
    expect(await child.ended).toEqual({ code: 0, signal: null, stderr: '' });
    await until('the other knows', async () => (await world.state(1)).peers[0]?.up === false);
  });

  it('ends when whoever launched it is gone', async () => {
    world = await lab('1');
    const child = world.fork(world.env(1));
    await child.ready;
    child.process.disconnect();
    expect((await child.ended).code).toBe(0);
  });

  it('tells every error of its environment at once, and no stack', async () => {
    world = await lab('1');
    const { code, stderr } = await world.fork(
      world.env(1, { CLUSTER: '1=n1,2=n2:king@x:1', NODE_ID: 'one', CLOCK: 'ntp', LINK_DELAY: '5', KEY_FILE: '/nowhere' }),
    ).ended;
    expect(code).toBe(78);
    expect(stderr.trimEnd().split('\n')).toHaveLength(6);
    for (const name of ['CLUSTER', 'NODE_ID', 'CLOCK', 'LINK_DELAY', 'KEY_FILE']) expect(stderr).toContain(name);
    expect(stderr).not.toContain('    at ');
  });

  it.skipIf(process.platform !== 'linux')('says what to do about a disk that is full, at its start and later', async () => {
    world = await lab('1', '2');
    const env = world.env(1);
    const child = world.fork(env);
    await child.ready;
    await until('node 1 leads', async () => (await world.state(1)).leader === 'n1');
    symlinkSync('/dev/full', join(env.STATE_DIR ?? '', 'node.json.new'));
    const said = { code: 78, signal: null, stderr: expect.stringMatching(/^STATE_DIR=\S+ has no space left; set STATE_DIR to .*\n$/) };
    // Node 2 takes over in a new term, which node 1 must persist.
    await world.start(2);
    expect(await child.ended).toEqual(said);
    expect(await world.fork(env).ended).toEqual(said);
  });

  it('exits with 78 if its state file is of a later version, and leaves the file unchanged', async () => {
    world = await lab('1');
    const env = world.env(1);
    const file = join(env.STATE_DIR ?? '', 'node.json');
    const text = '{"format":"lockstep-state","version":4,"terms":[]}';
    writeFileSync(file, text);
    const { code, stderr } = await world.fork(env).ended;
    expect(code).toBe(78);
    expect(stderr).toContain(`${file} has state format version 4, and this build reads versions up to 3.`);
    expect(stderr).not.toContain('    at ');
    expect(readFileSync(file, 'utf8')).toBe(text);
  });

  it('says what to do about a port that is in use', async () => {
    world = await lab('1');
    const taken = createServer();
    await new Promise<void>((resolve) => taken.listen(world.port(1), '127.0.0.1', resolve));
    const { code, stderr } = await world.fork(world.env(1)).ended;
    taken.close();
    expect(code).toBe(78);
    expect(stderr).toContain(`port ${world.port(1)} is in use: set LOCKSTEP_PORT_BASE`);
    expect(stderr).not.toContain('    at ');
  });

  it('ends, and says why, once a later start runs under its id elsewhere', async () => {
    world = await lab('1', '2', '9');
    const PING_MS = '20';
    await world.start(2, { PING_MS });
    const child = world.fork(world.env(1, { PING_MS }));
    await child.ready;
    await until('it is connected', async () => (await world.state(2)).peers.find(({ id }) => id === 1)?.up === true);
    await world.start(1, { PING_MS, STATE_DIR: join(world.folder, 'another') }, 9);
    const { code, stderr } = await child.ended;
    expect(code).toBe(78);
    expect(stderr).toMatch(/^another process runs as node 1 \(n1\).*ids must be unique.*\n$/);
    expect(await world.metric(2, 'lockstep_peer_reconnects_total')).toBeLessThan(20);
  });

  it('that led and was killed is succeeded, and when it comes back others follow it again, in a newer term', async () => {
    world = await lab('1', '2');
    await world.start(1, { OFFSET_MS: '150' });
    const first = world.fork(world.env(2));
    await first.ready;
    const before = await following(1, 'n2');
    first.process.kill('SIGKILL');
    expect((await first.ended).signal).toBe('SIGKILL');
    const meanwhile = await following(1, 'n1');
    expect(meanwhile.peers[0]?.up).toBe(false);

    await world.fork(world.env(2)).ready;
    const after = await following(1, 'n2');
    expect([isOlder(before, meanwhile), isOlder(meanwhile, after)]).toEqual([true, true]);
    expect((await world.state(2)).incarnation).toBeGreaterThan(Number(before.term?.split('.')[2]));
    expect(await world.metric(1, 'lockstep_peer_reconnects_total')).toBe(1);
  });

  it('that was paused is taken for gone, and is found again when it goes on', async () => {
    world = await lab('1', '2');
    await world.start(1);
    const child = world.fork(world.env(2));
    await child.ready;
    await following(1, 'n2');
    child.process.kill('SIGSTOP');
    await until('it is taken for gone', async () => (await world.state(1)).peers[0]?.up === false);
    const meanwhile = await following(1, 'n1');
    child.process.kill('SIGCONT');
    await until('it is connected again', async () => (await world.state(1)).peers[0]?.up === true);
    expect(await world.metric(2, 'lockstep_stalls_total')).toBeGreaterThan(0);
    expect(isOlder(meanwhile, await following(1, 'n2'))).toBe(true);
  });
});
