/** Starts the page where there is no control room: with a cluster of its own, from files alone. */
// First, so that it loads while the rest of the page does.
import { awake } from './simulation/opening.ts';
import './styles/all.css';
import { start } from './start-simulation.tsx';

void awake.then(() => start(document.getElementById('app') as HTMLElement));
