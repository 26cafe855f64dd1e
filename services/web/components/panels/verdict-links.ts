/**
 * The links from Verdicts to an earlier instant. A violation is not known yet at the instant of its evidence. So on the
 * user's return, Verdicts shows the instant that it had before, with the same evidence open.
 */
import { showInstant } from '../../data/control/past-links.ts';
import { store } from '../../data/state/model.ts';
import { onNavigation } from '../../data/state/navigation.ts';
import { parseUrlState } from '../../data/state/url-state.ts';

interface Departure {
  /** The invariant whose evidence has the link. */
  readonly rule: string | undefined;
  /** `undefined` if Verdicts showed the present. */
  readonly atUs: number | undefined;
  /** The playback's count of moves, after the link has moved it. */
  readonly moved: number;
}

let departure: Departure | undefined;
let openRule: string | undefined;

export function followLink(toUs: number, evidence?: { readonly rule: string; readonly node: number }): void {
  const { playback } = store;
  const atUs = playback.motion.peek() === 'live' ? undefined : playback.at(performance.now());
  showInstant(toUs, evidence?.node);
  departure = { rule: evidence?.rule, atUs, moved: playback.moved.peek() };
}

function returnTo({ rule, atUs }: Departure): void {
  const { playback } = store;
  departure = undefined;
  openRule = rule;
  if (playback.motion.peek() === 'live') return;
  if (atUs !== undefined && store.snapshots.knows(atUs)) playback.seek(atUs);
  else playback.toLive();
  store.updateDisplay(performance.now());
}

onNavigation((fragment, leftVisit) => {
  if (leftVisit !== undefined) departure = undefined;
  if (departure !== undefined && parseUrlState(fragment).view === 'verdicts') returnTo(departure);
});

/**
 * Call this when Verdicts opens, and the returned function when it closes. A user who has chosen another instant since
 * the link keeps it, except after the browser's Back.
 */
export function enterVerdicts(): () => void {
  if (departure?.moved === store.playback.moved.peek()) returnTo(departure);
  departure = undefined;
  return () => {
    openRule = undefined;
  };
}

/** Opens an invariant's item and the groups around it, if the user has returned from its evidence. */
export function reopenEvidence(rule: string, item: HTMLDetailsElement): void {
  if (rule !== openRule) return;
  for (let box: HTMLElement | null = item; box !== null; box = box.parentElement)
    if (box instanceof HTMLDetailsElement) box.open = true;
  item.scrollIntoView({ block: 'nearest' });
}
