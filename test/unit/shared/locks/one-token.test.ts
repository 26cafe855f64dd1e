/** A leader looks for the token: who is late with an answer answers nothing, and the token that makes up for a lost one is of a later epoch. */
import { expect, it } from 'vitest';
import type { Context } from '../../../../shared/locks/lock.ts';
import { suzukiKasami } from '../../../../shared/locks/suzuki-kasami/suzuki-kasami.ts';
import { oneToken } from '../../../../shared/locks/token/one-token.ts';
import { type MonoTime, milliseconds } from '../../../../shared/time.ts';
import { one, term, three, two } from '../given.ts';

const lock = oneToken(suzukiKasami, 'suzuki-kasami.token', milliseconds(200));
/** `one` leads, and takes `three` for crashed. */
const here: Context = {
  phase: 'idle',
  request: 0,
  leader: { id: one, term: term(one, 1, 9) },
  suspects: new Set([three]),
  now: 0 as MonoTime,
  time: 1,
  late: false,
  reaches: () => true,
};
const lost = term(three, 1, 4);
const report = (number: number) => ({ kind: 'mutex.report', number, epoch: lost, hop: 2, at: three, ended: true }) as const;

it('answers to an earlier search are no answers to this one', () => {
  const look = (s: ReturnType<typeof lock.init>) => lock.led?.(s, here)[0] ?? s;
  const asked = look(look(lock.init(one, [two, three], one)));
  expect(lock.receive(asked, two, report(1), here)).toEqual([asked]);
  const [, ...done] = lock.receive(asked, two, report(2), here);
  expect(done).toContainEqual({ tell: { kind: 'mutex.regenerated', term: term(one, 1, 5), instead: lost } });
});
