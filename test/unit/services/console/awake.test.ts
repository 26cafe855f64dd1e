/** What the control room does not know is no bug of the cluster: it stood still, events were lost, a clock was made to jump. */
import { describe, expect, it } from 'vitest';
import { Watched } from './at-work.ts';

const names = ['kmc', 'mit', 'tapmi', 'sols', 'master'];

describe('a control room that stood still for five seconds', () => {
  it.each([
    ['from the first to the last', names],
    ['from the last to the first', names.toReversed()],
    ['from the leader first', ['master', 'mit', 'kmc', 'sols', 'tapmi']],
  ])('finds nobody guilty when it hears %s what happened, and judges on', (_, order) => {
    const watched = new Watched('central-lease').run(6);
    expect(watched.verdict('election.agreement')?.verdict).toBe('holds');
    watched.sleep(5, order);
    expect(watched.bugs()).toEqual([]);
    expect(watched.verdict('mutex.exclusion')?.verdict).toMatch(/^(?:inconclusive|holds)$/);
    watched.run(6);
    expect(watched.bugs()).toEqual([]);
    for (const rule of ['election.agreement', 'election.one-leader', 'mutex.exclusion', 'ledger.value'])
      expect(watched.verdict(rule)?.verdict, watched.verdict(rule)?.detail).toBe('holds');
  });
  it('says so meanwhile', () => {
    const watched = new Watched('central-lease').run(6);
    watched.room.handleStall(5e6);
    watched.room.tick(6e6);
    expect(watched.verdict('election.agreement')).toMatchObject({
      verdict: 'inconclusive',
      detail: expect.stringContaining('the control room stood still for 5.0 s'),
    });
  });
  it('also hears of a node that started anew meanwhile, and still sees one that was killed', () => {
    const watched = new Watched('central-lease').run(6).restart('mit').sleep(5).run(12);
    expect(watched.bugs()).toEqual([]);
    expect(watched.verdict('election.agreement')?.detail).toContain('all 5 who live follow master');
    expect(watched.kill('mit').sleep(5).run(12).verdict('election.agreement')?.detail).toContain('all 4 who live follow master');
    expect(watched.bugs()).toEqual([]);
  });
});

it('a raw clock that is made to jump back is no bug of the clock that follows it', () => {
  const watched = new Watched('central').run(6).step('kmc', -20).run(6);
  expect(watched.verdict('clock.monotonic')).toMatchObject({
    verdict: 'expected-violation',
    detail: expect.stringContaining('the raw clock of kmc jumped by -20.0 ms'),
  });
  expect(watched.bugs()).toEqual([]);
});

it('two processes that call themselves the same are no bug of any algorithm', () => {
  const watched = new Watched('central').run(6).double('mit', 5);
  expect(watched.bugs()).toEqual([]);
  expect(watched.verdict('election.agreement')).toMatchObject({ detail: expect.stringContaining('two processes call themselves mit') });
  watched.run(15);
  expect(watched.bugs()).toEqual([]);
});
