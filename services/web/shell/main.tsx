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
import { storedToken, takeToken } from '../data/connection/token.ts';
import { checkInstantsOfUrls } from '../data/control/past-links.ts';
import { store, syncWithUrl } from '../data/state/model.ts';
import { isSimulated } from '../data/state/simulated.ts';
import { App } from './app.tsx';
import { handleDrops } from './drops.tsx';
import { renderTranslatable } from './translation.ts';
import '../data/simulation/workers.ts';

const app = document.getElementById('app') as HTMLElement;

const startSimulation = async (): Promise<void> => (await import('./start-simulation.tsx')).start(app);

if (isSimulated) render(<Loading what="The simulator" load={startSimulation} />, app);
else {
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
