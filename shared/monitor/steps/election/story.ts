/** The story of an election: the groups of its diagram, or the way of one list round the ring, and then its cost. */
import { messageNameOf } from '../../../core/message-names.ts';
import type { Election, RecordedMessage } from '../../journal/episodes.ts';
import { findAlgorithm, titleOf } from '../../sentences/algorithms.ts';
import { describeCause, describeHeal, describeOutcome } from '../../sentences/election.ts';
import { tellGroups } from '../arrows.ts';
import type { Picture } from '../pictures.ts';
import { type Story, type StoryStep, sumMessages } from '../story.ts';
import { electionUpTo, isRunning } from './diagram.ts';
import type { DrawnElection } from './drawn.ts';
import { maxRingSize, ringStepsOf } from './ring.ts';

const namesOf = (messages: readonly RecordedMessage[]): readonly string[] =>
  messages.map(({ kind }) => messageNameOf(kind));
const deliveredOf = (messages: readonly RecordedMessage[]): readonly RecordedMessage[] =>
  messages.filter(({ outcome }) => outcome === 'received');

/** Returns nothing for an election so long that the episode has only its first messages. */
export function countByKind({ messages, messageCount }: Election): readonly string[] {
  if (messages.length < messageCount || messageCount === 0) return [];
  const delivered = deliveredOf(messages);
  return delivered.length === messages.length
    ? [sumMessages(namesOf(messages))]
    : [`sent: ${sumMessages(namesOf(messages))}`, `delivered: ${sumMessages(namesOf(delivered))}`];
}

function countByInitiator(election: Election, drawn: readonly RecordedMessage[]): readonly string[] {
  const delivered = deliveredOf(election.messages);
  const counts = [...Map.groupBy(delivered, ({ list }) => list?.[0]).values()].map(({ length }) => length);
  if (counts.length < 2 || election.messages.length < election.messageCount) return countByKind(election);
  const total = counts.every((count) => count === counts[0])
    ? `${counts.length} initiators × ${counts[0]}`
    : `${counts.length} initiators: ${counts.join(' + ')}`;
  return [`this list: ${sumMessages(namesOf(deliveredOf(drawn)))}`, `${total} = ${delivered.length} messages`];
}

/** The election as it is known at `atUs`. */
export function tellElection(
  election: Election,
  { picture, messages, note }: DrawnElection,
  atUs: number,
  nameOf: (id: number) => string,
): Story {
  const { algorithm, isPartial, partition } = election;
  const isOnRing =
    findAlgorithm(algorithm)?.picture === 'list-on-ring' &&
    picture.diagram.lanes.length <= maxRingSize &&
    // A ring cannot show the sides.
    partition === null &&
    messages.length > 0 &&
    election.messages.every(({ list }) => list !== undefined);
  const steps: readonly StoryStep[] = isOnRing
    ? ringStepsOf(electionUpTo(election, atUs), picture, messages, nameOf)
    : tellGroups(picture, nameOf);
  const whole: Picture = (isOnRing && steps.at(-1)?.picture) || picture;

  const firstSend = isOnRing
    ? steps.findIndex((step) => step.picture.kind === 'ring' && step.picture.arrows.length > 0)
    : picture.groups.findIndex(({ kind }) => kind === 'send');

  function conclude(): StoryStep {
    if (isRunning(election, atUs)) return { text: 'The election had not ended at this point.', picture: whole };
    if (isPartial) return { text: 'Only part of this election was recorded.', picture: whole };
    const working = isOnRing ? countByInitiator(election, messages) : countByKind(election);
    return { text: `${describeOutcome(election, nameOf)}.`, picture: whole, working };
  }
  const told = [...steps, conclude()].map((step, i, all) => ({
    ...step,
    note: i === firstSend || i === all.length - 1 ? note : '',
  }));
  // The steps have any other cause.
  const cause = describeCause(
    { ...election, cause: election.cause?.kind === 'healed' ? election.cause : null },
    nameOf,
  );
  const heal = isRunning(election, atUs) ? [] : describeHeal(election, atUs, nameOf);
  return {
    title: `${titleOf(algorithm)}: an election`,
    steps: [
      ...(cause.length === 0 ? [] : [{ text: cause.join(' '), picture: { ...picture, count: 0 } }]),
      ...told,
      ...(heal.length === 0 ? [] : [{ text: heal.join(' '), picture: whole }]),
    ],
  };
}
