/**
 * The default report of `run` and `replay`: what happened, what was violated, the expectations, and one line for the
 * invariants that hold. `shared/simulation/report/report.ts` has the full report.
 */

import type { NodeId } from '../../../shared/core/protocol.ts';
import { describeBound, describeDuration, describeSigned } from '../../../shared/core/text/duration.ts';
import { pluralise } from '../../../shared/core/text/plural.ts';
import { printable } from '../../../shared/core/text/printable.ts';
import { formatTable } from '../../../shared/core/text/table.ts';
import type { Duration } from '../../../shared/core/time.ts';
import { nameOf } from '../../../shared/formats/transcript.ts';
import type { RunJournal } from '../../../shared/monitor/journal/run-journal.ts';
import type { ClockAt } from '../../../shared/runtime/oracle.ts';
import {
  type CheckResult,
  endOf,
  findMismatches,
  namesOf,
  type RunContext,
  type Scenario,
} from '../../../shared/scenarios/scenario.ts';
import {
  describeDeclinedSwitch,
  describeJitter,
  listExpectations,
  type ReportParts,
} from '../../../shared/simulation/report/report.ts';
import { type Layout, wrapLine } from '../../common/cli/text.ts';
import { formatProblems, listOutlooks, summariseHeld } from '../terminal/verdicts.ts';
import { isAboutClocks } from './clock-lines.ts';
import type { EventLines } from './event-lines.ts';
import { explainLastWaits, listHolders } from './run-waits.ts';
import { formatStory } from './story.ts';

interface SummaryParts extends Pick<ReportParts, 'clocks' | 'declinedSwitches'> {
  /** It is written up to the end of the run. */
  readonly journal: RunJournal;
  readonly events: EventLines;
}

export function formatRunSummary(
  run: RunContext,
  result: CheckResult,
  { journal, events, clocks, declinedSwitches = [] }: SummaryParts,
  { columns, paint }: Omit<Layout, 'rows'>,
): readonly string[] {
  const { scenario, jitter } = run;
  const wrap = (text: string): readonly string[] => (text === '' ? [] : wrapLine(printable(text), columns));
  const story = formatStory(run, journal.writer.journal, events, columns);
  // The checker counts an overlap as lasting for as long as more can follow.
  const hasOverlap = listHolders(run, journal).length > 1;
  const verdicts = result.verdicts.map((one) =>
    one.rule === 'mutex.exclusion' && !hasOverlap ? { ...one, ongoing: undefined } : one,
  );
  const uncheckedUs = endOf(run) - (run.checkedUntil ?? endOf(run));
  return [
    ...wrap(`${scenario.name}: ${scenario.title}`),
    '',
    ...(story.length === 0 ? [] : [...story, '']),
    ...(isAboutClocks(scenario) ? formatClocks(scenario, clocks) : []),
    ...formatProblems(verdicts, { columns, rows: Number.POSITIVE_INFINITY, paint }, 'at the end'),
    ...wrap(explainLastWaits(run, journal)),
    ...(uncheckedUs > 0
      ? wrap(
          `The verdicts leave out the last ${describeDuration(uncheckedUs)}, for which the console was still waiting for a node.`,
        )
      : []),
    ...listOutlooks(verdicts).flatMap(wrap),
    ...declinedSwitches.map(describeDeclinedSwitch).flatMap(wrap),
    ...formatExpectations(scenario, result, { columns, paint }),
    ...(jitter === 0 ? [] : wrap(describeJitter(jitter))),
    ...wrap(`${summariseHeld(verdicts)} --transcript prints every detail.`.trimStart()),
  ];
}

/** An invariant that the scenario does not name is expected to hold. Those that did not are described above. */
function formatExpectations(scenario: Scenario, result: CheckResult, { columns, paint }: Omit<Layout, 'rows'>) {
  const { verdicts, unexpected } = result;
  const isUnstated = findMismatches(scenario, verdicts).map(({ rule }) => !scenario.expectedVerdicts?.[rule]);
  const stated = unexpected.filter((_, i) => !isUnstated[i]);
  const lines = listExpectations(scenario, { ...result, unexpected: stated }).flatMap(({ met, text }) =>
    met
      ? wrapLine(printable(`  met  ${text}`), columns, ' '.repeat(7))
      : wrapLine(printable(`  NOT MET  ${text}`), columns, ' '.repeat(11)).map((line) => paint('red', line)),
  );
  const unstated = unexpected.length - stated.length;
  const note = `NOT MET: expect.verdicts does not name ${pluralise(unstated, 'verdict')} above, so the run fails.`;
  return [...(lines.length === 0 ? [] : ['Expectations:', ...lines]), ...(unstated === 0 ? [] : [paint('red', note)])];
}

function formatClocks(scenario: Scenario, clocks: ReadonlyMap<NodeId, ClockAt>): readonly string[] {
  const names = namesOf(scenario);
  const format = (us: Duration | null): string => (us === null ? '-' : describeSigned(us));
  const rows = [...clocks].map(([id, { errorUs, offsetFromLeaderUs, trueOffsetFromLeaderUs, boundUs }]) => [
    `  ${printable(nameOf(names, id))}`,
    format(errorUs),
    ...(boundUs === null
      ? ['-', '-', '-']
      : [format(offsetFromLeaderUs), describeBound(boundUs), format(trueOffsetFromLeaderUs)]),
  ]);
  return formatTable([['Clocks at the end:', 'error', 'offset', 'bound', 'true offset'], ...rows]);
}
