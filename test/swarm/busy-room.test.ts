/**
 * A control room that is starved: it stands still now and then, its connections are closed and opened again, and what nodes tell comes late.
 * The cluster itself is well, so that whatever is said of it meanwhile, nobody is found guilty.
 */
import { expect, it } from 'vitest';
import { stream } from '../../shared/random.ts';
import { Watched } from '../unit/services/console/at-work.ts';
import { swarm } from './swarm.ts';

it('a control room that is too busy to hear everything in time accuses nobody', () => {
  swarm(3, (seed) => {
    const watched = new Watched('central-lease').run(4).busy(30, stream(seed, 'busy room')).run(15);
    expect([...watched.accused, ...watched.bugs()]).toEqual([]);
    expect(watched.verdict('election.agreement')?.detail).toContain('all 5 who live follow master');
  });
});
