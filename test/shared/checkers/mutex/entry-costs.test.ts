/** Tests that messages which never arrive neither fill the memory of the message cost check nor change its counts. */
import { setImmediate } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { MutexChecker } from '../../../../shared/checkers/mutex/mutex.ts';
import { nodeId } from '../../../../shared/core/protocol.ts';
import type { HistoryEvent } from '../../../../shared/runtime/history.ts';
import { MutexHistory } from '../../../helpers/unit/mutex-history.ts';

const lock = { algorithm: 'ricart-agrawala' } as const;
const [request, reply] = [{ kind: 'ricart-agrawala.request' }, { kind: 'ricart-agrawala.reply' }];

it('forgets the entries whose messages were lost', async () => {
  const checker = new MutexChecker(lock);
  const requests: WeakRef<HistoryEvent>[] = [];
  function observe(event: HistoryEvent): void {
    if (event.kind === 'mutex.requested') requests.push(new WeakRef(event));
    checker.observe(event);
  }
  const history = new MutexHistory(lock, 2, { observe, verdicts: () => checker.verdicts() });
  for (let n = 1; n <= 1_000; n++) {
    history.requests(1, n).sends(1, 2, request);
    history.emit(1, { kind: 'message.dropped', to: nodeId(2), message: request, why: 'lost' } as never);
    history.enters(1, n).leaves(1, n);
  }
  // A `WeakRef` keeps its target until the current task has ended.
  await setImmediate();
  setFlagsFromString('--expose-gc');
  runInNewContext('gc')();
  expect(requests.filter((ref) => ref.deref() !== undefined).length).toBeLessThan(300);
  expect(checker.entries).toBe(1_000);
});

it('counts every message of an open entry, however many are in transit', () => {
  const history = new MutexHistory(lock, 2).requests(1);
  for (let i = 0; i < 600; i++) history.sends(1, 2, request);
  for (let i = 0; i < 600; i++) history.receives(2, 1, request);
  expect(history.delivers(2, 1, reply).enters(1).leaves(1).checker.cost).toMatchObject({ entries: 1, messages: 601 });
});

it('checks neither entry if a request is answered after the next request of its node', () => {
  const [request, ack, release] = [
    { kind: 'lamport.request', time: 1 },
    { kind: 'lamport.ack' },
    { kind: 'lamport.release' },
  ];
  const history = new MutexHistory({ algorithm: 'lamport' }, 2).after(60_000);
  history
    .requests(1, 1)
    .sends(1, 2, request)
    .enters(1, 1)
    .leaves(1, 1)
    .sends(1, 2, release)
    .requests(1, 2)
    .sends(1, 2, request);
  history
    .receives(2, 1, request)
    .delivers(2, 1, ack)
    .receives(2, 1, release)
    .receives(2, 1, request)
    .delivers(2, 1, ack);
  history.enters(1, 2).leaves(1, 2).delivers(1, 2, release);
  history.requests(1, 3).delivers(1, 2, request).delivers(2, 1, ack).enters(1, 3).leaves(1, 3).delivers(1, 2, release);
  expect(history.verdict('mutex.counts')).toMatchObject({
    verdict: 'holds',
    detail: expect.stringContaining('2 entries were not checked'),
  });
});
