import { type DiagramStep, stepsFor } from '../../../diagrams/in-groups.ts';
import type { Arrow, Bar, Mark, StepDiagram } from '../../../diagrams/types.ts';
import type { LockEntry, LockRecord, LockStep, RecordedMessage, Span } from '../../facts/episodes.ts';
import { knowsRequest, never } from '../../journal/lock-record.ts';
import { purposeOf } from '../../sentences/algorithms.ts';
import { arrowOf, labelled } from '../arrows.ts';
import { absenceMarksOf } from '../periods.ts';
import type { NodeLabels } from '../story.ts';

export interface LockArrow extends Arrow {
  readonly message: RecordedMessage;
}

export type LockMark = Mark &
  (
    | { readonly what: 'ask' | 'enter' | 'leave'; readonly entry: LockEntry }
    | { readonly what: 'stop' | 'return' }
    /** A step that is no part of an ordinary entry. */
    | { readonly what: 'recovery'; readonly step: LockStep }
  );

export interface LockGroup extends DiagramStep {
  readonly arrows: LockArrow[];
  readonly marks: LockMark[];
}

export interface LockDiagram extends StepDiagram {
  readonly arrows: readonly LockArrow[];
  readonly marks: readonly LockMark[];
}

export interface Timeline extends LockRecord {
  readonly diagram: LockDiagram;
  readonly groups: readonly LockGroup[];
}

const entrySteps = { ask: 'asks', enter: 'enters', leave: 'leaves' } as const;

/** A coordinator can leave, or take the lock back, and enter in one step. */
const orderInInstant: readonly LockMark['what'][] = ['return', 'leave', 'recovery', 'ask', 'enter', 'stop'];

/** A free coordinator, or a node that has the token, needs no message. */
const entersAtOnce = (entry: LockEntry): boolean => knowsRequest(entry) && entry.enterUs === entry.requestUs;

function marksOf(entry: LockEntry): readonly LockMark[] {
  const mark = (what: keyof typeof entrySteps, atUs: number): LockMark => ({
    ...labelled({ kind: entrySteps[what] }),
    what,
    entry,
    atUs,
    node: entry.node,
    kind: 'step',
  });
  return [
    ...(knowsRequest(entry) && !entersAtOnce(entry) ? [mark('ask', entry.requestUs)] : []),
    { ...mark('enter', entry.enterUs), ...(entersAtOnce(entry) && labelled({ kind: 'enters-at-once' })) },
    ...(entry.isCutShort ? [] : [mark('leave', entry.endUs)]),
  ];
}

/** A crash is timed from the node's last step, and must come after the messages of that step. */
const toPresence = (mark: Mark): LockMark =>
  mark.kind === 'crash' ? { ...mark, what: 'stop', atUs: mark.atUs + 0.5 } : { ...mark, what: 'return' };

const recoveryTexts: Readonly<Partial<Record<LockStep['kind'], string>>> = {
  leader: 'leads',
  coordinator: 'takes over',
  reclaimed: 'takes the lock back',
  regenerated: 'creates a token',
  skipped: 'skips',
  lapsed: 'lease expires',
  fenced: 'write refused',
};

function recoveryMarksOf(step: LockStep): readonly LockMark[] {
  const text = recoveryTexts[step.kind];
  return text === undefined ? [] : [{ what: 'recovery', kind: 'step', node: step.node, atUs: step.atUs, text, step }];
}

/** The messages that were sent in a span, and a token that was on its way at its beginning. */
export const messagesInSpan = (
  messages: readonly RecordedMessage[],
  [fromUs, toUs]: Span,
): readonly RecordedMessage[] =>
  messages.filter(
    ({ kind, sentUs, delayUs }) => sentUs <= toUs && sentUs + (purposeOf(kind) === 'token' ? delayUs : 0) >= fromUs,
  );

/** A lock repeats a message that gets no answer. Only the first attempt is kept. */
function arrowsOf({ messages, span, absences }: LockRecord): readonly LockArrow[] {
  const failed = new Set<string>();
  return messagesInSpan(messages, span).flatMap((message): readonly LockArrow[] => {
    const key = `${message.kind} ${message.from} ${message.to}`;
    if (message.outcome === 'received') failed.delete(key);
    else if (failed.has(key)) return [];
    else failed.add(key);
    return [{ ...arrowOf(message, absences), message }];
  });
}

function barsOf({ span: [fromUs, toUs], entries, absences }: LockRecord): readonly Bar[] {
  function barOf(kind: Bar['kind'], node: number, beginUs: number, endUs: number, text = ''): readonly Bar[] {
    if (beginUs > toUs || endUs < fromUs || (kind === 'waits' && beginUs === endUs)) return [];
    const untilUs = endUs > toUs ? undefined : endUs;
    return [{ kind, node, fromUs: beginUs < fromUs ? Number.NEGATIVE_INFINITY : beginUs, untilUs, text }];
  }
  return [
    ...entries.flatMap(({ node, requestUs, enterUs, endUs }) => [
      ...barOf('waits', node, requestUs, Math.min(enterUs, endUs)),
      ...barOf('inside', node, enterUs, endUs),
    ]),
    ...absences.flatMap((one) => barOf('down', one.node, one.fromUs ?? -never, one.toUs ?? never, one.state)),
  ];
}

/** `steps` are those of a crash. */
export function diagramOf(record: LockRecord, { nodes }: NodeLabels, steps: readonly LockStep[] = []): LockDiagram {
  const lanes = nodes.filter(({ role }) => role === 'member');
  const { span, entries, absences, recoveries } = record;
  const isRecorded = (step: LockStep): boolean =>
    recoveries.some(({ kind, node, atUs }) => kind === step.kind && node === step.node && atUs === step.atUs);
  const marks = [
    ...entries.flatMap(marksOf),
    ...absenceMarksOf(absences).map(toPresence),
    ...[...steps.filter((step) => !isRecorded(step)), ...recoveries].flatMap(recoveryMarksOf),
  ]
    .filter(({ atUs }) => atUs >= span[0] && Math.floor(atUs) <= span[1])
    .sort((a, b) => orderInInstant.indexOf(a.what) - orderInInstant.indexOf(b.what));
  return { lanes, arrows: arrowsOf(record), marks, bars: barsOf(record) };
}

/**
 * The times by which the marks are put into steps. A message arrives within its step, so a node that enters at once goes
 * before the messages that were still on their way to it. Requests share a step if nothing happened between them.
 */
function orderOf(marks: readonly LockMark[], arrows: readonly Arrow[]): readonly number[] {
  const others = marks.filter(({ what }) => what !== 'ask');
  const arrivals = arrows.filter(({ outcome }) => outcome === 'received').map(({ endUs }) => endUs);
  const lastChangeUs = (beforeUs: number, changes: readonly number[]): number =>
    Math.max(...[...arrivals, ...changes].filter((us) => us <= beforeUs));
  const firstAskUs = (afterUs: number, atUs: number): number =>
    Math.min(atUs, ...marks.filter((mark) => mark.what === 'ask' && mark.atUs >= afterUs).map((mark) => mark.atUs));
  const moved = others.map((mark) => {
    if (mark.what !== 'enter' || !entersAtOnce(mark.entry)) return mark.atUs;
    const changes = others.filter((other) => other !== mark).map(({ atUs }) => atUs);
    const changeUs = lastChangeUs(mark.atUs, changes);
    return Math.max(changeUs, firstAskUs(changeUs, mark.atUs) - 0.25);
  });
  return marks.map((mark) =>
    mark.what === 'ask'
      ? firstAskUs(lastChangeUs(mark.atUs, moved), mark.atUs)
      : (moved[others.indexOf(mark)] as number),
  );
}

/** No reply causes another, so neighbouring steps of replies are one step. */
function joinReplies(groups: readonly LockGroup[]): readonly LockGroup[] {
  const joined: LockGroup[] = [];
  for (const group of groups) {
    const last = joined.at(-1);
    const areReplies =
      group.kind === 'send' && group.arrows.every(({ message }) => purposeOf(message.kind) === 'reply');
    const isRepeat = group.arrows.some((a) => last?.arrows.some((b) => a.from === b.from && a.to === b.to));
    if (areReplies && last?.label === group.label && !isRepeat) last.arrows.push(...group.arrows);
    else joined.push({ ...group, arrows: [...group.arrows] });
  }
  return joined;
}

export function timelineOf(record: LockRecord, diagram: LockDiagram): Timeline {
  const { marks, arrows } = diagram;
  // Nothing is grouped across a wait. As waits, the marks therefore keep their order.
  const barriers = orderOf(marks, arrows).map((atUs, i): Mark => ({ ...(marks[i] as Mark), atUs, kind: 'wait' }));
  const groups = stepsFor({ ...diagram, marks: barriers, bars: [] }, 0, 1).map((group): LockGroup => {
    const own = group.marks.map((barrier) => marks[barriers.indexOf(barrier)] as LockMark);
    return { ...group, kind: own[0]?.kind ?? 'send', arrows: group.arrows as LockArrow[], marks: own };
  });
  return { ...record, diagram, groups: joinReplies(groups) };
}
