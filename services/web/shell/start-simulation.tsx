/**
 * Starts the web UI with a simulated cluster: as the full application, or as the iframe that shows the second run of a
 * comparison.
 */
import { setOperating } from '../data/control/operator.ts';
import { isSimulatorMissing } from '../data/simulation/errors.ts';
import { homeExperiment, isHomeRun } from '../data/simulation/experiment/home.ts';
import { experiment, loadHistoryReader, openFile, syncRunWithUrl } from '../data/simulation/source.ts';
import { firstWorkerMissing } from '../data/simulation/workers.ts';
import { syncWithUrl, view } from '../data/state/model.ts';
import { hasServedHistory, returnsToLiveCluster } from '../data/state/simulated.ts';
import { parseUrlState } from '../data/state/url-state.ts';
import { OtherRun } from '../views/scenarios/other-run.tsx';
import { App } from './app.tsx';
import { handleDrops } from './drops.tsx';
import { renderTranslatable } from './translation.ts';

/** The remaining views are prefetched after this delay. From then on the web UI needs no network. */
const prefetchDelayMs = 3_000;
function prefetchViews(): void {
  // What fails here is loaded again when it is needed.
  void Promise.allSettled([import('./lazy-views.tsx'), location.search !== '?beside' && loadHistoryReader()]);
}

const openServedHistory = async (): Promise<void> =>
  (await import('../data/simulation/served-history.ts')).openServedHistory(new URLSearchParams(location.search));

export function start(app: HTMLElement): void {
  setTimeout(prefetchViews, prefetchDelayMs);
  void firstWorkerMissing.then(() => (isSimulatorMissing.value = true));
  // If the URL's fragment has a run, the user chose that run after opening the history that `lockstep replay --web`
  // serves. So that run is shown.
  const opensHistory = hasServedHistory && parseUrlState(location.hash).run === undefined;
  void syncRunWithUrl(homeExperiment, opensHistory ? openServedHistory : undefined);
  if (location.search === '?beside') {
    // The iframe has no tabs. It uses the Scenarios view's message filter.
    view.value = 'lab';
    renderTranslatable(<OtherRun />, app);
  } else showApp(app);
}

/** Shows the full application with the Operate switch on, and opens any file that is dropped on the page. */
function showApp(app: HTMLElement): void {
  // The return to a live cluster loads the page again, which would close the file.
  handleDrops(returnsToLiveCluster ? undefined : openFile);
  setOperating(true);
  const hasNoFragment = location.hash === '';
  // The home page names no run, so that a reload begins again with the clocks apart, and does not repeat the visitor's
  // faults.
  syncWithUrl(() => view.value === 'home' && isHomeRun(experiment.value));
  if (hasNoFragment && hasServedHistory) view.value = 'room';
  renderTranslatable(<App />, app);
}
