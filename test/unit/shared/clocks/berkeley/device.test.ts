/** A device, which follows whoever leads and belongs to no election: whose answers it takes. */
import { expect, it } from 'vitest';
import { defaults as berkeley } from '../../../../../shared/clocks/berkeley/berkeley.ts';
import { defaults as cristian } from '../../../../../shared/clocks/cristian/cristian.ts';
import type { Reply } from '../../../../../shared/clocks/cristian/messages.ts';
import { electionDefaults as election } from '../../../../../shared/elections/config.ts';
import { node } from '../../../../../shared/node.ts';
import { incarnation, nodeId } from '../../../../../shared/protocol.ts';
import { type ClockTime, none, ppm, type RawTime } from '../../../../../shared/time.ts';
import { Bench, member, term, three, two } from '../../given.ts';

it('takes no answer that was given under an earlier clock rule than the one that its leader runs', () => {
  const device = new Bench(node({ role: 'device', election, clock: 'cristian', cristian, berkeley }), member(nodeId(101), [two, three]));
  device.hear(three, { kind: 'node.leader', term: term(three) }, 0);
  const since = { election: 0, clock: 4, mutex: 0 };
  const now = { election: 'bully', mode: 'classic', clock: 'cristian', discipline: 'strip', mutex: null, opens: false } as const;
  device.hear(three, { kind: 'node.switch', number: 4, since, term: term(three), ...now }, 10);
  device.ring('cristian.reading', 20);
  const [asked] = device.effects.flatMap((e) => (e.kind === 'send' && e.message.kind === 'cristian.request' ? [e.message] : []));
  expect(asked?.setup).toBe(4);
  const reply: Reply = {
    kind: 'cristian.reply',
    attempt: asked?.attempt ?? 0,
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
  const taken = (setup: number): boolean =>
    device.hear(three, { ...reply, setup }, 1_000).effects.some((e) => e.kind === 'emit' && e.event.kind === 'cristian.sampled');
  expect([taken(3), taken(0), taken(4)]).toEqual([false, false, true]);
});
