/** A run does not pass unless something was checked: `clock.progress`, and no `holds` without evidence. */
import { describe, expect, it } from 'vitest';
import { readScenario } from '../../../shared/scenarios/file/reader.ts';
import { checkRun } from '../../../shared/scenarios/scenario.ts';
import { runScenario } from '../../../shared/simulation/simulator/run-scenario.ts';

function runAndCheck(fields: object) {
  const read = readScenario({ lockstep: 2, name: 'evidence', nodes: 3, ...fields });
  const { verdicts, held } = checkRun(runScenario(read.ok ? read.scenario : expect.fail(read.errors.join())));
  return {
    held,
    rules: verdicts.map(({ rule }) => rule),
    progress: verdicts.find(({ rule }) => rule === 'clock.progress'),
  };
}

describe.each(['berkeley', 'cristian'])('clock.progress under %s', (clock) => {
  it('holds over slow links', () => {
    expect(runAndCheck({ clock, links: ['delay all constant:150ms'] })).toMatchObject({
      held: true,
      progress: { verdict: 'holds' },
    });
  });

  it.each([
    [
      'timeouts are too short',
      {
        delay: 'constant:150ms',
        tuning: { berkeley: { gather: '50ms' }, cristian: { answerWithin: '50ms', acceptWithin: '50ms' } },
      },
      /tuning.\w+.\w+ is 50ms, but a typical round trip takes 300ms/,
    ],
    ['every message is lost', { loss: 1 }, /every link loses 100 % of its messages/],
    ['the leader is down from the start', { timeline: ['0s kill tapmi'] }, /Cause: tapmi is down/],
  ])('fails the run if no clock is corrected because %s', (_, fields, reason) => {
    const { held, progress, rules } = runAndCheck({ clock, ...fields });
    expect(progress).toMatchObject({ verdict: 'expected-violation', detail: expect.stringMatching(reason) });
    expect(held).toBe(false);
    expect(rules).not.toContain('clock.bound');
  });

  it.each(['partition kmc/mit,tapmi', 'kill tapmi', 'pause tapmi', 'pause kmc', 'step kmc 1200s'])(
    'is violated, with a cause, during `%s`',
    (fault) => {
      expect(runAndCheck({ clock, timeline: [`12s ${fault}`] }).progress?.ongoing?.verdict).toBe('expected-violation');
    },
  );

  it.each(['partition kmc/mit,tapmi', 'kill tapmi', 'pause tapmi', 'pause kmc'])('holds again after `%s`', (fault) => {
    expect(runAndCheck({ clock, span: '40s', timeline: [`6s ${fault} 20s`] }).progress?.verdict).toBe('holds');
  });
});

describe('an invariant with nothing to check has no verdict', () => {
  it('in a run that ends before the first correction', () =>
    expect(runAndCheck({ span: '100ms' }).rules).toEqual(['clock.monotonic']));

  it('in a cluster without followers', () => {
    const { rules } = runAndCheck({ nodes: 1, election: 'bully' });
    for (const rule of ['clock.bound', 'clock.progress', 'detector.suspicions', 'election.no-stale-command'])
      expect(rules).not.toContain(rule);
  });

  it('if no node has entered the critical section', () => {
    const { rules } = runAndCheck({
      election: 'bully',
      mutex: 'ricart-agrawala',
      span: '5s',
      timeline: ['5s enter kmc'],
    });
    expect(rules.filter((rule) => rule.startsWith('mutex.'))).toEqual([]);
  });
});
