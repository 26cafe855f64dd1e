/** The state of a lock stays bounded if a faulty peer repeats its messages without end. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { mutexDefaults } from '../../../../shared/algorithms/locks/config.ts';
import { maxDeferred } from '../../../../shared/algorithms/locks/deferred-inputs.ts';
import { type LockMessage, lockNames, locks } from '../../../../shared/algorithms/locks/index.ts';
import { type Context, noNodes } from '../../../../shared/algorithms/locks/lock.ts';
import { incarnation, nodeId, type Term } from '../../../../shared/core/protocol.ts';
import type { MonoTime } from '../../../../shared/core/time.ts';
import { messages } from '../../../../shared/runtime/wire/messages.ts';
import { arbitrary } from '../../../helpers/fuzz/arbitrary.ts';

const [self, peer, third] = [nodeId(3), nodeId(1), nodeId(2)];
const term: Term = { number: 1, node: self, incarnation: incarnation(1) };
const named = {
  cluster: new Map([self, third, peer].map((id) => [id as number, 'member' as const])),
  from: { id: peer, incarnation: 1 },
};
const contextWith = (leader: Context['leader']): Context => ({
  phase: 'held',
  request: 1,
  leader,
  suspects: noNodes,
  now: 0 as MonoTime,
  time: 1,
  late: false,
  isReachable: () => true,
});

/** The number of values in `state`. */
const size = (state: unknown): number =>
  typeof state !== 'object' || state === null
    ? 1
    : (state instanceof Map || state instanceof Set ? [...state.values()] : Object.values(state)).reduce(
        (sum, part) => sum + size(part),
        1,
      );

it.each(lockNames)('%s stores a bounded number of repeated messages', async (name) => {
  const lock = locks[name].lock(mutexDefaults);
  const times = 2 * maxDeferred;
  for (const kind of Object.keys(locks[name].purposes) as (keyof typeof messages)[]) {
    const samples = (await fc.sample(arbitrary(messages[kind], named), { numRuns: 40, seed: 1 })) as LockMessage[];
    // The receiver is the coordinator, is behind the message's epoch, or has no leader.
    for (const [leader, number] of [
      [{ id: self, term }, 1],
      [{ id: self, term }, 2],
      [undefined, 1],
    ] as const) {
      let state = lock.init(self, [peer, third], self);
      for (const current of [{ id: self, term }, leader]) {
        [state] = lock.onLeaderChange?.(state, contextWith(current)) ?? [state];
        // End the grace period, so that waiting requests are served.
        for (const timer of locks[name].timers.filter((one) => one.endsWith('.open')))
          [state] = lock.expire?.(state, timer, contextWith(current)) ?? [state];
      }
      const sizes = [times, times].map((more) => {
        for (const message of Array.from({ length: more }, (_, i) => samples[i % samples.length] as LockMessage))
          [state] = lock.receive(
            state,
            peer,
            'epoch' in message ? ({ ...message, epoch: { ...term, number } } as LockMessage) : message,
            contextWith(leader),
          );
        return size(state);
      });
      expect((sizes[1] ?? 0) - (sizes[0] ?? 0), `growth of the state of ${name} for ${kind}`).toBeLessThan(times / 8);
    }
  }
});
