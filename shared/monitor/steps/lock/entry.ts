/** Cuts out one ordinary entry, and tells it. Its own messages stand out, and only they are counted. */

import { messageNameOf, programFamilyOf } from '../../../core/message-names.ts';
import { formatAll, pluralise } from '../../../core/text/plural.ts';
import { sameStepUs } from '../../../simulation/diagram/in-order.ts';
import type { Mark } from '../../../simulation/diagram/types.ts';
import type { LockEntry as Entry, RecordedMessage as Message, OrdinaryEntry } from '../../journal/episodes.ts';
import {
  cutRecord,
  hasEnded,
  hasEntered,
  isSameEntry,
  knowsRequest,
  type LockSource,
} from '../../journal/lock-record.ts';
import { hasCoordinator, hasToken, purposeOf, senderOf } from '../../sentences/algorithms.ts';
import { formatTimeSpan } from '../../sentences/format.ts';
import { describeLockStep, listNodes } from '../../sentences/lock.ts';
import type { Cast, StoryStep, Teller } from '../story.ts';
import { leads } from './pictures.ts';
import { tellLock } from './story.ts';
import { diagramOf, type LockArrow, messagesInSpan, timelineOf } from './timeline.ts';

/** With more messages of other entries than this, only those that hand the lock on are drawn. */
const maxOtherMessages = 8;
/** On a ring, a node can hold the token for this long without wanting the lock. */
const maxRestUs = 300_000;

const isLost = ({ outcome }: Message): boolean => outcome !== 'received' && outcome !== 'flying';

/** A request or a release serves its sender's entry, an answer its receiver's, and a token that of a waiting node. */
function serves(message: Message, entry: Entry, entries: readonly Entry[]): boolean {
  const { kind, from, to, sentUs } = message;
  const delayUs = isLost(message) ? 0 : message.delayUs;
  const isWaiting = (one: Entry): boolean =>
    one.requestUs <= sentUs + (purposeOf(kind) === 'token' ? delayUs : 0) + sameStepUs &&
    sentUs < Math.min(one.enterUs, one.endUs);
  const isForOther = (node: number): boolean =>
    entries.some((one) => !isSameEntry(one, entry) && one.node === node && isWaiting(one));
  // The purposes of a program's messages are unknown.
  if (programFamilyOf(kind) !== undefined) return from === entry.node || to === entry.node;
  const purpose = purposeOf(kind);
  if (purpose === 'token') return sentUs < entry.enterUs && sentUs + delayUs >= entry.requestUs && !isForOther(to);
  if (purpose === 'request' && senderOf(kind)?.topology === 'tree')
    return isWaiting(entry) && (from === entry.node || !isForOther(from));
  return (['request', 'release', 'renewal'].includes(purpose) ? from : to) === entry.node;
}

export const ownMessagesOf = (entry: Entry, entries: readonly Entry[], all: readonly Message[]): readonly Message[] =>
  messagesInSpan(all, [entry.requestUs, entry.endUs + sameStepUs]).filter((one) => serves(one, entry, entries));

/** A message in transit, as to a paused node, may still be delivered. */
export function knowsMessagesOf(source: LockSource, entry: Entry): boolean {
  const span = [entry.requestUs, entry.endUs + sameStepUs] as const;
  if (!knowsRequest(entry) || entry.endUs >= source.messagesUpToUs || source.lacksMessages(...span)) return false;
  return messagesInSpan(source.messagesBetween(...span), span).every(({ outcome }) => outcome !== 'flying');
}

/**
 * On a ring, the span includes the token's way once round before the entry, and its next pass. It ends with the next
 * entry if a node was waiting at the exit, or the queue would look stuck. `entries` are those known at `nowUs`.
 */
export function cutEntry(
  source: LockSource,
  algorithm: string,
  subject: Entry,
  entries: readonly Entry[],
  nowUs: number,
): OrdinaryEntry {
  const { node, requestUs, enterUs, endUs } = subject;
  const { length } = source.members;
  const around = [requestUs - length * maxRestUs, Math.min(nowUs, endUs + maxRestUs)] as const;
  const passes = messagesInSpan(source.messagesBetween(...around), around).filter(
    ({ kind }) => senderOf(kind)?.topology === 'ring',
  );
  const [first] = passes.filter(({ sentUs }) => sentUs < enterUs).slice(1 - length);
  const next = passes.find(({ from, sentUs }) => from === node && sentUs >= endUs);
  const later = entries.filter((entry) => hasEntered(entry) && entry.enterUs >= endUs);
  const nextEntryUs = later.some((one) => one.requestUs <= endUs) ? Math.min(...later.map((one) => one.enterUs)) : 0;
  const toUs = Math.max(Math.min(nowUs, endUs + sameStepUs), next?.sentUs ?? 0, nextEntryUs);
  const record = cutRecord(source, algorithm, [Math.min(requestUs, first?.sentUs ?? requestUs), toUs]);
  return { ...record, kind: 'entry', subject, isCounted: knowsMessagesOf(source, subject) };
}

/** `3 messages: REQUEST, GRANT and RELEASE`, or `8 messages: 4 REQUEST and 4 REPLY`. Only delivered ones count. */
function describeMessages(messages: readonly Message[]): string {
  const delivered = messages.filter(({ outcome }) => outcome === 'received');
  const kinds = [...Map.groupBy(delivered, ({ kind }) => messageNameOf(kind))];
  if (delivered.length === 0) return 'no messages';
  const names = kinds.map(([name, { length }]) => (kinds.length === delivered.length ? name : `${length} ${name}`));
  return kinds.length === 1 && delivered.length > 1
    ? `${names[0]} messages`
    : `${pluralise(delivered.length, 'message')}: ${formatAll(names)}`;
}

/** Repeated attempts count once, as in the diagram. */
function describeLosses(messages: readonly Message[]): string {
  const { size } = new Set(messages.filter(isLost).map(({ kind, from, to }) => `${kind} ${from} ${to}`));
  return size === 0 ? '' : `, not counting ${pluralise(size, 'lost message')}`;
}

/** The other entries that were inside together with the subject. */
const rivalsOf = ({ subject, entries }: OrdinaryEntry): readonly Entry[] =>
  entries.filter(
    ({ node, enterUs, endUs }) => node !== subject.node && enterUs < subject.endUs && subject.enterUs < endUs,
  );

function describeEntry(record: OrdinaryEntry, { nameOf }: Cast): string {
  const { subject: entry, algorithm } = record;
  const name = nameOf(entry.node);
  if (!hasEntered(entry)) return `${name} is still waiting for the lock it requested`;
  const rivals = [...new Map(rivalsOf(record).map((rival) => [rival.node, rival])).values()];
  if (rivals.length > 0) return `${name} held the lock at the same time as ${listNodes(rivals, nameOf)}`;
  const when =
    entry.enterUs === entry.requestUs ? 'at once' : `after ${formatTimeSpan(entry.enterUs - entry.requestUs)}`;
  const entered = knowsRequest(entry) ? `${name} entered ${when}` : `${name} entered`;
  if (!hasEnded(entry)) return `${entered} and still holds the lock`;
  if (entry.isCutShort) return `${entered} and crashed in the critical section`;
  if (!record.isCounted) return entered;
  const messages = ownMessagesOf(entry, record.entries, record.messages);
  // Some of a program's messages may serve other entries.
  const isOwn = messages.every(({ kind }) => programFamilyOf(kind) === undefined);
  // A token that is passed on at the exit counts for the next entry.
  const took = hasToken(algorithm) ? 'The entry took' : 'Entry and exit took';
  return `${entered}. ${isOwn ? took : 'Before leaving, it sent or received'} ${describeMessages(messages)}${describeLosses(messages)}`;
}

/** Says why an entry is not as in the textbook, or has no messages. */
function explainEntry(record: OrdinaryEntry, { nameOf }: Cast): string {
  const { subject, entries, messages, absences, recoveries, algorithm } = record;
  const { node, requestUs, enterUs, endUs } = subject;
  const recovery = recoveries.findLast(({ atUs }) => requestUs <= atUs && atUs <= endUs);
  if (recovery !== undefined) return describeLockStep(recovery, nameOf);
  const requests = ownMessagesOf(subject, entries, messages).filter(
    ({ kind, from }) => from === node && purposeOf(kind) === 'request',
  );
  const lastUs = Math.max(...requests.map(({ sentUs }) => sentUs));
  const wasDown = (id: number): boolean =>
    absences.some(
      (one) =>
        one.node === id && one.state === 'down' && (one.fromUs ?? 0) < lastUs && (one.toUs ?? lastUs) > requestUs,
    );
  const first = requests.find(({ to, sentUs }) => sentUs < lastUs - sameStepUs && wasDown(to));
  if (first)
    return `${nameOf(node)} resent its ${messageNameOf(first.kind)} because ${nameOf(first.to)} had gone down.`;
  const isCoordinator = hasCoordinator(algorithm) && leads(record, node, enterUs);
  return isCoordinator ? 'The coordinator does not send messages to itself.' : '';
}

/** Every node's events keep their order. Bars show who waits and who is inside, so few marks are needed. */
function drawEntry(record: OrdinaryEntry, cast: Cast): StoryStep {
  const { subject, entries } = record;
  const whole = diagramOf(record, cast);
  const own = ownMessagesOf(subject, entries, record.messages);
  const isOwn = ({ message }: LockArrow): boolean =>
    own.includes(message) || senderOf(message.kind)?.topology === 'ring';
  const handsOn = ({ from, sentUs }: LockArrow): boolean =>
    sentUs >= subject.endUs ||
    entries.some(({ node, endUs }) => node === from && Math.abs(sentUs - endUs) < sameStepUs);
  const isBusy = whole.arrows.filter((one) => !isOwn(one)).length > Math.max(maxOtherMessages, whole.lanes.length);
  const arrows = whole.arrows
    .filter((arrow) => isOwn(arrow) || !isBusy || handsOn(arrow))
    .map((arrow) => ({ ...arrow, isFaint: !own.includes(arrow.message) }));
  const marks = whole.marks.flatMap((mark): Mark | [] => {
    if (mark.what === 'recovery' || mark.what === 'stop') return mark.what === 'stop' ? { ...mark, text: '' } : mark;
    return 'entry' in mark && isSameEntry(mark.entry, subject) && mark.atUs === subject.requestUs ? mark : [];
  });
  const [rival] = rivalsOf(record);
  // Without a step of its own, an overlap could have no width.
  if (rival !== undefined) {
    const atUs = Math.min(record.span[1], rival.endUs - 1, subject.endUs - 1);
    marks.push({ node: subject.node, atUs, kind: 'wait', text: 'inside, but not alone' });
  }
  const bars = whole.bars.map((bar) => (bar.kind === 'inside' && !rival ? { ...bar, text: 'holding' } : bar));
  const notes = [
    explainEntry(record, cast),
    arrows.some(({ isFaint }) => isFaint) && 'Grey messages belong to other entries.',
    arrows.length < whole.arrows.length && 'Some messages of other entries are hidden.',
    record.lacksMessages && 'Some messages are unknown.',
  ];
  return {
    text: `${describeEntry(record, cast)}.`,
    picture: { kind: 'diagram', lanes: whole.lanes, arrows, marks, bars },
    note: notes.filter(Boolean).join(' '),
  };
}

export const entryTeller: Teller<OrdinaryEntry> = {
  headline: describeEntry,
  figures: (record, cast) => [drawEntry(record, cast)],
  story: (record, cast) => tellLock(record, timelineOf(record, diagramOf(record, cast)), drawEntry(record, cast), cast),
};
