/** The story of an election: the groups of its diagram, or the way of one list round the ring, and then its cost. */
import type { Election } from '../../facts/episodes.ts';
import { findAlgorithm, titleOf } from '../../sentences/algorithms.ts';
import { draftGroups } from '../arrows.ts';
import type { Picture } from '../pictures.ts';
import { type Draft, type Story, wordDraft } from '../story.ts';
import { electionUpTo, isRunning } from './diagram.ts';
import type { DrawnElection } from './drawn.ts';
import { briefResultOf, causesOf, countByInitiator, countByKind, healOf } from './facts.ts';
import { maxRingSize, ringStepsOf } from './ring.ts';

/** The election as it is known at `atUs`. */
export function tellElection(
  election: Election,
  { picture, messages, omission }: DrawnElection,
  atUs: number,
  nameOf: (id: number) => string,
): Story {
  const { algorithm, isPartial, partition } = election;
  const isOnRing =
    findAlgorithm(algorithm)?.picture === 'list-on-ring' &&
    picture.diagram.lanes.length <= maxRingSize &&
    // The picture of a ring cannot show which nodes a partition separates, so such an election gets a diagram.
    partition === null &&
    messages.length > 0 &&
    election.messages.every(({ list }) => list !== undefined);
  const steps: readonly Draft[] = isOnRing
    ? ringStepsOf(electionUpTo(election, atUs), picture, messages, nameOf)
    : draftGroups(picture);
  const whole: Picture = (isOnRing && steps.at(-1)?.picture) || picture;

  const firstSend = isOnRing
    ? steps.findIndex((step) => step.picture.kind === 'ring' && step.picture.arrows.length > 0)
    : picture.groups.findIndex(({ kind }) => kind === 'send');

  function conclude(): Draft {
    if (isRunning(election, atUs)) return { text: [{ kind: 'election-unfinished' }], picture: whole };
    if (isPartial) return { text: [{ kind: 'election-partial' }], picture: whole };
    const working = isOnRing ? countByInitiator(election, messages) : countByKind(election);
    return { text: [briefResultOf(election)], picture: whole, working };
  }
  const told = [...steps, conclude()].map((step, i, all) => ({
    ...step,
    note: i === firstSend || i === all.length - 1 ? omission : [],
  }));
  // The opening names the cause only if it is a healed partition. Any other cause appears in the steps themselves.
  const causes = causesOf({ ...election, cause: election.cause?.kind === 'healed' ? election.cause : null });
  const heal = isRunning(election, atUs) ? [] : healOf(election, atUs);
  const drafts = [{ text: causes, picture: { ...picture, count: 0 } }, ...told, { text: heal, picture: whole }];
  return {
    title: `${titleOf(algorithm)}: an election`,
    steps: drafts.filter(({ text }) => text.length > 0).map((draft) => wordDraft(draft, nameOf)),
  };
}
