/** The console after 1,000 ring elections with ten members, whose episodes are the largest. */
import { once } from 'node:events';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { inflateRawSync } from 'node:zlib';
import { expect, it, onTestFinished } from 'vitest';
import { WebSocket } from 'ws';
import { Journal, maxEpisodes } from '../../../shared/monitor/facts/journal.ts';
import { manyElections } from '../../helpers/browser/many-elections.ts';
import { startSimulated } from '../../helpers/browser/simulated.ts';

setFlagsFromString('--expose-gc');
const collectGarbage = runInNewContext('gc');

function heapMiB(): number {
  collectGarbage();
  return process.memoryUsage().heapUsed / 2 ** 20;
}

/** The container's heap has 128 MiB. The program itself takes 30 MiB, and the collector needs free space. */
const maxGrowthMiB = 80;

it('stays within its heap, and gives the whole journal to a viewer that stops reading for a while', async () => {
  const { overrides, seconds } = manyElections(1_000, 'ring');
  const before = heapMiB();
  const lab = await startSimulated(overrides, seconds);
  onTestFinished(() => lab.stop());
  lab.freeze();
  expect(heapMiB() - before).toBeLessThan(maxGrowthMiB);
  const { episodes, droppedEpisodes } = lab.monitor.journal;
  expect([episodes.length, episodes[0].kind]).toEqual([maxEpisodes, 'convergence']);
  expect(droppedEpisodes).toBeGreaterThanOrEqual(1_000 - maxEpisodes);

  const { origin, host } = new URL(lab.url);
  for (const query of ['', '?packed']) {
    const socket = new WebSocket(`ws://${host}/live${query}`, { origin });
    onTestFinished(() => socket.terminate());
    const copy = new Journal();
    socket.on('message', (bytes, isPacked) => {
      const lines = `${isPacked ? inflateRawSync(bytes) : bytes}`.trim().split('\n');
      for (const frame of lines.map((line) => JSON.parse(line))) if (frame.type === 'journal') copy.add(frame);
    });
    await once(socket, 'open');
    socket.send('{"type":"auth","journal":true,"backlog":true}');
    await once(socket, 'message');
    socket.pause();
    lab.fastForward(2);
    socket.resume();
    const countAfterTurns = (): number => {
      lab.fastForward(0.3);
      return copy.episodes.length;
    };
    await expect.poll(countAfterTurns, { timeout: 60_000 }).toBe(maxEpisodes);
    expect([socket.readyState, copy.droppedEpisodes]).toEqual([WebSocket.OPEN, droppedEpisodes]);
    expect(JSON.stringify(copy.episodes)).toBe(JSON.stringify(episodes));
  }
});
