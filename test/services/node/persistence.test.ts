/** The order of flush and message, from the effects of the algorithms down to the files. */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { BackgroundWrites } from '../../../services/node/background-writes.ts';
import { DiskWatch } from '../../../services/node/log/disk-watch.ts';
import { createPersist, keepPersistingFrequency, restoreOrExit } from '../../../services/node/persistence.ts';
import { restoreState } from '../../../services/node/state.ts';
import { acceptLeader, initialLeadership } from '../../../shared/algorithms/failure-detector/leadership.ts';
import { ledger } from '../../../shared/algorithms/ledger/ledger.ts';
import { Driver } from '../../../shared/runtime/driver/driver.ts';
import { clockSettingsOf } from '../../../shared/runtime/node/clock-settings.ts';
import { controlDisk } from '../../helpers/unit/controlled-disk.ts';

const start = {
  clocks: clockSettingsOf({}),
  bootId: 'a',
  now: 0,
  wallUs: 5_000,
  oscillator: { offset: 0, drift: 0, wander: 0 },
  seed: 1,
};
const member = { self: 1, incarnation: 1, members: [1, 2] };
const term = { number: 2, node: 1, incarnation: 1 };
const write = { kind: 'ledger.write', incarnation: 1, request: 1, part: 'close', value: 7, generation: 0, token: null };
const winner = {
  start: () => ({ state: initialLeadership(member, undefined), effects: [] }),
  step: (state) => ({ state, effects: [...acceptLeader(state, term).effects, { kind: 'send', to: 2, message: {} }] }),
};

function startOnDisk(protocol) {
  const disk = controlDisk();
  const restored = restoreState(disk.folder, start);
  const log = { warn: vi.fn(), info: vi.fn() };
  const background = new BackgroundWrites(restored, log);
  const exit = (reason) => {
    throw new Error(`exit: ${reason}`);
  };
  const context = {
    now: () => ({ clock: 0 }),
    persist: createPersist(restored, background, new DiskWatch(log), exit),
    send: () => disk.calls.push('send'),
    observe: () => undefined,
  };
  const driver = new Driver(protocol, member, context, false);
  driver.start();
  disk.calls.length = 0;
  const deliver = () => driver.deliver({ kind: 'message', from: 2, message: write });
  return {
    disk,
    restored,
    log,
    background,
    persist: context.persist,
    deliver,
    restart: () => restoreState(disk.folder, start).stored,
  };
}

it.each([0, 2_000])('the ledger answers after its flush, with renames refused for %i ms', (ms) => {
  const { disk, deliver, restart } = startOnDisk(ledger({ fencing: true }));
  disk.refusesUntilMs = ms;
  deliver();
  expect(disk.calls).toEqual(['flush', 'rename', 'send']);
  expect(restart().register.value).toBe(7);
});

it.each([0, 2_000])('a winner announces itself before its flush, with renames refused for %i ms', async (ms) => {
  const { disk, deliver, restart } = startOnDisk(winner);
  disk.refusesUntilMs = ms;
  deliver();
  await disk.drain();
  expect(disk.calls).toEqual(['send', 'flush', 'rename']);
  expect(restart()).toEqual({ term });
});

it('exits without an answer if the refusal lasts, and names the file and the cause', () => {
  const { disk, deliver } = startOnDisk(ledger({ fencing: true }));
  disk.refusesUntilMs = Number.POSITIVE_INFINITY;
  expect(deliver).toThrow(`${join(disk.folder, 'node.json')} (EPERM)`);
  expect(disk.calls).toEqual(['flush']);
});

it('does not wait for the drift estimate until the node stops', () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  onTestFinished(() => vi.useRealTimers());
  const { disk, restored, log } = startOnDisk(winner);
  const stop = keepPersistingFrequency(restored, new BackgroundWrites(restored, log), () => 50);
  vi.advanceTimersByTime(60_000);
  expect(disk.calls).toEqual([]);
  stop();
  expect(disk.calls).toEqual(['flush', 'rename']);
});

it('says once that the disk is slow, and not after one slow write', () => {
  let nowUs = 0;
  const log = { warn: vi.fn() };
  const watch = new DiskWatch(log, () => nowUs);
  const seen = [1_500, 5, 1_500, 1_500, 5, 1_500, 1_500].map((ms) => {
    watch.measure(() => (nowUs += ms * 1_000));
    return log.warn.mock.calls.length;
  });
  expect(seen).toEqual([0, 0, 0, 1, 1, 1, 1]);
  expect(watch.explainsStall(1_400_000)).toBe(true);
  nowUs += 5_000_000;
  expect(watch.explainsStall(1_400_000)).toBe(false);
});

it.each(['member', 'ledger'])('a %s logs its seed, and what it has lost with a damaged file', (role) => {
  const stateDir = controlDisk().folder;
  const log = { info: vi.fn(), warn: vi.fn() };
  const restore = () => restoreOrExit({ ...start, self: { role }, node: start.clocks, stateDir }, log, vi.fn());
  const { incarnation } = restore();
  expect(log.info).toHaveBeenCalledWith({ seed: 1, incarnation }, expect.stringContaining('no saved state'));
  writeFileSync(join(stateDir, 'node.json'), 'damaged');
  const kept = restore().unreadable;
  expect(log.warn.mock.calls).toEqual([[{ kept }, expect.stringContaining(kept)]]);
  expect(log.warn.mock.lastCall[1].includes('fencing token')).toBe(role === 'ledger');
});

it.each([
  ['EPERM', /close any program.*\(EPERM\)/],
  ['EIO', /\(EIO\)\.$/],
])('gives the cause %s of a failed write in the background', async (code, message) => {
  const { disk, restored } = startOnDisk(winner);
  Object.assign(disk, { code, refusesUntilMs: Number.POSITIVE_INFINITY });
  await Promise.all([expect(restored.persistInBackground({ term })).rejects.toThrow(message), disk.drain()]);
});

it('saves the drift estimate only if it has changed, and not after the node has stopped', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  onTestFinished(() => vi.useRealTimers());
  const { disk, restored, log } = startOnDisk(winner);
  const estimates = [undefined, 50, 50.05, 49, 48, 47];
  const stop = keepPersistingFrequency(restored, new BackgroundWrites(restored, log), () => estimates.shift());
  const tick = () => vi.advanceTimersByTime(30_000);
  const saved = [];
  for (const act of [tick, tick, tick, tick, stop, tick]) {
    act();
    await disk.drain();
    saved.push(JSON.parse(readFileSync(join(disk.folder, 'node.json'), 'utf8')).frequency);
  }
  expect(saved).toEqual([0, 50, 50, 49, 48, 48]);
});

it('only warns if the drift estimate cannot be saved', () => {
  const { disk, restored, log } = startOnDisk(winner);
  disk.refusesUntilMs = Number.POSITIVE_INFINITY;
  keepPersistingFrequency(restored, new BackgroundWrites(restored, log), () => 50)();
  expect(log.warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('EPERM'));
});

it.each(['ENOSPC', 'EPERM'])(
  'after %s in the background, warns once and saves the newest term when it can',
  async (code) => {
    vi.useFakeTimers({ toFake: ['setTimeout'] });
    onTestFinished(() => vi.useRealTimers());
    const { disk, log, persist, restart } = startOnDisk(winner);
    const passSecond = async () => {
      vi.advanceTimersByTime(1_000);
      await disk.drain();
    };
    for (const outage of [1, 2]) {
      Object.assign(disk, { code, refusesUntilMs: Number.POSITIVE_INFINITY });
      for (const number of [1, 2, 3]) {
        persist({ term: { ...term, number: 10 * outage + number } }, true);
        await passSecond();
      }
      disk.refusesUntilMs = 0;
      await passSecond();
      expect(restart().term.number).toBe(10 * outage + 3);
      expect(log.warn.mock.calls).toEqual(Array(outage).fill([expect.stringContaining(code)]));
      expect(log.info).toHaveBeenCalledTimes(outage);
      expect(vi.getTimerCount()).toBe(0);
    }
  },
);

it.each([
  ['a stop', ({ background }) => background.finish('it'), 2],
  ['a vote', ({ persist }) => persist({ term: { ...term, number: 3 } }, false), 3],
])('%s after a failed write leaves the newest term on disk', async (_, act, number) => {
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  onTestFinished(() => vi.useRealTimers());
  const node = startOnDisk(winner);
  Object.assign(node.disk, { code: 'ENOSPC', refusesUntilMs: Number.POSITIVE_INFINITY });
  node.deliver();
  await node.disk.drain();
  node.disk.refusesUntilMs = 0;
  act(node);
  vi.advanceTimersByTime(1_000);
  await node.disk.drain();
  expect(node.restart().term.number).toBe(number);
  expect(vi.getTimerCount()).toBe(0);
});
