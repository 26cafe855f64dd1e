/**
 * Starts the web UI with a simulated cluster: as the landing page, as the iframe that shows the second run of a comparison, or as the full
 * application.
 */
import { render } from 'preact';
import { App } from './components/app.tsx';
import { Landing, startSlowPlayback } from './components/lab/landing.tsx';
import { OtherRun } from './components/lab/other-run.tsx';
import { setOperating } from './control/operator.ts';
import { landingExperiment } from './simulation/experiment/landing.ts';
import { faultLevels } from './simulation/experiment/presets.ts';
import { isLandingPage } from './simulation/opening.ts';
import { loadHistoryReader, openFile, syncRunWithUrl } from './simulation/source.ts';
import { syncWithUrl, view } from './state/model.ts';
import { hasServedHistory } from './state/simulated.ts';
import { parseUrlState } from './state/url-state.ts';

/** The remaining views are prefetched after this delay. From then on the web UI needs no network. */
const prefetchDelayMs = 3_000;
function prefetchViews(): void {
  void import('./components/lazy-views.tsx');
  if (location.search !== '?beside') void loadHistoryReader();
}

export function start(app: HTMLElement): void {
  setTimeout(prefetchViews, prefetchDelayMs);
  // The landing page and the iframe have no tabs. They use the Lab view's message filter.
  view.value = 'lab';
  if (isLandingPage) startSlowPlayback();
  // If the URL's fragment has a run, the user chose that run after opening the history that `lockstep replay --web` serves. So that run is shown.
  const opensHistory = hasServedHistory && parseUrlState(location.hash).run === undefined;
  void syncRunWithUrl(isLandingPage ? landingExperiment : faultLevels['No faults']).then(async () => {
    if (opensHistory) await (await import('./simulation/served-history.ts')).openServedHistory(new URLSearchParams(location.search));
  });
  if (isLandingPage) {
    const leave = (): void => {
      removeEventListener('hashchange', leave);
      showApp(app);
    };
    // Pasting the URL of a run changes the fragment, which leaves the landing page.
    addEventListener('hashchange', leave);
    render(<Landing leave={leave} />, app);
  } else if (location.search === '?beside') render(<OtherRun />, app);
  else showApp(app);
}

/** Shows the full application with the Operate switch on, and opens any file that is dropped on the page. */
function showApp(app: HTMLElement): void {
  document.addEventListener('dragover', (event) => event.preventDefault());
  document.addEventListener('drop', (event) => {
    event.preventDefault();
    const [file] = event.dataTransfer?.files ?? [];
    if (file !== undefined) void openFile(file);
  });
  setOperating(true);
  const hasNoFragment = location.hash === '';
  syncWithUrl();
  if (hasNoFragment) view.value = 'lab';
  render(<App />, app);
}
