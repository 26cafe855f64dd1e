/** Chooses what the diagram of an election shows, for the width that it has. */

import { namesWidthOf } from '../../../diagrams/draw.ts';
import { layOutInGroups, stepsFor } from '../../../diagrams/in-groups.ts';
import type { Lane } from '../../../diagrams/types.ts';
import type { Election, RecordedMessage } from '../../facts/episodes.ts';
import { describeFacts } from '../../sentences/facts.ts';
import { type GroupPicture, minGroupsWidth } from '../pictures.ts';
import { electionDiagramOf, electionUpTo, type Selection, selectMessages } from './diagram.ts';

export interface DrawnElection extends Selection {
  readonly picture: GroupPicture;
  /** The omission in words. */
  readonly note: string;
  readonly scrolls: boolean;
}

export function drawElection(
  election: Election,
  atUs: number,
  lanes: readonly Lane[],
  nameOf: (id: number) => string,
  width: number,
  fontSize: number,
  { isLarge = false, isFigure = false }: { readonly isLarge?: boolean; readonly isFigure?: boolean } = {},
): DrawnElection {
  const freeWidth = width - namesWidthOf(lanes, fontSize);
  // A figure may go on paper, where it does not scroll but breaks into rows. So it need not leave out messages to fit.
  const plotWidth = Math.max(isFigure ? 0 : minGroupsWidth, freeWidth);
  const draw = (shown: Election, messages: readonly RecordedMessage[], hasShortLabels = isLarge): GroupPicture => {
    const diagram = electionDiagramOf(shown, lanes, nameOf, messages, hasShortLabels || undefined);
    return { kind: 'groups', diagram, groups: stepsFor(diagram, plotWidth, fontSize) };
  };
  const widthOf = ({ diagram, groups }: GroupPicture): number =>
    layOutInGroups(diagram, groups, plotWidth, fontSize).width;
  const selection = selectMessages(election, (all) => isFigure || widthOf(draw(election, all)) <= plotWidth);
  const messages = selection.messages.filter(({ sentUs }) => sentUs <= atUs);
  const isCrowded = widthOf(draw(election, selection.messages)) > plotWidth;
  const picture = draw(electionUpTo(election, atUs), messages, isLarge || isCrowded);
  const { omission } = selection;
  return { picture, messages, omission, note: describeFacts(omission, nameOf), scrolls: widthOf(picture) > freeWidth };
}
