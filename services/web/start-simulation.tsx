/** Starts the page with a cluster of its own: as a front page where nothing was asked for, and as a frame beside another run. */
import { render } from 'preact';
import { App } from './components/app.tsx';
import { beginSlowly, Landing } from './components/lab/landing.tsx';
import { OtherRun } from './components/lab/other-run.tsx';
import { arm } from './control/operator.ts';
import { front } from './simulation/experiment/front.ts';
import { cruelties } from './simulation/experiment/presets.ts';
import { isFront } from './simulation/opening.ts';
import { followRun, loadHistoryReader, openFile } from './simulation/source.ts';
import { followAddress, view } from './state/model.ts';

/** Once there is something to see, all other views are fetched too: from then on the page needs no network. */
const fetchedAfterMs = 3_000;
function fetchRest(): void {
  void import('./components/further.tsx');
  if (location.search !== '?beside') void loadHistoryReader();
}

export function start(app: HTMLElement): void {
  setTimeout(fetchRest, fetchedAfterMs);
  if (isFront) beginSlowly();
  void followRun(isFront ? front : cruelties.Calm);
  if (isFront) {
    const leave = (): void => {
      removeEventListener('hashchange', leave);
      enter(app);
    };
    // An address that is pasted here asks for more than the front page.
    addEventListener('hashchange', leave);
    render(<Landing leave={leave} />, app);
  } else if (location.search === '?beside') render(<OtherRun />, app);
  else enter(app);
}

/** Here everybody may do everything, and a file that is dropped is opened. */
function enter(app: HTMLElement): void {
  document.addEventListener('dragover', (event) => event.preventDefault());
  document.addEventListener('drop', (event) => {
    event.preventDefault();
    const [file] = event.dataTransfer?.files ?? [];
    if (file !== undefined) void openFile(file);
  });
  arm(true);
  const isBare = location.hash === '';
  followAddress();
  if (isBare) view.value = 'lab';
  render(<App />, app);
}
