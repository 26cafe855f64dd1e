/**
 * Where a link to an earlier time leads. A page can show the instants that it has watched. Of all other times it has
 * only the journal's episodes.
 */
import { effect, signal } from '@preact/signals';
import type { Episode } from '../../../../shared/monitor/facts/episodes.ts';
import { nameOf, openView, store, timeOfDay } from '../state/model.ts';
import { onNavigation } from '../state/navigation.ts';
import { parseUrlState } from '../state/url-state.ts';
import { showNotice } from './notices.ts';

/** The id of the episode that is open in History. */
export const openEpisodeId = signal<number | undefined>(undefined);

/** An episode's span begins with its cause. */
export const beginningOf = ({ fromUs, cause }: Episode): number => Math.min(fromUs, cause?.fromUs ?? fromUs);

const findEpisodeAt = (atUs: number): Episode | undefined =>
  store.journal.episodes.findLast((episode) => beginningOf(episode) <= atUs && atUs <= episode.toUs);

function showEpisode({ id }: Episode): void {
  openEpisodeId.value = id;
  openView('history');
}

export const canShowInstant = (atUs: number): boolean =>
  store.snapshots.knows(atUs) || findEpisodeAt(atUs) !== undefined;

/** Pauses at an instant, in the view that shows its messages. */
export function showInstant(atUs: number, node?: number): void {
  if (!store.snapshots.knows(atUs)) {
    showUnwatchedTime(atUs);
    return;
  }
  if (node !== undefined) store.chosen.value = nameOf(node);
  store.playback.seek(atUs);
  openView('room');
}

function showUnwatchedTime(atUs: number): void {
  const episode = findEpisodeAt(atUs);
  if (episode !== undefined) showEpisode(episode);
  else showNotice({ ok: false, text: `This page has no record of ${timeOfDay(atUs).slice(0, 8)}.` });
}

/** Leaves a URL's instant for the present, if the page has not watched it. That is known only with the first state. */
export function checkInstantsOfUrls(): void {
  const wantedUs = signal(parseUrlState(location.hash).atUs);
  onNavigation((fragment, leftVisit) => {
    if (leftVisit !== undefined) wantedUs.value = parseUrlState(fragment).atUs;
  });
  effect(() => {
    const atUs = wantedUs.value;
    if (atUs === undefined || store.connection.value.is !== 'live') return;
    wantedUs.value = undefined;
    if (store.snapshots.knows(atUs)) return;
    store.playback.toLive();
    showUnwatchedTime(atUs);
  });
}
