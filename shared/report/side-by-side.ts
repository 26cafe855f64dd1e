/** The figures of several runs in one table. */
import { formatTable } from '../table.ts';
import type { Figures } from './figures.ts';

/** Runs beside each other, a column each, with their names above. */
export function rowsOf(runs: readonly (readonly [name: string, figures: Figures])[]): readonly (readonly string[])[] {
  const kinds = [...new Set(runs.flatMap(([, { messages }]) => Object.keys(messages)))].toSorted();
  const rules = [...new Set(runs.flatMap(([, { verdicts }]) => Object.keys(verdicts)))].toSorted();
  const row = (what: string, of: (figures: Figures) => string): readonly string[] => [what, ...runs.map(([, figures]) => of(figures))];
  return [
    ['', ...runs.map(([name]) => name)],
    row('messages delivered', (f) => `${f.delivered}`),
    row('messages lost', (f) => `${f.lost}`),
    row('leaderships', (f) => `${f.elections}`),
    row('longest without one leader of all, ms', (f) => f.leaderless.longestMs.toFixed(0)),
    row('in all without one leader of all, ms', (f) => f.leaderless.totalMs.toFixed(0)),
    row('entries', (f) => `${f.entries}`),
    row('still waiting at the end', (f) => `${f.waits.pending}`),
    row('wait for an entry, mean, ms', (f) => f.waits.meanMs.toFixed(1)),
    row('longest wait, ms', (f) => f.waits.longestMs.toFixed(0)),
    ...kinds.map((kind) => row(`  ${kind}`, (f) => `${f.messages[kind] ?? '-'}`)),
    ...rules.map((rule) => row(rule, (f) => f.verdicts[rule] ?? '-')),
  ];
}

/** The same as text. A number that is the same everywhere is told too: that is what is to be seen. */
export function sideBySide(runs: readonly (readonly [name: string, figures: Figures])[]): readonly string[] {
  return formatTable(rowsOf(runs));
}
