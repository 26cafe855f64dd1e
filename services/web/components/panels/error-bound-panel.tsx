/**
 * Charts the selected node's error bound as a band. The node's true offset minus its estimated offset must stay inside
 * the band. The leader's clock is the reference, so the leader's bound is 0. A gap in the band means that the node
 * reported no bound.
 */

import { useEffect, useRef } from 'preact/hooks';
import { describeClockReason } from '../../../../shared/offset.ts';
import type { NodeView } from '../../../console/protocol/live-frames.ts';
import { isLeading } from '../../analysis/activity.ts';
import { type Chart, createChart } from '../../charts/chart.ts';
import { redrawOnChange } from '../../charts/redraw.ts';
import { samplesSince } from '../../history/ring.ts';
import { everyFrame } from '../../state/animation.ts';
import { clocks, store } from '../../state/model.ts';
import { isSimulated } from '../../state/simulated.ts';
import * as format from '../../text/format.ts';
import { absenceOf, stateWords } from '../../text/states.ts';
import { CopyCommand } from '../widgets/copy-command.tsx';

const windowS = 30;

export function ErrorBoundPanel() {
  const host = useRef<HTMLDivElement>(null);
  const selected = store.selected.value;
  const hue = clocks.value.find((n) => n.name === selected)?.hue ?? 1;

  useEffect(() => {
    if (host.current === null || selected === undefined) return;
    const edge = { colour: 'faint', width: 1 };
    const chart = createChart(host.current, {
      series: [edge, edge, { colour: `hue-${hue}`, width: 2 }],
      band: 'claim',
      initial: [-10, 10],
      minRange: 1,
    });
    const columns = [store.column(selected, 'bound'), store.column(selected, 'deviation')];
    const stop = everyFrame(
      redrawOnChange(
        chart,
        () => '',
        (nowUs) => draw(chart, nowUs, columns),
      ),
    );
    return () => {
      stop();
      chart.destroy();
    };
  }, [selected, hue]);

  const view = store.shown.value?.nodes.find((n) => n.name === selected);
  return (
    <section class="panel claim" aria-labelledby="claim-title">
      <div class="panel-head">
        <h2 id="claim-title">
          Error bound of {selected ?? '–'} <span class="soft">true minus estimated offset must stay in the band</span>
        </h2>
      </div>
      <div
        class="chart"
        ref={host}
        role="img"
        aria-label={`Chart of the true minus the estimated offset of ${selected ?? 'the node'}, with its error bound as a band.`}
      />
      <p class="sentence">{view === undefined ? '' : describeBound(view)}</p>
      {selected !== undefined && !isSimulated && <CopyCommand node={selected} up={view?.up ?? true} />}
    </section>
  );
}

function describeBound(node: NodeView): string {
  const { offsetUs, trueOffsetUs, boundUs, steadyUs, status, why } = node.clock;
  if (!node.up) return `The node is ${stateWords[absenceOf(store.shown.value, node.name)]} and has no error bound.`;
  if (boundUs === null || offsetUs === null)
    return why === null || status === 'synchronized'
      ? 'The node has no error bound now.'
      : `The node has no error bound now: ${describeClockReason(why)}.`;
  if (trueOffsetUs === null)
    return `The node still reports ${format.formatErrorBound(boundUs)}, but its leader is gone.`;
  if (isLeading(node)) return 'The leader’s clock is the reference, so its bound is 0.';
  const deviation = offsetUs - trueOffsetUs;
  const narrower =
    steadyUs === undefined || steadyUs >= boundUs ? '' : ` (${format.formatErrorBound(steadyUs)} if drift is constant)`;
  return `The estimate is ${format.formatTimeSpan(deviation)} off, ${Math.abs(deviation) <= boundUs ? 'within' : 'which violates'} its bound of ${format.formatErrorBound(boundUs)}${narrower}.${node.clock.slewing ? ' The clock is slewing.' : ''}`;
}

function draw(chart: Chart, nowUs: number, columns: readonly number[]): void {
  const { ring, markers } = store.history();
  const { times, curves } = samplesSince(ring, nowUs - windowS * 1.02e6, columns, nowUs);
  const [bounds = [], deviations = []] = curves;
  const lower = bounds.map((b) => (b === null ? null : -b));
  chart.show({
    times: times.map((t) => t / 1e6),
    curves: [lower, bounds, deviations],
    now: nowUs / 1e6,
    span: windowS,
    fit: 10,
    markers,
  });
}
