/**
 * Three figures that show how well the selected node's clock follows its leader's clock.
 *
 * The first shows the node's error bound as a band, in which its true offset minus its estimated offset must stay. A
 * node fits a straight line to its exchanges with the leader. The other figures show the last minute's exchanges around
 * that line, and the estimated rate.
 */

import { useSignal } from '@preact/signals';
import { useEffect, useMemo } from 'preact/hooks';
import { describeAge } from '../../../../shared/core/text/duration.ts';
import { isLeading } from '../../../../shared/monitor/frames/leaders.ts';
import type { CurvePoints, NodeView } from '../../../../shared/monitor/frames/live-frames.ts';
import { formatterFor } from '../../../../shared/monitor/sentences/arithmetic.ts';
import * as format from '../../../../shared/monitor/sentences/format.ts';
import { type FitResiduals, fitResidualsOf, type Rates, ratesOf } from '../../data/analysis/clock-statistics.ts';
import { minuteUs } from '../../data/analysis/last-minute.ts';
import { everyInterval } from '../../data/state/animation.ts';
import { clocks, store } from '../../data/state/model.ts';
import { stateWords } from '../../text/states.ts';
import { type Axis, Figure, type Plot, type Point } from './figure.tsx';

const refreshMs = 2_000;
const minuteS = minuteUs / 1e6;

const titles = {
  bound: 'Is the estimate within its bound?',
  fit: 'Exchanges and the fitted line',
  rates: 'The leader’s estimated rate',
} as const;

const timeAxis = (spanS: number): Axis => ({
  title: 'seconds ago',
  ends: [spanS, 0],
  ticks: [spanS.toFixed(0), (spanS / 2).toFixed(0), '0'],
});
const axisAroundZero = (title: string, reachUs: number): Axis => ({
  title,
  ends: [-reachUs, reachUs],
  ticks: [-reachUs, 0, reachUs].map(format.formatSigned),
});
const rectangle = ([x1, y1]: Point, [x2, y2]: Point): readonly Point[] => [
  [x1, y1],
  [x2, y1],
  [x2, y2],
  [x1, y2],
];
const describeGain = (ppm: number): string => `${ppm < 0 ? 'loses' : 'gains'} ${Math.abs(ppm).toFixed(1)}\u00a0ppm`;

type Sample = CurvePoints & { readonly agoS: number };

interface FigureData {
  readonly samples: readonly Sample[];
  readonly residuals: FitResiduals | undefined;
  readonly rates: Rates | undefined;
}

/**
 * Computes the figures' data for the displayed time. Nodes fit a new line every two seconds, so the figures are
 * refreshed every two seconds too.
 */
function computeFigures(): FigureData {
  const name = store.selected.peek();
  const state = store.shown.peek();
  const node = state?.nodes.find((n) => n.name === name);
  const leader = state?.nodes.find((n) => n.name === node?.leader);
  const atUs = store.shownUs();
  const events = store.events.between(atUs - 2 * minuteUs, atUs);
  const [column = -1, leaderColumn = -1] = [node, leader].map((one) => one && state?.nodes.indexOf(one));
  const curves = store.curves.between(atUs - minuteUs, atUs);
  const samples = curves.flatMap(({ atUs: sampleUs, points }) => {
    const own = points[column];
    return own === undefined ? [] : [{ ...own, agoS: (atUs - sampleUs) / 1e6 }];
  });
  const trueRates = samples.flatMap(({ agoS, driftPpm }, i): readonly Point[] => {
    const leadersPpm = curves[i]?.points[leaderColumn]?.driftPpm;
    return driftPpm === null || leadersPpm == null ? [] : [[agoS, leadersPpm - driftPpm]];
  });
  return {
    samples,
    residuals: node && leader && fitResidualsOf(events, node.id, leader.id),
    rates: node && leader && ratesOf(store.events.between(atUs - minuteUs, atUs), node.id, leader.id, trueRates, atUs),
  };
}

export function ClockTracking() {
  const refreshes = useSignal(0);
  const selected = store.selected.value;
  const subject = [selected, store.playback.moved.value];
  useEffect(() => everyInterval(refreshMs, () => (refreshes.value += 1)), subject);
  const { samples, residuals, rates } = useMemo(computeFigures, [...subject, refreshes.value]);
  const hue = clocks.value.find((n) => n.name === selected)?.hue ?? 1;
  const node = store.shown.value?.nodes.find((n) => n.name === selected);
  return (
    <section class={`panel following hue-${hue}`} aria-labelledby="following-title">
      <div class="panel-head">
        <h2 id="following-title">
          How {selected ?? '–'} tracks the leader{' '}
          <span class="soft">{isLeading(node) ? 'this node is the leader' : 'the last minute'}</span>
        </h2>
      </div>
      <div class="figures">
        {node && <BoundFigure node={node} samples={samples} />}
        <FitFigure residuals={residuals} />
        <RatesFigure rates={rates} />
      </div>
    </section>
  );
}

function describeBound(node: NodeView): string {
  const { offsetFromLeaderUs, trueOffsetFromLeaderUs, boundUs, steadyUs, status, why } = node.clock;
  if (!node.up) return `The node is ${stateWords[node.state]} and has no error bound.`;
  if (boundUs === null || offsetFromLeaderUs === null)
    return why === null || status === 'synchronized'
      ? 'The node has no error bound now.'
      : `The node has no error bound now: ${why}.`;
  if (trueOffsetFromLeaderUs === null)
    return `The node still reports ${format.formatErrorBound(boundUs)}, but its leader is gone.`;
  if (isLeading(node)) return 'The leader’s clock is the reference, so its bound is 0.';
  const deviation = trueOffsetFromLeaderUs - offsetFromLeaderUs;
  // The table's two offsets are rounded, and this must be their difference.
  const shownUs = formatterFor(10).round(trueOffsetFromLeaderUs) - formatterFor(10).round(offsetFromLeaderUs);
  const narrower =
    steadyUs === undefined || steadyUs >= boundUs ? '' : ` (${format.formatErrorBound(steadyUs)} if drift is constant)`;
  return `The estimate is ${format.formatTimeSpan(shownUs)} off, ${Math.abs(deviation) <= boundUs ? 'within' : 'which violates'} its bound of ${format.formatErrorBound(boundUs)}${narrower}.`;
}

function BoundFigure({ node, samples }: { readonly node: NodeView; readonly samples: readonly Sample[] }) {
  const caption = describeBound(node);
  const bounds = samples.flatMap(({ boundUs }) => boundUs || []).toSorted((a, b) => a - b);
  // A scale for the widest bound would hide the usual ones.
  const halfRange = 2 * (bounds[Math.floor(bounds.length / 2)] ?? 0);
  if (halfRange === 0) return <Figure title={titles.bound} caption={caption} />;
  const edge = (sign: number): readonly Point[] => samples.map(({ agoS, boundUs }) => [agoS, sign * (boundUs ?? 0)]);
  return (
    <Figure
      title={titles.bound}
      caption={caption}
      legend="The grey band is the bound."
      axes={{ x: timeAxis(minuteS), y: axisAroundZero('true offset − estimated offset', halfRange) }}
      plots={[
        ['free', [...edge(1), ...edge(-1).toReversed()]],
        ['line', samples.map(({ agoS, deviationUs }) => (deviationUs === null ? undefined : [agoS, deviationUs]))],
      ]}
    />
  );
}

function FitFigure({ residuals }: { readonly residuals: FitResiduals | undefined }) {
  if (residuals === undefined)
    return <Figure title={titles.fit} caption="This node has not fitted a line to the leader’s clock." />;
  const { above, below, marginUs, used, usedS, ratePpm } = residuals;
  const distances = [...above, ...below].map(([, us]) => Math.abs(us)).toSorted((a, b) => a - b);
  const halfRange = Math.max(20, 1.5 * marginUs, 1.1 * (distances[Math.floor(distances.length * 0.95)] ?? 0));
  const longest = minuteS * Math.ceil(Math.max(1, ...above.map(([agoS]) => agoS)) / minuteS);
  // A page that has just opened can lack the first exchanges, and so does not know their span.
  const span = above.length < used ? '' : ` over ${describeAge(1e6 * usedS)}`;
  const caption = `A line fitted to ${used} exchanges${span}, with a margin of ${format.formatTimeSpan(marginUs)} on each side. The leader’s oscillator ${describeGain(ratePpm)} relative to this one.`;
  return (
    <Figure
      title={titles.fit}
      caption={caption}
      legend="Requests lie above the line by their delay, and replies below it."
      axes={{ x: timeAxis(longest), y: axisAroundZero('distance from the line', halfRange) }}
      plots={[
        ['free', rectangle([usedS, -marginUs], [0, marginUs])],
        ['line', rectangle([usedS, 0], [0, 0])],
        ['request', above],
        ['reply', below],
      ]}
    />
  );
}

function RatesFigure({ rates }: { readonly rates: Rates | undefined }) {
  const newest = rates?.estimated.at(-1);
  if (rates === undefined || newest === undefined)
    return <Figure title={titles.rates} caption="This node has no estimate of the leader’s clock rate." />;
  const all = [...rates.estimated, ...rates.true];
  const min = Math.min(...all.map(([, ppm]) => ppm));
  const max = Math.max(...all.map(([, ppm]) => ppm));
  const middle = (min + max) / 2;
  const halfRange = Math.max(5, 0.6 * (max - min));
  const ends = [middle - halfRange, middle + halfRange] as const;
  const truth = rates.true.at(-1)?.[1];
  const changeCount = rates.breakpointsS.length;
  const howOften = changeCount === 1 ? 'once' : `${changeCount} times`;
  const rateChanges = changeCount === 0 ? '' : ` The fit detected a rate change ${howOften}.`;
  const caption = `Estimate: the leader’s oscillator ${describeGain(newest[1])} relative to this one.${truth === undefined ? '' : ` It actually ${describeGain(truth)}.`}${rateChanges}`;
  return (
    <Figure
      title={titles.rates}
      caption={caption}
      legend="Dashed: the true rate."
      axes={{
        x: timeAxis(minuteS),
        y: {
          title: 'the leader’s drift − this node’s drift',
          ends,
          ticks: [ends[0], middle, ends[1]].map(format.formatPpm),
        },
      }}
      plots={[
        ...rates.breakpointsS.map((agoS): Plot => ['guide', ends.map((ppm) => [agoS, ppm])]),
        ['true', rates.true],
        ['line', rates.estimated],
      ]}
    />
  );
}
