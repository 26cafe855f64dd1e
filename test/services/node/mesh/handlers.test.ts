import { expect, it, onTestFinished, vi } from 'vitest';
import { trueNow } from '../../../../services/common/clock.ts';
import { createTransportHandlers } from '../../../../services/node/mesh/handlers.ts';
import { Inbox } from '../../../../services/node/mesh/inbox.ts';
import { Link } from '../../../../services/node/mesh/link.ts';
import { TokenBucket } from '../../../../services/node/mesh/rate-limit.ts';
import { FakeSocket } from '../../../helpers/unit/fake-socket.ts';

it('counts the fields that only a newer peer knows', async () => {
  const known = {
    type: 'message',
    seq: 1,
    stamp: { lamport: 1, vector: { 1: 1 }, hybrid: { l: 7, c: 0 } },
    message: { kind: 'node.leader', term: { number: 1, node: 1, incarnation: 1 } },
    departed: 5,
    oracle: { sentUs: 5 },
  };
  const add = vi.fn();
  const { onIgnoredFields } = createTransportHandlers({ config: {}, metrics: { meters: { add } } });
  const socket = new FakeSocket();
  onTestFinished(() => socket.terminate());
  const limits = { inbox: new Inbox(), rateLimit: new TokenBucket(trueNow()), pingMs: 60_000 };
  new Link(socket.socket, { peer: 2, isNewer: true }, limits, { onIgnoredFields, onFrame: vi.fn(), onClosed: vi.fn() });
  socket.receive({ ...known, colour: 'blue', size: 1 });
  await expect
    .poll(() => add)
    .toHaveBeenCalledWith({ metric: 'lockstep_frame_fields_ignored_total', labels: {}, value: 2 });
});
