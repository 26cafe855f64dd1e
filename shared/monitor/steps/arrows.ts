/** Turns recorded messages into arrows, and a group of arrows or marks into facts. Each outcome is told as it was recorded. */

import { messageNameOf } from '../../core/message-names.ts';
import type { NameOf } from '../../core/text/names.ts';
import type { DiagramStep } from '../../diagrams/in-groups.ts';
import type { Arrow, Mark } from '../../diagrams/types.ts';
import type { Absence, RecordedMessage } from '../facts/episodes.ts';
import { describeFacts, type Fact } from '../sentences/facts.ts';
import { labelNodeStep, type NodeStep } from '../sentences/node-steps.ts';
import type { GroupPicture } from './pictures.ts';
import type { Draft } from './story.ts';

const never = Number.POSITIVE_INFINITY;

/** What has become of a message by `atUs`. `absences` explain why it has not arrived. */
function outcomeOf(
  { from, to, sentUs, delayUs, outcome }: RecordedMessage,
  absences: readonly Absence[],
  atUs = never,
): Pick<Arrow, 'outcome' | 'reason'> {
  const isSettled = outcome !== 'flying' && sentUs + delayUs <= atUs;
  if (isSettled && outcome === 'cut') return { outcome: 'lost', reason: 'cut' };
  if (isSettled && (outcome === 'received' || outcome === 'lost')) return { outcome };
  const untilUs = isSettled ? sentUs + delayUs : atUs;
  const during = absences.filter(({ fromUs, toUs }) => (fromUs ?? sentUs) <= untilUs && sentUs < (toUs ?? never));
  const isDown = (id: number): boolean =>
    outcome !== 'received' && during.some(({ node, state }) => node === id && ['down', 'starting'].includes(state));
  if (isDown(to)) return { outcome: 'lost', reason: 'receiver-down' };
  if (isSettled) return { outcome: 'lost', reason: 'undelivered' };
  if (isDown(from)) return { outcome: 'lost', reason: 'sender-down' };
  const waits = during.some(({ node, state }) => node === to && state === 'paused');
  return waits ? { outcome: 'late', reason: 'paused' } : { outcome: 'late' };
}

/** The arrow of a message as it is known at `atUs`. */
export function arrowOf(
  message: RecordedMessage,
  absences: readonly Absence[],
  label = messageNameOf(message.kind),
  atUs = never,
): Arrow {
  const { from, to, sentUs, delayUs } = message;
  return { from, to, sentUs, endUs: Math.min(sentUs + delayUs, atUs), label, ...outcomeOf(message, absences, atUs) };
}

/** For a picture whose sentence says itself why a message does not arrive, as that of a lesson does. */
export const arrowsOf = (
  messages: readonly RecordedMessage[],
  labelOf?: (message: RecordedMessage, index: number) => string,
): readonly Arrow[] => messages.map((message, i) => arrowOf(message, [], labelOf?.(message, i)));

/** A mark that a sentence can be made from. */
export interface StepMark extends Mark {
  readonly does: NodeStep;
}

/** Only a step with a peer needs `nameOf`. */
export const labelled = (does: NodeStep, nameOf: NameOf = String): Pick<StepMark, 'text' | 'does'> => ({
  text: labelNodeStep(does, nameOf),
  does,
});

/** One fact for each way in which some of the arrows do not arrive. */
export function failuresOf(arrows: readonly Arrow[]): readonly Fact[] {
  const hasOneSender = arrows.every(({ from }) => from === arrows[0]?.from);
  const missing = arrows.filter(({ outcome }) => outcome !== 'received');
  return [...Map.groupBy(missing, ({ outcome, reason }) => reason ?? (outcome as 'lost' | 'late'))].map(
    ([reason, same]) => ({ kind: 'not-arrived', reason, receivers: same.map(({ to }) => to), hasOneSender }),
  );
}

/** The marks of a group must be `StepMark`s. `cause` is a group of marks that leads to these messages in one step. */
export function factsOf({ kind, label: name, arrows, marks }: DiagramStep, cause?: DiagramStep): readonly Fact[] {
  // Marks with the same label can stand for different steps, so they are grouped by what the node does.
  if (kind !== 'send')
    return [...Map.groupBy(marks as StepMark[], ({ does }) => does.kind).values()].map((same) => ({
      kind: 'node-step',
      nodes: same.map(({ node }) => node),
      step: (same[0] as StepMark).does,
    }));
  const sends = { kind: 'sends', name, links: arrows.map(({ from, to }) => ({ from, to })) } as const;
  const failures = failuresOf(arrows);
  if (cause === undefined) return [sends, ...failures];
  return cause.marks.every(({ node }) => arrows.some(({ from }) => from === node))
    ? [{ ...sends, after: (cause.marks[0] as StepMark).does }, ...failures]
    : [...factsOf(cause), sends, ...failures];
}

/** One sentence, such as `kmc sends ELECTION to mit and master.`, and more if a message does not arrive. */
export const describeStep = (step: DiagramStep, nameOf: NameOf, cause?: DiagramStep): string =>
  describeFacts(factsOf(step, cause), nameOf);

/** One step for each group of the picture. */
export const draftGroups = (picture: GroupPicture): readonly Draft[] =>
  picture.groups.map((group, i) => ({ text: factsOf(group), picture: { ...picture, count: i + 1 } }));
