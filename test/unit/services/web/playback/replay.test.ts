/** From when on a replay shows how something came about, and how slowly. */
import { expect, it } from 'vitest';
import { replayOf } from '../../../../../services/web/playback/replay.ts';
import { event } from '../frames.ts';

const atUs = 10_000_000;
const told = (...kinds: readonly (readonly [kind: string, msBefore: number])[]) =>
  kinds.map(([kind, msBefore], i) => event(i, kind, { trueUs: atUs - 1_000 * msBefore }));
const from = (...kinds: readonly (readonly [kind: string, msBefore: number])[]): number => (atUs - replayOf(atUs, told(...kinds)).fromUs) / 1_000;

it('begins a moment before, where nothing led to it', () => expect(from()).toBe(25));
it('begins with the first call of an election that somebody has won', () =>
  expect(from(['election.started', 900], ['election.started', 300], ['election.elected', 5])).toBe(925));
it('begins with the request of whoever enters', () => expect(from(['mutex.requested', 400], ['mutex.requested', 60])).toBe(85));
it.each(['node.silent', 'node.stopped'])('begins while that process still lives which is down by then: %s', (kind) =>
  expect(from([kind, 180], ['mutex.requested', 60])).toBe(205),
);
it('has the speed of the transport bar at which it lasts nearest to eight seconds', () => {
  expect([80, 300].map((ms) => replayOf(atUs, told(['node.silent', ms])).speed)).toEqual([1 / 50, 1 / 20]);
});
