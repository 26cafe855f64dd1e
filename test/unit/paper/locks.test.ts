/** Locks, rule by rule, as their papers state them. */
import { describe, expect, it } from 'vitest';
import { lamport } from '../../../shared/locks/lamport/lamport.ts';
import { type Context, noNodes } from '../../../shared/locks/lock.ts';
import { handleRequest, idleArbiter } from '../../../shared/locks/maekawa/arbiter.ts';
import { maekawa } from '../../../shared/locks/maekawa/maekawa.ts';
import { ricartAgrawala } from '../../../shared/locks/ricart-agrawala/ricart-agrawala.ts';
import { roucairolCarvalho } from '../../../shared/locks/roucairol-carvalho/roucairol-carvalho.ts';
import { suzukiKasami } from '../../../shared/locks/suzuki-kasami/suzuki-kasami.ts';
import { tokenRing } from '../../../shared/locks/token-ring/token-ring.ts';
import type { NodeId } from '../../../shared/protocol.ts';
import { type MonoTime, milliseconds } from '../../../shared/time.ts';
import { one, three, two } from '../shared/given.ts';

const here = (phase: Context['phase']): Context => ({
  phase,
  request: 1,
  leader: undefined,
  suspects: noNodes,
  now: 0 as MonoTime,
  time: 5,
  late: false,
  isReachable: () => true,
});
const wanted = here('wanted');

describe("Lamport's lock", () => {
  const ack = { kind: 'lamport.ack' } as const;
  /** It has asked at 5, and both others have acknowledged it. */
  const acknowledged = () => {
    const [asked] = lamport.request(lamport.init(one, [two, three], one), 5, wanted);
    return [two, three].reduce((s, from) => lamport.receive(s, from, ack, wanted)[0], asked);
  };
  it('rule 5: lets a process in whose request comes before any other, and was acknowledged by all', () => {
    const after = (time: number) => lamport.waitingFor(lamport.receive(acknowledged(), two, { kind: 'lamport.request', time }, wanted)[0], wanted);
    expect([4, 6].map(after)).toEqual([[two], []]);
  });
  it('asks a process again that has started anew', () => {
    const [met, ...said] = lamport.onSessionStart(acknowledged(), two, 'newcomer', wanted);
    expect([lamport.waitingFor(met, wanted), said]).toEqual([[two], [{ to: two, message: { kind: 'lamport.request', time: 5 } }]]);
  });
});

describe('the lock of Ricart and Agrawala', () => {
  const request = (time: number) => ({ kind: 'ricart-agrawala.request', time }) as const;
  const reply = { kind: 'ricart-agrawala.reply' } as const;
  const [asked] = ricartAgrawala.request(ricartAgrawala.init(one, [two, three], one), 5, wanted);

  it('section 2.1: defers its reply to a later request, and inside to any, until it leaves', () => {
    const replies = (time: number, phase: Context['phase']) => ricartAgrawala.receive(asked, two, request(time), here(phase)).length - 1;
    expect([replies(4, 'wanted'), replies(6, 'wanted'), replies(4, 'held')]).toEqual([1, 0, 0]);
    const [deferred] = ricartAgrawala.receive(asked, two, request(6), wanted);
    expect(ricartAgrawala.release(deferred, here('idle')).slice(1)).toEqual([{ to: two, message: reply }]);
  });
  it('takes no word of an earlier start, and owes it none', () => {
    const [replied] = ricartAgrawala.receive(asked, two, reply, wanted);
    expect(ricartAgrawala.waitingFor(replied, wanted)).toEqual([three]);
    expect(ricartAgrawala.waitingFor(ricartAgrawala.onSessionStart(replied, two, 'newcomer', wanted)[0], wanted)).toEqual([two, three]);
    const [deferred] = ricartAgrawala.receive(asked, two, request(6), wanted);
    const [met] = ricartAgrawala.onSessionStart(deferred, two, 'newcomer', wanted);
    expect(ricartAgrawala.release(met, here('idle')).slice(1)).toEqual([]);
  });
});

describe('the lock of Roucairol and Carvalho', () => {
  const request = (time: number) => ({ kind: 'roucairol-carvalho.request', time }) as const;
  const reply = { kind: 'roucairol-carvalho.reply' } as const;
  const lock = roucairolCarvalho;
  const fresh = lock.init(one, [two, three], one);
  const [asked] = lock.request(lock.receive(fresh, two, reply, here('idle'))[0], 5, wanted);

  it('gives a permission to an earlier request, and asks for it again at once', () => {
    const [given, ...said] = lock.receive(asked, two, request(4), wanted);
    expect(said).toEqual([
      { to: two, message: reply },
      { to: two, message: request(5) },
    ]);
    expect(lock.waitingFor(given, wanted)).toEqual([two, three]);
  });
  it('keeps the permissions that nobody has asked for as it leaves', () => {
    const all = lock.receive(asked, three, reply, wanted)[0];
    const [left] = lock.release(lock.receive(all, two, request(6), wanted)[0], here('idle'));
    expect(lock.request(left, 9, wanted).slice(1)).toEqual([{ to: two, message: request(9) }]);
  });
});

describe("Maekawa's arbiters", () => {
  const stamp = (time: number, node = two) => ({ time, node });
  it('ask their grant back once, where an earlier request comes', () => {
    const [granted] = handleRequest(idleArbiter, stamp(5), true);
    const [inquired, ...first] = handleRequest(granted, stamp(4, three), true);
    expect(first).toEqual([{ to: two, message: { kind: 'maekawa.inquire' } }]);
    expect(handleRequest(inquired, stamp(3, one), true).slice(1)).toEqual([{ to: three, message: { kind: 'maekawa.failed' } }]);
  });
  it('get it back from a process that cannot enter yet', () => {
    const lock = maekawa((own, others) => [own, ...others], true);
    const [asked] = lock.request(lock.init(one, [two, three], one), 5, wanted);
    const said = (['grant', 'inquire', 'failed'] as const).reduce(
      ([s], word, i) => lock.receive(s, i === 2 ? three : two, { kind: `maekawa.${word}` }, wanted),
      [asked] as ReturnType<typeof lock.receive>,
    );
    expect(said.slice(1)).toEqual([{ to: two, message: { kind: 'maekawa.yield' } }]);
  });
});

describe('the token of Suzuki and Kasami', () => {
  const lock = suzukiKasami;
  /** Who gets it from an idle process that has it, where `two` asks at this time. */
  const next = (time: number, queue: readonly NodeId[]): readonly NodeId[] => {
    const token = { kind: 'suzuki-kasami.token', served: [{ node: two, time: 3 }], queue } as const;
    const unreached = { ...here('idle'), reaches: () => false };
    const [holder] = lock.receive(lock.init(one, [two, three], three), three, token, unreached);
    const [, ...said] = lock.receive(holder, two, { kind: 'suzuki-kasami.request', time }, here('idle'));
    return said.flatMap((send) => ('to' in send ? [send.to] : []));
  };
  it('goes to nobody for a request that it has served', () => expect([3, 4].map((time) => next(time, []))).toEqual([[], [two]]));
  it('goes first to those who are in its queue already', () => expect(next(4, [three])).toEqual([three]));
});

it('a token that goes round visits whoever is next by number, and the lowest after the highest', () => {
  expect(tokenRing(milliseconds(5)).init(two, [one, three], one)).toMatchObject({ ring: [three, one] });
});
