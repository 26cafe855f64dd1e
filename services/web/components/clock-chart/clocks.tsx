/** The picture of the clocks, in the Overview and in Clocks: one line for each clock. */

import type { ComponentChildren } from 'preact';
import { useMemo } from 'preact/hooks';
import { type Convergence, isScramble } from '../../../../shared/monitor/facts/episodes.ts';
import type { StateView } from '../../../../shared/monitor/frames/live-frames.ts';
import { presentOffsetsOf } from '../../../../shared/monitor/frames/present-offsets.ts';
import { describeRule } from '../../../../shared/monitor/sentences/algorithms.ts';
import { formatSigned } from '../../../../shared/monitor/sentences/format.ts';
import { type Agreement, judgeClocks } from '../../../../shared/runtime/clock-agreement.ts';
import { outlookOf } from '../../../../shared/runtime/sentences/clock-agreement.ts';
import { lastMinuteOf } from '../../data/analysis/last-minute.ts';
import { scrambleCommand } from '../../data/control/commands.ts';
import { clocks, store } from '../../data/state/model.ts';
import { findShownRepair } from '../operate/shown-repair.ts';
import { KeyItem } from '../pictures/key.tsx';
import { CommandButton, Picture, useCoarseInstant } from '../pictures/picture.tsx';
import type { ChartLayout } from './chart-layout.ts';
import { MinuteChart } from './minute-chart.tsx';
import { describeBound, describeSpread } from './spread-sentences.ts';

function ClockButton({
  agreement,
  convergence,
}: {
  readonly agreement: Agreement;
  readonly convergence: Convergence | undefined;
}) {
  const repair = findShownRepair();
  if (repair) return <CommandButton commands={[repair.command]}>{repair.label}</CommandButton>;
  const isScrambled = isScramble(convergence) && (agreement.kind === 'apart' || agreement.kind === 'converging');
  return (
    <CommandButton
      commands={store.shown.value?.leader && !isScrambled ? [scrambleCommand] : []}
      whyOff={
        isScrambled ? 'Wait until the clocks agree again.' : 'There is no leader to bring the clocks back in sync.'
      }
    >
      Scramble the clocks
    </CommandButton>
  );
}

function OffsetList({ state }: { readonly state: StateView }) {
  const { leader, offsetsUs } = presentOffsetsOf(state);
  return (
    <table class="offset-list">
      <caption>
        <strong>Current offsets</strong> from {leader?.name ?? 'the mean'}
      </caption>
      <tbody>
        {clocks.value.map(({ id, name, hue }) => (
          <tr key={id} class={`hue-${hue}`}>
            <th scope="row">{name}</th>
            <td>{formatSigned(offsetsUs.get(id))}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** A longer list of offsets would not fit beside the chart. */
const maxListedClocks = 12;
/** At normal speed, the chart moves by two or three pixels in this time. */
const redrawUs = 250_000;

/** Returns what `compute` makes of the displayed instant. While the playback runs, it is called only a few times a second. */
export function useAtChartRate<T>(compute: (toUs: number) => T): T {
  const { motion, speed, moved } = store.playback;
  const toUs = store.shownUs();
  const turn = motion.value === 'still' ? toUs : Math.floor(toUs / (redrawUs * speed.value));
  return useMemo(() => compute(toUs), [turn, moved.value, store.hello.value]);
}

interface Props {
  /** The Clocks view names a stuck clock in its status bar, and has the offsets in its other picture. */
  readonly isInOverview?: boolean;
  /** What the Clocks view adds: drawings on the chart, their key, and controls below it. */
  readonly overlay?: (layout: ChartLayout) => ComponentChildren;
  readonly overlayKey?: ComponentChildren;
  readonly children?: ComponentChildren;
}

export function ClockPicture({ isInOverview = false, overlay, overlayKey, children }: Props) {
  const atUs = useCoarseInstant();
  const minute = useAtChartRate((toUs) => lastMinuteOf(store, toUs));
  const state = store.shown.value;
  if (state === undefined) return <Picture name="clocks" title="Clocks" />;
  const agreement = judgeClocks(state);
  const isIdle = store.hello.value?.hasIdleClocks === true;
  const hasPeriod = !isIdle && state.setup?.clock !== 'program';
  const isStuck = agreement.kind === 'stuck' && isInOverview;
  return (
    <Picture
      name="clocks"
      title={describeSpread(state, agreement, minute)}
      sentence={isStuck ? `${outlookOf(agreement)}.` : describeBound(state, hasPeriod)}
      button={<ClockButton agreement={agreement} convergence={store.journal.lastAt('convergence', atUs)} />}
    >
      <div class="chart-row">
        <MinuteChart minute={minute} limits={state.clockLimits} overlay={overlay} />
        {isInOverview && clocks.value.length <= maxListedClocks && <OffsetList state={state} />}
      </div>
      <p class="key">
        <span>{isIdle ? 'This run does not synchronise the clocks.' : describeRule(state.setup?.clock)}</span>
        {clocks.value.some(({ role }) => role === 'device') && <KeyItem sample="device" text="device (not a member)" />}
        {overlayKey}
      </p>
      {children}
    </Picture>
  );
}
