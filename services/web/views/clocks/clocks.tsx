/** The Clocks view: the clocks' errors over time, beside a round or an exchange with its arithmetic. */
import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { leadersOf } from '../../../../shared/monitor/frames/leaders.ts';
import type { StateView } from '../../../../shared/monitor/frames/live-frames.ts';
import { judgeClocks, maxInSyncUs } from '../../../../shared/runtime/clock-agreement.ts';
import { outlookOf } from '../../../../shared/runtime/sentences/clock-agreement.ts';
import { LessonPicture } from '../../components/panels/lesson-picture.tsx';
import { StepDiagram } from '../../components/widgets/step-diagram.tsx';
import { useSize } from '../../components/widgets/use-size.ts';
import { clocks, store } from '../../data/state/model.ts';
import { titleOf } from '../../text/algorithms.ts';
import { ClockPicture } from '../overview/clocks.tsx';
import { Picture, useCoarseInstant } from '../overview/picture.tsx';
import { MessageCounts } from '../part-view/message-counts.tsx';
import { PartView } from '../part-view/part-view.tsx';
import { useSteady } from '../part-view/use-steady.ts';
import { ClockTable } from './clock-table.tsx';
import { ClockTracking } from './clock-tracking.tsx';
import { type Correction, findCorrection, isLarge, lastApartUs, leaderErrorAt } from './corrections.ts';
import { explainCorrection, explainOffsets } from './explain.ts';
import './clocks.css';

function problemOf(state: StateView): string | undefined {
  if (store.hello.value?.hasIdleClocks) return undefined;
  const apart = outlookOf(judgeClocks(state))?.describe();
  if (apart !== undefined) return apart;
  const { length } = leadersOf(state);
  if (length === 1) return undefined;
  return length === 0
    ? 'There is no leader, so nobody corrects the clocks'
    : `${length} leaders each correct their own followers, so the groups can drift apart`;
}

/** A click on a clock's name in either picture selects its node. The keyboard has the table of the details for that. */
function selectClickedClock({ target }: MouseEvent): void {
  const name = (target as Element).closest('[data-node]')?.getAttribute('data-node');
  if (name) store.chosen.value = name;
}

export function Clocks() {
  useEffect(() => {
    addEventListener('click', selectClickedClock);
    return () => removeEventListener('click', selectClickedClock);
  }, []);
  const state = store.shown.value;
  const details = state && (
    <>
      <ClockTable />
      <ClockTracking />
      <MessageCounts families={['clock']} />
    </>
  );
  return (
    <PartView
      part="clock"
      problem={state && problemOf(state)}
      summary="each clock’s numbers and error bound, messages and events"
      details={details}
    >
      {state && <ClockPicture hasStatusBar />}
      {state && <LastCorrection state={state} />}
    </PartView>
  );
}

/** Relates a correction to the clocks as they are now. They last moved apart at `apartUs`. */
function describeContext(correction: Correction, state: StateView, apartUs: number): string {
  if (correction.kind === 'refusal') return '';
  if (correction.event.trueUs < apartUs) return 'This was before the clocks moved apart.';
  const then = store.snapshots.at(correction.event.trueUs - 1)?.state;
  if (then === undefined) return '';
  if (then.nodes.some(({ clock }) => Math.abs(clock.slew?.pendingUs ?? 0) > maxInSyncUs / 2))
    return 'A clock was still slewing, and the adjustment counts that slew as done.';
  if (isLarge(correction) || [then, state].some((one) => judgeClocks(one).kind !== 'agree')) return '';
  return 'The clocks are in sync, so there is almost nothing to correct.';
}

/** With more clocks the page scrolls, because their labels would cover each other. */
const maxRowsOnScreen = 10;
/** Several periods of every algorithm. */
const recentUs = 15_000_000;

function LastCorrection({ state }: { readonly state: StateView }) {
  const atUs = useCoarseInstant();
  const [box, { width }] = useSize<HTMLDivElement>();
  // Devices use Cristian's or Marzullo's algorithm, whichever the members run. Only their events say which.
  const usesMarzullo = store.events.between(atUs - recentUs, atUs).some(({ kind }) => kind === 'marzullo.sampled');
  const ofMembers = state.setup?.clock ?? '';
  const ofDevices = usesMarzullo
    ? 'marzullo'
    : state.nodes.some(({ role }) => role === 'device')
      ? 'cristian'
      : ofMembers;
  const wantsDevices = useSignal<boolean | undefined>(undefined);
  const showsDevices =
    wantsDevices.value ?? (usesMarzullo || state.nodes.filter(({ role }) => role === 'member').length < 2);
  const [algorithm, other] = showsDevices ? [ofDevices, ofMembers] : [ofMembers, ofDevices];
  const preferred = state.nodes.find(({ name }) => name === store.selected.value)?.id;
  const apartUs = lastApartUs(store, atUs);
  const { correction } = useSteady(
    atUs,
    (isLast) => ({
      choice: `${algorithm} ${preferred} ${apartUs} ${state.leader}`,
      correction: findCorrection(store, state, algorithm, atUs, { preferred, isLast }),
    }),
    (next, shown) =>
      next.choice !== shown.choice ||
      shown.correction === undefined ||
      shown.correction.event.trueUs < apartUs ||
      shown.correction.kind === 'refusal' ||
      next.correction?.kind === 'refusal' ||
      (isLarge(next.correction) && (next.correction?.sizeUs ?? 0) > 2 * shown.correction.sizeUs),
  );
  const all = clocks.value.flatMap(({ id, hue }) =>
    state.nodes.filter((node) => node.id === id).map((node) => ({ ...node, hue })),
  );
  const isCurrentRound = correction?.kind === 'round' && correction.event.trueUs >= apartUs;
  const leaderErrorUs = isCurrentRound ? leaderErrorAt(store, correction.event) : undefined;
  const { subject, outcome, picture, working, key } =
    (correction && explainCorrection(correction, all, leaderErrorUs)) ??
    explainOffsets('', `No clock has been corrected ${algorithm && `by ${titleOf(algorithm)} `}lately`, all);
  const rows = picture.kind === 'offsets' ? picture.rows.length : 0;
  const hasScales = picture.kind === 'offsets' && picture.scales !== undefined;
  const title = correction === undefined ? outcome : `${subject}: ${outcome}`;
  return (
    <Picture
      name="round"
      title={title}
      ageUs={correction && atUs - correction.event.trueUs}
      sentence={correction && !hasScales && describeContext(correction, state, apartUs)}
      button={
        other !== algorithm && (
          <button type="button" onClick={() => (wantsDevices.value = !showsDevices)}>
            Show {titleOf(other)}
          </button>
        )
      }
    >
      <div class={`drawing ${rows > maxRowsOnScreen ? 'is-tall' : ''}`} style={{ '--rows': rows }} ref={box}>
        {picture.kind === 'diagram' ? (
          <StepDiagram diagram={picture} label={title} fontSize={width > 500 ? 20 : 13} />
        ) : (
          <LessonPicture picture={picture} label={title} />
        )}
      </div>
      <ul class={`arithmetic of-${picture.kind}`}>
        {working.map((line) => (
          <li key={line}>{line}</li>
        ))}
      </ul>
      <p class="key">{key}</p>
    </Picture>
  );
}
