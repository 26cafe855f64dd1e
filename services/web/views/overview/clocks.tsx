/** The picture of the clocks, in the Overview and in Clocks: one line for each clock. */

import type { ComponentChildren } from 'preact';
import type { StateView } from '../../../../shared/monitor/frames/live-frames.ts';
import { presentOffsetsOf } from '../../../../shared/monitor/frames/present-offsets.ts';
import { type Convergence, isScramble } from '../../../../shared/monitor/journal/episodes.ts';
import { describeRule, titleOf } from '../../../../shared/monitor/steps/algorithms.ts';
import { castOf } from '../../../../shared/monitor/steps/cast.ts';
import { describeSpread } from '../../../../shared/monitor/steps/clocks/teller.ts';
import { formatSigned, formatTimeSpan } from '../../../../shared/monitor/steps/format.ts';
import type { Cast } from '../../../../shared/monitor/steps/story.ts';
import { type Agreement, judgeClocks } from '../../../../shared/runtime/clock-agreement.ts';
import { describeAgreement, outlookOf } from '../../../../shared/runtime/sentences/clock-agreement.ts';
import { findShownRepair } from '../../components/operate/shown-repair.ts';
import { Chart } from '../../components/panels/lesson-picture.tsx';
import { useSize } from '../../components/widgets/use-size.ts';
import { haveCommonRate, isUndisturbed, type LastMinute } from '../../data/analysis/clocks-at-rest.ts';
import { scrambleCommand } from '../../data/control/commands.ts';
import { clocks, isLecture, store } from '../../data/state/model.ts';
import { convergenceAt, convergenceChartOf, recentSamples } from './convergence-chart.ts';
import { KeyItem } from './key.tsx';
import { minuteChartOf } from './minute-chart.ts';
import { CommandButton, formatAge, Picture, useCoarseInstant } from './picture.tsx';

function describePast(convergence: Convergence, cast: Cast, atUs: number): string {
  const { origin, fromUs } = convergence;
  const age = origin === 'start' || origin === 'drift' ? '' : ` ${formatAge(atUs - fromUs)}`;
  return `They ${describeSpread(convergenceAt(convergence, atUs), cast)}${age}.`;
}

/** The chart can show the work of an algorithm that no longer runs. */
function describeAlgorithm(name: string | undefined, convergence: Convergence | undefined): string {
  const drawn = convergence === undefined || convergence.togetherUs === null ? name : convergence.setup?.clock;
  if (name === undefined || name === 'program' || drawn === name) return describeRule(name);
  const past = drawn === undefined ? '' : `That was ${titleOf(drawn)}. `;
  return `${past}Scramble the clocks to see ${titleOf(name)}.`;
}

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
const maxListedClocks = 14;
/** In lecture mode the chart is enlarged with its labels, but keeps at least this size of its own, in pixels. */
const minZoomed = { width: 600, height: 220 };
const maxZoom = 2;

interface Props {
  /** The Clocks view names a stuck clock in its status bar, and has the offsets in its other picture. */
  readonly isInOverview?: boolean;
  /** The last minute of clocks at rest, to be drawn in place of the last time that they came together. */
  readonly rest?: LastMinute | undefined;
  /** The convergence to draw, if it is not the last. */
  readonly shown?: Convergence | undefined;
  /** The list of algorithms, which stands beside the button. */
  readonly choice?: ComponentChildren;
}

export function ClockPicture({ isInOverview = false, rest, shown, choice }: Props) {
  const atUs = useCoarseInstant();
  const [box, size] = useSize<HTMLDivElement>();
  const fittingZoom = Math.min(maxZoom, size.width / minZoomed.width, size.height / minZoomed.height);
  const zoom = isLecture.value ? Math.max(1, fittingZoom) : 1;
  const state = store.shown.value;
  const convergence = rest ? undefined : (shown ?? store.journal.lastAt('convergence', atUs));
  if (state === undefined) return <Picture name="clocks" title="Clocks" />;
  const now = {
    atUs: Math.max(store.shownUs(), convergence?.fromUs ?? 0),
    errorsUs: (store.hello.value?.cluster ?? []).map(({ id, role }) =>
      role === 'ledger' ? null : (state.nodes.find((node) => node.id === id)?.clock.errorUs ?? null),
    ),
  };
  const cast = castOf(store.hello.value?.cluster ?? []);
  const samplesBetween = (fromUs: number, toUs: number) => recentSamples(store, fromUs, toUs);
  const chart = convergence
    ? convergenceChartOf(convergence, now, samplesBetween, store.journal.changeAt(now.atUs), cast)
    : rest && minuteChartOf(rest, cast);
  const agreement = judgeClocks(state);
  const isQuiet = isInOverview && isUndisturbed(store, state, atUs);

  const describeChart = (): string => {
    if (rest) return 'The thin lines show how they would drift apart in one minute.';
    if (agreement.kind === 'stuck' && isInOverview) return `${outlookOf(agreement)}.`;
    if (convergence === undefined) return '';
    const past = describePast(convergence, cast, atUs);
    return isQuiet && haveCommonRate(state) ? `${past} Rate corrections now keep them in sync.` : past;
  };
  const rule = store.hello.value?.hasIdleClocks
    ? 'This run does not synchronise them.'
    : describeAlgorithm(state.setup?.clock, convergence && convergenceAt(convergence, atUs));
  const button = <ClockButton agreement={agreement} convergence={convergence} />;
  return (
    <Picture
      name="clocks"
      title={describeAgreement(agreement, formatTimeSpan)}
      sentence={describeChart()}
      button={
        choice ? (
          <div class="buttons">
            {choice}
            {button}
          </div>
        ) : (
          button
        )
      }
    >
      <div class="chart-row">
        <div class="drawing" ref={box}>
          {chart && chart.lines.length > 0 && <Chart picture={chart} size={size} zoom={zoom} />}
        </div>
        {isQuiet && clocks.value.length <= maxListedClocks && <OffsetList state={state} />}
      </div>
      <p class="key">
        <span>{rule}</span>
        {rest && <KeyItem sample="thick" text="with corrections" />}
        {rest && <KeyItem sample="thin" text="without (computed)" />}
        {clocks.value.some(({ role }) => role === 'device') && (
          <KeyItem sample="device" text={state.setup?.clock === 'berkeley' ? 'device (not counted)' : 'device'} />
        )}
      </p>
    </Picture>
  );
}
