import { describe, expect, it } from 'vitest';
import { RunJournal } from '../../../../shared/monitor/journal/run-journal.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';
import { readScenarioText } from '../../../helpers/swarm/chapter-scenario.ts';

function journalOf(...timeline: readonly string[]) {
  const file = { lockstep: 5, name: 'a', nodes: 3, election: 'bully', span: '12s', timeline };
  const run = runScenario(readScenarioText(JSON.stringify(file)));
  const journal = new RunJournal(run);
  for (const event of run.history) journal.observe(event);
  return journal.finish(run.scenario.span);
}

describe('the journal of a run', () => {
  it('has each election, with its cause and the first algorithms', () => {
    const elections = journalOf('3s pause 3').episodes.filter(({ kind }) => kind === 'election');
    expect(elections).toMatchObject([
      { winners: [3], isOver: true, setup: { number: 0, election: 'bully' } },
      { winners: [2], isOver: true, cause: { kind: 'paused', nodes: [3], fromUs: 3e6 } },
    ]);
  });

  it.each([
    [['3s pause 1 --for 2s'], ['3 paused', '5 resumed']],
    [
      ['3s pause 1 --for 2s', '4s pause 1 --for 3s'],
      ['3 paused', '4 command', '7 resumed'],
    ],
    [
      ['3s pause 1', '6s kill 1'],
      ['3 paused', '6 crashed'],
    ],
    [
      ['3s kill 1', '6s pause 1'],
      ['3 crashed', '6 command'],
    ],
  ])('takes the pauses of %j from the timeline', (timeline, changes) => {
    const [, ...afterStart] = journalOf(...timeline).changes;
    expect(afterStart.map(({ fromUs, kind }) => `${fromUs / 1e6} ${kind}`)).toEqual(changes);
  });
});
