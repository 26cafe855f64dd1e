/**
 * The entry point of the web UI. A WebSocket to the console, or a simulation in the browser, fills the store that the
 * views display.
 */

import { onNavigation } from '../data/state/navigation.ts';
import '../styles/all.css';
import { render } from 'preact';
import { Loading } from '../components/widgets/lazy.tsx';
import { openCompressedSocket } from '../data/connection/compressed-socket.ts';
import { connectLive } from '../data/connection/live.ts';
import { arrivalQuery, findPrintedUrl } from '../data/connection/printed-address.ts';
import { storedToken, takeToken } from '../data/connection/token.ts';
import { checkInstantsOfUrls } from '../data/control/past-links.ts';
import { store, syncWithUrl } from '../data/state/model.ts';
import { hasServedHistory, isSimulated } from '../data/state/simulated.ts';
import { App } from './app.tsx';
import { handleDrops } from './drops.tsx';
import { renderTranslatable } from './translation.ts';
import '../data/simulation/workers.ts';

const app = document.getElementById('app') as HTMLElement;

function startLive(): void {
  connectLive(store, takeToken(), {
    connect: () => openCompressedSocket(new URL(new URL('live', location.href).href.replace(/^http/, 'ws'))),
    nowMs: () => performance.now(),
    random: Math.random,
    after: (ms, run) => void setTimeout(run, ms),
  });
  // A URL that differs only in its fragment does not load the page again, but a new token needs a new connection.
  onNavigation(() => {
    const previous = storedToken();
    if (takeToken() !== previous) location.reload();
  });
  handleDrops();
  syncWithUrl();
  checkInstantsOfUrls();
  renderTranslatable(<App />, app);
  // History must still open after the cluster has stopped, when no file can be loaded.
  requestAnimationFrame(() => void import('./lazy-views.tsx').catch(() => undefined));
}

async function startSimulation(): Promise<void> {
  // A lesson returns to the live cluster.
  takeToken();
  (await import('./start-simulation.tsx')).start(app);
}

async function startAtLocalhost(): Promise<void> {
  const url = await findPrintedUrl();
  if (url !== undefined && (await import('./localhost/leave.tsx')).leaveLocalhost(url)) return;
  if (isSimulated) await startSimulation();
  else startLive();
}

const startArrival = async (): Promise<void> => (await import('./localhost/arrive.tsx')).receiveWork(app);
const startWith = (load: () => Promise<void>): void => render(<Loading what="Lockstep" load={load} />, app);

// Neither the iframe of a comparison nor the page of `lockstep replay --web` is what a student has typed.
if (location.hostname === 'localhost' && window === top && !hasServedHistory) startWith(startAtLocalhost);
else if (location.hostname === '127.0.0.1' && location.search === arrivalQuery) startWith(startArrival);
else if (isSimulated) startWith(startSimulation);
else startLive();
