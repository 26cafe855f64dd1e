/** The rows of the table in which two runs are compared. */

import type { Verdict } from '../../../../shared/checkers/verdict.ts';
import { messageNameOf } from '../../../../shared/core/message-names.ts';
import { titleOf } from '../../../../shared/monitor/sentences/algorithms.ts';
import { formatTimeSpan } from '../../../../shared/monitor/sentences/format.ts';
import { comparisonRowsOf } from '../../../../shared/simulation/report/side-by-side.ts';
import type { ClockErrors } from '../../data/simulation/experiment/clock-errors.ts';
import type { RunResult } from '../../data/simulation/experiment/result.ts';
import { violationTitleOf } from '../../text/violation-titles.ts';

export interface Row {
  readonly title: string;
  /** The id of the invariant, in a row of verdicts. */
  readonly rule?: string;
  /** One for each run. */
  readonly cells: readonly string[];
}

type Runs = readonly RunResult[];

/** The title of a row names a violation, so its cells say whether that happened. */
const answers: Readonly<Record<Verdict['verdict'], string>> = {
  bug: 'yes, a bug',
  'expected-violation': 'yes, as expected',
  inconclusive: 'inconclusive',
  'at-risk': 'no, but at risk',
  holds: 'no',
};

const listKeys = (runs: Runs, part: 'verdicts' | 'messages'): readonly string[] =>
  [...new Set(runs.flatMap(({ figures }) => Object.keys(figures[part])))].toSorted();

const listVerdicts = (runs: Runs): readonly Row[] =>
  listKeys(runs, 'verdicts').map((rule) => ({
    title: violationTitleOf(rule),
    rule,
    cells: runs.map(({ figures }) => {
      const verdict = figures.verdicts[rule];
      return verdict === undefined ? 'not checked' : answers[verdict];
    }),
  }));

function listClockErrors(runs: Runs): readonly Row[] {
  const cellsOf = (field: keyof ClockErrors): readonly string[] =>
    runs.map(({ clockErrors }) => (clockErrors === undefined ? 'no member ran' : formatTimeSpan(clockErrors[field])));
  return [
    { title: 'largest difference between members’ clocks, second half of the run', cells: cellsOf('spreadUs') },
    { title: 'largest offset of a member from true time, second half of the run', cells: cellsOf('errorUs') },
  ];
}

/** The rows that the command line prints too, apart from those that it names by an id. */
function listTotals(runs: Runs): readonly Row[] {
  const [, ...rows] = comparisonRowsOf(runs.map(({ figures }) => ['', { ...figures, messages: {}, verdicts: {} }]));
  return rows.map(([title = '', ...cells]) => ({ title, cells }));
}

const listMessages = (runs: Runs): readonly Row[] =>
  listKeys(runs, 'messages').map((kind) => ({
    title: `${messageNameOf(kind)} messages (${titleOf(kind.slice(0, kind.indexOf('.')))})`,
    cells: runs.map(({ figures }) => `${figures.messages[kind] ?? 0}`),
  }));

/** The verdicts come first, unless the runs compare two clock algorithms. */
export function listDifferences(one: RunResult, other: RunResult): readonly Row[] {
  const order =
    one.clockAlgorithm === other.clockAlgorithm
      ? [listVerdicts, listTotals, listClockErrors, listMessages]
      : [listClockErrors, listVerdicts, listTotals, listMessages];
  return order.flatMap((list) => list([one, other])).filter(({ cells: [a, b] }) => a !== b);
}
