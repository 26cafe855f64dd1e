/** A leader looks for the token: who is late with an answer answers nothing, and the token that makes up for a lost one is of a later epoch. */
import { describe, expect, it } from 'vitest';
import type { Context } from '../../../../shared/locks/lock.ts';
import { raymond } from '../../../../shared/locks/raymond/raymond.ts';
import { suzukiKasami } from '../../../../shared/locks/suzuki-kasami/suzuki-kasami.ts';
import { withTokenRegeneration } from '../../../../shared/locks/token/regeneration.ts';
import { type NodeId, nodeId } from '../../../../shared/protocol.ts';
import { type MonoTime, milliseconds } from '../../../../shared/time.ts';
import { one, term, three, two } from '../given.ts';

const lock = withTokenRegeneration(suzukiKasami, 'suzuki-kasami.token', milliseconds(200));
/** `one` leads, and takes `three` for crashed. */
const here: Context = {
  phase: 'idle',
  request: 0,
  leader: { id: one, term: term(one, 1, 9) },
  suspects: new Set([three]),
  now: 0 as MonoTime,
  time: 1,
  late: false,
  isReachable: () => true,
};
const lost = term(three, 1, 4);
const report = (number: number) => ({ kind: 'mutex.report', number, epoch: lost, hop: 2, at: three, ended: true }) as const;

it('answers to an earlier search are no answers to this one', () => {
  const look = (s: ReturnType<typeof lock.init>) => lock.onLeaderChange?.(s, here)[0] ?? s;
  const asked = look(look(lock.init(one, [two, three], one)));
  expect(lock.receive(asked, two, report(1), here)).toEqual([asked]);
  const [, ...done] = lock.receive(asked, two, report(2), here);
  expect(done).toContainEqual({ tell: { kind: 'mutex.regenerated', term: term(one, 1, 5), instead: lost } });
});

describe('a token on its way from two, while three and four have started anew', () => {
  const tree = withTokenRegeneration(raymond('line'), 'raymond.token', milliseconds(200));
  const [four, epoch] = [nodeId(4), term(one, 1, 4)];
  const calm: Context = { ...here, suspects: new Set() };
  const news = (hop: number, at: NodeId) => ({ kind: 'mutex.renewed', epoch, hop, at }) as const;

  /** What the leader says once all have answered. */
  function announced(handedTo: NodeId) {
    const [knowing] = tree.receive(tree.init(one, [two, three, four], one), two, news(1, two), calm);
    const [asked] = tree.onLeaderChange?.(knowing, calm) ?? [knowing];
    const nothing = { kind: 'mutex.report', number: 1, epoch: null, hop: 0, at: null, ended: false } as const;
    const waiting = [three, four].reduce((s, id) => tree.receive(s, id, nothing, calm)[0], asked);
    return tree.receive(waiting, two, { ...nothing, epoch, hop: 7, at: handedTo }, calm).slice(1);
  }

  it('is said to be with its sender, where it goes to a process that knows of it', () => {
    expect(announced(one)).toEqual([three, four].map((to) => ({ to, message: news(6, two) })));
  });

  it('is not, where it goes to three, whose earlier start may have passed it on', () => {
    expect(announced(three)).toEqual([{ to: three, message: news(7, three) }]);
  });

  it('is taken by three if it has come, and otherwise three points nowhere yet', () => {
    const fresh = tree.init(three, [one, two, four], one);
    expect(tree.receive(fresh, one, news(7, three), calm)).toEqual([fresh]);
    const token = { kind: 'raymond.token', epoch, hop: 7, count: 5 } as const;
    const [taken] = tree.receive(tree.receive(fresh, two, token, calm)[0], one, news(7, three), calm);
    expect(taken).toMatchObject({ runs: { epoch, inner: { holder: three } }, place: { hop: 7, count: 5, at: three } });
  });
});
