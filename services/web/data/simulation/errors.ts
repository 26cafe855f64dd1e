/**
 * The errors of the last file, URL or edit that the Scenarios view refused. They are not in
 * services/web/data/simulation/source.ts, because importing that file starts the simulation worker.
 */
import { signal } from '@preact/signals';

export const labErrors = signal<readonly string[]>([]);

/** Whether the browser could not download the simulation's worker. */
export const isSimulatorMissing = signal(false);
