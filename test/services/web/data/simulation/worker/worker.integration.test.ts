/** The worker alone, with the browser's globals replaced. The test chooses the order of the page's messages. */
import { expect, it, vi } from 'vitest';
import { homeExperiment } from '../../../../../../services/web/data/simulation/experiment/home.ts';

const sent = [];
let listener;
vi.stubGlobal('postMessage', (message) => sent.push(message));
vi.stubGlobal('addEventListener', (_, added) => (listener = added));
await import('../../../../../../services/web/data/simulation/worker/worker.ts');

const post = (data) => listener({ data });
const request = { is: 'run', showUs: 0, untilUs: 0, eastMinutes: 0 };

it('keeps no standby run of a refused experiment, if the page reports its time before it undoes the edit', async () => {
  post({ ...request, run: 1, experiment: homeExperiment });
  await expect.poll(() => sent.at(-1).is).toBe('over');
  post({ ...request, run: 2, experiment: { ...homeExperiment, edits: ['5s kill nobody'] } });
  expect(sent.at(-1)).toMatchObject({ is: 'wrong', run: 2 });
  expect(() => post({ is: 'shown', showUs: 5_000_000 })).not.toThrow();
});
