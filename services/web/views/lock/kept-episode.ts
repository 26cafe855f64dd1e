/** Chooses the episode that the Lock view keeps until the next action: a crash of the holder, or competing requests. */

import { signal } from '@preact/signals';
import type { Contention, Crash, Episode } from '../../../../shared/monitor/facts/episodes.ts';
import type { StateView } from '../../../../shared/monitor/frames/live-frames.ts';
import { hasEntered, lockEpisodeUpTo } from '../../../../shared/monitor/journal/lock-record.ts';
import { store } from '../../data/state/model.ts';
import { type Scene, sceneOf } from './scene.ts';

export type KeptEpisode = Crash | Contention;

/** When the user last went back to the present. */
const dismissedUs = signal(Number.NEGATIVE_INFINITY);

export function showPresent(): void {
  dismissedUs.value = store.playback.at(performance.now());
}

const canBeKept = (one: Episode): one is KeptEpisode =>
  one.kind === 'crowd' || (one.kind === 'crash' && one.phase === 'held');

export const isDismissed = (episode: Episode, nowUs: number): boolean =>
  canBeKept(episode) && episode.fromUs <= dismissedUs.value && dismissedUs.value <= nowUs;

/** A switch, a new fault, and a member that stops or starts are each an action. */
export function findKeptEpisode({ faults }: StateView, nowUs: number): KeptEpisode | undefined {
  const episodes = store.journal.episodes.filter(canBeKept).filter(({ fromUs }) => fromUs <= nowUs);
  const last = episodes.at(-1);
  // A crash is timed from the holder's last report, so it can seem to come before the requests that it held up.
  const isCutBy = ({ kind, fromUs }: KeptEpisode): boolean =>
    kind === 'crash' &&
    last?.kind === 'crowd' &&
    last.own.some(({ isCutShort, endUs }) => isCutShort && endUs === fromUs);
  const episode = episodes.findLast(isCutBy) ?? last;
  if (episode === undefined || isDismissed(episode, nowUs)) return undefined;
  const change = store.journal.changeAt(nowUs);
  const isOwnChange = episode.kind === 'crash' && change?.id === episode.cause?.id;
  const actionUs = Math.max(
    store.journal.switchedUs('mutex', nowUs),
    change === undefined || isOwnChange ? 0 : change.fromUs,
    ...faults.filter(({ verb }) => verb !== 'kill').map(({ sinceUs }) => sinceUs),
  );
  return actionUs > episode.fromUs ? undefined : lockEpisodeUpTo(episode, nowUs);
}

/** The moment that the headings describe. A lock that is still held up is shown as it is now. */
export function sceneOfEpisode(episode: KeptEpisode, isByTimestamp: boolean): Scene | undefined {
  const { entries, fromUs } = episode;
  if (episode.kind === 'crowd') {
    const [first] = episode.own.filter(hasEntered).sort((a, b) => a.enterUs - b.enterUs);
    return first && sceneOf(episode.own, Math.max(fromUs, first.enterUs), first, isByTimestamp);
  }
  const holder = entries.find(({ node, isCutShort }) => node === episode.node && isCutShort);
  if (holder === undefined || episode.steps.every(({ kind }) => kind !== 'entered')) return undefined;
  // The crash is timed from the member's last report, which can be its entry.
  return { ...sceneOf(entries, Math.max(holder.enterUs, holder.endUs - 1), holder, isByTimestamp), inside: [holder] };
}
