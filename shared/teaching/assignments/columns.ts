/** Puts the steps of a failing run into the columns of a step diagram. */

import { describeSigned } from '../../core/text/duration.ts';
import { microseconds } from '../../core/time.ts';
import type { InputLine, ProgramAction, UserMessage } from '../../runtime/program/protocol.ts';
import { formatTimestamp } from './text.ts';
import type { Failure, TimedExchange } from './types.ts';

interface Point {
  readonly node: number;
  readonly column: number;
}

/** A step or a crash. `cause` is empty if a message caused the step, because the message's arrow shows the cause. */
interface Mark extends Point {
  readonly isCrash: boolean;
  readonly cause: string;
  readonly effect: string;
}

interface Arrow {
  readonly from: Point;
  readonly to: number;
  readonly message: UserMessage;
  /** The column in which the message arrived; `late` if it arrived after the last column. */
  arrival: number | 'late' | 'lost';
}

interface Bar {
  readonly kind: 'down' | 'leads' | 'inside';
  readonly node: number;
  readonly from: number;
  to: number;
}

export interface Columns {
  /** The true time of the first mark in each column. */
  readonly columns: readonly number[];
  readonly marks: readonly Mark[];
  readonly arrows: readonly Arrow[];
  readonly bars: readonly Bar[];
}

/** Messages that arrive at different nodes within this time share a column. */
const sameColumnUs = 50_000;

type Crash = { readonly at: number; readonly node: number } & Partial<
  Record<'input' | 'actions' | 'sent' | 'received' | 'role', undefined>
>;
type Sent = { readonly at: number; readonly arrow: Arrow };

/**
 * A message that no step received counts as still in transit if it was sent less than this before the end of the run,
 * and was not reported as lost.
 */
const maxDelayUs = 1_000_000;

type FailedRun = Pick<Failure, 'at' | 'steps' | 'unanswered'> & { readonly run: Pick<Failure['run'], 'history'> };

export function columnsOf({ at: untilUs, steps, unanswered, run }: FailedRun): Columns {
  const crashes = run.history.flatMap(({ kind, node, trueUs }): readonly Crash[] =>
    kind === 'node.stopped' ? [{ at: trueUs, node }] : [],
  );
  const columns: number[] = [];
  const marks: Mark[] = [];
  /** By the id of the message. */
  const sent = new Map<number | undefined, Sent>();
  const bars: Bar[] = [];
  const lastColumns = new Map<number, number>();
  let hasOnlyMessages = false;

  for (const item of [...steps, ...(unanswered === undefined ? [] : [unanswered]), ...crashes].sort(
    (a, b) => a.at - b.at,
  )) {
    const { at, node, input, actions = [] } = item;
    const arrow = item.input?.type === 'message' ? sent.get(item.received)?.arrow : undefined;
    if (at > untilUs) {
      if (arrow?.arrival === 'lost') arrow.arrival = 'late';
      continue;
    }
    const done = item === unanswered ? 'fails here' : (actions.flatMap(effectOf).at(-1) ?? '');
    const effect = item.role?.length === 1 ? [item.role, done].filter(Boolean).join(': ') : done;
    const isPlainMessage =
      input?.type === 'message' && item !== unanswered && !actions.some(({ type }) => type === 'enter');
    const gapUs = at - (columns.at(-1) ?? Number.NEGATIVE_INFINITY);
    const isAfterCauses = Math.max(lastColumns.get(node) ?? -1, arrow?.from.column ?? -1) < columns.length - 1;
    if (!isAfterCauses || gapUs > (hasOnlyMessages && isPlainMessage ? sameColumnUs : 0)) {
      columns.push(at);
      hasOnlyMessages = true;
    }
    hasOnlyMessages &&= isPlainMessage;
    const point = { node, column: columns.length - 1 };
    lastColumns.set(node, point.column);
    marks.push({
      ...point,
      isCrash: input === undefined,
      cause: input === undefined ? 'crash' : causeOf(input),
      effect,
    });
    if (arrow?.arrival === 'lost') arrow.arrival = point.column;
    for (const [i, { to, message }] of actions.filter((action) => action.type === 'send').entries())
      sent.set(item.sent?.[i], { at, arrow: { from: point, to, message, arrival: 'lost' } });
    updateBars(bars, point, item);
  }
  const endUs = Math.max(untilUs, run.history.at(-1)?.trueUs ?? 0);
  const losses = run.history.filter((event) => event.kind === 'message.dropped' || event.kind === 'message.unanswered');
  for (const { at, arrow } of sent.values()) {
    const isReported = (): boolean =>
      losses.some(({ node, to, trueUs }) => node === arrow.from.node && to === arrow.to && trueUs >= at);
    if (arrow.arrival === 'lost' && endUs - at < maxDelayUs && !isReported()) arrow.arrival = 'late';
  }
  return { columns, marks, arrows: [...sent.values()].map(({ arrow }) => arrow), bars };
}

function updateBars(bars: Bar[], { node, column }: Point, { input, actions = [] }: TimedExchange | Crash): void {
  const open = (kind: Bar['kind']): Bar | undefined =>
    bars.findLast((bar) => bar.node === node && bar.kind === kind && bar.to === Infinity);
  const set = (kind: Bar['kind'], isOn: boolean): void => {
    const bar = open(kind);
    if (isOn && bar === undefined) bars.push({ kind, node, from: column, to: Infinity });
    else if (!isOn && bar !== undefined) bar.to = column;
  };
  set('down', input === undefined);
  if (input === undefined) set('leads', false);
  if (input === undefined || input.type === 'release') set('inside', false);
  if (input?.type === 'leader') set('leads', input.id === node);
  for (const action of actions) {
    if (action.type === 'enter') set('inside', true);
    if (action.type === 'leader') set('leads', action.id === node);
  }
}

const nameOf = (id: number | null): string => (id === null ? 'nobody' : `n${id}`);

function causeOf(input: InputLine): string {
  if (input.type === 'message') return '';
  if (input.type === 'timer') return `timer ${input.name}`;
  if (input.type === 'send') return input.type;
  if (input.type === 'leader') return `leader ${nameOf(input.id)}`;
  return 'peer' in input ? `${input.type} ${nameOf(input.peer)}` : input.type;
}

function effectOf(action: ProgramAction): readonly string[] {
  if (action.type === 'leader')
    return [`follow ${nameOf(action.id)}${typeof action.term === 'number' ? `, term ${action.term}` : ''}`];
  if (action.type === 'report') return [formatTimestamp(action.timestamp)];
  if (action.type === 'adjust') return [describeSigned(microseconds(action.by), true)];
  return action.type === 'enter' ? ['enter'] : [];
}
