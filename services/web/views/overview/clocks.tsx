/** The Overview's picture of the clocks: one line for each clock's error. Lengths are in pixels. */

import { describeAge } from '../../../../shared/core/text/duration.ts';
import { formatAll } from '../../../../shared/core/text/plural.ts';
import { describeChange } from '../../../../shared/monitor/frames/changes.ts';
import { type ChangeView, type ConvergenceView, isScramble } from '../../../../shared/monitor/frames/highlights.ts';
import { judgeClocks, maxInSyncUs, spreadOf } from '../../../../shared/runtime/clock-agreement.ts';
import { describeAgreement, outlookOf } from '../../../../shared/runtime/sentences/clock-agreement.ts';
import { textWidth } from '../../../../shared/simulation/diagram/labels.ts';
import { findShownRepair } from '../../components/operate/shown-repair.ts';
import { niceStep } from '../../components/spacetime/scale.ts';
import { type Size, useSize } from '../../components/widgets/use-size.ts';
import { scrambleCommand } from '../../data/control/commands.ts';
import { clocks, nameOf, store } from '../../data/state/model.ts';
import { describeRule, titleOf } from '../../text/algorithms.ts';
import { formatTimeSpan } from '../../text/format.ts';
import { type ClockCurves, clockCurvesOf, firstErrorsOf, recentSamples, spreadOut } from './clock-curves.ts';
import { KeyItem } from './key.tsx';
import { CommandButton, formatAge, Picture, useCoarseInstant } from './picture.tsx';

/** The difference of the chart's rounded labels. */
function labelledSpreadOf({ samples }: ClockCurves): number {
  return spreadOf(firstErrorsOf(samples).map((us) => us && Math.round(us / 1_000) * 1_000));
}

function describePast(convergence: ConvergenceView, curves: ClockCurves, atUs: number): string {
  const { cause, nodes, fromUs } = convergence;
  const spreadUs = labelledSpreadOf(curves);
  if (spreadUs <= maxInSyncUs) return '';
  const apart = `${formatTimeSpan(spreadUs)} apart`;
  const age = formatAge(atUs - fromUs);
  if (cause === 'start') return `They started ${apart}.`;
  if (cause === 'console') return `They were ${apart} when the console started ${age}.`;
  if (isScramble(convergence)) return `They were scrambled ${age}, to ${apart}.`;
  return `They were ${apart} when ${cause === 'jump' ? 'the clock of ' : ''}${formatAll(nodes.map(nameOf))} ${cause === 'jump' ? 'jumped' : 'came back'} ${age}.`;
}

/** The chart can show the work of an algorithm that no longer runs. */
function describeAlgorithm(name: string | undefined, convergence: ConvergenceView | undefined, atUs: number): string {
  const drawn = store.setups.setupAt(Math.min(atUs, convergence?.togetherUs ?? atUs))?.clock;
  if (name === undefined || name === 'program' || drawn === name) return describeRule(name);
  const past = drawn === undefined ? '' : `That was ${titleOf(drawn)}. `;
  return `${past}Scramble the clocks to see ${titleOf(name)}.`;
}

/** `hasStatusBar` says that a bar above the picture already names the clock that is stuck. */
export function ClockPicture({ hasStatusBar = false }: { readonly hasStatusBar?: boolean }) {
  const atUs = useCoarseInstant();
  const [box, size] = useSize<HTMLDivElement>();
  const state = store.shown.value;
  const convergence = store.highlights.convergences.at(atUs);
  const now = {
    atUs: Math.max(store.shownUs(), convergence?.fromUs ?? 0),
    errorsUs: state?.nodes.map(({ role, clock }) => (role === 'ledger' ? null : clock.errorUs)) ?? [],
  };
  const curves = convergence && clockCurvesOf(convergence, now, (fromUs, toUs) => recentSamples(store, fromUs, toUs));
  const agreement = judgeClocks(state ?? { leader: null, setup: null, nodes: [] });
  const isScrambled = isScramble(convergence) && (agreement.kind === 'apart' || agreement.kind === 'converging');
  const obstacle = agreement.kind === 'stuck' && !hasStatusBar && `${outlookOf(agreement)?.describe()}.`;
  const repair = findShownRepair();
  const rule = store.hello.value?.hasIdleClocks
    ? 'This run does not synchronise them.'
    : describeAlgorithm(state?.setup?.clock, convergence, atUs);
  return (
    <Picture
      name="clocks"
      title={describeAgreement(agreement, formatTimeSpan)}
      sentence={obstacle || (convergence && curves && describePast(convergence, curves, atUs))}
      button={
        repair ? (
          <CommandButton commands={[repair.command]}>{repair.label}</CommandButton>
        ) : (
          <CommandButton
            commands={state?.leader && !isScrambled ? [scrambleCommand] : []}
            whyOff={
              isScrambled
                ? 'Wait until the clocks agree again.'
                : 'There is no leader to bring the clocks together again.'
            }
          >
            Scramble the clocks
          </CommandButton>
        )
      }
    >
      <div class="drawing" ref={box}>
        {convergence && curves && size.width > 0 && (
          <Chart
            convergence={convergence}
            curves={curves}
            change={store.highlights.changes.at(now.atUs)}
            atUs={now.atUs}
            size={size}
          />
        )}
      </div>
      <p class="key">
        <span>{rule}</span>
        {clocks.value.some(({ role }) => role === 'device') && (
          <KeyItem sample="device" text={state?.setup?.clock === 'berkeley' ? 'device: not counted' : 'device'} />
        )}
      </p>
    </Picture>
  );
}

const fontSize = 13;
const labelHeight = fontSize + 3;
/** Clocks that agree are drawn as one line, so the axis covers at least this range, in microseconds. */
const minRangeUs = 20_000;
const originTexts = { start: 'start', console: 'console started', jump: 'jump', restart: 'restart' } as const;
/** The labels have no room for the decimals of a table's column. */
const formatLabel = (us: number): string =>
  `${us < 0 ? '−' : '+'}${formatTimeSpan(Math.abs(us) < maxInSyncUs ? us : Math.round(us / 1_000) * 1_000)}`;
const formatTick = (us: number): string => (us === 0 ? 'true time' : formatLabel(us));

interface ChartProps {
  readonly convergence: ConvergenceView;
  readonly curves: ClockCurves;
  readonly change: ChangeView | undefined;
  readonly atUs: number;
  readonly size: Size;
}

function Chart({
  convergence,
  curves: { samples, positionOf, gap, togetherUs },
  change,
  atUs,
  size: { width, height },
}: ChartProps) {
  const isNarrow = width < 500;
  const cluster = store.hello.value?.cluster ?? [];
  const lines = clocks.value.flatMap((node) => {
    const column = cluster.findIndex(({ id }) => id === node.id);
    const points = samples.map(({ position, errorsUs }) => ({ position, us: errorsUs[column] ?? null }));
    const first = points.find(({ us }) => us !== null);
    if (first?.us == null) return [];
    return [
      {
        ...node,
        points,
        firstUs: first.us,
        firstPosition: first.position,
        label: isNarrow ? node.name : `${node.name} ${formatLabel(first.us)}`,
      },
    ];
  });
  const values = samples.flatMap(({ errorsUs }) => errorsUs.filter((us) => us !== null));
  const [lowest, highest] = [Math.min(...values), Math.max(...values)];
  const margin = Math.max(0, minRangeUs - (highest - lowest)) / 2;
  const [low, high] = [lowest - margin, highest + margin];
  const step = niceStep((high - low) / 5);
  const ticks = Array.from(
    { length: Math.floor(high / step) - Math.ceil(low / step) + 1 },
    (_, i) => (Math.ceil(low / step) + i) * step,
  );
  const widthOf = (texts: readonly string[], size: number): number =>
    Math.max(0, ...texts.map((text) => textWidth(text, size)));
  const [top, bottom] = [28, height - 26];
  const left =
    widthOf(
      lines.map(({ label }) => label),
      fontSize,
    ) + 16;
  const right = width - widthOf(ticks.map(formatTick), 12) - 8;
  const xOf = (position: number): number => Math.round(left + position * (right - left));
  const yOf = (us: number): number => Math.round(2 * (bottom - ((us - low) / (high - low)) * (bottom - top))) / 2;

  // If not all labels fit, every second or third clock gets one.
  const stride = Math.ceil((lines.length * labelHeight) / (bottom - top + 2 * labelHeight));
  const labelled = lines.toSorted((a, b) => b.firstUs - a.firstUs).filter((_, i) => i % stride === 0);
  const labelYs = spreadOut(
    labelled.map(({ firstUs }) => yOf(firstUs)),
    labelHeight,
    top - labelHeight / 2,
    bottom + labelHeight / 2,
  );
  const pathOf = (points: (typeof lines)[number]['points']): string =>
    points
      .map(({ position, us }, i) =>
        us === null ? '' : `${points[i - 1]?.us == null ? 'M' : 'L'}${xOf(position)} ${yOf(us)}`,
      )
      .join('');

  const origin = isScramble(convergence) ? 'scramble' : originTexts[convergence.cause];
  const together = togetherUs === undefined ? undefined : positionOf(togetherUs);
  const changePosition = change === undefined || change.kind === 'started' ? undefined : positionOf(change.fromUs);
  const nowUs = samples.at(-1)?.errorsUs.filter((us) => us !== null) ?? [];
  const nowX = xOf(positionOf(atUs) ?? 1);
  const mergedY = yOf(Math.min(...nowUs));
  const mergedText = 'all clocks';
  // Lines that lie on each other look like one clock. Their label needs a free place below them.
  const isMerged =
    nowUs.length > 1 &&
    mergedY + labelHeight < bottom &&
    samples.every(
      ({ position, errorsUs }) =>
        xOf(position) < nowX - textWidth(mergedText, fontSize) - 8 ||
        errorsUs.every((us) => us === null || Math.abs(yOf(us) - mergedY) < 4),
    );
  // Of two labels that would touch, the earlier one in this list stays.
  const times = [
    { x: nowX, text: 'now' },
    { x: left + textWidth(origin, 12) / 2, text: origin },
    ...(together === undefined || togetherUs === undefined
      ? []
      : [
          {
            x: xOf(together),
            text: `${isNarrow ? '' : `within ${formatTimeSpan(maxInSyncUs)} after `}${formatTimeSpan(Math.round((togetherUs - convergence.fromUs) / 1e5) * 1e5)}`,
          },
        ]),
  ].filter(({ x, text }, i, all) =>
    all.slice(0, i).every((other) => Math.abs(other.x - x) > textWidth(text + other.text, 12) / 2 + 4),
  );
  // The two halves of the axis have different scales.
  const scaleText =
    gap === undefined || gap.lengthUs < 1e6 ? 'time not to scale' : `${describeAge(gap.lengthUs)} left out`;
  const changeText = change && describeChange(change, store.shown.value?.nodes ?? []);
  const notes = [
    ...(changeText === undefined || changePosition === undefined
      ? []
      : [
          {
            x: Math.max(
              xOf(changePosition),
              gap !== undefined && changePosition > gap.position
                ? xOf(gap.position) + textWidth(changeText, 12) / 2 + 12
                : 0,
            ),
            text: changeText,
          },
        ]),
    { x: xOf(gap?.position ?? 0.5) - textWidth(scaleText, 12) / 2 + 4, text: scaleText },
  ]
    .map(({ x, text }) => ({
      text,
      x: Math.max(textWidth(text, 12) / 2, Math.min(x, right - textWidth(text, 12) / 2)),
    }))
    .filter(({ x, text }, i, all) =>
      all.slice(0, i).every((other) => Math.abs(other.x - x) > textWidth(text + other.text, 12) / 2 + 4),
    );

  return (
    <svg
      width={width}
      height={height}
      role="img"
      aria-label={`Errors of the clocks at the ${origin}: ${lines.map(({ label }) => label).join(', ')}`}
    >
      {ticks.map((us) => (
        <g key={us} class="tick">
          <path d={`M${left} ${yOf(us)}H${right}`} />
          <text x={width} y={yOf(us) + 4}>
            {formatTick(us)}
          </text>
        </g>
      ))}
      <text class="axis-title" x={width} y={12}>
        error
      </text>
      {times.map(({ x, text }) => (
        <text key={text} class="time" x={x} y={height - 4}>
          {text}
        </text>
      ))}
      {changePosition !== undefined && (
        <path class="change" d={`M${xOf(changePosition)} 18V${isMerged ? mergedY : bottom}`} />
      )}
      {notes.map(({ x, text }) => (
        <text key={text} class="time" x={x} y={12}>
          {text}
        </text>
      ))}
      {lines.map(({ id, hue, role, points }) => (
        <path key={id} class={`curve of-${role} hue-${hue}`} d={pathOf(points)} />
      ))}
      {isMerged && (
        <text class="merged" x={nowX} y={mergedY + labelHeight + 2}>
          {mergedText}
        </text>
      )}
      {gap !== undefined && <path class="gap" d={`M${xOf(gap.position)} 18V${bottom + 4}`} />}
      {labelled.map(({ id, name, hue, role, label, firstUs, firstPosition }, i) => (
        <g key={id} class={`name of-${role} hue-${hue}`}>
          <text x={left - 14} y={(labelYs[i] ?? 0) + 4} data-node={name}>
            {label}
          </text>
          <path d={`M${left - 11} ${labelYs[i]}L${left} ${yOf(firstUs)}H${xOf(firstPosition)}`} />
        </g>
      ))}
    </svg>
  );
}
