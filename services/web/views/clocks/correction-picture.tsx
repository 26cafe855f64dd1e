/** A round, an exchange or another correction, with its arithmetic. */
import type { ComponentChildren } from 'preact';
import { leadersOf } from '../../../../shared/monitor/frames/leaders.ts';
import type { StateView } from '../../../../shared/monitor/frames/live-frames.ts';
import type { Decision } from '../../../../shared/monitor/journal/episodes.ts';
import { titleOf } from '../../../../shared/monitor/steps/algorithms.ts';
import { minRangeUs } from '../../../../shared/monitor/steps/clocks/round.ts';
import { formatSigned } from '../../../../shared/monitor/steps/format.ts';
import type { OffsetPicture } from '../../../../shared/monitor/steps/pictures.ts';
import { judgeClocks } from '../../../../shared/runtime/clock-agreement.ts';
import { isFar } from '../../../../shared/runtime/sentences/sync-status.ts';
import { LessonPicture } from '../../components/panels/lesson-picture.tsx';
import { StepDiagram } from '../../components/widgets/step-diagram.tsx';
import { useSize } from '../../components/widgets/use-size.ts';
import { haveCommonRate } from '../../data/analysis/clocks-at-rest.ts';
import { clocks, store } from '../../data/state/model.ts';
import { Picture, useCoarseInstant } from '../overview/picture.tsx';
import { useSteady } from '../part-view/use-steady.ts';
import { findDecision, followsUnfinishedSlew, isLarge, isZeroRound } from './corrections.ts';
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

/** Draws a clock at its goal when its slew has ended. */
function withPresentSlews(picture: OffsetPicture, { nodes }: StateView): OffsetPicture {
  const isSlewing = (label: string): boolean =>
    isFar(nodes.find(({ name }) => name === label)?.clock.slew?.pendingUs ?? 0);
  return { ...picture, rows: picture.rows.map((row) => ({ ...row, isUnderWay: isSlewing(row.label) })) };
}

/** Relates a correction to the clocks as they are now. They last moved apart at `apartUs`. */
function describeContext(correction: Decision, state: StateView, apartUs: number, isAtRest: boolean): string {
  if (correction.kind === 'refusal') return '';
  if (correction.event.trueUs < apartUs) return 'This was before the clocks moved apart.';
  const then = store.snapshots.at(correction.event.trueUs - 1)?.state ?? (isAtRest ? state : undefined);
  if (then === undefined) return '';
  if (followsUnfinishedSlew(correction, then))
    return 'The adjustment allows for a correction that was still in progress.';
  if (isLarge(correction) || [then, state].some((one) => judgeClocks(one).kind !== 'agree')) return '';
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
  /** The main correction of a convergence, if the user has asked for it. */
  readonly large: Decision | undefined;
  readonly button: ComponentChildren;
  /** The links to the other pictures. A large correction that has just been made needs none. */
  readonly links: ComponentChildren;
  readonly isAtRest: boolean;
}

export function CorrectionPicture({ state, algorithm, large, button, links, isAtRest }: Props) {
  const atUs = useCoarseInstant();
  const [box, { width }] = useSize<HTMLDivElement>();
  const preferred = state.nodes.find(({ name }) => name === store.selected.value)?.id;
  const apartUs = store.journal.lastAt('convergence', atUs)?.fromUs ?? 0;
  const last = useSteady(
    atUs,
    (isLast) => ({
      choice: `${algorithm} ${preferred} ${apartUs} ${state.leader}`,
      correction: findDecision(store, state, algorithm, atUs, { preferred, isLast }),
    }),
    (next, shown) =>
      next.choice !== shown.choice ||
      shown.correction === undefined ||
      shown.correction.event.trueUs < apartUs ||
      shown.correction.kind === 'refusal' ||
      next.correction?.kind === 'refusal' ||
      (isLarge(next.correction) && (next.correction?.sizeUs ?? 0) > 2 * shown.correction.sizeUs),
  );
  const correction = large ?? last.correction;
  const explanation = correction && explainAt(correction, atUs);
  const readings = explanation?.picture;
  const picture = readings?.kind === 'offsets' ? withPresentSlews(readings, state) : (readings ?? drawPresent(state));
  const key = readings === undefined ? 'These are the current true offsets.' : explanation?.key;
  // The picture of a selection has all its numbers.
  const working = correction?.kind === 'selection' ? [] : (explanation?.working ?? []);
  const rows = picture.kind === 'offsets' ? picture.rows.length : 0;
  const lines = rows > maxAdjustmentLines ? working.slice(0, 1) : working;
  const title = explanation
    ? `${explanation.subject}: ${explanation.outcome}`
    : `No clock has been corrected ${algorithm && `by ${titleOf(algorithm)} `}recently`;
  return (
    <Picture
      name="round"
      title={title}
      ageUs={correction && atUs - correction.event.trueUs}
      sentence={correction && describeContext(correction, state, apartUs, isAtRest)}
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
      {(isAtRest || large !== undefined || !isLarge(correction)) && links}
    </Picture>
  );
}
