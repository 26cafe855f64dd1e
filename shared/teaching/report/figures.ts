/** Draws the pictures of a report, each as a whole SVG document. Lengths are in pixels. */

import { namesWidthOf } from '../../diagrams/draw.ts';
import { drawFigure } from '../../diagrams/figure.ts';
import { layOutInGroups } from '../../diagrams/in-groups.ts';
import { layOutInOrder } from '../../diagrams/in-order.ts';
import { lightPalette } from '../../diagrams/palette.ts';
import type { Episode } from '../../monitor/facts/episodes.ts';
import { describeCloseUp } from '../../monitor/sentences/convergence.ts';
import { describeFacts } from '../../monitor/sentences/facts.ts';
import { chartOfRun } from '../../monitor/steps/clocks/charts.ts';
import { chartOfCloseUp } from '../../monitor/steps/clocks/close-up.ts';
import { drawChart } from '../../monitor/steps/clocks/draw-chart.ts';
import { drawRing } from '../../monitor/steps/draw-ring.ts';
import type { Picture } from '../../monitor/steps/pictures.ts';
import type { StoryStep } from '../../monitor/steps/story.ts';
import { explainerOf } from '../../monitor/steps/tell.ts';
import { breakIntoRows } from './rows.ts';
import type { ReportedRun } from './run.ts';

export interface Figure extends Omit<StoryStep, 'picture'> {
  readonly svg: string;
}

/** On A4, the text of a diagram of this width has 8 points. */
const width = 800;
const fontSize = 13;
const chartWidth = 720;
/** A printer would make the page's background grey. */
const colour = (name: string): string => (name === 'panel' ? 'white' : (lightPalette[name] ?? 'none'));

/** Returns one SVG for each row of the picture. */
export function drawPicture(picture: Picture): readonly string[] {
  if (picture.kind === 'chart')
    return [drawChart(picture, { width: chartWidth, height: Math.min(340, 110 + 16 * picture.lines.length), colour })];
  if (picture.kind === 'ring') return [drawRing(picture, { width: chartWidth, height: 280, fontSize, colour })];
  if (picture.kind === 'offsets') throw new Error('a number line has no drawing as SVG');
  const { lanes } = picture.kind === 'groups' ? picture.diagram : picture;
  const plotWidth = width - namesWidthOf(lanes, fontSize);
  const layout =
    picture.kind === 'groups'
      ? layOutInGroups(picture.diagram, picture.groups, plotWidth, fontSize)
      : layOutInOrder(picture, plotWidth, fontSize, picture.untilUs);
  const style = { height: 80 + 22 * lanes.length, fontSize, colour, legend: [] };
  return breakIntoRows(layout, plotWidth).map((row) => drawFigure(row, style));
}

export const drawEpisode = (episode: Episode, { nodeLabels }: ReportedRun): readonly Figure[] =>
  explainerOf(episode)
    .figures(episode, nodeLabels, width)
    .flatMap(({ picture, text, ...below }) =>
      drawPicture(picture).map((svg, i, { length }) => ({
        svg,
        text: i === 0 ? text : '',
        ...(i === length - 1 ? below : { note: 'The diagram continues below.' }),
      })),
    );

/** One figure of a few ordinary rounds for each setting of the clocks that had teeth. */
export const drawCloseUps = ({ curve, nodeLabels, startUs }: ReportedRun): readonly Figure[] =>
  (curve.closeUps ?? []).map((closeUp) => ({
    ...describeCloseUp(closeUp, startUs),
    svg: drawChart(chartOfCloseUp(closeUp, nodeLabels), { width: chartWidth, height: 260, colour, maxMarkRows: 2 }),
  }));

/** Returns `undefined` if no clock has run yet. */
export function drawOffsets(run: ReportedRun): Figure | undefined {
  const chart = chartOfRun(run, run.nodeLabels, run.startUs);
  if (chart === undefined) return undefined;
  const svg = drawChart(chart, { width: chartWidth, height: 400, colour, maxMarkRows: 6 });
  return { svg, text: '', note: describeFacts(chart.notes, run.nodeLabels.nameOf) };
}
