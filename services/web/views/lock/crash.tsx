/** The story of the last crash: who crashed, what the lock did, who waits for what now, and what ends that wait. */

import { formatAll } from '../../../../shared/core/text/plural.ts';
import type { Crash, LockEntry } from '../../../../shared/monitor/facts/episodes.ts';
import { absentNodesOf } from '../../../../shared/monitor/facts/waits.ts';
import type { StateView } from '../../../../shared/monitor/frames/live-frames.ts';
import { hasEntered, lockEpisodeUpTo } from '../../../../shared/monitor/journal/lock-record.ts';
import { formatTimeSpan } from '../../../../shared/monitor/sentences/format.ts';
import { describeCrash, describeLockStep } from '../../../../shared/monitor/sentences/lock.ts';
import { explainWaits } from '../../../../shared/monitor/sentences/waits.ts';
import { Picture } from '../../components/pictures/picture.tsx';
import { nameOf, store } from '../../data/state/model.ts';
import { isDismissed, type KeptEpisode } from './kept-episode.ts';

const isDown = ({ nodes }: StateView, node: number): boolean =>
  nodes.some(({ id, role, state }) => id === node && role === 'member' && (state === 'down' || state === 'starting'));

/** The last crash that affected the running lock, with its steps up to `nowUs`, until the member is back. */
function findCrash(state: StateView, nowUs: number): Crash | undefined {
  const last = store.journal.episodes.findLast(
    (one): one is Crash => one.kind === 'crash' && one.how !== 'still-down' && one.fromUs <= nowUs,
  );
  if (last === undefined || last.fromUs < store.journal.switchedUs('mutex', nowUs)) return undefined;
  return isDown(state, last.node) ? lockEpisodeUpTo(last, nowUs) : undefined;
}

interface Props {
  readonly state: StateView;
  readonly kept: KeptEpisode | undefined;
  readonly entries: readonly LockEntry[];
  readonly nowUs: number;
}

/** The journal has no episode for members that went down without affecting the lock, but it has the change. */
function findHarmlessCrash({ state, entries, nowUs }: Props, last: Crash | undefined) {
  const change = store.journal.changeAt(nowUs);
  if (change?.kind !== 'crashed' && change?.kind !== 'stopped') return undefined;
  // A change has the time of its command, which on a live cluster can be after the node's last report.
  if (change.id === last?.cause?.id) return undefined;
  const afterUs = Math.max(last?.fromUs ?? 0, store.journal.switchedUs('mutex', nowUs));
  const names = change.nodes.filter((id) => isDown(state, id)).map(nameOf);
  if (change.fromUs <= afterUs || names.length === 0) return undefined;
  const hasGoneOn = entries.some((entry) => hasEntered(entry) && entry.enterUs > change.fromUs);
  const title = `${formatAll(names)} ${change.kind} while not using the lock`;
  return { fromUs: change.fromUs, title, text: hasGoneOn && 'Other nodes have entered since.' };
}

export function CrashPicture(props: Props) {
  const { state, kept, nowUs } = props;
  const last = kept?.kind === 'crash' ? kept : findCrash(state, nowUs);
  const harmless = findHarmlessCrash(props, last);
  const crash = last && !harmless && !isDismissed(last, nowUs) ? last : undefined;
  const fromUs = (harmless ?? crash)?.fromUs;
  const obstacle = state.mutex?.obstacle;
  const absent = absentNodesOf(obstacle);
  if (fromUs === undefined && absent.length === 0) return null;
  const steps = crash?.steps.filter(({ kind }) => kind !== 'waited' || obstacle?.until !== 'restart') ?? [];
  return (
    <Picture
      name="crash"
      title={crash ? describeCrash(crash, nameOf) : (harmless?.title ?? `The lock needs ${formatAll(absent)}`)}
      ageUs={fromUs && nowUs - fromUs}
      sentence={harmless?.text}
    >
      <div class="drawing">
        {crash !== undefined && steps.length > 0 && (
          <ol aria-label="Steps after the crash">
            {steps.map((step) => (
              <li key={`${step.kind} ${step.atUs}`}>
                <span class="soft">+{formatTimeSpan(Math.max(0, step.atUs - crash.fromUs))}</span>
                <span>{describeLockStep(step, nameOf)}</span>
              </li>
            ))}
          </ol>
        )}
        {explainWaits(state.mutex ?? {}).map((text) => (
          <p key={text} class="present">
            {text}
          </p>
        ))}
      </div>
    </Picture>
  );
}
