/** The Clocks view: the clocks over time, beside a correction with its arithmetic, or beside their drift. */

import { useSignal } from '@preact/signals';
import { useEffect, useLayoutEffect } from 'preact/hooks';
import type { Decision } from '../../../../shared/monitor/facts/episodes.ts';
import { leadersOf } from '../../../../shared/monitor/frames/leaders.ts';
import type { StateView } from '../../../../shared/monitor/frames/live-frames.ts';
import { algorithmOf } from '../../../../shared/monitor/journal/corrections.ts';
import { titleOf } from '../../../../shared/monitor/sentences/algorithms.ts';
import { judgeClocks } from '../../../../shared/runtime/clock-agreement.ts';
import { outlookOf } from '../../../../shared/runtime/sentences/clock-agreement.ts';
import { ClockPicture, useAtChartRate } from '../../components/clock-chart/clocks.tsx';
import { MessageCounts } from '../../components/part-view/message-counts.tsx';
import { PartView } from '../../components/part-view/part-view.tsx';
import { useSteady } from '../../components/part-view/use-steady.ts';
import { KeyItem } from '../../components/pictures/key.tsx';
import { useCoarseInstant } from '../../components/pictures/picture.tsx';
import { clocks, store } from '../../data/state/model.ts';
import { ClockTable } from './clock-table.tsx';
import { ClockTracking } from './clock-tracking.tsx';
import { ClockControls } from './controls.tsx';
import { CorrectionPicture } from './correction-picture.tsx';
import { findDecision, findMainCorrection, isSameDecision, listDecisions } from './corrections.ts';
import { DecisionMarkers } from './decision-markers.tsx';
import { DriftPicture } from './drift-picture.tsx';
import { correctionNameOf } from './drift-sentences.ts';
import './clocks.css';

function problemOf(state: StateView): string | undefined {
  if (store.hello.value?.hasIdleClocks) return undefined;
  if (state.setup?.sync === 'off') return 'No clock is corrected until you resume the synchronisation';
  const apart = outlookOf(judgeClocks(state))?.toString();
  if (apart !== undefined) return apart;
  const { length } = leadersOf(state);
  if (length === 1) return undefined;
  return length === 0
    ? 'There is no leader, so the clocks are not corrected'
    : `${length} leaders each correct their own followers, so the groups can drift apart`;
}

/** A click on a clock's name in either picture selects its node. The keyboard has the table of the details for that. */
function selectClickedClock({ target }: MouseEvent): void {
  const name = (target as Element).closest('[data-node]')?.getAttribute('data-node');
  if (name) store.chosen.value = name;
}

export function Clocks() {
  useEffect(() => {
    store.wantsMessages.value = true;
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
      summary="clock readings, error bounds, messages and earlier episodes"
      details={details}
    >
      {state && <Pictures state={state} />}
    </PartView>
  );
}

/** The algorithm whose corrections are shown at first, and the other one if members and devices differ. */
function algorithmsOf(state: StateView, decisions: readonly Decision[]): readonly [first: string, other: string] {
  // Devices use Cristian's or Marzullo's algorithm, whichever the members run. Only their events say which.
  const usesMarzullo = decisions.some(({ event }) => algorithmOf(event) === 'marzullo');
  const ofMembers = state.setup?.clock ?? '';
  if (usesMarzullo) return ['marzullo', ofMembers];
  const ofDevices = clocks.value.some(({ role }) => role === 'device') ? 'cristian' : ofMembers;
  return clocks.value.filter(({ role }) => role === 'member').length < 2
    ? [ofDevices, ofMembers]
    : [ofMembers, ofDevices];
}

/** A correction stays on the screen until one follows that is this much newer. Each round of the usual 5 s is shown. */
const readableUs = 4_000_000;

/** The latest correction of an algorithm, which changes no faster than one can read it. */
function useLatest(state: StateView, algorithm: string, decisions: readonly Decision[]): Decision | undefined {
  const atUs = useCoarseInstant();
  const preferred = state.nodes.find(({ name }) => name === store.selected.value)?.id;
  const apartUs = store.journal.lastAt('convergence', atUs)?.fromUs ?? 0;
  return useSteady(
    atUs,
    (isLast) => ({
      choice: `${algorithm} ${preferred} ${apartUs} ${state.leader}`,
      // The exact playhead can be on a correction that is newer than the displayed numbers.
      latest: findDecision(store, state, algorithm, atUs, { preferred, isLast }, isLast ? undefined : decisions),
    }),
    ({ choice, latest: next }, { choice: shownChoice, latest: shown }) =>
      choice !== shownChoice ||
      shown === undefined ||
      next === undefined ||
      shown.event.trueUs < apartUs ||
      [shown.kind, next.kind].includes('refusal') ||
      next.event.trueUs - shown.event.trueUs >= readableUs ||
      (next.sizeUs > state.clockLimits.inSyncUs && next.sizeUs > 2 * shown.sizeUs),
  ).latest;
}

/** A button that keeps the focus when it goes off. */
const MoveButton = ({ move, children }: { readonly move: (() => void) | undefined; readonly children: string }) => (
  <button type="button" aria-disabled={move === undefined} onClick={move}>
    {children}
  </button>
);

function Pictures({ state }: { readonly state: StateView }) {
  const atUs = useCoarseInstant();
  const decisions = useAtChartRate((toUs) => listDecisions(store, toUs));
  /** What the second picture explains in place of the latest correction. */
  const choice = useSignal<Decision | 'drift' | undefined>(undefined);
  const chosen = typeof choice.value === 'object' && choice.value.event.trueUs <= atUs ? choice.value : undefined;
  // A chosen correction stays until the next fault, or until the playhead goes back to before it.
  useLayoutEffect(() => {
    if (choice.peek() !== 'drift') choice.value = undefined;
  }, [store.journal.lastAt('convergence', atUs)?.fromUs, state.faults.at(-1)?.id]);
  if (typeof choice.peek() === 'object' && chosen === undefined) choice.value = undefined;

  const [first, second] = algorithmsOf(state, decisions);
  // A link or a step puts the playhead on a correction.
  const eventsAtPlayhead = store.playback.motion.value === 'still' ? store.events.between(atUs, atUs) : [];
  const atPlayhead = eventsAtPlayhead.map(algorithmOf).find((one) => one === first || one === second);
  const chosenAlgorithm = useSignal<string | undefined>(undefined);
  const [algorithm, other] = (chosenAlgorithm.value ?? atPlayhead) === second ? [second, first] : [first, second];
  const latest = useLatest(state, algorithm, decisions);
  const shown = choice.value === 'drift' ? undefined : (chosen ?? latest);
  const main = findMainCorrection(store, algorithm, atUs)?.correction;

  // The members' corrections from before a switch can be chosen too.
  const isOfMember = ({ event }: Decision): boolean =>
    clocks.value.some(({ id, role }) => id === event.node && role === 'member');
  const listed = decisions.filter(
    (one) => algorithmOf(one.event) === algorithm || (algorithm === state.setup?.clock && isOfMember(one)),
  );
  const index = listed.findIndex((one) => isSameDecision(one, shown));
  const earlier = listed[index - 1];
  const later = listed[index + 1];
  const choose = (next: typeof choice.value) => () => {
    choice.value = next;
  };
  const showOther = (): void => {
    choice.value = undefined;
    chosenAlgorithm.value = other;
  };
  const link = (next: typeof choice.value, text: string) => (
    <button type="button" class="link" onClick={choose(next)}>
      {text}
    </button>
  );
  const mainLink = main && link(main, 'Show the last major correction');
  return (
    <>
      <ClockPicture
        overlay={(layout) => (
          <DecisionMarkers layout={layout} decisions={listed} shown={shown} onChoose={(one) => choose(one)()} />
        )}
        overlayKey={
          listed.length > 0 && <KeyItem sample="decision" text={`${correctionNameOf(algorithm)} (click one)`} />
        }
      >
        <ClockControls />
      </ClockPicture>
      {choice.value === 'drift' ? (
        <DriftPicture state={state} algorithm={algorithm} corrections={listed.filter(({ kind }) => kind !== 'refusal')}>
          <p class="other-pictures">
            {link(undefined, `Show the last ${correctionNameOf(algorithm)}`)}
            {mainLink}
          </p>
        </DriftPicture>
      ) : (
        <CorrectionPicture
          state={state}
          algorithm={algorithm}
          correction={shown}
          isChosen={chosen !== undefined}
          button={
            other !== algorithm && (
              <button type="button" onClick={showOther}>
                Show {titleOf(other)}
              </button>
            )
          }
        >
          <p class="other-pictures">
            <span class="moves">
              <MoveButton move={earlier && choose(earlier)}>Earlier</MoveButton>
              <MoveButton move={later && choose(later)}>Later</MoveButton>
              <MoveButton move={chosen && choose(undefined)}>Latest</MoveButton>
            </span>
            {link('drift', 'Show the drift')}
            {mainLink}
          </p>
        </CorrectionPicture>
      )}
    </>
  );
}
