/** The Lock view: who is inside, who waits and in which order, and one entry with its messages. */
import { useEffect } from 'preact/hooks';
import { formatCount } from '../../../../shared/core/text/plural.ts';
import { holderWord, meansHolder } from '../../../../shared/monitor/commands/holder.ts';
import { absentNodesOf } from '../../../../shared/monitor/facts/waits.ts';
import { granteeOf } from '../../../../shared/monitor/frames/leaders.ts';
import type { StateView } from '../../../../shared/monitor/frames/live-frames.ts';
import { describeRule, hasCoordinator } from '../../../../shared/monitor/sentences/algorithms.ts';
import { cutEntry } from '../../../../shared/monitor/steps/lock/entry.ts';
import { usesTopology } from '../../components/network-graph/structure.ts';
import { SpaceTimeDiagram } from '../../components/panels/space-time-diagram.tsx';
import { AlgorithmChoice } from '../../components/part-view/algorithm-choice.tsx';
import { BarTimeline } from '../../components/part-view/bar-timeline.tsx';
import { MessageCounts } from '../../components/part-view/message-counts.tsx';
import { PartView } from '../../components/part-view/part-view.tsx';
import { RestartButton } from '../../components/part-view/restart-button.tsx';
import { CommandButton, Picture } from '../../components/pictures/picture.tsx';
import { Explained, Term } from '../../components/widgets/term.tsx';
import { enterCommand, killHolderCommand } from '../../data/control/commands.ts';
import { nameOf, store } from '../../data/state/model.ts';
import { useInstant } from '../../data/state/use-playhead.ts';
import { CrashPicture } from './crash.tsx';
import { EntryPicture } from './entry-picture.tsx';
import { Queue } from './queue.tsx';
import { describeEarlierOverlap, describeQueueAtCrash, describeScene, lockProblemOf } from './sentences.ts';
import { entriesUpTo, sourceOf } from './source.ts';
import { isCoordinator, type ShownScene, useScene } from './use-scene.ts';
import './lock.css';

export function Lock() {
  useEffect(() => {
    store.wantsMessages.value = true;
  }, []);
  const state = store.shown.value;
  const algorithm = state && (state.mutex?.algorithm ?? null);
  if (algorithm === null)
    return (
      <p class="waiting">
        This cluster has no lock. <AlgorithmChoice part="mutex" />
      </p>
    );
  return <RunningLock algorithm={algorithm} />;
}

function RunningLock({ algorithm }: { readonly algorithm: string | undefined }) {
  const state = store.shown.value;
  const nowUs = useInstant();
  const entries = entriesUpTo(store, nowUs);
  const shown = useScene(algorithm, entries, nowUs);
  const overlap = store.journal.lastAt('overlap', nowUs);
  const details = (
    <>
      <SpaceTimeDiagram />
      <section class="panel" aria-labelledby="sections-title">
        <h2 id="sections-title">
          Critical sections <span class="soft">pale: waiting; red: a violation</span>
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
      problem={
        state && (lockProblemOf(state, entries, overlap, nowUs, nameOf) ?? describeEarlierOverlap(shown.scene, nowUs))
      }
      summary="lock timeline, ledger, messages and earlier episodes"
      details={details}
    >
      {state && <LockPictures state={state} algorithm={algorithm} shown={shown} nowUs={nowUs} />}
      {state && <CrashPicture state={state} kept={shown.kept} entries={entries} nowUs={nowUs} />}
    </PartView>
  );
}

interface LockProps {
  readonly state: StateView;
  readonly algorithm: string | undefined;
  readonly shown: ShownScene;
  readonly nowUs: number;
}

function LockPictures({ state, algorithm, shown, nowUs }: LockProps) {
  const { scene, kept, isAtCrash, isByTimestamp } = shown;
  const switchUs = store.journal.switchedUs('mutex', nowUs);
  const lock = store.shown.value?.mutex ?? undefined;
  const { subject } = scene;
  const untilUs = scene.isPresent ? scene.atUs : nowUs;
  const entry =
    kept === undefined && subject !== undefined && subject.requestUs >= switchUs
      ? cutEntry(sourceOf(store), algorithm ?? '', subject, scene.entries, untilUs)
      : undefined;
  const drawn = kept ?? entry;
  const members = state.nodes.filter(({ role }) => role === 'member');
  const running = members.filter(({ up }) => up);
  const canAim = meansHolder(state.nodes, holderWord);
  const coordinators = members.map(({ id }) => id).filter((id) => isCoordinator(algorithm, id, scene.atUs));
  // If the lock needs an absent node, the picture of the crash has the waits.
  const absent = absentNodesOf(lock?.obstacle);
  const grantee = hasCoordinator(algorithm) ? granteeOf(state) : undefined;
  return (
    <>
      <Picture
        name="queue"
        title={isAtCrash ? describeQueueAtCrash(scene, nameOf) : describeScene(scene, nameOf, grantee)}
        ageUs={scene.isPresent || isAtCrash ? undefined : Math.max(1e6, nowUs - scene.atUs)}
        sentence={describeRule(algorithm)}
        button={
          <div class="buttons">
            <AlgorithmChoice part="mutex" />
            {store.shown.value && <RestartButton state={store.shown.value} />}
            <CommandButton commands={running.map(({ name }) => enterCommand(name))} whyOff="No member is running.">
              All nodes request the lock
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
        {(!isAtCrash || scene.waiting.length > 0) && (
          <Queue
            scene={scene}
            state={state}
            isByTimestamp={isByTimestamp}
            coordinators={coordinators}
            grantee={grantee}
            lock={absent.length === 0 ? lock : undefined}
          />
        )}
      </Picture>
      {drawn === undefined ? (
        <Picture
          name="entry"
          title={
            subject === undefined && nowUs - switchUs > maxNewsAgeUs
              ? 'No node has requested the lock recently'
              : 'Waiting for a full entry with the new lock'
          }
        >
          <p class="waiting">When a node asks, its messages appear here.</p>
        </Picture>
      ) : (
        <EntryPicture shown={drawn} nowUs={nowUs} />
      )}
    </>
  );
}

/** A switch is mentioned for this long. */
const maxNewsAgeUs = 60_000_000;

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
