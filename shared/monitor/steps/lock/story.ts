/** The steps of a record of the lock: how it was at first, one step for each group, and how it ended. */

import type { LockEntry, LockEpisode, OrdinaryEntry } from '../../facts/episodes.ts';
import { knowsRequest } from '../../journal/lock-record.ts';
import { findAlgorithm, hasCoordinator, hasToken, titleOf } from '../../sentences/algorithms.ts';
import type { Fact } from '../../sentences/facts.ts';
import { factsOf } from '../arrows.ts';
import { maxRingSize } from '../election/ring.ts';
import { pageOf } from '../pages.ts';
import type { Picture } from '../pictures.ts';
import { type Draft, type NodeLabels, type StepFacts, type Story, wordDraft } from '../story.ts';
import { drawLock, findToken, momentOf } from './pictures.ts';
import type { LockGroup, Timeline } from './timeline.ts';

const titles = { entry: 'an entry', crowd: 'competing requests', crash: 'a crash', overlap: 'two holders' } as const;
/** A shorter wait after a crash is no step of its own. */
const minWaitUs = 200_000;
/** An idle token that circles for seconds would make a story that nobody reads. */
const maxGroups = 150;

const sendersOf = ({ arrows }: LockGroup): readonly number[] => [...new Set(arrows.map(({ from }) => from))];

const nodesOf = (entries: readonly LockEntry[]): readonly number[] => entries.map(({ node }) => node);

/** The kinds of fact that have no data. */
type Remark = { [F in Fact as F['kind']]: keyof F extends 'kind' ? F['kind'] : never }[Fact['kind']];

export const notesIf = (conditions: Partial<Record<Remark, boolean>>): readonly Fact[] =>
  Object.entries(conditions).flatMap(([kind, applies]) => (applies ? [{ kind } as Fact] : []));

/** `cause` is the group before it, if both are one step. */
function tellGroup(group: LockGroup, cause: LockGroup | undefined): readonly Fact[] {
  const steps = group.marks.flatMap((mark) => (mark.what === 'recovery' ? mark.step : []));
  return steps.length > 0 ? steps.map((step) => ({ kind: 'lock-step', step })) : factsOf(group, cause);
}

/** A node that asks or leaves sends its messages in the same step. */
const isOneStep = ({ marks }: LockGroup, next: LockGroup | undefined): boolean =>
  next?.kind === 'send' &&
  marks.every(({ what }) => what === 'ask' || what === 'leave') &&
  sendersOf(next).every((sender) => marks.some(({ node }) => node === sender));

function tellStart(timeline: Timeline): readonly Fact[] {
  const { inside, waiting } = momentOf(timeline, 0);
  const start: Fact = { kind: 'lock-at-first', inside: nodesOf(inside), waiting: nodesOf(waiting) };
  const node = timeline.lacksMessages || !hasToken(timeline.algorithm) ? undefined : findToken(timeline, 0);
  return node === undefined ? [start] : [start, { kind: 'has-token', node }];
}

/** The requests that are open after the first `count` groups, with their timestamps. */
function listRequests(timeline: Timeline, count: number): readonly Fact[] {
  const { inside, waiting } = momentOf(timeline, count);
  const requests = [...inside, ...waiting]
    .filter(knowsRequest)
    .sort((a, b) => a.timestamp - b.timestamp || a.node - b.node);
  return requests.length === 0 ? [] : [{ kind: 'timestamps', requests }];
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
function findHolders(timeline: Timeline, count: number): readonly Fact[] {
  if (!timeline.groups[count - 1]?.marks.some(({ what }) => what === 'enter')) return [];
  const { inside } = momentOf(timeline, count);
  return inside.length > 1 ? [{ kind: 'holders-now', nodes: nodesOf(inside) }] : [];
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
  ending: StepFacts & { readonly picture?: Picture },
  { nodes, nameOf }: NodeLabels,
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
  const steps = groups.flatMap((group, i): readonly Draft[] => {
    if (isOneStep(group, groups[i + 1])) return [];
    const before = groups[i - 1];
    const cause = before !== undefined && isOneStep(before, group) ? before : undefined;
    const step = {
      text: [...tellGroup(group, cause), ...findHolders(timeline, i + 1)],
      picture: draw(i + 1),
      working: showsStamps ? listRequests(timeline, i + 1) : [],
    };
    if (i !== wait?.index) return [step];
    return [{ text: [{ kind: 'nobody-enters', us: wait.us }], picture: drawAtRest(i) }, step];
  });
  const first: Draft = { text: tellStart(timeline), picture: draw(0), note: [{ kind: 'lock-rule', algorithm }] };
  const isShortened = episode.isShortened || groups.length < whole.groups.length;
  const overview = style === undefined ? ending.picture : undefined;
  const last: Draft = {
    text: [...notesIf({ 'later-steps-hidden': isShortened }), ...ending.text],
    picture: overview ?? drawAtRest(groups.length),
    working: ending.working ?? [],
    ...(overview && ending.note && { note: ending.note }),
  };
  const legend = [...notesIf({ 'timestamp-key': style === 'timestamps' })];
  if ((style === 'timestamps' || showsStamps) && common > 0) legend.push({ kind: 'timestamp-base', base: common });
  const noteOf = ({ note }: Draft, i: number): readonly Fact[] =>
    lacksMessages ? [{ kind: 'messages-unknown' }] : (note ?? (i === 1 ? legend : []));
  return {
    title: `${titleOf(algorithm)}: ${titles[kind]}`,
    steps: [first, ...steps, last].map((step, i) => wordDraft({ ...step, note: noteOf(step, i) }, nameOf)),
  };
}
