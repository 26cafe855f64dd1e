import { expect, it, vi } from 'vitest';
import { MutexTracker } from '../../../../services/node/metrics/mutex-status.ts';

it('counts the entries of a member', () => {
  const tracker = new MutexTracker();
  vi.spyOn(tracker, 'awaits').mockReturnValue([]);
  for (const kind of ['entered', 'exited', 'entered']) tracker.observe({ kind: `mutex.${kind}` });
  const state = { role: 'member', setup: { mutex: 'central' }, mutex: { contender: { phase: 'held' } } };
  expect(tracker.status(state, String)).toMatchObject({ state: 'held', entries: 2 });
});
