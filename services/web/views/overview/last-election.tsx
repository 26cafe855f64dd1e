/** The last election as a textbook diagram. It can be played one step at a time, which does not move the playhead. */
import { useSignal } from '@preact/signals';
import { useEffect, useMemo } from 'preact/hooks';
import type { ElectionMessage, ElectionSteps } from '../../../../shared/monitor/frames/highlights.ts';
import { namesWidthOf } from '../../../../shared/simulation/diagram/draw.ts';
import { layOutInGroups, stepsFor } from '../../../../shared/simulation/diagram/in-groups.ts';
import type { Arrow, StepDiagram } from '../../../../shared/simulation/diagram/types.ts';
import { Ring } from '../../components/widgets/ring.tsx';
import { StepDrawing } from '../../components/widgets/step-diagram.tsx';
import { useSize } from '../../components/widgets/use-size.ts';
import { clocks, nameOf, store } from '../../data/state/model.ts';
import { describeRule, findAlgorithm, titleOf } from '../../text/algorithms.ts';
import {
  describeOutcome,
  describeStep,
  electionDiagramOf,
  electionUpTo,
  isStartUp,
  selectMessages,
  winsOf,
} from './election-diagram.ts';
import { KeyItem } from './key.tsx';
import { lastHighlightAt, Picture, useCoarseInstant } from './picture.tsx';

/** Long enough to read the sentence of a step. */
const stepMs = 2_200;
/** On a narrower screen the diagram scrolls. In pixels. */
const minWidth = 760;
/** The nodes of a larger ring would touch each other. */
const maxRingSize = 12;

export function LastElection() {
  const atUs = useCoarseInstant();
  const showsStartUp = useSignal(false);
  const state = store.shown.value;
  const election = lastHighlightAt(store.highlights.elections, atUs);
  if (election === undefined && store.partial.value !== undefined)
    return (
      <Picture name="election" title="The steps of the last election before this time are not known">
        {null}
      </Picture>
    );
  const isChecked = election !== undefined && election.fromUs !== state?.elections.last?.beganUs;
  if (state?.elections.next === 'unchecked' && !isChecked)
    return (
      <Picture name="election" title="A new election has begun">
        <p class="waiting">It is drawn here in a moment.</p>
      </Picture>
    );
  if (election !== undefined && isStartUp(election) && !showsStartUp.value) {
    const [winner] = winsOf(electionUpTo(election, atUs)).toReversed();
    return (
      <Picture
        name="election"
        title={winner ? `The last election, at the start: ${nameOf(winner.node)} won` : 'An election is running'}
        sentence={describeAlgorithm(election)}
        button={
          <button type="button" onClick={() => (showsStartUp.value = true)}>
            Draw this one
          </button>
        }
      >
        <p class="waiting">
          <strong>Kill the leader, and the election is drawn here.</strong>
        </p>
      </Picture>
    );
  }
  if (election !== undefined) return <Election key={election.fromUs} election={election} atUs={atUs} />;
  return (
    <Picture name="election" title="Elections">
      <p class="waiting">
        {store.hello.value?.hasFixedLeader
          ? 'This run has a fixed leader.'
          : 'When the leader crashes, the election is drawn here.'}
      </p>
    </Picture>
  );
}

/** The rule of the election that is drawn, or how to see the algorithm that has replaced it. */
function describeAlgorithm({ algorithm, mode }: ElectionSteps): string {
  const { election: now = algorithm, mode: modeNow = mode } = store.shown.value?.setup ?? {};
  if (now === algorithm && modeNow === mode) return describeRule(algorithm, mode);
  const name = (one: string, itsMode: string): string => `${titleOf(one)}${itsMode === 'safe' ? ' in safe mode' : ''}`;
  return `That was ${name(algorithm, mode)}. Kill the leader to see ${name(now, modeNow)}.`;
}

function headingOf(election: ElectionSteps, atUs: number): { readonly title: string; readonly ageUs?: number } {
  const { fromUs, toUs, durationUs, isOver, isPartial } = election;
  if (atUs < toUs || (winsOf(election).length === 0 && !isOver)) return { title: 'An election is running' };
  const outcome = isPartial ? 'only a part of it was recorded' : describeOutcome(election, nameOf);
  return { title: `The last election: ${outcome}`, ageUs: atUs - fromUs - durationUs };
}

function Election({ election, atUs }: { readonly election: ElectionSteps; readonly atUs: number }) {
  const [box, { width }] = useSize<HTMLDivElement>();
  /** The number of steps shown during slow playback. */
  const played = useSignal<number | undefined>(undefined);
  const members = clocks.value.filter(({ role }) => role === 'member');
  const fontSize = members.length > 7 ? 12 : 13;
  const { diagram, steps, note, scrolls } = useMemo(() => {
    const lanes = members.map(({ id, name, hue }) => ({ id, label: `${id} ${name}`, hue }));
    const freeWidth = width - namesWidthOf(lanes, fontSize);
    const plotWidth = Math.max(minWidth, freeWidth);
    const draw = (shown: ElectionSteps, messages: readonly ElectionMessage[]) => {
      const diagram = electionDiagramOf(shown, lanes, nameOf, messages);
      const steps = stepsFor(diagram, plotWidth, fontSize);
      return { diagram, steps, neededWidth: layOutInGroups(diagram, steps, plotWidth, fontSize).width };
    };
    const { messages, note } = selectMessages(election, nameOf, (all) => draw(election, all).neededWidth <= plotWidth);
    const drawn = draw(
      electionUpTo(election, atUs),
      messages.filter(({ sentUs }) => sentUs <= atUs),
    );
    return { ...drawn, note, scrolls: drawn.neededWidth > freeWidth };
  }, [election, Math.min(atUs, election.toUs), width, clocks.value]);
  const count = played.value;
  const layOut = useMemo(
    () => (plotWidth: number) => layOutInGroups(diagram, steps, Math.max(minWidth, plotWidth), fontSize, count),
    [steps, count],
  );
  useEffect(() => {
    if (count === undefined) return;
    const timer = setTimeout(() => (played.value = count < steps.length ? count + 1 : undefined), stepMs);
    return () => clearTimeout(timer);
  }, [count, steps]);

  const step = count === undefined ? undefined : steps[count - 1];
  return (
    <Picture
      name="election"
      {...headingOf(election, atUs)}
      sentence={
        <span role="status">
          {step === undefined ? (
            describeAlgorithm(election)
          ) : (
            <strong>{`Step ${count} of ${steps.length}: ${describeStep(step, nameOf)}`}</strong>
          )}
        </span>
      }
      button={
        <button type="button" onClick={() => (played.value = count === undefined ? 1 : undefined)}>
          {count === undefined ? 'Play it slowly' : 'Show all steps'}
        </button>
      }
    >
      <div class="drawing" style={{ '--lanes': Math.min(members.length, 12) }}>
        {findAlgorithm(election.algorithm)?.topology === 'ring' && members.length <= maxRingSize && (
          <ElectionRing diagram={diagram} arrows={step?.arrows ?? diagram.arrows} />
        )}
        <div class="steps" ref={box}>
          <StepDrawing
            lanes={diagram.lanes}
            layOut={layOut}
            fontSize={fontSize}
            label={steps.map((one) => describeStep(one, nameOf)).join(' ') || 'The election needed no message.'}
          />
        </div>
      </div>
      <p class="key">
        <span>time → (not to scale)</span>
        {diagram.arrows.some(({ outcome }) => outcome === 'lost') && <KeyItem sample="lost" text="lost" />}
        {note && <span>{note}</span>}
        {scrolls && <strong>Scroll left for the start.</strong>}
      </p>
    </Picture>
  );
}

/** The ring of a ring election, with one arrow for each link over which one of `arrows` arrived. */
function ElectionRing({ diagram, arrows }: { readonly diagram: StepDiagram; readonly arrows: readonly Arrow[] }) {
  const nodes = diagram.lanes.map(({ id, label, hue = 0 }) => {
    const kind = diagram.bars.findLast(({ node, untilUs }) => node === id && untilUs === undefined)?.kind;
    return { id, name: `${id}`, label, hue, state: kind && (kind === 'down' ? kind : ('leader' as const)) };
  });
  const links = new Map(arrows.filter(({ outcome }) => outcome === 'received').map((a) => [`${a.from} ${a.to}`, a]));
  return <Ring nodes={nodes} arrows={[...links.values()]} shape="small" label="The ring of the members" />;
}
