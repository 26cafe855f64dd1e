/** Cuts out one ordinary entry, and tells it. Its own messages stand out, and only they are counted. */

import { messageNameOf, programFamilyOf } from '../../../core/message-names.ts';
import { sameStepUs } from '../../../diagrams/in-order.ts';
import type { Mark } from '../../../diagrams/types.ts';
import type { LockEntry as Entry, RecordedMessage as Message, OrdinaryEntry } from '../../facts/episodes.ts';
import {
  cutRecord,
  hasEnded,
  hasEntered,
  isSameEntry,
  knowsRequest,
  type LockSource,
} from '../../journal/lock-record.ts';
import { hasCoordinator, hasToken, purposeOf, senderOf } from '../../sentences/algorithms.ts';
import { describeFact, type Fact } from '../../sentences/facts.ts';
import { type Draft, type Explainer, type NodeLabels, wordDraft } from '../story.ts';
import { leads } from './pictures.ts';
import { notesIf, tellLock } from './story.ts';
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

/** The other entries that were inside together with the subject. */
const rivalsOf = ({ subject, entries }: OrdinaryEntry): readonly Entry[] =>
  entries.filter(
    ({ node, enterUs, endUs }) => node !== subject.node && enterUs < subject.endUs && subject.enterUs < endUs,
  );

function countMessages({ subject, entries, messages: all, algorithm }: OrdinaryEntry) {
  const messages = ownMessagesOf(subject, entries, all);
  const isOfProgram = messages.some(({ kind }) => programFamilyOf(kind) !== undefined);
  return {
    names: messages.filter(({ outcome }) => outcome === 'received').map(({ kind }) => messageNameOf(kind)),
    // Repeated attempts count once, as in the diagram.
    lost: new Set(messages.filter(isLost).map(({ kind, from, to }) => `${kind} ${from} ${to}`)).size,
    of: isOfProgram ? 'any-entry' : hasToken(algorithm) ? 'entry' : 'entry-and-exit',
  } as const;
}

function summariseEntry(record: OrdinaryEntry): Fact {
  const { subject: entry } = record;
  const { node } = entry;
  if (!hasEntered(entry)) return { kind: 'still-waiting', node };
  const others = [...new Set(rivalsOf(record).map((rival) => rival.node))];
  if (others.length > 0) return { kind: 'entered-beside', node, others };
  const waitUs = knowsRequest(entry) ? entry.enterUs - entry.requestUs : null;
  const end = !hasEnded(entry) ? 'inside' : entry.isCutShort ? 'crashed' : 'left';
  const cost = end === 'left' && record.isCounted ? countMessages(record) : undefined;
  return { kind: 'entered', node, waitUs, end, cost };
}

/** Says why an entry is not as in the textbook, or has no messages. */
function explainEntry(record: OrdinaryEntry): readonly Fact[] {
  const { subject, entries, messages, absences, recoveries, algorithm } = record;
  const { node, requestUs, enterUs, endUs } = subject;
  const recovery = recoveries.findLast(({ atUs }) => requestUs <= atUs && atUs <= endUs);
  if (recovery !== undefined) return [{ kind: 'lock-step', step: recovery }];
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
  if (first) return [{ kind: 'resent', node, name: messageNameOf(first.kind), peer: first.to }];
  return notesIf({ 'is-coordinator': hasCoordinator(algorithm) && leads(record, node, enterUs) });
}

/** Every node's events keep their order. Bars show who waits and who is inside, so few marks are needed. */
function drawEntry(record: OrdinaryEntry, nodeLabels: NodeLabels): Draft {
  const { subject, entries } = record;
  const whole = diagramOf(record, nodeLabels);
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
  const keys = notesIf({
    'grey-messages-key': arrows.some(({ isFaint }) => isFaint),
    'other-messages-hidden': arrows.length < whole.arrows.length,
    'messages-unknown': record.lacksMessages,
  });
  return {
    text: [summariseEntry(record)],
    picture: { kind: 'diagram', lanes: whole.lanes, arrows, marks, bars },
    note: [...explainEntry(record), ...keys],
  };
}

export const entryExplainer: Explainer<OrdinaryEntry> = {
  headline: (record, { nameOf }) => describeFact(summariseEntry(record), nameOf),
  figures: (record, nodeLabels) => [wordDraft(drawEntry(record, nodeLabels), nodeLabels.nameOf)],
  story: (record, nodeLabels) =>
    tellLock(record, timelineOf(record, diagramOf(record, nodeLabels)), drawEntry(record, nodeLabels), nodeLabels),
};
