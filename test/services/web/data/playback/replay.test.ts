/** Tests the start and the speed of a replay. */
import { expect, it } from 'vitest';
import { replayOf } from '../../../../../services/web/data/playback/replay.ts';
import { event } from '../../../../helpers/unit/frames.ts';

const atUs = 10_000_000;
const eventsBefore = (...kinds: readonly (readonly [kind: string, msBefore: number])[]) =>
  kinds.map(([kind, msBefore], i) => event(i, kind, { trueUs: atUs - 1_000 * msBefore }));
const from = (...kinds: readonly (readonly [kind: string, msBefore: number])[]): number =>
  (atUs - replayOf(atUs, eventsBefore(...kinds)).fromUs) / 1_000;

it('starts shortly before an event that has no cause', () => expect(from()).toBe(25));
it('starts at the beginning of the election that was won', () =>
  expect(from(['election.started', 900], ['election.started', 300], ['election.elected', 5])).toBe(925));
it('starts at the request of the node that enters', () =>
  expect(from(['mutex.requested', 400], ['mutex.requested', 60])).toBe(85));
it.each(['node.silent', 'node.stopped'])('starts before the crash of a node: %s', (kind) =>
  expect(from([kind, 180], ['mutex.requested', 60])).toBe(205),
);
it('uses the available speed at which it lasts closest to eight seconds', () => {
  expect([80, 300].map((ms) => replayOf(atUs, eventsBefore(['node.silent', ms])).speed)).toEqual([1 / 50, 1 / 20]);
});
