/**
 * The expectations of built-in scenarios must fail on histories in which the expected outcome did not happen. Otherwise
 * they prove nothing.
 */
import { describe, expect, it } from 'vitest';
import { milliseconds, seconds } from '../../../../shared/core/time.ts';
import type { HistoryEvent } from '../../../../shared/runtime/history.ts';
import { berkeleyFour } from '../../../../shared/scenarios/catalog/berkeley-four.ts';
import { bully9Crashed } from '../../../../shared/scenarios/catalog/election/lab-sheet.ts';
import { splitClassic, splitSafe } from '../../../../shared/scenarios/catalog/election/split.ts';
import { memberReturns } from '../../../../shared/scenarios/catalog/member-returns.ts';
import type { Run, Scenario } from '../../../../shared/scenarios/scenario.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';

/** Whether the expectation with the text `says` is met by the scenario's own history, and by a falsified copy. */
function met(
  scenario: Scenario,
  says: string,
  falsified: (history: readonly HistoryEvent[]) => readonly HistoryEvent[],
): readonly boolean[] {
  const expectation =
    scenario.expectations.find((e) => e.says === says) ?? expect.fail(`${scenario.name} has no such expectation`);
  const run: Run = runScenario(scenario);
  return [run, { ...run, history: falsified(run.history) }].map((each) => expectation.met(each));
}

const isElected = (e: HistoryEvent): boolean => e.kind === 'election.elected';

describe('an expectation about the leader', () => {
  it('is not met by a leader from before the election', () => {
    const undecided = (history: readonly HistoryEvent[]) => history.filter((e) => !(isElected(e) && e.trueUs > 0));
    expect(met(bully9Crashed, 'every running process follows 10', undecided)).toEqual([true, false]);
  });
  it('is not met if a node follows another leader at the end', () => {
    const withOtherLeader = (history: readonly HistoryEvent[]) => {
      const last = history.findLast((e) => isElected(e) && e.node === 3) ?? expect.fail('3 has no leader');
      return [...history, { ...last, leader: 4 } as HistoryEvent];
    };
    expect(met(bully9Crashed, 'every running process follows 10', withOtherLeader)).toEqual([true, false]);
  });
  it.each([splitClassic, splitSafe])('is not met if master leads only at the start: $name', (scenario) => {
    const unhealed = (history: readonly HistoryEvent[]) => history.filter((e) => e.trueUs < seconds(9));
    expect(met(scenario, 'all members follow master at the end', unhealed)).toEqual([true, false]);
  });
  it('is not met by a leader that stepped down in between', () => {
    const resigned = (history: readonly HistoryEvent[]) =>
      history.map((e) =>
        e.node === 5 && e.trueUs > seconds(5)
          ? ({ ...e, kind: 'election.stepped-down', why: 'a command' } as unknown as HistoryEvent)
          : e,
      );
    expect(
      met(splitClassic, 'tapmi is elected on its side, and master remains the leader on the other side', resigned),
    ).toEqual([true, false]);
  });
});

describe('the expectation of synchronised clocks', () => {
  const inStep =
    'every clock ends within its error bound, and after slewing any two clocks differ by at most twice the largest bound';
  /** Changes the history so that kmc ends one second ahead, and reports that offset. */
  const ahead = (pendingUs: number) => (history: readonly HistoryEvent[]) => {
    const last = history.findLast((e) => e.kind === 'clock.line' && e.node === 1) ?? expect.fail('kmc has no clock');
    const segment = last as Extract<HistoryEvent, { kind: 'clock.line' }>;
    const far = {
      ...segment,
      errorUs: segment.errorUs + 1e6,
      offsetUs: (segment.offsetUs ?? 0) - 1e6,
      pendingUs,
    } as unknown as HistoryEvent;
    return history.map((e) => (e === last ? far : e));
  };
  it('is not met by a clock that knows its large offset, unless a slew is correcting it', () => {
    expect(met(berkeleyFour, inStep, ahead(0))).toEqual([true, false]);
    expect(met(berkeleyFour, inStep, ahead(-1e6))).toEqual([true, true]);
  });
});

describe('an expectation about rounds', () => {
  it('needs three finished rounds, and allows refused ones only on a busy machine', () => {
    const rounds = berkeleyFour.expectations.find(({ says }) => says.startsWith('three rounds')) ?? expect.fail();
    const run = runScenario(berkeleyFour);
    const finished = run.history.filter(({ kind }) => kind === 'berkeley.round-finished');
    const refused = run.history.map((e) =>
      finished.indexOf(e) > 1 ? ({ ...e, kind: 'berkeley.round-refused', reason: 'late' } as never) : e,
    );
    const [lost, late] = [run.history.filter((e) => finished.indexOf(e) < 2), milliseconds(126)];
    const runs = [
      run,
      { ...run, history: refused },
      { ...run, history: refused, jitter: late },
      { ...run, history: lost, jitter: late },
    ];
    expect(runs.map((each) => rounds.met(each))).toEqual([true, false, true, false]);
  });
  it('is not met by rounds that run only before and after mit is down', () => {
    const halted = (history: readonly HistoryEvent[]) =>
      history.filter((e) => e.kind !== 'berkeley.round-finished' || e.trueUs < seconds(6) || e.trueUs > seconds(9));
    expect(met(memberReturns, 'rounds continue without mit', halted)).toEqual([true, false]);
  });
});
