/** The leader's search for the token. Late replies are ignored, and a regenerated token has a later epoch. */
import { describe, expect, it } from 'vitest';
import type { Context } from '../../../../../shared/algorithms/locks/lock.ts';
import { raymond } from '../../../../../shared/algorithms/locks/raymond/raymond.ts';
import { suzukiKasami } from '../../../../../shared/algorithms/locks/suzuki-kasami/suzuki-kasami.ts';
import { withTokenRegeneration } from '../../../../../shared/algorithms/locks/token/regeneration.ts';
import { type NodeId, nodeId } from '../../../../../shared/core/protocol.ts';
import { type MonoTime, milliseconds } from '../../../../../shared/core/time.ts';
import { one, term, three, two } from '../../../../helpers/unit/bench.ts';

const lock = withTokenRegeneration(suzukiKasami, 'suzuki-kasami.token', milliseconds(200));
/** Node `one` is the leader, and suspects `three`. */
const context: Context = {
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
const report = (number: number) =>
  ({ kind: 'mutex.report', number, epoch: lost, hop: 2, at: three, ended: true }) as const;

it('ignores replies to an earlier search', () => {
  const search = (s: ReturnType<typeof lock.init>) => lock.onLeaderChange?.(s, context)[0] ?? s;
  const searching = search(search(lock.init(one, [two, three], one)));
  expect(lock.receive(searching, two, report(1), context)).toEqual([searching]);
  const [, ...done] = lock.receive(searching, two, report(2), context);
  expect(done).toContainEqual({ emit: { kind: 'mutex.regenerated', term: term(one, 1, 5), instead: lost } });
});

describe('a token in transit from two, after three and four have restarted', () => {
  const tree = withTokenRegeneration(raymond('line'), 'raymond.token', milliseconds(200));
  const [four, epoch] = [nodeId(4), term(one, 1, 4)];
  const noSuspects: Context = { ...context, suspects: new Set() };
  const announcement = (hop: number, at: NodeId) => ({ kind: 'mutex.renewed', epoch, hop, at }) as const;

  /** The leader's effects after all nodes have replied. */
  function announced(handedTo: NodeId) {
    const [informed] = tree.receive(tree.init(one, [two, three, four], one), two, announcement(1, two), noSuspects);
    const [searching] = tree.onLeaderChange?.(informed, noSuspects) ?? [informed];
    const emptyReport = { kind: 'mutex.report', number: 1, epoch: null, hop: 0, at: null, ended: false } as const;
    const waiting = [three, four].reduce((s, id) => tree.receive(s, id, emptyReport, noSuspects)[0], searching);
    return tree.receive(waiting, two, { ...emptyReport, epoch, hop: 7, at: handedTo }, noSuspects).slice(1);
  }

  it('is announced as held by its sender if its receiver knows the epoch', () => {
    expect(announced(one)).toEqual([three, four].map((to) => ({ to, message: announcement(6, two) })));
  });

  it('is announced only to three if it goes to three, whose earlier incarnation may have passed it on', () => {
    expect(announced(three)).toEqual([{ to: three, message: announcement(7, three) }]);
  });

  it('is held by three if it has arrived, and otherwise three ignores the announcement', () => {
    const fresh = tree.init(three, [one, two, four], one);
    expect(tree.receive(fresh, one, announcement(7, three), noSuspects)).toEqual([fresh]);
    const token = { kind: 'raymond.token', epoch, hop: 7, count: 5 } as const;
    const [taken] = tree.receive(
      tree.receive(fresh, two, token, noSuspects)[0],
      one,
      announcement(7, three),
      noSuspects,
    );
    expect(taken).toMatchObject({
      epochState: { epoch, inner: { holder: three } },
      location: { hop: 7, count: 5, at: three },
    });
  });
});
