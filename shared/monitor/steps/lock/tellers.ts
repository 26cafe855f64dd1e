/** Tells a crash, competing requests, and two holders. Their figures and their steps have the same groups. */

import { messageNameOf } from '../../../core/message-names.ts';
import { namesWidthOf } from '../../../simulation/diagram/draw.ts';
import { layOutInGroups } from '../../../simulation/diagram/in-groups.ts';
import type { Crash, Crowd, LockEpisode, Overlap } from '../../journal/episodes.ts';
import { sumMessages } from '../../sentences/election.ts';
import { formatTimeSpan } from '../../sentences/format.ts';
import {
  describeAftermath,
  describeCrash,
  describeLockStep,
  describeOrder,
  describeOverlap,
} from '../../sentences/lock.ts';
import { sliceGroups } from '../pages.ts';
import type { GroupPicture } from '../pictures.ts';
import type { Cast, StoryStep, Teller } from '../story.ts';
import { tellLock } from './story.ts';
import { diagramOf, messagesInSpan, type Timeline, timelineOf } from './timeline.ts';

const fontSize = 13;
const maxFigures = 3;
/** With less width for each group, its arrows would be too steep to follow. In pixels. */
const minGroupWidth = 28;

const timelineFor = (episode: LockEpisode, cast: Cast): Timeline =>
  timelineOf(episode, diagramOf(episode, cast, episode.kind === 'crash' ? episode.steps : []));

/** Splits the groups into as few equal parts as fit into `width`, and returns the first parts. */
function splitGroups(timeline: Timeline, width: number): readonly GroupPicture[] {
  const plotWidth = width - namesWidthOf(timeline.diagram.lanes, fontSize);
  const fits = ({ diagram, groups }: GroupPicture): boolean =>
    groups.length * minGroupWidth <= plotWidth &&
    layOutInGroups(diagram, groups, plotWidth, fontSize).width <= plotWidth;
  for (let count = 1; ; count += 1) {
    const size = Math.ceil(timeline.groups.length / count);
    const starts = Array.from({ length: Math.min(count, maxFigures) }, (_, i) => i * size);
    const parts = starts.map((start) => sliceGroups(timeline, start, start + size));
    if (size <= 1 || parts.every(fits)) return parts;
  }
}

function createTeller<E extends LockEpisode>(
  headline: Teller<E>['headline'],
  workingOf: (episode: E, cast: Cast) => readonly string[],
): Teller<E> {
  return {
    headline,
    figures(episode, cast, width) {
      const timeline = timelineFor(episode, cast);
      const parts = splitGroups(timeline, width);
      const isShortened = episode.isShortened || parts.flatMap(({ groups }) => groups).length < timeline.groups.length;
      const notes = [
        isShortened && 'Later steps are not shown.',
        episode.lacksMessages && 'Some messages are unknown.',
      ];
      const ending = { working: workingOf(episode, cast), note: notes.filter(Boolean).join(' ') };
      return parts.map(
        (picture, i): StoryStep => ({
          text: i === 0 ? `${headline(episode, cast)}.` : `Part ${i + 1} of the same diagram.`,
          picture,
          ...(i === parts.length - 1 && ending),
        }),
      );
    },
    story(episode, cast) {
      const timeline = timelineFor(episode, cast);
      const working = episode.kind === 'crash' ? [] : workingOf(episode, cast);
      return tellLock(episode, timeline, { text: `${headline(episode, cast)}.`, working }, cast);
    },
  };
}

function countMessages({ messages, span, lacksMessages, isShortened }: Crowd): readonly string[] {
  const delivered = messagesInSpan(messages, span).filter(({ outcome }) => outcome === 'received');
  if (lacksMessages || isShortened) return [];
  return [`delivered in this time: ${sumMessages(delivered.map(({ kind }) => messageNameOf(kind)))}`];
}

export const lockTellers = {
  crash: createTeller<Crash>(
    (crash, { nameOf }) => [describeCrash(crash, nameOf), ...describeAftermath(crash, nameOf)].join('; '),
    ({ steps, fromUs }, { nameOf }) =>
      steps.map((step) => `+${formatTimeSpan(Math.max(0, step.atUs - fromUs))}: ${describeLockStep(step, nameOf)}`),
  ),
  crowd: createTeller<Crowd>(
    (crowd, { nameOf }) => `${crowd.own.length} nodes competed for the lock; ${describeOrder(crowd, nameOf)}`,
    countMessages,
  ),
  overlap: createTeller<Overlap>(
    (overlap, { nameOf }) => describeOverlap(overlap, nameOf),
    () => [],
  ),
};
