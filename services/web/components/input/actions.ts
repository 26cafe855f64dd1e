/** The actions that keys and buttons share, to move the playhead and to zoom the space-time diagram. */

import { listStops } from '../../data/analysis/stops.ts';
import { showNotice } from '../../data/control/notices.ts';
import { canShowInstant, showInstant } from '../../data/control/past-links.ts';
import { runProgress } from '../../data/playback/run-progress.ts';
import { xOf, zoomViewport } from '../../data/playback/viewport.ts';
import { requestRepaint } from '../../data/state/animation.ts';
import { fitDiagram, releaseScale } from '../../data/state/diagram-span.ts';
import { shownFamilies } from '../../data/state/display.ts';
import { diagram, openView, store, view } from '../../data/state/model.ts';
import { isSimulated } from '../../data/state/simulated.ts';
import { shownBetween } from '../spacetime/scene.ts';

const { playback } = store;
const now = (): number => performance.now();

/** The latest instant to which the playhead can move. A simulated run or a recording has a known future. */
const latestUs = (): number => (isSimulated ? runProgress.endUs : playback.live(now()));

/** A running cluster is never silent for this long. */
const searchUs = 3_000_000;

/** The times near `atUs` at which an event happened, or a shown message was sent or received. */
function listInstants(atUs: number): readonly number[] {
  const index = store.events.all.countUpTo(atUs);
  const source = { messages: store.messages, families: shownFamilies.peek() };
  return [
    ...store.events.all.slice(index - 50, index + 50).map(({ trueUs }) => trueUs),
    ...shownBetween(source, atUs - searchUs, atUs + searchUs).flatMap(({ sentUs, delayUs }) => [
      sentUs,
      sentUs + delayUs,
    ]),
  ];
}

/**
 * Moves the playhead to the previous or next event. Beside a diagram to scale, that is any event or message which its
 * filter shows. Other views stop only where their pictures change. A stop that the page has not watched opens its episode.
 */
export function stepToEvent(to: 'before' | 'after'): void {
  const atUs = playback.at(now());
  const ownStops = diagram.isShown ? undefined : listStops(store, view.peek(), atUs)?.filter(canShowInstant);
  const stops = (ownStops ?? listInstants(atUs)).toSorted((a, b) => a - b);
  const instant = to === 'before' ? stops.findLast((us) => us < atUs) : stops.find((us) => us > atUs);
  if (instant === undefined || instant > latestUs()) return;
  if (ownStops === undefined || store.snapshots.knows(instant)) playback.seek(instant);
  else showInstant(instant);
}

/** The span of time to move through if no space-time diagram has been shown. */
const defaultSpanUs = 10_000_000;

/** Moves the playhead by a fraction of the space-time diagram's width. */
export function movePlayhead(fraction: number): void {
  const { width, usPerPx } = diagram.view;
  playback.seek(Math.min(latestUs(), playback.at(now()) + fraction * (width * usPerPx || defaultSpanUs)));
}

/** Multiplies the time span of the space-time diagram by `factor`. */
export function zoomDiagram(factor: number): void {
  releaseScale();
  diagram.view = zoomViewport(diagram.view, factor, xOf(diagram.view, playback.at(now())));
  requestRepaint();
}

/** Pauses at the end of the last election, fits the space-time diagram to it, and hides the other messages. */
export function zoomToLastElection(): void {
  const liveUs = playback.live(now());
  const span = store.journal.lastAt('election', playback.at(now())) ?? store.journal.lastAt('election', liveUs);
  if (span === undefined) {
    showNotice({ ok: false, text: 'There is no election to show yet. Kill the leader to start one.' });
    return;
  }
  if (!store.snapshots.knows(span.toUs)) {
    showInstant(span.toUs);
    return;
  }
  // A simulated run is computed in advance, so the end of an election in progress is already known. In a live cluster,
  // that end is not known yet.
  playback.seek(isSimulated ? span.toUs : Math.min(span.toUs, liveUs));
  fitDiagram({ fromUs: span.fromUs, toUs: span.toUs }, ['election']);
  const strip = document.querySelector('.strip');
  if (strip === null) openView('room');
  else strip.scrollIntoView({ block: 'nearest' });
}
