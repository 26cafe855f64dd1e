/** The steps of a record of the lock: how it was at first, one step for each group, and how it ended. */

import type { NameOf } from '../../../core/text/names.ts';
import type { LockEpisode, OrdinaryEntry } from '../../journal/episodes.ts';
import { knowsRequest } from '../../journal/lock-record.ts';
import { describeRule, findAlgorithm, hasCoordinator, hasToken, titleOf } from '../../sentences/algorithms.ts';
import { formatCount, formatTimeSpan } from '../../sentences/format.ts';
import { describeLockStep, listNodes } from '../../sentences/lock.ts';
import { describeStep } from '../arrows.ts';
import { maxRingSize } from '../election/ring.ts';
import { pageOf } from '../pages.ts';
import type { Picture } from '../pictures.ts';
import type { Cast, Story, StoryStep } from '../story.ts';
import { drawLock, findToken, momentOf } from './pictures.ts';
import type { LockGroup, Timeline } from './timeline.ts';

const titles = { entry: 'an entry', crowd: 'competing requests', crash: 'a crash', overlap: 'two holders' } as const;
/** A shorter wait after a crash is no step of its own. */
const minWaitUs = 200_000;
/** An idle token that circles for seconds would make a story that nobody reads. */
const maxGroups = 150;

const sendersOf = ({ arrows }: LockGroup): readonly number[] => [...new Set(arrows.map(({ from }) => from))];

function describeGroup(group: LockGroup, nameOf: NameOf): string {
  const sentences = group.marks.flatMap((mark) =>
    mark.what === 'recovery' ? describeLockStep(mark.step, nameOf) : [],
  );
  return sentences.length > 0 ? sentences.join(' ') : describeStep(group, nameOf);
}

/** A node that asks or leaves sends its messages in the same step. */
const isOneStep = ({ marks }: LockGroup, next: LockGroup | undefined): boolean =>
  next?.kind === 'send' &&
  marks.every(({ what }) => what === 'ask' || what === 'leave') &&
  sendersOf(next).every((sender) => marks.some(({ node }) => node === sender));

function describeStart(timeline: Timeline, nameOf: NameOf): string {
  const { inside, waiting } = momentOf(timeline, 0);
  const clauses = [
    ...(inside.length === 0 ? [] : [`${listNodes(inside, nameOf)} ${inside.length > 1 ? 'hold' : 'holds'} the lock`]),
    ...(waiting.length === 0 ? [] : [`${listNodes(waiting, nameOf)} ${waiting.length > 1 ? 'are' : 'is'} waiting`]),
  ];
  const tokenAt = timeline.lacksMessages || !hasToken(timeline.algorithm) ? undefined : findToken(timeline, 0);
  const token = tokenAt === undefined ? '' : ` ${nameOf(tokenAt)} has the TOKEN.`;
  return `At first, ${clauses.join(', and ') || 'nobody holds the lock or is waiting for it'}.${token}`;
}

/** The requests that are open after the first `count` groups, with their timestamps. */
function listRequests(timeline: Timeline, count: number, nameOf: NameOf): readonly string[] {
  const { inside, waiting } = momentOf(timeline, count);
  const stamps = [...inside, ...waiting]
    .filter(knowsRequest)
    .sort((a, b) => a.timestamp - b.timestamp || a.node - b.node)
    .map(({ node, timestamp }) => `${nameOf(node)} ${timestamp}`);
  return stamps.length === 0 ? [] : [`request timestamps: ${stamps.join(', ')}`];
}

/** A Lamport clock also counts heartbeats, so it soon has six digits. This is the part that all requests have in common. */
function findCommonPart({ entries }: Timeline): number {
  const stamps = entries.filter(knowsRequest).map(({ timestamp }) => timestamp);
  return stamps.length === 0 ? 0 : 100 * Math.floor((Math.min(...stamps) - 1) / 100);
}

function subtractFromStamps(timeline: Timeline, amount: number): Timeline {
  const entries = timeline.entries.map((one) =>
    knowsRequest(one) ? { ...one, timestamp: one.timestamp - amount } : one,
  );
  const groups = timeline.groups.map((group) => ({
    ...group,
    marks: group.marks.map((mark) =>
      'entry' in mark ? { ...mark, entry: entries[timeline.entries.indexOf(mark.entry)] ?? mark.entry } : mark,
    ),
  }));
  return { ...timeline, entries, groups };
}

/** Names the holders, if the last of the first `count` groups lets in a second one. */
function describeHolders(timeline: Timeline, count: number, nameOf: NameOf): string {
  if (!timeline.groups[count - 1]?.marks.some(({ what }) => what === 'enter')) return '';
  const { inside } = momentOf(timeline, count);
  return inside.length > 1 ? ` Now ${listNodes(inside, nameOf)} hold the lock at the same time.` : '';
}

/** The time in which nothing could go on after a crash is a step of its own, before the first group that ends it. */
function findWait({ groups }: Timeline, crashUs: number): { readonly index: number; readonly us: number } | undefined {
  const ends = ({ what, atUs }: LockGroup['marks'][number]): boolean =>
    atUs >= crashUs && (what === 'recovery' || what === 'enter');
  const index = groups.findIndex(({ marks }) => marks.some(ends));
  const us = Math.min(...(groups[index]?.marks.map(({ atUs }) => atUs) ?? [0])) - crashUs;
  return us < minWaitUs ? undefined : { index, us };
}

/** `ending` is the last step. It keeps its own picture, if it has one and the lock has no textbook's picture. */
export function tellLock(
  episode: LockEpisode | OrdinaryEntry,
  whole: Timeline,
  ending: Omit<StoryStep, 'picture'> & { readonly picture?: Picture },
  { nodes, nameOf }: Cast,
): Story {
  const { kind, algorithm, lacksMessages } = episode;
  const members = nodes.filter(({ role }) => role === 'member');
  const common = findCommonPart(whole);
  const timeline = subtractFromStamps({ ...whole, groups: whole.groups.slice(0, maxGroups) }, common);
  const { groups } = timeline;
  // The textbook's pictures follow from the messages.
  const style = lacksMessages || members.length > maxRingSize ? undefined : findAlgorithm(algorithm)?.picture;
  // A lock with neither a coordinator nor a token orders its requests by their timestamps.
  const showsStamps =
    style === undefined && algorithm !== 'program' && !hasToken(algorithm) && !hasCoordinator(algorithm);
  const draw = (count: number): Picture =>
    style === undefined ? pageOf(timeline, count) : drawLock(style, timeline, members, count);
  const drawAtRest = (count: number): Picture => {
    const picture = draw(count);
    return picture.kind === 'ring' ? { ...picture, arrows: [] } : picture;
  };

  const wait =
    episode.kind === 'crash' && episode.how !== 'still-down' ? findWait(timeline, episode.fromUs) : undefined;
  const steps = groups.flatMap((group, i): readonly StoryStep[] => {
    if (isOneStep(group, groups[i + 1])) return [];
    const before = groups[i - 1];
    const isJoined = before !== undefined && isOneStep(before, group);
    const text = isJoined ? describeStep(group, nameOf, before) : describeGroup(group, nameOf);
    const step = {
      text: text + describeHolders(timeline, i + 1, nameOf),
      picture: draw(i + 1),
      working: showsStamps ? listRequests(timeline, i + 1, nameOf) : [],
    };
    if (i !== wait?.index) return [step];
    return [{ text: `For ${formatTimeSpan(wait.us)} after the crash, nobody enters.`, picture: drawAtRest(i) }, step];
  });
  const first: StoryStep = { text: describeStart(timeline, nameOf), picture: draw(0), note: describeRule(algorithm) };
  const isShortened = episode.isShortened || groups.length < whole.groups.length;
  const overview = style === undefined ? ending.picture : undefined;
  const last: StoryStep = {
    ...ending,
    text: isShortened ? `Later steps are not shown. ${ending.text}` : ending.text,
    picture: overview ?? drawAtRest(groups.length),
    note: overview && ending.note,
  };
  const legend = [
    style === 'timestamps' && 'A request is (timestamp, id). The lowest goes first.',
    (style === 'timestamps' || showsStamps) &&
      common > 0 &&
      `Each timestamp is the node’s Lamport clock minus ${formatCount(common)}.`,
  ]
    .filter(Boolean)
    .join(' ');
  return {
    title: `${titleOf(algorithm)}: ${titles[kind]}`,
    steps: [first, ...steps, last].map((step, i) => ({
      ...step,
      note: lacksMessages ? 'Some messages are unknown.' : (step.note ?? (i === 1 ? legend : '')),
    })),
  };
}
