/** Reads the periods of an episode from the bars of a journal's writer, or from those of a page. */

import type { Bar, Bars } from '../../diagrams/bars.ts';
import type { Absence, Period } from '../facts/episodes.ts';

export interface MemberBars {
  readonly members: readonly number[];
  readonly bars: Bars;
}

/** The periods of a span in which members did not run. */
export function absencesBetween({ members, bars }: MemberBars, fromUs: number, toUs: number): readonly Absence[] {
  return members.flatMap((node) => {
    const runs = bars.bars(node, 'up');
    const [first] = runs;
    const gaps = runs.flatMap(({ toUs: endUs, stateAfter = 'down', isEndUnknown, silence }, i) => {
      if (!Number.isFinite(endUs) || isEndUnknown) return [];
      const last = { fromUs: silence?.toUs ?? endUs, toUs: runs[i + 1]?.fromUs, state: stateAfter };
      return silence === undefined ? [last] : [{ fromUs: endUs, ...silence }, last];
    });
    const beforeStart = { fromUs: Number.NEGATIVE_INFINITY, toUs: first?.fromUs, state: 'starting' };
    return [...(first === undefined || first.hasStart ? [beforeStart] : []), ...gaps].flatMap(({ state, ...gap }) =>
      clip({ node, fromUs: gap.fromUs, toUs: gap.toUs ?? Number.POSITIVE_INFINITY }, fromUs, toUs).map(
        (period) => ({ ...period, state }) as Absence,
      ),
    );
  });
}

/** The periods of a span in which members led. */
export const leadersBetween = ({ members, bars }: MemberBars, fromUs: number, toUs: number): readonly Period[] =>
  members.flatMap((node) => bars.bars(node, 'leads').flatMap((bar) => clip(bar, fromUs, toUs)));

/** Returns the part of a bar that lies in the span, if any does. */
function clip(
  { node, fromUs, toUs }: Pick<Bar, 'node' | 'fromUs' | 'toUs'>,
  sinceUs: number,
  untilUs: number,
): Period[] {
  if (fromUs > untilUs || toUs < sinceUs) return [];
  return [{ node, fromUs: fromUs < sinceUs ? null : fromUs, toUs: toUs > untilUs ? null : toUs }];
}
