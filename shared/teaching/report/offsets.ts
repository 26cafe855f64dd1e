import { formatCsv } from '../../formats/csv.ts';
import { samplesOfRun } from '../../monitor/steps/clocks/charts.ts';
import { type ReportedRun, timeOfDayIn } from './run.ts';

/** The samples of the run's chart as CSV. A node that does not run has an empty cell. */
export function writeOffsets(run: ReportedRun): string {
  const clocks = run.nodes.flatMap(({ name, role }, column) => (role === 'ledger' ? [] : { name, column }));
  const headings = [
    'Time since the start (s)',
    ...clocks.map(({ name }) => `${name}: offset from true time (ms)`),
    // It comes last, so that the columns of a chart are side by side.
    ...(run.wall === undefined ? [] : ['Time of day (UTC)']),
  ];
  const rows = samplesOfRun(run).map(({ atUs, errorsUs }) => [
    Math.round((atUs - run.startUs) / 1e3) / 1e3,
    ...clocks.map(({ column }) => (errorsUs[column] == null ? '' : Math.round(errorsUs[column]) / 1e3)),
    // Excel hides the hours of a time that has a fraction of a second.
    ...(timeOfDayIn(run, atUs)?.split('.', 1) ?? []),
  ]);
  return formatCsv([headings, ...rows]);
}
