/** The entry point of the static site, which has no console and simulates its cluster in the browser. */
// This import comes first, so that the worker loads in parallel with the rest of the web UI.
import { awake } from './simulation/opening.ts';
import './styles/all.css';
import { start } from './start-simulation.tsx';

void awake.then(() => start(document.getElementById('app') as HTMLElement));
