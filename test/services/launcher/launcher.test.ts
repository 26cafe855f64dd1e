/** How the launcher ends and replaces processes. The processes are fakes, and the files are real. */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { hasSignals } from '../../../services/common/platform.ts';
import * as children from '../../../services/launcher/child.ts';
import { clusterOf } from '../../../services/launcher/cluster.ts';
import * as controlServer from '../../../services/launcher/control-server.ts';
import { keyFileIn, stateDirIn } from '../../../services/launcher/environment.ts';
import { Launcher } from '../../../services/launcher/launcher.ts';
import { runFileIn } from '../../../services/launcher/run-file.ts';
import { finishWithinMs } from '../../../shared/runtime/faults/types.ts';

let home;
let launcher;
let started;
let canListen;
let onUnexpectedExit;

/** Like a real process, the fake exits some time after it is told to. */
function startFakeChild({ name, env }, tellLauncher) {
  const { promise: exited, resolve } = Promise.withResolvers();
  let isAlive = true;
  function exit() {
    setImmediate(() => {
      isAlive = false;
      resolve({ code: 1, signal: null });
    });
    return exited;
  }
  const child = {
    name,
    exit,
    exited,
    tellLauncher,
    key: readFileSync(env.KEY_FILE),
    pid: 1_000 + started.length,
    // The port is taken while the previous process runs.
    ready: Promise.resolve(canListen && !latest(name)?.isAlive()),
    explainExit: async () => ['out of memory'],
    isAlive: () => isAlive,
    isPaused: () => false,
    signal: (signal) => signal === 'SIGKILL' && exit(),
    // As in child.ts, those who wait for `exited` run first.
    stop: vi.fn(() => exit().finally(() => undefined)),
    send: vi.fn(),
  };
  void child.ready.then((listens) => listens || exit());
  started.push(child);
  return child;
}

const latest = (name) => started.findLast((child) => child.name === name);
const settle = () => new Promise(setImmediate);
const crash = (name) => latest(name).exit().then(settle);
const expectDone = async (command, name) => expect(await launcher.control(command, name)).toEqual({ ok: true });
const refusalWith = (text) => ({ ok: false, error: expect.stringContaining(text) });

beforeEach(async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'] });
  vi.spyOn(children, 'startChild').mockImplementation(startFakeChild);
  vi.spyOn(controlServer, 'openControlServer').mockResolvedValue({ url: 'unused', close: () => undefined });
  home = mkdtempSync(join(tmpdir(), 'lockstep-launcher-'));
  started = [];
  canListen = true;
  onUnexpectedExit = vi.fn();
  const ports = { base: 7_000, console: 7_200 };
  launcher = new Launcher({ nodes: clusterOf(3), ports, mode: 'safe', onUnexpectedExit }, home, ports);
  await launcher.ready();
});
afterEach(async () => {
  vi.useRealTimers();
  await launcher?.stop(true);
  vi.restoreAllMocks();
  rmSync(home, { recursive: true, force: true });
});

it.each(['kill', 'stop', 'wipe', 'restart'])(
  '%s waits for the exit, and does not report it as a crash',
  async (command) => {
    const old = latest('kmc');
    await expectDone(command, 'kmc');
    expect(old.isAlive()).toBe(false);
    await settle();
    expect(onUnexpectedExit).not.toHaveBeenCalled();
  },
);

it('reports the crash of a process, and of the process that replaces it', async () => {
  await crash('kmc');
  await expectDone('restart', 'kmc');
  await crash('kmc');
  const report = { name: 'kmc', code: 1, signal: null, lastLines: ['out of memory'] };
  expect(onUnexpectedExit.mock.calls).toEqual([[report], [report]]);
});

it.skipIf(!hasSignals)('reports the crash of a paused process', async () => {
  await expectDone('pause', 'kmc');
  await crash('kmc');
  expect(onUnexpectedExit).toHaveBeenCalledOnce();
});

it('applies a command that arrives during a restart to the new process', async () => {
  await Promise.all([expectDone('restart', 'kmc'), expectDone('kill', 'kmc')]);
  expect(started.filter(({ name }) => name === 'kmc').map((child) => child.isAlive())).toEqual([false, false]);
});

it('waits for a process that needs an hour to listen', async () => {
  const listening = Promise.withResolvers();
  latest('console').ready = listening.promise;
  const ready = launcher.ready();
  await vi.advanceTimersByTimeAsync(3_600_000);
  listening.resolve(true);
  await expect(ready).resolves.toBeUndefined();
});

it('answers a restart that takes too long, and can then kill the process', async () => {
  const ready = new Promise(() => undefined);
  children.startChild.mockImplementation((...args) => Object.assign(startFakeChild(...args), { ready }));
  const old = latest('kmc');
  const restart = launcher.control('restart', 'kmc');
  while (latest('kmc') === old) await settle();
  await vi.advanceTimersByTimeAsync(finishWithinMs - 1);
  expect(await restart).toEqual(refusalWith('kmc is still starting'));
  await expectDone('kill', 'kmc');
});

it.each(['kill', 'stop'])('refuses to %s a dead process, but can wipe its state', async (command) => {
  await crash('kmc');
  expect(await launcher.control(command, 'kmc')).toEqual(refusalWith('kmc'));
  await expectDone('wipe', 'kmc');
});

it.each([
  ['restart', true],
  ['stop', true],
  ['wipe', false],
])('%s allows time to shut down and keeps the state: %s', async (command, isGentle) => {
  const old = latest('kmc');
  const file = join(stateDirIn(launcher.workspace.folder, 'kmc'), 'node.json');
  writeFileSync(file, '{}');
  await expectDone(command, 'kmc');
  const [graceMs] = old.stop.mock.lastCall;
  expect([graceMs > 0, existsSync(file)]).toEqual([isGentle, isGentle]);
});

it('gives a new process the same key, even if the key file was deleted', async () => {
  const { key } = latest('kmc');
  rmSync(keyFileIn(launcher.workspace.folder), { force: true });
  await expectDone('restart', 'kmc');
  expect(latest('kmc').key).toEqual(key);
});

it('says why a restart failed, reports no crash, and can try again', async () => {
  canListen = false;
  expect(await launcher.control('restart', 'kmc')).toEqual(refusalWith('out of memory'));
  canListen = true;
  children.startChild.mockImplementationOnce(() => {
    throw new Error('too many open files');
  });
  expect(await launcher.control('restart', 'kmc')).toEqual(refusalWith('too many open files'));
  await expectDone('restart', 'kmc');
  expect(onUnexpectedExit).not.toHaveBeenCalled();
});

it('names only a running console in the run file', async () => {
  const readPid = () => JSON.parse(readFileSync(runFileIn(launcher.workspace.folder), 'utf8')).consolePid;
  await crash('console');
  expect(readPid()).toBeUndefined();
  await expectDone('restart', 'console');
  expect(readPid()).toBe(latest('console').pid);
});

it('can stop the console, but not wipe it', async () => {
  expect(await launcher.control('wipe', 'console')).toEqual(refusalWith('console'));
  await expectDone('stop', 'console');
});

it('drops a command that a dead console has not confirmed, so the next one need not wait', async () => {
  const old = latest('console');
  old.tellLauncher({ type: 'act', id: 1, verb: 'kill', node: 'kmc' });
  await crash('console');
  expect(old.send).toHaveBeenLastCalledWith(expect.objectContaining({ type: 'acted', ok: false }));
  await expectDone('kill', 'kmc');
});

it('refuses a restart and reports no crash while the cluster stops', async () => {
  const [, result] = await Promise.all([launcher.stop(), launcher.control('restart', 'kmc')]);
  expect(result).toEqual(refusalWith('stopped'));
  expect(onUnexpectedExit).not.toHaveBeenCalled();
});

it('starts no process if the cluster stops during a restart', async () => {
  const old = latest('kmc');
  old.stop.mockImplementationOnce(() => old.exited);
  const restart = launcher.control('restart', 'kmc');
  await settle();
  await launcher.stop();
  expect(await restart).toEqual(refusalWith('stopped'));
  expect(latest('kmc')).toBe(old);
});
