/**
 * The lab sheet's elections with ten and eight real processes, some of which are killed. The checkers and expectations
 * are those of the simulator, and each message cost must equal its formula.
 */
import { describe, expect, it, vi } from 'vitest';
import { recordInRealTime } from '../../../services/lab/runner/real-time.ts';
import { scenarios } from '../../../shared/scenarios/catalog/index.ts';
import { checkRun } from '../../../shared/scenarios/scenario.ts';
import { shareOfDay } from '../../../tools/suites/long/date.ts';

// Vitest sets its own MODE, which Lockstep must not read.
vi.stubEnv('MODE', undefined);

const elections = [
  [
    'bully-10-crashed',
    ['Process 5 noticed the crash', 'Message from process 10 to 5 is NIL', 'Process 9 is new coordinator'],
  ],
  ['bully-9-crashed', ['Process 9 is crashed', 'Message from process 9 to 5 is NIL', 'Process 10 is new coordinator']],
  [
    'ring-8-crashed',
    ['process 5 noticed the crash', 'Election message is  [5, 6, 7]', 'Process 7 is the new coordinator'],
  ],
  [
    'ring-678-crashed',
    ['process 6 is crashed', 'Election message is  [5, 1, 2, 3, 4]', 'Process 5 is the new coordinator'],
  ],
];

describe.each(shareOfDay(elections))('%s', (name, lines) => {
  it('holds as processes', { timeout: 180_000 }, async () => {
    const scenario = scenarios.find((s) => s.name === name) ?? expect.fail(`no scenario ${name}`);
    // The scenario allows 50 ms for the kills and 100 ms for an answer. A busy machine needs as long as containers do.
    const recorded = await recordInRealTime(scenario, 'processes', scenario.seed, { hasContainerTiming: true });
    const run = { ...recorded.run, history: [...recorded.events] };
    const { verdicts, expectations, held } = checkRun(run);
    expect(expectations.filter(({ met }) => !met)).toEqual([]);
    expect(verdicts.map(({ rule }) => rule)).toContain('election.counts');
    expect(verdicts.filter(({ verdict }) => verdict !== 'holds' && verdict !== 'at-risk')).toEqual([]);
    expect(held).toBe(true);
    expect(scenario.labSheet?.(run)).toEqual(expect.arrayContaining(lines));
  });
});
