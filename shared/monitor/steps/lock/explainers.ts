/** Tells a crash, competing requests, and two holders. Their figures and their steps have the same groups. */

import { messageNameOf } from '../../../core/message-names.ts';
import { namesWidthOf } from '../../../diagrams/draw.ts';
import { layOutInGroups } from '../../../diagrams/in-groups.ts';
import type { Contention, Crash, LockEpisode, Overlap } from '../../facts/episodes.ts';
import { findRecovery, hasEntered } from '../../journal/lock-record.ts';
import { describeFact, type Fact } from '../../sentences/facts.ts';
import type { CrashOutcome } from '../../sentences/lock.ts';
import { sliceGroups } from '../pages.ts';
import type { GroupPicture } from '../pictures.ts';
import { type Explainer, type NodeLabels, wordDraft } from '../story.ts';
import { notesIf, tellLock } from './story.ts';
import { diagramOf, messagesInSpan, type Timeline, timelineOf } from './timeline.ts';

const fontSize = 13;
const maxFigures = 3;
/** With less width for each group, its arrows would be too steep to follow. In pixels. */
const minGroupWidth = 28;

const timelineFor = (episode: LockEpisode, nodeLabels: NodeLabels): Timeline =>
  timelineOf(episode, diagramOf(episode, nodeLabels, episode.kind === 'crash' ? episode.steps : []));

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

function createExplainer<E extends LockEpisode>(
  headlineOf: (episode: E) => Fact,
  workingOf: (episode: E) => readonly Fact[],
): Explainer<E> {
  return {
    headline: (episode, { nameOf }) => describeFact(headlineOf(episode), nameOf),
    figures(episode, nodeLabels, width) {
      const timeline = timelineFor(episode, nodeLabels);
      const parts = splitGroups(timeline, width);
      const isShortened = episode.isShortened || parts.flatMap(({ groups }) => groups).length < timeline.groups.length;
      const note = notesIf({ 'later-steps-hidden': isShortened, 'messages-unknown': episode.lacksMessages });
      return parts.map((picture, i) => {
        const caption: Fact = i === 0 ? headlineOf(episode) : { kind: 'diagram-part', number: i + 1 };
        const ending = i === parts.length - 1 && { working: workingOf(episode), note };
        return wordDraft({ text: [caption], picture, ...ending }, nodeLabels.nameOf);
      });
    },
    story(episode, nodeLabels) {
      const working = episode.kind === 'crash' ? [] : workingOf(episode);
      return tellLock(episode, timelineFor(episode, nodeLabels), { text: [headlineOf(episode)], working }, nodeLabels);
    },
  };
}

function findOutcome({ fromUs, steps, interruptedUs }: Crash): CrashOutcome | undefined {
  if (interruptedUs !== undefined) return { kind: 'interrupted', afterUs: interruptedUs - fromUs };
  const { recovery, entry } = findRecovery(steps);
  if (entry === undefined || (recovery === undefined && steps.some(({ kind }) => kind === 'waited'))) return undefined;
  const isFirst = entry === steps.find(({ kind }) => kind === 'entered');
  return { kind: isFirst ? 'entered' : 'recovered', node: entry.node, afterUs: entry.atUs - fromUs };
}

function summariseCrash(crash: Crash): Fact {
  const { node, how, phase, role, hadToken, steps } = crash;
  const waiters = new Set(steps.flatMap((step) => (step.kind === 'waited' ? step.waits.map((wait) => wait.node) : [])));
  return { kind: 'crash', node, how, phase, role, hadToken, waiters: [...waiters], outcome: findOutcome(crash) };
}

function summariseContention({ own }: Contention): Fact {
  const entered = own.filter(hasEntered).sort((a, b) => a.enterUs - b.enterUs);
  return { kind: 'crowd', count: own.length, order: entered.map(({ node }) => node) };
}

function countMessages({ messages, span, lacksMessages, isShortened }: Contention): readonly Fact[] {
  const delivered = messagesInSpan(messages, span).filter(({ outcome }) => outcome === 'received');
  if (lacksMessages || isShortened) return [];
  return [{ kind: 'lock-messages', names: delivered.map(({ kind }) => messageNameOf(kind)) }];
}

export const lockExplainers = {
  crash: createExplainer<Crash>(summariseCrash, ({ steps, fromUs }) =>
    steps.map((step) => ({ kind: 'step-after-crash', step, afterUs: Math.max(0, step.atUs - fromUs) })),
  ),
  crowd: createExplainer<Contention>(summariseContention, countMessages),
  overlap: createExplainer<Overlap>(
    ({ own, count, isPartitioned }) => ({ kind: 'overlap', nodes: own.map(({ node }) => node), count, isPartitioned }),
    () => [],
  ),
};
