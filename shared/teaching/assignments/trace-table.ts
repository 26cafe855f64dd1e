/** The trace of a failure as a table. The terminal and the web UI only lay it out. */

import { pluralise } from '../../core/text/plural.ts';
import { formatTable } from '../../core/text/table.ts';
import { explainFault } from '../../runtime/faults/descriptions.ts';
import { expandTimeline, findEndingAsStated } from '../../runtime/faults/intervals.ts';
import { isLinkFault } from '../../runtime/faults/types.ts';
import { isClusterRequest, isLateStart, type Scenario } from '../../scenarios/scenario.ts';
import { nameOf } from './text.ts';
import { describeActions, describeInput, formatSeconds, isWarning, shorten } from './trace.ts';
import { findLosses, isSentBeforeFault } from './trace-messages.ts';
import type { Failure, TimedExchange } from './types.ts';

const maxInputLength = 64;

export interface TraceColumn {
  readonly key: 'time' | 'node' | 'mark' | 'clock' | 'input';
  readonly title: string;
}

export interface StepRow extends Readonly<Record<TraceColumn['key'], string>> {
  readonly kind: 'step';
  readonly position: number;
  readonly actions: readonly string[];
}

export type NoteRow =
  | { readonly kind: 'fault' | 'violation'; readonly time: string; readonly text: string }
  /** Steps that are not shown, by their positions among all steps. */
  | { readonly kind: 'gap'; readonly time: string; readonly positions: number[] };

export interface TraceTable {
  /** The actions follow these columns. */
  readonly columns: readonly TraceColumn[];
  readonly rows: readonly (StepRow | NoteRow)[];
}

type Traced = Pick<Failure, 'invariant' | 'at' | 'run' | 'steps' | 'losses' | 'unanswered'>;

interface Note {
  readonly at: number;
  readonly text: string;
}

function faultNotesOf({ timeline, links }: Scenario): readonly Note[] {
  const intervals = expandTimeline(timeline);
  const endingAsStated = findEndingAsStated(intervals, links);
  const notStarted = new Set(timeline.filter(isLateStart).map(({ node }) => node));
  return intervals.flatMap((interval): readonly Note[] => {
    const { action, from: at, until, isRepeat } = interval;
    if (isClusterRequest(action) || action.verb === 'resume') return [];
    if (action.verb === 'kill') return isRepeat || isLateStart(action) ? [] : [{ at, text: `${action.node} crashes` }];
    if (action.verb === 'restart')
      return [{ at, text: `${action.node} ${notStarted.delete(action.node) ? 'starts' : 'restarts'}` }];
    const start = { at, text: String(explainFault(action, endingAsStated.has(interval))) };
    const hasEnd = isLinkFault(action) && until > at && Number.isFinite(until);
    return hasEnd ? [start, { at: until, text: `the fault that began at ${formatSeconds(at)} ends` }] : [start];
  });
}

/** Every node comes to trust every peer, which matters only if the program reacts. */
export const isTraced = ({ at, input, actions, role }: TimedExchange, until: number): boolean =>
  at <= until && (input.type !== 'trust' || actions.length > 0 || role !== undefined);

const formatTime = (us: number): string => (us / 1e6).toFixed(6);

function chooseColumns({ run: { scenario }, steps }: Traced): readonly TraceColumn[] {
  const mark: TraceColumn = { key: 'mark', title: scenario.isLogical ? 'event' : 'letter' };
  const clock: TraceColumn = { key: 'clock', title: 'its clock' };
  return [
    { key: 'time', title: 'time (s)' },
    { key: 'node', title: 'node' },
    ...(steps.some(({ role }) => role !== undefined) ? [mark] : []),
    ...(scenario.clock === 'program' && !scenario.isLogical ? [clock] : []),
    { key: 'input', title: 'input' },
  ];
}

/** `shown` has positions among the steps. A fault ends a gap, so that the trace shows on which side steps are missing. */
export function tabulateTrace(failure: Traced, shown: readonly number[]): TraceTable {
  const { invariant, at: end, run, unanswered } = failure;
  const losses = findLosses(failure);

  function toRow(step: TimedExchange, position: number): StepRow {
    const actions = describeActions(
      step.actions.filter((action) => !isWarning(action)),
      losses,
    );
    const remark = isSentBeforeFault(failure, step) ? ' [sent before the fault]' : '';
    return {
      kind: 'step',
      position,
      time: formatTime(step.at),
      node: nameOf(step.node),
      mark: step.role ?? '',
      clock: formatTime(step.input.clock),
      input: shorten(describeInput(step.input), maxInputLength) + remark,
      actions: actions.length > 0 ? actions : [step === unanswered ? '(no valid answer)' : '(nothing)'],
    };
  }

  const steps = [...failure.steps, ...(unanswered === undefined ? [] : [unanswered])]
    .map((step, position) => ({ kind: 'step', at: step.at, step, position }) as const)
    .filter(({ step }) => step === unanswered || isTraced(step, end));
  // The nodes start before a fault at time zero begins. At any other time, a fault comes before the steps of that
  // instant.
  const entries = [
    ...steps.filter(({ at }) => at === 0),
    ...faultNotesOf(run.scenario).flatMap((note) => (note.at <= end ? [{ kind: 'fault', ...note } as const] : [])),
    ...steps.filter(({ at }) => at > 0),
    { kind: 'violation', at: end, text: `${invariant} is violated` } as const,
  ].toSorted((a, b) => a.at - b.at);
  const positions = new Set(shown);
  const rows: (StepRow | NoteRow)[] = [];
  for (const entry of entries) {
    const last = rows.at(-1);
    if (entry.kind !== 'step') rows.push({ kind: entry.kind, time: formatTime(entry.at), text: entry.text });
    else if (positions.has(entry.position) || entry.step === unanswered) rows.push(toRow(entry.step, entry.position));
    else if (last?.kind === 'gap') last.positions.push(entry.position);
    else rows.push({ kind: 'gap', time: formatTime(entry.at), positions: [entry.position] });
  }
  return { columns: chooseColumns(failure), rows };
}

export function describeNote(row: NoteRow): string {
  if (row.kind === 'gap') return `... ${pluralise(row.positions.length, 'step')} not shown`;
  return `${row.kind === 'fault' ? '--' : '!!'} ${row.text}`;
}

/** The table as aligned lines. A note has no columns. */
export function formatTrace({ columns, rows }: TraceTable): readonly string[] {
  const timeWidth = Math.max(...rows.map(({ time }) => time.length));
  const lines = [
    [...columns.map(({ title }) => title), 'actions'],
    ...rows
      .map((row) => ({ ...row, time: row.time.padStart(timeWidth) }))
      .flatMap((row): readonly (string | readonly string[])[] =>
        row.kind === 'step'
          ? row.actions.map((action, i) => [...columns.map(({ key }) => (i === 0 ? row[key] : '')), action])
          : [`${row.time}  ${describeNote(row)}`],
      ),
  ];
  const table = formatTable(
    lines.map((line) => (typeof line === 'string' ? [] : line)),
    { leftColumns: columns.length + 1 },
  );
  return lines.map((line, i) => (typeof line === 'string' ? line : (table[i] ?? '')));
}
