/** A round, an exchange or another correction, with its arithmetic. */
import type { ComponentChildren } from 'preact';
import { minInSyncUs } from '../../../../shared/core/correction-policy.ts';
import type { Decision } from '../../../../shared/monitor/facts/episodes.ts';
import { leadersOf } from '../../../../shared/monitor/frames/leaders.ts';
import type { StateView } from '../../../../shared/monitor/frames/live-frames.ts';
import { titleOf } from '../../../../shared/monitor/sentences/algorithms.ts';
import { formatSigned } from '../../../../shared/monitor/sentences/format.ts';
import { minRangeUs } from '../../../../shared/monitor/steps/clocks/round.ts';
import type { OffsetPicture } from '../../../../shared/monitor/steps/pictures.ts';
import { judgeClocks } from '../../../../shared/runtime/clock-agreement.ts';
import { LessonPicture } from '../../components/panels/lesson-picture.tsx';
import { Picture, useCoarseInstant } from '../../components/pictures/picture.tsx';
import { StepDiagram } from '../../components/widgets/step-diagram.tsx';
import { useSize } from '../../components/widgets/use-size.ts';
import { haveCommonRate } from '../../data/analysis/clock-rates.ts';
import { clocks, store } from '../../data/state/model.ts';
import { followsUnfinishedSlew, isZeroRound } from './corrections.ts';
import { explainAt, StepThroughCorrection } from './step-through.tsx';

/** The clocks as they are, for a correction that has no readings to draw. */
function drawPresent(state: StateView): OffsetPicture {
  const rows = clocks.value.flatMap(({ id, name, hue }) => {
    const us = state.nodes.find((node) => node.id === id && node.up)?.clock.trueOffsetFromLeaderUs;
    return us == null ? [] : { label: name, hue, us, text: formatSigned(us) };
  });
  const reference = leadersOf(state).length > 1 ? 'each node’s own leader' : 'the leader’s clock';
  return { kind: 'offsets', reference, rows, minRangeUs };
}

/** Draws a clock at its goal when its slew has ended. The present slews can only be those of the latest correction. */
function withPresentSlews(picture: OffsetPicture, { nodes }: StateView, isLatest: boolean): OffsetPicture {
  const isSlewing = (label: string): boolean =>
    isLatest && Math.abs(nodes.find(({ name }) => name === label)?.clock.slew?.pendingUs ?? 0) > minInSyncUs;
  return { ...picture, rows: picture.rows.map((row) => ({ ...row, isUnderWay: isSlewing(row.label) })) };
}

/** Relates a correction to the clocks as they are now. */
function describeContext(correction: Decision, state: StateView, atUs: number): string {
  if (correction.kind === 'refusal') return '';
  const { trueUs } = correction.event;
  if (trueUs < (store.journal.lastAt('convergence', atUs)?.fromUs ?? 0))
    return 'This was before the clocks moved apart.';
  const then = store.snapshots.at(trueUs - 1)?.state;
  if (then === undefined) return '';
  if (followsUnfinishedSlew(correction, then))
    return 'The adjustment allows for a correction that was still in progress.';
  if (correction.sizeUs > minInSyncUs || [then, state].some((one) => judgeClocks(one).kind !== 'agree')) return '';
  return haveCommonRate(then)
    ? 'Rate corrections keep the clocks in sync, so there is almost nothing to adjust.'
    : 'The clocks are in sync, so there is almost nothing to correct.';
}

/** With more clocks the page scrolls, because their labels would cover each other. */
const maxRowsOnScreen = 10;
/** More adjustments would leave no space for the picture. Step through has them all. */
const maxAdjustmentLines = 7;

interface Props {
  readonly state: StateView;
  readonly algorithm: string;
  readonly correction: Decision | undefined;
  /** Whether the user has chosen the correction. */
  readonly isChosen: boolean;
  readonly button: ComponentChildren;
  /** The links to the other corrections and pictures. */
  readonly children: ComponentChildren;
}

export function CorrectionPicture({ state, algorithm, correction, isChosen, button, children }: Props) {
  const atUs = useCoarseInstant();
  const [box, { width }] = useSize<HTMLDivElement>();
  const explanation = correction && explainAt(correction, atUs);
  const readings = explanation?.picture;
  const picture =
    readings?.kind === 'offsets' ? withPresentSlews(readings, state, !isChosen) : (readings ?? drawPresent(state));
  const key = readings === undefined ? 'These are the current true offsets.' : explanation?.key;
  // The picture of a selection has all its numbers.
  const working = correction?.kind === 'selection' ? [] : (explanation?.working ?? []);
  const rows = picture.kind === 'offsets' ? picture.rows.length : 0;
  const lines = rows > maxAdjustmentLines ? working.slice(0, 1) : working;
  // Only a running node's corrections are shown, and without a running member no algorithm is known.
  const noCorrection =
    algorithm === ''
      ? 'No clock is being corrected'
      : `No clock has been corrected by ${titleOf(algorithm)} in the last minute`;
  const title = explanation ? `${explanation.subject}: ${explanation.outcome}` : noCorrection;
  return (
    <Picture
      name="round"
      title={title}
      ageUs={correction && atUs - correction.event.trueUs}
      sentence={correction && describeContext(correction, state, atUs)}
      button={
        <div class="buttons">
          {button}
          <StepThroughCorrection decision={correction} />
        </div>
      }
    >
      <div class={`drawing ${rows > maxRowsOnScreen ? 'is-tall' : ''}`} style={{ '--rows': rows }} ref={box}>
        {picture.kind === 'diagram' ? (
          <StepDiagram diagram={picture} label={title} fontSize={width > 500 ? 20 : 13} />
        ) : (
          rows > 0 && <LessonPicture picture={picture} label={title} isPart />
        )}
      </div>
      <ul class={`arithmetic of-${picture.kind}`}>
        {(isZeroRound(correction) ? ['Every offset and every adjustment rounds to 0 ms.'] : lines).map((line) => (
          <li key={line}>{line}</li>
        ))}
      </ul>
      <p class="key">{(picture.kind === 'diagram' || rows > 0) && key}</p>
      {children}
    </Picture>
  );
}
