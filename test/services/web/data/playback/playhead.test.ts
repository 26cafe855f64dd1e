import { beforeEach, expect, it } from 'vitest';
import type { Playback } from '../../../../../services/web/data/playback/playback.ts';
import { createSimulationPlayback, type RunProgress } from '../../../../../services/web/data/playback/playhead.ts';

let progress: RunProgress;
let playhead: Playback;
beforeEach(() => {
  progress = { uptoUs: 10e6, isOver: false, seenUs: 0 };
  playhead = createSimulationPlayback(progress);
  playhead.play(0, 1, 0);
  playhead.settle(0);
});

it('plays at the chosen speed, and remembers the furthest instant shown', () => {
  expect(playhead.at(1_000)).toBe(1e6);
  playhead.setSpeed(0.1, 1_000);
  expect(playhead.at(2_000)).toBe(1.1e6);
  playhead.seek(0.5e6);
  expect([playhead.at(9_000), playhead.live(9_000), playhead.motion.value]).toEqual([0.5e6, 1.1e6, 'still']);
  playhead.toggle(9_000);
  expect(playhead.motion.value).toBe('playing');
  playhead.settle(16_000);
  expect(playhead.motion.value).toBe('live');
});

it('waits for the simulation, and then continues', () => {
  playhead.settle(12_000);
  expect(playhead.at(12_000)).toBe(10e6);
  progress.uptoUs = 20e6;
  expect(playhead.at(13_000)).toBe(11e6);
});

it('stops at the end of the run, and then plays from the start', () => {
  progress.isOver = true;
  playhead.settle(12_000);
  expect([playhead.at(20_000), playhead.motion.value]).toEqual([10e6, 'still']);
  playhead.toggle(20_000);
  expect(playhead.at(21_000)).toBe(1e6);
});
