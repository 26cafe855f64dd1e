/** The last election as a textbook diagram. */
import { useSignal } from '@preact/signals';
import { useMemo } from 'preact/hooks';
import type { StepDiagram } from '../../../../shared/diagrams/types.ts';
import type { Election } from '../../../../shared/monitor/facts/episodes.ts';
import { describeRule, findAlgorithm, titleOf } from '../../../../shared/monitor/sentences/algorithms.ts';
import { describeStep } from '../../../../shared/monitor/steps/arrows.ts';
import { electionUpTo, isRunning, isStartUp, winsOf } from '../../../../shared/monitor/steps/election/diagram.ts';
import { drawElection } from '../../../../shared/monitor/steps/election/drawn.ts';
import { describeOutcome } from '../../../../shared/monitor/steps/election/facts.ts';
import { maxRingSize } from '../../../../shared/monitor/steps/election/ring.ts';
import { tellElection } from '../../../../shared/monitor/steps/election/story.ts';
import { clocks, isLecture, nameOf, store } from '../../data/state/model.ts';
import { KeyItem } from '../pictures/key.tsx';
import { Picture, useCoarseInstant } from '../pictures/picture.tsx';
import { StepThroughButton } from '../step-through/button.tsx';
import { Ring } from '../widgets/ring.tsx';
import { fitFontSize, GroupDiagram, largeFontSizeFor } from '../widgets/step-diagram.tsx';
import { useSize } from '../widgets/use-size.ts';
import { hasFailedSince, ManualElection } from './manual-election.tsx';

export const invitationToKill = 'Kill the leader to see an election here.';

export function LastElection() {
  const atUs = useCoarseInstant();
  const showsStartUp = useSignal(false);
  const state = store.shown.value;
  const election = store.journal.lastAt('election', atUs);
  const isChecked = election !== undefined && election.fromUs !== state?.elections.last?.beganUs;
  if (state?.elections.next === 'unchecked' && !isChecked)
    return (
      <Picture name="election" title="A new election has started">
        <p class="waiting">It will appear here shortly.</p>
      </Picture>
    );
  if (
    state !== undefined &&
    store.hello.value?.hasManualElections &&
    (election === undefined || hasFailedSince(state, election))
  )
    return <ManualElection state={state} />;
  if (election !== undefined && isStartUp(election) && !showsStartUp.value) {
    const [winner] = winsOf(electionUpTo(election, atUs)).toReversed();
    return (
      <Picture
        name="election"
        title={winner ? `Last election (at start-up): ${nameOf(winner.node)} won` : 'An election is running'}
        sentence={describeAlgorithm(election)}
        button={
          <button type="button" onClick={() => (showsStartUp.value = true)}>
            Show it
          </button>
        }
      >
        <p class="waiting">
          <strong>{invitationToKill}</strong>
        </p>
      </Picture>
    );
  }
  if (election !== undefined) return <ElectionPicture election={election} atUs={atUs} />;
  return (
    <Picture name="election" title="Elections">
      <p class="waiting">
        {store.hello.value?.hasFixedLeader
          ? 'This run has a fixed leader.'
          : 'When the leader crashes, the election appears here.'}
      </p>
    </Picture>
  );
}

/** The rule of the election that is drawn, or how to see the algorithm that has replaced it. */
function describeAlgorithm({ algorithm, mode }: Election): string {
  const { election: now = algorithm, mode: modeNow = mode } = store.shown.value?.setup ?? {};
  if (now === algorithm && modeNow === mode) return describeRule(algorithm, mode);
  const name = (one: string, itsMode: string): string => `${titleOf(one)}${itsMode === 'safe' ? ' in safe mode' : ''}`;
  return `That was ${name(algorithm, mode)}. Kill the leader to see ${name(now, modeNow)}.`;
}

function headingOf(election: Election, atUs: number): { readonly title: string; readonly ageUs?: number } {
  const { fromUs, durationUs } = election;
  if (isRunning(election, atUs)) return { title: 'An election is running' };
  return { title: `Last election: ${describeOutcome(election, nameOf)}`, ageUs: atUs - fromUs - durationUs };
}

function ElectionPicture({ election, atUs }: { readonly election: Election; readonly atUs: number }) {
  const [box, size] = useSize<HTMLDivElement>();
  const members = clocks.value.filter(({ role }) => role === 'member');
  const normalSize = members.length > 7 ? 12 : 13;
  const isLarge = isLecture.value;
  const drawn = useMemo(() => {
    const lanes = members.map(({ id, name, hue }) => ({ id, label: `${id} ${name}`, hue }));
    return drawElection(election, atUs, lanes, nameOf, size.width, normalSize, { isLarge });
  }, [election, isLarge, Math.min(atUs, election.toUs), size.width, clocks.value]);
  const { picture, note, scrolls } = drawn;
  const { diagram, groups } = picture;
  const maxSize = isLarge ? largeFontSizeFor(size, members.length) : normalSize;
  const fontSize = useMemo(() => fitFontSize(picture, size.width, normalSize, maxSize), [picture, maxSize]);
  return (
    <Picture
      name="election"
      {...headingOf(election, atUs)}
      sentence={describeAlgorithm(election)}
      button={<StepThroughButton tell={() => tellElection(election, drawn, atUs, nameOf)} />}
    >
      <div class="drawing" style={{ '--lanes': Math.min(members.length, 12) }}>
        {findAlgorithm(election.algorithm)?.topology === 'ring' && members.length <= maxRingSize && (
          <ElectionRing diagram={diagram} />
        )}
        <div class="steps" ref={box}>
          <GroupDiagram
            picture={picture}
            fontSize={fontSize}
            label={groups.map((group) => describeStep(group, nameOf)).join(' ') || 'The election needed no messages.'}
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

/** The ring of a ring election, with one arrow for each link over which a message arrived. */
function ElectionRing({ diagram }: { readonly diagram: StepDiagram }) {
  const nodes = diagram.lanes
    .toSorted((a, b) => a.id - b.id)
    .map(({ id, label, hue = 0 }) => {
      const kind = diagram.bars.findLast(({ node, untilUs }) => node === id && untilUs === undefined)?.kind;
      return { id, name: `${id}`, label, hue, state: kind && (kind === 'down' ? kind : ('leader' as const)) };
    });
  const links = new Map(
    diagram.arrows.filter(({ outcome }) => outcome === 'received').map((a) => [`${a.from} ${a.to}`, a]),
  );
  return <Ring nodes={nodes} arrows={[...links.values()]} label="The ring of members" />;
}
