/** A device follows the leader and takes no part in elections. These tests check which replies it accepts. */
import { expect, it } from 'vitest';
import { defaults as berkeley } from '../../../../shared/algorithms/clocks/berkeley/berkeley.ts';
import { defaults as cristian } from '../../../../shared/algorithms/clocks/cristian/cristian.ts';
import type { Reply } from '../../../../shared/algorithms/clocks/cristian/messages.ts';
import { electionDefaults as election } from '../../../../shared/algorithms/elections/config.ts';
import { incarnation, nodeId } from '../../../../shared/core/protocol.ts';
import { type ClockTime, none, ppm, type RawTime } from '../../../../shared/core/time.ts';
import { node } from '../../../../shared/runtime/node/node.ts';
import { Bench, member, term, three, two } from '../../../helpers/unit/bench.ts';

it('ignores a reply that was sent under an earlier setup than the current one', () => {
  const device = new Bench(
    node({ role: 'device', election, clock: 'cristian', cristian, berkeley }),
    member(nodeId(101), [two, three]),
  );
  device.receive(three, { kind: 'node.leader', term: term(three) }, 0);
  const since = { election: 0, clock: 4, mutex: 0 };
  const now = {
    election: 'bully',
    mode: 'classic',
    clock: 'cristian',
    discipline: 'strip',
    mutex: null,
    opens: false,
  } as const;
  device.receive(three, { kind: 'node.switch', number: 4, since, term: term(three), ...now }, 10);
  device.fireTimer('cristian.reading', 20);
  const [request] = device.effects.flatMap((e) =>
    e.kind === 'send' && e.message.kind === 'cristian.request' ? [e.message] : [],
  );
  expect(request?.setup).toBe(4);
  const reply: Reply = {
    kind: 'cristian.reply',
    attempt: request?.attempt ?? 0,
    incarnation: incarnation(7),
    origin: 20 as RawTime,
    arrived: 500 as RawTime,
    term: term(three),
    clock: 500 as ClockTime,
    pending: none,
    bound: none,
    corrected: none,
    frequency: ppm(0),
    limit: ppm(0),
    updates: 0,
    synchronized: true,
  };
  const isAccepted = (setup: number): boolean =>
    device
      .receive(three, { ...reply, setup }, 1_000)
      .effects.some((e) => e.kind === 'emit' && e.event.kind === 'cristian.sampled');
  expect([isAccepted(3), isAccepted(0), isAccepted(4)]).toEqual([false, false, true]);
});
