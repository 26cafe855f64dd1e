/**
 * Additions to the published algorithms: a lock restarts in each epoch, and a new coordinator waits before it grants.
 */
import { expect, it } from 'vitest';
import { central } from '../../../../shared/algorithms/locks/central/central.ts';
import { withEpochs } from '../../../../shared/algorithms/locks/epochs.ts';
import { withGracePeriod } from '../../../../shared/algorithms/locks/grace.ts';
import { type Context, noNodes } from '../../../../shared/algorithms/locks/lock.ts';
import { type MonoTime, milliseconds } from '../../../../shared/core/time.ts';
import { one, term, two } from '../../../helpers/unit/bench.ts';

const context: Context = {
  phase: 'idle',
  request: 1,
  leader: undefined,
  suspects: noNodes,
  now: 0 as MonoTime,
  time: 1,
  late: false,
  isReachable: () => true,
};
const request = { kind: 'central.request', inside: false } as const;

it('an epoch begins once, and a message of an earlier epoch is refused', () => {
  const lock = withEpochs(central);
  const [second] = lock.begin(lock.init(one, [two], one), term(one, 1, 2), one, context);
  const [granted, ...effects] = lock.receive(second, two, { ...request, epoch: term(one, 1, 2) }, context);
  expect(effects).toEqual([{ to: two, message: { kind: 'central.grant', epoch: term(one, 1, 2) } }]);
  expect(lock.begin(granted, term(one, 1, 2), one, context)).toEqual([granted]);
  const refused = { kind: 'mutex.refused', message: 'central.request', from: two, why: 'stale-term' };
  expect(lock.receive(second, two, { ...request, epoch: term(one, 1, 1) }, context)).toEqual([
    second,
    { emit: refused },
  ]);
});

it('a request waits for the end of the grace period', () => {
  const lock = withGracePeriod(central, 'grace' as never, milliseconds(100), ({ kind }) => kind === 'central.request');
  const [waiting, ...early] = lock.receive(lock.init(one, [two], one), two, request, context);
  const [, ...late] = lock.expire?.(waiting, 'grace' as never, context) ?? [waiting];
  expect([early, late]).toEqual([[], [{ to: two, message: { kind: 'central.grant' } }]]);
});
