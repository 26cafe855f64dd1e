/**
 * The default report of `run` and `replay`: what happened, what was violated, the expectations, and one line for the
 * invariants that hold. `shared/simulation/report/report.ts` has the full report.
 */

import type { NodeId } from '../../../shared/core/protocol.ts';
import { describeBound, describeDuration, describeSigned } from '../../../shared/core/text/duration.ts';
import { printable } from '../../../shared/core/text/printable.ts';
import { formatTable } from '../../../shared/core/text/table.ts';
import type { Duration } from '../../../shared/core/time.ts';
import type { ClockAt } from '../../../shared/runtime/oracle.ts';
import {
  describeDeclinedSwitch,
  describeJitter,
  listExpectations,
  type ReportParts,
} from '../../../shared/simulation/report/report.ts';
import { nameOf } from '../../../shared/simulation/report/transcript.ts';
import {
  type CheckResult,
  endOf,
  namesOf,
  type RunContext,
  type Scenario,
} from '../../../shared/simulation/scenario/scenario.ts';
import { type Layout, wrapLine } from '../terminal/text.ts';
import { formatProblems, listOutlooks, summariseHeld } from '../terminal/verdicts.ts';
import { isAboutClocks, type Story } from './story.ts';

/** The story and the violations get at least this many lines, even if the report then needs more than its rows. */
const minRows = { story: 8, problems: 5 };

export function formatRunSummary(
  run: RunContext,
  result: CheckResult,
  {
    story,
    clocks,
    declinedSwitches = [],
  }: Pick<ReportParts, 'clocks' | 'declinedSwitches'> & { readonly story: Story },
  layout: Layout,
): readonly string[] {
  const { scenario, jitter } = run;
  const { columns, rows, paint } = layout;
  const wrap = (text: string, indent?: string): readonly string[] => wrapLine(printable(text), columns, indent);
  const expectations = listExpectations(scenario, result).flatMap(({ met, text }) =>
    met
      ? wrap(`  met  ${text}`, ' '.repeat(7))
      : wrap(`  NOT MET  ${text}`, ' '.repeat(11)).map((line) => paint('red', line)),
  );
  const head = [...wrap(`${scenario.name}: ${scenario.title}`), ''];
  const table = isAboutClocks(scenario) ? formatClocks(scenario, clocks) : [];
  const uncheckedUs = endOf(run) - (run.checkedUntil ?? endOf(run));
  const lastWaits = story.explainLastWaits(scenario.span);
  const tail = [
    ...(lastWaits === '' ? [] : wrap(lastWaits)),
    ...(uncheckedUs > 0
      ? wrap(
          `The verdicts leave out the last ${describeDuration(uncheckedUs)}, for which the console was still waiting for a node.`,
        )
      : []),
    ...listOutlooks(result.verdicts).flatMap((outlook) => wrap(outlook)),
    ...declinedSwitches.flatMap((declined) => wrap(describeDeclinedSwitch(declined))),
    ...(expectations.length === 0 ? [] : ['Expectations:', ...expectations]),
    ...(jitter === 0 ? [] : wrap(describeJitter(jitter))),
    ...wrap(`${summariseHeld(result.verdicts)} --transcript prints every detail.`.trimStart()),
  ];
  const freeRows = rows - head.length - table.length - tail.length - 1;
  const problems = formatProblems(
    result.verdicts,
    { ...layout, rows: Math.max(minRows.problems, freeRows - minRows.story) },
    'at the end',
  );
  const steps = story.lines(scenario.span, Math.max(minRows.story, freeRows - problems.length), columns);
  const lines = [...head, ...steps, ...(steps.length === 0 ? [] : ['']), ...table, ...problems, ...tail];
  return lines.length <= rows ? lines : lines.filter((line) => line !== '');
}

/** A larger table would hide the rest of the report, so it shows the clocks with the largest errors. */
const maxClocks = 8;

function formatClocks(scenario: Scenario, clocks: ReadonlyMap<NodeId, ClockAt>): readonly string[] {
  const names = namesOf(scenario);
  const format = (us: Duration | null): string => (us === null ? '-' : describeSigned(us));
  const all = [...clocks];
  const shown =
    all.length <= maxClocks
      ? all
      : all.toSorted(([, a], [, b]) => Math.abs(b.errorUs) - Math.abs(a.errorUs)).slice(0, maxClocks - 1);
  const rows = shown.map(([id, { errorUs, offsetFromLeaderUs, trueOffsetFromLeaderUs, boundUs }]) => [
    `  ${printable(nameOf(names, id))}`,
    format(errorUs),
    ...(boundUs === null
      ? ['-', '-', '-']
      : [format(offsetFromLeaderUs), describeBound(boundUs), format(trueOffsetFromLeaderUs)]),
  ]);
  return [
    ...formatTable([['Clocks at the end:', 'error', 'offset', 'bound', 'true offset'], ...rows]),
    ...(shown.length < all.length ? [`  and ${all.length - shown.length} clocks with smaller errors`] : []),
  ];
}
