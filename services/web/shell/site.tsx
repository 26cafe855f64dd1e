/**
 * The entry point of the static site: the build of the web UI that has no console and simulates its cluster in the
 * browser.
 */
// This import comes first, so that the worker loads in parallel with the rest of the web UI.
import { workerStarted } from '../data/simulation/opening.ts';
import '../styles/all.css';
import { start } from './start-simulation.tsx';

document.querySelector('.not-started')?.remove();
void workerStarted.then(() => start(document.getElementById('app') as HTMLElement));
