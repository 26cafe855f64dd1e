/** The Lock view: who is inside, who waits and in which order, and one entry with its messages. */
import { useEffect, useMemo } from 'preact/hooks';
import { holderWord, meansHolder } from '../../../../shared/monitor/commands/holder.ts';
import type { StateView } from '../../../../shared/monitor/frames/live-frames.ts';
import { absentNodesOf } from '../../../../shared/monitor/frames/waits.ts';
import { usesTopology } from '../../components/network-graph/structure.ts';
import { SpaceTimeDiagram } from '../../components/panels/space-time-diagram.tsx';
import { StepDiagram } from '../../components/widgets/step-diagram.tsx';
import { Explained, Term } from '../../components/widgets/term.tsx';
import { enterCommand, killHolderCommand } from '../../data/control/commands.ts';
import type { KnownState } from '../../data/history/partial-state.ts';
import { clocks, nameOf, store } from '../../data/state/model.ts';
import { useInstant } from '../../data/state/use-playhead.ts';
import { describeRule } from '../../text/algorithms.ts';
import { formatCount } from '../../text/format.ts';
import { KeyItem } from '../overview/key.tsx';
import { CommandButton, Picture } from '../overview/picture.tsx';
import { AlgorithmChoice } from '../part-view/algorithm-choice.tsx';
import { BarTimeline } from '../part-view/bar-timeline.tsx';
import { MessageCounts } from '../part-view/message-counts.tsx';
import { PartView } from '../part-view/part-view.tsx';
import { steadyUs } from '../part-view/steady.ts';
import { useSteady } from '../part-view/use-steady.ts';
import { CrashPicture } from './crash.tsx';
import {
  describeEntry,
  describeRecovery,
  describeRepeatedRequest,
  entryDiagramOf,
  knowsMessagesOf,
  messagesOf,
} from './entry-diagram.ts';
import { Queue } from './queue.tsx';
import {
  type Entry,
  entriesUpTo,
  hasEnded,
  hasEntered,
  isStalled,
  isWorthInterrupting,
  presentScene,
  recentScene,
  type Scene,
} from './scene.ts';
import { describeKnownHolders, describeScene, hasCoordinator, lockProblemOf } from './sentences.ts';
import './lock.css';

export function Lock() {
  useEffect(() => {
    store.wantsMessages.value = true;
  }, []);
  const state = store.shown.value;
  const nowUs = useInstant();
  const partial = store.partial.value;
  const known = state ?? partial;
  const algorithm = state ? (state.mutex?.algorithm ?? null) : partial?.setup?.mutex;
  if (algorithm === null)
    return (
      <p class="waiting">
        This cluster runs no lock. <AlgorithmChoice part="mutex" />
      </p>
    );
  const entries = known ? entriesUpTo(store, known, nowUs) : [];
  const details = (
    <>
      <SpaceTimeDiagram />
      <section class="panel" aria-labelledby="sections-title">
        <h2 id="sections-title">
          Critical sections <span class="soft">pale while a node waits, red for a violation</span>
        </h2>
        <BarTimeline kinds={['wanted', 'held', 'lapsed']} exclusive="held" />
        {state && <Ledger state={state} />}
      </section>
      <MessageCounts families={['lock', 'ledger']} />
      <Quorums />
    </>
  );
  return (
    <PartView
      part="lock"
      problem={state && lockProblemOf(state, entries, nowUs, nameOf)}
      summary="all entries to scale, the ledger, messages and events"
      details={details}
    >
      {known && (
        <LockPictures
          state={known}
          algorithm={algorithm}
          isComplete={partial === undefined || partial.lockSinceUs !== undefined}
          entries={entries}
          nowUs={nowUs}
        />
      )}
      {state && <CrashPicture state={state} nowUs={nowUs} />}
    </PartView>
  );
}

interface LockProps {
  readonly state: KnownState;
  readonly algorithm: string | undefined;
  /** Whether `entries` has every node that waits or is inside. */
  readonly isComplete: boolean;
  readonly entries: readonly Entry[];
  readonly nowUs: number;
}

function LockPictures({ state, algorithm, isComplete, entries: allEntries, nowUs }: LockProps) {
  // Only a lock that serves requests by their timestamps has this invariant.
  const checked = store.stateToActOn();
  const isByTimestamp =
    checked !== undefined &&
    checked.mutex?.algorithm === algorithm &&
    checked.verdicts.some(({ rule, under }) => rule === 'mutex.order' && under === undefined);
  const switchUs = store.setups.lastUs('mutex', nowUs);
  const entries = allEntries.filter(({ endUs }) => endUs > switchUs);
  // After a crash or a partition, an earlier entry would show a cluster that no longer exists.
  const changeUs = Math.max(switchUs, store.highlights.changes.at(nowUs)?.fromUs ?? 0);
  const isCoordinator = (id: number, atUs: number): boolean =>
    hasCoordinator(algorithm) && store.lanes.at(id, 'leads', atUs) !== undefined;
  // When the view has just opened, the messages have not reached the page yet.
  const hasMessages = (entry: Entry | undefined): boolean =>
    entry !== undefined &&
    entry.requestUs > switchUs &&
    !isCoordinator(entry.node, entry.enterUs) &&
    (!knowsMessagesOf(store, entry) || messagesOf(store, entry, { entries }, nowUs).length > 0);
  const lock = store.shown.value?.mutex ?? undefined;
  // While a node is missing, some locks still let the others enter, too fast to follow.
  const isHeldUp = absentNodesOf(lock?.obstacle).length > 0 && nowUs - lastExitUs(entries) > calmUs;
  const scene = useSteady(
    nowUs,
    (isExact) =>
      (isExact || isHeldUp || isStalled(entries, nowUs)
        ? undefined
        : recentScene(entries, Math.max(changeUs, nowUs - steadyUs), nowUs, isByTimestamp, hasMessages)) ??
      presentScene(entries, nowUs, isByTimestamp),
    (next, shown) =>
      shown.atUs < changeUs ||
      isWorthInterrupting(next, shown) ||
      (shown.inside.length < 2 && !hasMessages(shown.subject) && hasMessages(next.subject)),
  );
  const members = state.nodes.filter(({ role }) => role === 'member');
  const running = members.filter(({ up }) => up);
  const canAim = meansHolder(state.nodes, holderWord);
  const coordinators = members.map(({ id }) => id).filter((id) => isCoordinator(id, scene.atUs));
  const [grantee] = hasCoordinator(algorithm) ? absentNodesOf(lock?.obstacle) : [];
  const title = isComplete ? describeScene(scene, nameOf, grantee) : describeKnownHolders(scene, nameOf);
  return (
    <>
      <Picture
        name="queue"
        title={title}
        ageUs={scene.isPresent ? undefined : Math.max(1e6, nowUs - scene.atUs)}
        sentence={describeRule(algorithm)}
        button={
          <div class="buttons">
            <AlgorithmChoice part="mutex" />
            <CommandButton commands={running.map(({ name }) => enterCommand(name))} whyOff="No member is running.">
              Let all ask at once
            </CommandButton>
            <CommandButton
              commands={running.length > 0 && canAim ? [killHolderCommand] : []}
              whyOff={canAim ? 'No member is running.' : 'A node is named holder, so this would kill that node.'}
            >
              Kill the holder
            </CommandButton>
          </div>
        }
      >
        <Queue
          scene={scene}
          state={state}
          isComplete={isComplete}
          isByTimestamp={isByTimestamp}
          coordinators={coordinators}
          lock={lock}
        />
      </Picture>
      {scene.subject === undefined && store.partial.value !== undefined ? (
        <Picture name="entry" title="The last entry before this time is not known">
          {null}
        </Picture>
      ) : scene.subject === undefined || scene.subject.requestUs < switchUs ? (
        <Picture
          name="entry"
          title={
            scene.subject === undefined && nowUs - switchUs > maxNewsAgeUs
              ? 'No node has asked for the lock lately'
              : 'Waiting for a whole entry with the new lock'
          }
        >
          <p class="waiting">When a node asks, its messages are drawn here.</p>
        </Picture>
      ) : (
        <EntryPicture
          scene={scene}
          subject={scene.subject}
          coordinators={coordinators}
          nowUs={scene.isPresent ? scene.atUs : nowUs}
        />
      )}
    </>
  );
}

/** Without an exit for this long, the present changes slowly enough to read. */
const calmUs = 500_000;
const lastExitUs = (entries: readonly Entry[]): number =>
  Math.max(
    0,
    ...entries.filter((one) => hasEntered(one) && hasEnded(one) && !one.isCutShort).map(({ endUs }) => endUs),
  );

/** A switch is mentioned for this long. */
const maxNewsAgeUs = 60_000_000;

interface EntryProps {
  readonly scene: Scene;
  readonly subject: Entry;
  readonly coordinators: readonly number[];
  readonly nowUs: number;
}

function EntryPicture({ scene, subject, coordinators, nowUs }: EntryProps) {
  const lanes = clocks.value
    .filter(({ role }) => role === 'member')
    .map(({ id, name, hue }) => ({ id, hue, label: `${id} ${name}` }));
  const current = entryDiagramOf(store, scene, subject, lanes, nowUs);
  // A new object would draw the diagram again, and reset its scrolling.
  const diagram = useMemo(() => current, [JSON.stringify(current)]);
  const messages = knowsMessagesOf(store, subject) ? messagesOf(store, subject, scene, nowUs) : undefined;
  const title = describeEntry(subject, nameOf(subject.node), messages, store.shown.value?.mutex?.algorithm);
  const recovery = store.events
    .between(subject.requestUs, Math.min(subject.endUs, nowUs))
    .findLast(({ kind }) => kind === 'mutex.regenerated' || kind === 'mutex.reclaimed');
  const sentence =
    recovery === undefined
      ? (describeRepeatedRequest(store, subject, messages ?? [], nameOf) ??
        (coordinators.includes(subject.node) && 'The coordinator needs no message to ask itself.'))
      : describeRecovery(recovery, nameOf);
  return (
    <Picture
      name="entry"
      title={title}
      ageUs={hasEntered(subject) ? undefined : nowUs - subject.requestUs}
      sentence={sentence}
    >
      <div class="drawing" style={{ '--lanes': lanes.length }}>
        <StepDiagram diagram={diagram} label={title} fontSize={lanes.length > 7 ? 12 : 14} showsEnd={false} />
      </div>
      <p class="key">
        <span>time → (not to scale)</span>
        {store.messages.lacks(subject.requestUs, Math.min(subject.endUs, nowUs)) && (
          <span>some messages are not known</span>
        )}
        {diagram.bars.some(({ kind }) => kind === 'waits') && <KeyItem sample="wait" text="waits" />}
        {diagram.arrows.some(({ isFaint }) => isFaint) && <KeyItem sample="faint" text="for another entry" />}
        {diagram.arrows.some(({ outcome }) => outcome === 'lost') && <KeyItem sample="lost" text="lost" />}
        {diagram.isIncomplete && <span>other entries are drawn in part</span>}
      </p>
    </Picture>
  );
}

function Ledger({ state: { ledger } }: { readonly state: StateView }) {
  if (ledger === null) return null;
  const { value, accepted, refused, stale, overlaps } = ledger;
  const staleText = stale === 0 ? '' : ` (${formatCount(stale)} of them stale)`;
  return (
    <p class="soft ledger">
      <Explained
        text={`The ledger holds ${value === null ? 'nothing yet' : formatCount(value)}: ${formatCount(accepted)} writes accepted${staleText}, ${formatCount(refused)} rejected. Overlaps: ${formatCount(overlaps)}.`}
      />
    </p>
  );
}

/** Lists each member's quorum, if Maekawa's algorithm is running. */
function Quorums() {
  const { quorums = {} } = store.hello.value?.structure ?? {};
  if (!usesTopology('quorums', store.shown.value)) return null;
  return (
    <section class="panel" aria-labelledby="quorums-title">
      <h2 id="quorums-title">
        <Term name="quorum">Quorums</Term> <span class="soft">any two share a member</span>
      </h2>
      <ul>
        {Object.entries(quorums).map(([member, quorum]) => (
          <li key={member}>
            {nameOf(Number(member))} asks {quorum.map(nameOf).join(', ')}
          </li>
        ))}
      </ul>
    </section>
  );
}
