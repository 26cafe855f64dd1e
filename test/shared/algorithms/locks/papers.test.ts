/** The mutual exclusion algorithms, rule by rule, as their papers state them. */
import { describe, expect, it } from 'vitest';
import { lamport } from '../../../../shared/algorithms/locks/lamport/lamport.ts';
import { type Context, noNodes } from '../../../../shared/algorithms/locks/lock.ts';
import { handleRequest, idleArbiter } from '../../../../shared/algorithms/locks/maekawa/arbiter.ts';
import { maekawa } from '../../../../shared/algorithms/locks/maekawa/maekawa.ts';
import { ricartAgrawala } from '../../../../shared/algorithms/locks/ricart-agrawala/ricart-agrawala.ts';
import { roucairolCarvalho } from '../../../../shared/algorithms/locks/roucairol-carvalho/roucairol-carvalho.ts';
import { suzukiKasami } from '../../../../shared/algorithms/locks/suzuki-kasami/suzuki-kasami.ts';
import { explanation as ringExplanation } from '../../../../shared/algorithms/locks/token-ring/explanation.ts';
import { tokenRing } from '../../../../shared/algorithms/locks/token-ring/token-ring.ts';
import type { NodeId } from '../../../../shared/core/protocol.ts';
import { type MonoTime, milliseconds } from '../../../../shared/core/time.ts';
import { one, three, two } from '../../../helpers/unit/bench.ts';

const contextIn = (phase: Context['phase']): Context => ({
  phase,
  request: 1,
  leader: undefined,
  suspects: noNodes,
  now: 0 as MonoTime,
  time: 5,
  late: false,
  isReachable: () => true,
});
const wanted = contextIn('wanted');

describe("Lamport's lock", () => {
  const ack = { kind: 'lamport.ack' } as const;
  /** The state after a request at time 5 that both peers have acknowledged. */
  const acknowledged = () => {
    const [requested] = lamport.request(lamport.init(one, [two, three], one), 5, wanted);
    return [two, three].reduce((s, from) => lamport.receive(s, from, ack, wanted)[0], requested);
  };
  it('rule 5: a node enters if its request is the earliest and all peers have acknowledged it', () => {
    const after = (time: number) =>
      lamport.waitingFor(lamport.receive(acknowledged(), two, { kind: 'lamport.request', time }, wanted)[0], wanted);
    expect([4, 6].map(after)).toEqual([[two], []]);
  });
  it('repeats its request to a peer that has restarted', () => {
    const [afterRestart, ...effects] = lamport.onSessionStart(acknowledged(), two, 'newcomer', wanted);
    expect([lamport.waitingFor(afterRestart, wanted), effects]).toEqual([
      [two],
      [{ to: two, message: { kind: 'lamport.request', time: 5 } }],
    ]);
  });
});

describe('the Ricart-Agrawala lock', () => {
  const request = (time: number) => ({ kind: 'ricart-agrawala.request', time }) as const;
  const reply = { kind: 'ricart-agrawala.reply' } as const;
  const [requested] = ricartAgrawala.request(ricartAgrawala.init(one, [two, three], one), 5, wanted);

  it('section 2.1: defers its reply to a later request, and to any request while in the critical section, until it exits', () => {
    const replies = (time: number, phase: Context['phase']) =>
      ricartAgrawala.receive(requested, two, request(time), contextIn(phase)).length - 1;
    expect([replies(4, 'wanted'), replies(6, 'wanted'), replies(4, 'held')]).toEqual([1, 0, 0]);
    const [deferred] = ricartAgrawala.receive(requested, two, request(6), wanted);
    expect(ricartAgrawala.release(deferred, contextIn('idle')).slice(1)).toEqual([{ to: two, message: reply }]);
  });
  it('discards the reply and the deferred request of a peer that has restarted', () => {
    const [replied] = ricartAgrawala.receive(requested, two, reply, wanted);
    expect(ricartAgrawala.waitingFor(replied, wanted)).toEqual([three]);
    expect(
      ricartAgrawala.waitingFor(ricartAgrawala.onSessionStart(replied, two, 'newcomer', wanted)[0], wanted),
    ).toEqual([two, three]);
    const [deferred] = ricartAgrawala.receive(requested, two, request(6), wanted);
    const [afterRestart] = ricartAgrawala.onSessionStart(deferred, two, 'newcomer', wanted);
    expect(ricartAgrawala.release(afterRestart, contextIn('idle')).slice(1)).toEqual([]);
  });
});

describe('the Roucairol-Carvalho lock', () => {
  const request = (time: number) => ({ kind: 'roucairol-carvalho.request', time }) as const;
  const reply = { kind: 'roucairol-carvalho.reply' } as const;
  const lock = roucairolCarvalho;
  const fresh = lock.init(one, [two, three], one);
  const [requested] = lock.request(lock.receive(fresh, two, reply, contextIn('idle'))[0], 5, wanted);

  it('gives up a permission to an earlier request, and requests it again at once', () => {
    const [given, ...effects] = lock.receive(requested, two, request(4), wanted);
    expect(effects).toEqual([
      { to: two, message: reply },
      { to: two, message: request(5) },
    ]);
    expect(lock.waitingFor(given, wanted)).toEqual([two, three]);
  });
  it('keeps the permissions that were not requested when it exits', () => {
    const all = lock.receive(requested, three, reply, wanted)[0];
    const [left] = lock.release(lock.receive(all, two, request(6), wanted)[0], contextIn('idle'));
    expect(lock.request(left, 9, wanted).slice(1)).toEqual([{ to: two, message: request(9) }]);
  });
});

describe("Maekawa's arbiters", () => {
  const stamp = (time: number, node = two) => ({ time, node });
  it('send one INQUIRE if an earlier request arrives', () => {
    const [granted] = handleRequest(idleArbiter, stamp(5), true);
    const [inquired, ...first] = handleRequest(granted, stamp(4, three), true);
    expect(first).toEqual([{ to: two, message: { kind: 'maekawa.inquire' } }]);
    expect(handleRequest(inquired, stamp(3, one), true).slice(1)).toEqual([
      { to: three, message: { kind: 'maekawa.failed' } },
    ]);
  });
  it('get their grant back from a node that cannot enter yet', () => {
    const lock = maekawa((own, others) => [own, ...others], true);
    const [requested] = lock.request(lock.init(one, [two, three], one), 5, wanted);
    const effects = (['grant', 'inquire', 'failed'] as const).reduce(
      ([s], kind, i) => lock.receive(s, i === 2 ? three : two, { kind: `maekawa.${kind}` }, wanted),
      [requested] as ReturnType<typeof lock.receive>,
    );
    expect(effects.slice(1)).toEqual([{ to: two, message: { kind: 'maekawa.yield' } }]);
  });
});

describe('the Suzuki-Kasami token', () => {
  const lock = suzukiKasami;
  /** The receivers of the token if `two` sends a request with this time to an idle token holder. */
  const next = (time: number, queue: readonly NodeId[]): readonly NodeId[] => {
    const token = { kind: 'suzuki-kasami.token', served: [{ node: two, time: 3 }], queue } as const;
    const unreachable = { ...contextIn('idle'), isReachable: () => false };
    const [holder] = lock.receive(lock.init(one, [two, three], three), three, token, unreachable);
    const [, ...effects] = lock.receive(holder, two, { kind: 'suzuki-kasami.request', time }, contextIn('idle'));
    return effects.flatMap((send) => ('to' in send ? [send.to] : []));
  };
  it('is not sent for a request that was already served', () =>
    expect([3, 4].map((time) => next(time, []))).toEqual([[], [two]]));
  it('goes first to the nodes that are already in its queue', () => expect(next(4, [three])).toEqual([three]));
});

it('the token ring passes the token to the next higher id, and from the highest to the lowest', () => {
  expect(tokenRing(milliseconds(5)).init(two, [one, three], one)).toMatchObject({ ring: [three, one] });
});

it.each([
  [1, 2, []],
  [2, 4, [3]],
  [5, 1, []],
  [4, 2, [1, 5]],
  [5, 3, [1, 2]],
])('a token that goes from %i to %i on a ring of five skips %j', (from, to, skipped) =>
  expect([1, 2, 3, 4, 5].filter((node) => ringExplanation.isSkipped(node, from, to))).toEqual(skipped),
);
