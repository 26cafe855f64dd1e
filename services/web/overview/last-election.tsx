/** The last election as a textbook diagram. It can be played one step at a time, which does not move the playhead. */
import { useSignal } from '@preact/signals';
import { useEffect, useMemo } from 'preact/hooks';
import { formatAll } from '../../../shared/checkers/plural.ts';
import { namesWidthOf } from '../../../shared/diagram/draw.ts';
import { layOutInGroups, stepsFor } from '../../../shared/diagram/in-groups.ts';
import type { ElectionSteps } from '../../console/protocol/highlights.ts';
import { StepDrawing } from '../components/widgets/step-diagram.tsx';
import { useSize } from '../components/widgets/use-size.ts';
import { clocks, nameOf, store } from '../state/model.ts';
import { describeRule } from '../text/algorithms.ts';
import { formatCount, formatShortDuration } from '../text/format.ts';
import { describeStep, electionDiagramOf, electionUpTo, winnersOf } from './election-diagram.ts';
import { formatAge, Picture, useCoarseInstant } from './picture.tsx';

/** Long enough to read the sentence of a step. */
const stepMs = 2_200;
/** On a narrower screen the diagram scrolls. In pixels. */
const minWidth = 760;

export function LastElection() {
  const atUs = useCoarseInstant();
  const election = store.highlights.elections.at(atUs);
  if (election !== undefined) return <Election key={election.fromUs} election={election} atUs={atUs} />;
  return (
    <Picture name="election" title="No election seen yet">
      <p class="waiting">
        {store.hello.value?.hasFixedLeader
          ? 'This run has a fixed leader.'
          : 'When the leader is killed, the election is drawn here.'}
      </p>
    </Picture>
  );
}

function titleOf(election: ElectionSteps, atUs: number): string {
  const { fromUs, toUs, messageCount, isOver, isPartial } = election;
  const winners = winnersOf(election).map(({ node }) => nameOf(node));
  if (atUs < toUs || (winners.length === 0 && !isOver)) return 'An election is running';
  if (isPartial) return `The last election, ${formatAge(atUs - toUs)}: the console saw only a part of it`;
  const messages = `${formatCount(messageCount)} ${messageCount === 1 ? 'message' : 'messages'}`;
  const outcome =
    winners.length === 0
      ? `nobody won, after ${messages}`
      : `${formatAll(winners)} won in ${formatShortDuration(toUs - fromUs)}, with ${messages}`;
  return `The last election, ${formatAge(atUs - toUs)}: ${outcome}`;
}

function Election({ election, atUs }: { readonly election: ElectionSteps; readonly atUs: number }) {
  const [box, { width }] = useSize<HTMLDivElement>();
  /** The number of steps shown during slow playback. */
  const played = useSignal<number | undefined>(undefined);
  const members = clocks.value.filter(({ role }) => role === 'member');
  const fontSize = members.length > 7 ? 11 : 13;
  const { diagram, steps } = useMemo(() => {
    const lanes = members.map(({ id, name, hue }) => ({ id, label: `${id} ${name}`, hue }));
    const whole = electionDiagramOf(electionUpTo(election, atUs), lanes, nameOf);
    return {
      diagram: whole,
      steps: stepsFor(whole, Math.max(minWidth, width - namesWidthOf(lanes, fontSize)), fontSize),
    };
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
  const omitted =
    election.messages.length < election.messageCount
      ? ` The first ${election.messages.length} messages are drawn.`
      : '';
  return (
    <Picture
      name="election"
      title={titleOf(election, atUs)}
      sentence={
        <span role="status">
          {step === undefined ? (
            `${describeRule(election.algorithm, election.mode)}${omitted}`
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
      <div class="drawing" ref={box} style={{ '--lanes': Math.min(members.length, 12) }}>
        <StepDrawing
          lanes={diagram.lanes}
          layOut={layOut}
          fontSize={fontSize}
          showsEnd={count !== undefined}
          label={steps.map((one) => describeStep(one, nameOf)).join(' ') || 'The election needed no message.'}
        />
      </div>
      <p class="key">
        Time runs to the right in even steps, not to scale. An arrow has its sender’s colour. A dashed arrow did not
        arrive.
        {width < minWidth && ' Scroll to the right for the later steps.'}
      </p>
    </Picture>
  );
}
