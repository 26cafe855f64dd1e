/** The textbook's pictures of a lock: the coordinator's queue, the token on its ring, and the deferred replies. */

import type { CatalogueEntry as Algorithm } from '../../../runtime/node/catalogue.ts';
import type { LockEntry as Entry, RecordedMessage as Message } from '../../facts/episodes.ts';
import { knowsRequest, never } from '../../journal/lock-record.ts';
import { purposeOf } from '../../sentences/algorithms.ts';
import { type LessonNode, maxLabelledSize, type RingPicture, startingWith } from '../pictures.ts';
import type { LockGroup, Timeline } from './timeline.ts';

/** What the steps up to one of them have shown. */
interface Moment {
  /** The time of the latest of these steps. */
  readonly atUs: number;
  readonly inside: readonly Entry[];
  readonly waiting: readonly Entry[];
  /** Includes those from before the first step, if a request is older than that. */
  readonly delivered: readonly Message[];
  readonly absences: ReadonlyMap<number, string>;
  readonly crashedHolder: number | undefined;
}

/** The node that crashed inside, until the lock has reacted or the node is back. */
function findCrashedHolder(entries: readonly Entry[], marks: LockGroup['marks']): number | undefined {
  const last = marks.findLast(({ what }) => what !== 'ask');
  if (last?.what !== 'stop') return undefined;
  return entries.find(({ node, enterUs, isCutShort }) => node === last.node && isCutShort && enterUs <= last.atUs)
    ?.node;
}

export function momentOf({ span: [fromUs], entries, messages, diagram, groups }: Timeline, count: number): Moment {
  const shown = groups.slice(0, count);
  const marks = shown.flatMap((group) => group.marks);
  const arrows = shown.flatMap((group) => group.arrows);
  const absences = new Map(
    diagram.bars.filter((bar) => bar.kind === 'down' && bar.fromUs < fromUs).map(({ node, text }) => [node, `${text}`]),
  );
  for (const { what, node, text } of marks) {
    if (what === 'stop') absences.set(node, text);
    if (what === 'return') absences.delete(node);
  }
  const has = (entry: Entry, what: 'ask' | 'enter' | 'leave', atUs: number): boolean =>
    atUs < fromUs || marks.some((mark) => mark.what === what && mark.entry === entry);
  const hasEnded = (entry: Entry): boolean =>
    entry.isCutShort
      ? marks.some(({ what, node, atUs }) => what === 'stop' && node === entry.node && atUs >= entry.endUs)
      : has(entry, 'leave', entry.endUs);
  const open = entries.filter((entry) => !hasEnded(entry));
  const inside = open.filter((entry) => has(entry, 'enter', entry.enterUs));
  const earlier = messages.filter(({ sentUs }) => sentUs < fromUs);
  // A request is drawn as arrived in its own step, but cannot count before the receiver's earlier entry or exit.
  const later = groups.slice(shown.length).flatMap((group) => group.marks);
  const isEarly = ({ kind, to, sentUs, delayUs }: Message): boolean =>
    purposeOf(kind) === 'request' &&
    later.some(({ what, node, atUs }) => what !== 'ask' && node === to && atUs < sentUs + delayUs);
  return {
    atUs: Math.max(fromUs, ...marks.map(({ atUs }) => atUs), ...arrows.map(({ sentUs }) => sentUs)),
    inside,
    waiting: open.filter((entry) => !inside.includes(entry) && has(entry, 'ask', entry.requestUs)),
    delivered: [...earlier, ...arrows.map(({ message }) => message)].filter(
      (message) => message.outcome === 'received' && !isEarly(message),
    ),
    absences,
    crashedHolder: findCrashedHolder(entries, marks),
  };
}

const findRequest = ({ delivered }: Moment, { node, requestUs }: Entry, to: number): Message | undefined =>
  delivered.find((m) => m.from === node && m.to === to && m.sentUs >= requestUs && purposeOf(m.kind) === 'request');

const isAnswered = ({ delivered }: Moment, request: Message): boolean =>
  delivered.some(
    ({ kind, from, to, sentUs }) =>
      from === request.to &&
      to === request.from &&
      sentUs >= request.sentUs + request.delayUs &&
      ['reply', 'grant', 'lease'].includes(purposeOf(kind)),
  );

/** The requests that have reached the coordinator and have no grant yet, in the order of their arrival. */
function queueAt(moment: Moment, coordinator: number): readonly number[] {
  const queued = moment.waiting.flatMap((entry) => {
    if (entry.node === coordinator) return { node: entry.node, atUs: entry.requestUs };
    const request = findRequest(moment, entry, coordinator);
    return request && !isAnswered(moment, request) ? { node: entry.node, atUs: request.sentUs + request.delayUs } : [];
  });
  return queued.sort((a, b) => a.atUs - b.atUs).map(({ node }) => node);
}

const isEarlier = (a: Entry, b: Entry): boolean => (Number(a.timestamp) - Number(b.timestamp) || a.node - b.node) < 0;

/** The nodes whose requests have reached a node that is inside or has an earlier request, and have no reply yet. */
const deferredBy = (moment: Moment, own: Entry): readonly number[] =>
  moment.waiting
    .filter((other) => {
      const request = findRequest(moment, other, own.node);
      return request && !isAnswered(moment, request) && (moment.inside.includes(own) || isEarlier(own, other));
    })
    .map(({ node }) => node)
    .sort((a, b) => a - b);

/** A lock sends a token again if the acknowledgement is lost. The sender has not had it since. */
function isRepeat({ messages, recoveries }: Timeline, { from, sentUs }: Message): boolean {
  const passes = messages.filter((m) => purposeOf(m.kind) === 'token' && m.outcome === 'received' && m.sentUs < sentUs);
  const last = passes.findLast((pass) => pass.from === from || pass.to === from);
  return last?.from === from && !recoveries.some(({ node, atUs }) => node === from && atUs > last.sentUs);
}

/** Where the token is after some groups. Before its first move, it is at the node that then uses it. */
export function findToken(timeline: Timeline, count: number): number | undefined {
  const { groups, entries, messages, span } = timeline;
  const moves = groups.map(({ arrows, marks }) => ({
    pass: arrows.findLast(({ message }) => purposeOf(message.kind) === 'token' && !isRepeat(timeline, message)),
    creator: marks.find((mark) => mark.what === 'recovery' && mark.step.kind === 'regenerated')?.node,
    user: marks.find(({ what }) => what === 'enter')?.node,
  }));
  const isMove = ({ pass, creator, user }: (typeof moves)[number]): boolean => (pass ?? creator ?? user) !== undefined;
  const last = moves.slice(0, count).findLast(isMove);
  if (last?.pass !== undefined) return last.pass.outcome === 'received' ? last.pass.to : undefined;
  if (last !== undefined) return last.creator ?? last.user;
  const first = moves.find(isMove);
  const holder = entries.find(({ enterUs }) => enterUs < span[0])?.node;
  const user = first?.pass?.from ?? first?.user;
  // A token that was lost on its way there arrives only when its link has repeated it.
  const before = messages.findLast(({ kind, sentUs }) => purposeOf(kind) === 'token' && sentUs < span[0]);
  return holder ?? (before?.to === user && before?.outcome !== 'received' ? undefined : user);
}

/** A leader that crashes still leads in the instant of its last step. */
export const leads = ({ leaders }: Pick<Timeline, 'leaders'>, id: number, atUs: number): boolean =>
  leaders.some(({ node, fromUs, toUs }) => node === id && (fromUs ?? atUs) <= atUs && atUs <= (toUs ?? never));

/** The picture after the first `count` groups, with the arrows of the last of them. */
export function drawLock(
  kind: Algorithm['picture'],
  timeline: Timeline,
  members: readonly LessonNode[],
  count: number,
): RingPicture {
  const moment = momentOf(timeline, count);
  const { atUs, inside, waiting, absences } = moment;
  const leaders = kind === 'queue' ? members.filter(({ id }) => !absences.has(id) && leads(timeline, id, atUs)) : [];
  const coordinator = leaders.length === 1 ? leaders[0] : undefined;
  const token = kind === 'token-on-ring' ? findToken(timeline, count) : undefined;
  const tokenAt = token === undefined || absences.get(token) === 'down' ? undefined : token;
  const arrows = timeline.groups[count - 1]?.arrows ?? [];
  const nodes = members.map((member): RingPicture['nodes'][number] => {
    const { id, name } = member;
    const entry = [...inside, ...waiting].find(({ node }) => node === id);
    const absence = absences.get(id);
    const activity = entry && (inside.includes(entry) ? 'inside' : 'waits');
    const deferred = kind === 'timestamps' && entry ? deferredBy(moment, entry) : [];
    const stamp = kind === 'timestamps' && entry && knowsRequest(entry) ? ` (${entry.timestamp}, ${id})` : '';
    const states = [activity && (activity === 'waits' ? 'waiting' : 'holder'), absence].filter(Boolean).join(', ');
    const details = [
      leaders.includes(member) && 'coordinator',
      id === tokenAt && `${arrows.some(({ to }) => to === id) ? 'gets' : 'has'} the TOKEN`,
      id === token && tokenAt === undefined && 'TOKEN lost',
      id === moment.crashedHolder && coordinator !== undefined && 'still has the GRANT',
      deferred.length > 0 && `defers REPLY to ${deferred.join(', ')}`,
    ];
    return {
      ...member,
      name: `${id}`,
      state: absence ? 'down' : activity,
      caption: `${name}${stamp}${states && `: ${states}`}`,
      detail: details.filter(Boolean).join(', '),
    };
  });
  // The first coordinator stands at the top, below its queue.
  const first = kind === 'queue' ? members.find(({ id }) => leads(timeline, id, timeline.span[0])) : undefined;
  const queued = coordinator ? queueAt(moment, coordinator.id).flatMap((id) => members.filter((m) => m.id === id)) : [];
  const queueTitle = coordinator ? `queue at ${coordinator.name}` : 'no single coordinator';
  return {
    kind: 'ring',
    nodes: startingWith(nodes, first?.id),
    arrows:
      arrows.length > 1 || members.length > maxLabelledSize ? arrows.map((one) => ({ ...one, label: '' })) : arrows,
    isUnlinked: kind !== 'token-on-ring',
    tokenAt,
    queue: kind === 'queue' ? { title: queueTitle, nodes: queued } : undefined,
  };
}
