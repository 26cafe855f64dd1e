import { expect, it } from 'vitest';
import { MutexTracker } from '../../../../services/node/metrics/mutex-status.ts';

it('counts the entries of a member', () => {
  const tracker = new MutexTracker();
  for (const kind of ['entered', 'exited', 'entered']) tracker.observe({ kind: `mutex.${kind}` });
  const state = { role: 'member', setup: { mutex: 'token-ring' }, mutex: { contender: { phase: 'held' } } };
  expect(tracker.status(state, String)).toMatchObject({ state: 'held', entries: 2 });
});
