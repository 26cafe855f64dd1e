/** Draws the periods in which members were absent or led, and the sides of a partition. */

import { isSilent } from '../../core/node-state.ts';
import type { DiagramStep } from '../../diagrams/in-groups.ts';
import type { Bar, Lane, Mark } from '../../diagrams/types.ts';
import type { Absence, Cut, Period } from '../facts/episodes.ts';
import { sidesOf } from '../journal/sides.ts';
import { labelled, type StepMark } from './arrows.ts';
import type { GroupPicture } from './pictures.ts';

const beginnings = {
  starting: 'goes-down',
  down: 'goes-down',
  paused: 'is-paused',
  unreachable: 'becomes-unreachable',
} as const;

export const absenceMarksOf = (absences: readonly Absence[]): readonly StepMark[] =>
  absences.flatMap(({ node, fromUs, toUs, state }): readonly StepMark[] => {
    // A paused node that is killed does not respond in between.
    const isBack =
      toUs !== null &&
      !absences.some((next) => next.node === node && next.fromUs === toUs && next.state === 'down' && isSilent(state));
    const end = labelled({ kind: isSilent(state) ? 'responds-again' : 'starts-up' });
    return [
      ...(fromUs === null
        ? []
        : [{ node, atUs: fromUs, kind: 'crash', ...labelled({ kind: beginnings[state] }) } as const]),
      ...(isBack ? [{ node, atUs: toUs, kind: 'step', ...end } as const] : []),
    ];
  });

export const periodBarOf = ({ node, fromUs, toUs }: Period, kind: Bar['kind'], text: string): Bar => ({
  node,
  kind,
  fromUs: fromUs ?? Number.NEGATIVE_INFINITY,
  untilUs: toUs ?? undefined,
  text,
});

/** Only an absence without a mark needs a text. */
export const absenceBarOf = (absence: Absence): Bar =>
  periodBarOf(
    absence,
    'down',
    absenceMarksOf([absence]).length === 0 ? labelled({ kind: beginnings[absence.state] }).text : '',
  );

/** A diagram without messages. Its steps keep the order of time, because no arrow shows what caused what. */
export function drawMarks(
  lanes: readonly Lane[],
  steps: readonly Mark[],
  absences: readonly Absence[],
  others: readonly Bar[] = [],
): GroupPicture {
  const marks = [...absenceMarksOf(absences), ...steps].sort((a, b) => a.atUs - b.atUs);
  const groups: DiagramStep[] = [];
  for (const mark of marks) {
    const last = groups.at(-1);
    if (last?.label === mark.text && last.marks.every(({ node }) => node !== mark.node)) last.marks.push(mark);
    else groups.push({ kind: mark.kind, label: mark.text, arrows: [], marks: [mark] });
  }
  return {
    kind: 'groups',
    diagram: { lanes, arrows: [], marks, bars: [...absences.map(absenceBarOf), ...others] },
    groups,
  };
}

/** Puts the lanes of each side together, with a line between the sides. */
export function splitLanes(lanes: readonly Lane[], cuts: readonly Cut[]): readonly Lane[] {
  const sides = sidesOf(cuts).map((side) => lanes.filter(({ id }) => side.includes(id)));
  // A member on no side reaches all of them, which no line can show.
  if (sides.flat().length < lanes.length) return lanes;
  return sides.flatMap((side) => side.map((lane) => ({ ...lane, isCutBelow: lane === side.at(-1) })));
}
