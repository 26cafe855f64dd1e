import { expect, it } from 'vitest';
import { Setups } from '../../../../shared/monitor/frames/setups.ts';

const timed = (fromUs, number) => ({ fromUs, setup: { number } });

it.each([
  { when: 'a page opens', own: [], backlog: [timed(1, 0), timed(5, 1)], all: [timed(1, 0), timed(5, 1)] },
  {
    when: 'a page has missed a switch',
    own: [timed(1, 0), timed(6, 1)],
    backlog: [timed(1, 0), timed(5, 1), timed(8, 2)],
    all: [timed(1, 0), timed(5, 1), timed(8, 2)],
  },
  {
    when: 'the console has restarted',
    own: [timed(1, 0), timed(5, 1)],
    backlog: [timed(7, 1), timed(8, 2)],
    all: [timed(1, 0), timed(5, 1), timed(8, 2)],
  },
  { when: 'the console sends none', own: [timed(1, 0)], backlog: [], all: [timed(1, 0)] },
])('has each setup once, from its earliest known time, when $when', ({ own, backlog, all }) => {
  const setups = new Setups();
  for (const { setup, fromUs } of own) setups.add(setup, fromUs);
  setups.addBacklog(backlog);
  expect(setups.all).toEqual(all);
});

it.each([
  { limit: undefined, oldest: 0 },
  { limit: 2, oldest: 199 },
])('drops old setups only if it has a limit: $limit', ({ limit, oldest }) => {
  const setups = new Setups(limit);
  for (let number = 0; number <= 200; number++) setups.add({ number }, number);
  expect(setups.all[0]).toEqual(timed(oldest, oldest));
});

it('knows when a part was last switched, up to any time', () => {
  const setups = new Setups();
  setups.add({ number: 0, clock: 'berkeley', election: 'bully' }, 10);
  setups.add({ number: 1, clock: 'cristian', election: 'bully' }, 20);
  setups.add({ number: 2, clock: 'cristian', election: 'ring' }, 30);
  expect([15, 20, 40].map((atUs) => setups.lastUs('clock', atUs))).toEqual([Number.NEGATIVE_INFINITY, 20, 20]);
});
