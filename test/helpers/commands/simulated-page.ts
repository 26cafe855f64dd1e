/**
 * The page's simulated source and its worker, in this process. Only the browser's globals are replaced, so a test file
 * that uses this needs a process of its own.
 */
import { expect, vi } from 'vitest';
import type { CommandRequest } from '../../../services/web/data/connection/api.ts';
import type { Experiment } from '../../../services/web/data/simulation/experiment/experiment.ts';
import { isNote } from '../../../shared/runtime/history.ts';
import type { OperatedCluster } from './sequences.ts';

type Listener = (event: { readonly data: unknown }) => void;
const listeners = { page: [] as Listener[], worker: [] as Listener[] };
const postTo = (side: keyof typeof listeners) => (message: unknown) => {
  const data = structuredClone(message);
  setImmediate(() => {
    for (const listener of listeners[side]) listener({ data });
  });
};
const ignore = (): undefined => undefined;
const globals = {
  Worker: class {
    postMessage = postTo('worker');
    addEventListener = (_: string, listener: Listener): number => listeners.page.push(listener);
  },
  postMessage: postTo('page'),
  addEventListener: (type: string, listener: Listener) => type === 'message' && listeners.worker.push(listener),
  location: { search: '?simulated', hash: '', pathname: '/' },
  history: { pushState: ignore, replaceState: ignore },
  document: { hidden: false, addEventListener: ignore, documentElement: { dataset: {} } },
  matchMedia: () => ({ addEventListener: ignore }),
  requestAnimationFrame: setImmediate,
};
for (const [name, value] of Object.entries(globals)) vi.stubGlobal(name, value);

await import('../../../services/web/data/simulation/worker/worker.ts');
export const source = await import('../../../services/web/data/simulation/source.ts');
export const { store } = await import('../../../services/web/data/state/model.ts');
const { simulatorApi } = await import('../../../services/web/data/connection/api.ts');
const { runProgress } = await import('../../../services/web/data/playback/run-progress.ts');

const playheadUs = (): number => store.playback.at(performance.now());
/**
 * The events of the nodes, without the console's notes, which date a pause back to the node's last report. `seq` counts
 * the notes too, and the note of a command arrives before the nodes' next reports.
 */
const eventsUpTo = async (toUs: number) =>
  (await simulatorApi.history(0, toUs)).events.flatMap(({ seq, ...event }) => (isNote(event.kind) ? [] : event));

/** Pauses playback at `atUs`, once the newest run has been computed that far. */
export async function seek(atUs: number): Promise<void> {
  const isComputed = async (): Promise<boolean> => {
    // The worker answers in order, so the frames of the newest run begin before this answer.
    await simulatorApi.history(0, 0);
    return runProgress.isOver || (isCurrent() && runProgress.uptoUs >= atUs + 200_000);
  };
  await expect.poll(isComputed, { interval: 5 }).toBe(true);
  store.playback.seek(Math.min(atUs, runProgress.uptoUs));
  store.updateDisplay(performance.now());
}

let requestedRun = 0;
listeners.worker.push(({ data }) => {
  if (data.is === 'run') requestedRun = data.run;
});
const isCurrent = (): boolean => store.hello.peek()?.epoch === requestedRun;

/** Sends a command at the playhead, and checks that no event up to the playhead has changed. */
export async function send(...commands: readonly CommandRequest[]) {
  const atUs = playheadUs();
  const before = await eventsUpTo(atUs);
  const responses = await Promise.all(commands.map((command) => simulatorApi.command(command)));
  await seek(playheadUs());
  expect(JSON.stringify(await eventsUpTo(atUs)) === JSON.stringify(before), 'the past is unchanged').toBe(true);
  return responses;
}

export async function openSimulated(experiment: Experiment, atUs = 5_000_000): Promise<OperatedCluster> {
  source.openRun(experiment);
  store.playback.seek(0);
  await seek(atUs);
  return {
    send,
    state: async () => store.shown.peek(),
    wait: (seconds) => seek(playheadUs() + seconds * 1e6),
  };
}
