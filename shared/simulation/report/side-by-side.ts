/** The figures of several runs in one table. */
import { formatTable } from '../../core/text/table.ts';
import type { Figures } from './figures.ts';

type Runs = readonly (readonly [name: string, figures: Figures])[];
type Row = readonly string[];

/** The kind of algorithm in which the runs differ. Its messages and figures come first. */
export interface Subject {
  readonly family: 'election' | 'lock';
  readonly hasMessage: (kind: string) => boolean;
}

/** The rows of the table. Each run has a column, headed by its name. */
export function comparisonRowsOf(runs: Runs, subject?: Subject): readonly Row[] {
  const kinds = [...new Set(runs.flatMap(([, { messages }]) => Object.keys(messages)))].toSorted();
  const invariants = [...new Set(runs.flatMap(([, { verdicts }]) => Object.keys(verdicts)))].toSorted();
  const row = (label: string, formatCell: (figures: Figures) => string): Row => [
    label,
    ...runs.map(([, figures]) => formatCell(figures)),
  ];
  const kindRow = (kind: string): Row => row(`  ${kind}`, (f) => `${f.messages[kind] ?? '-'}`);
  const heading = ['', ...runs.map(([name]) => name)];
  const delivered = row('messages delivered', (f) => `${f.delivered}`);
  const lost = row('messages lost', (f) => `${f.lost}`);
  const election = [
    row('leader terms', (f) => `${f.elections}`),
    row('longest time without an agreed leader, ms', (f) => f.leaderless.longestMs.toFixed(0)),
    row('total time without an agreed leader, ms', (f) => f.leaderless.totalMs.toFixed(0)),
  ];
  const lock = [
    row('entries', (f) => `${f.entries}`),
    row('still waiting at the end', (f) => `${f.waits.pending}`),
    row('mean wait, ms', (f) => f.waits.meanMs.toFixed(1)),
    row('longest wait, ms', (f) => f.waits.longestMs.toFixed(0)),
  ];
  const verdicts = invariants.map((invariant) => row(invariant, (f) => f.verdicts[invariant] ?? '-'));
  if (subject === undefined)
    return [heading, delivered, lost, ...election, ...lock, ...kinds.map(kindRow), ...verdicts];

  const ownKinds = kinds.filter(subject.hasMessage);
  const countOwn = ({ messages }: Figures): number => ownKinds.reduce((sum, kind) => sum + (messages[kind] ?? 0), 0);
  const perEntry = row('lock messages per entry', (f) =>
    f.entries === 0 ? '-' : (countOwn(f) / f.entries).toFixed(1),
  );
  return [
    heading,
    row(`${subject.family} messages delivered`, (f) => `${countOwn(f)}`),
    ...ownKinds.map(kindRow),
    ...(subject.family === 'election' ? [...election, ...lock] : [perEntry, ...lock, ...election]),
    row('other messages delivered', (f) => `${f.delivered - countOwn(f)}`),
    ...kinds.filter((kind) => !subject.hasMessage(kind)).map(kindRow),
    lost,
    ...verdicts,
  ];
}

/** The table as text. It includes rows that are equal for all runs, because equality is also a result. */
export function formatComparison(runs: Runs, subject?: Subject): readonly string[] {
  return formatTable(comparisonRowsOf(runs, subject));
}
