import { pathToFileURL } from 'node:url';
import { expect, it, onTestFinished, vi } from 'vitest';
import { temporaryFolder } from '../../../../helpers/run-command.ts';
import { writeFiles } from '../../../../programs/messy-class.ts';

it('gives up a download of Python when nothing arrives for 30 s, but not while it is only slow', async () => {
  onTestFinished(() => {
    vi.useRealTimers();
    vi.unstubAllGlobals();
  });
  const streams = [];
  const site = temporaryFolder();
  writeFiles(site, { 'pyodide/pyodide.js': 'export {};', 'pyodide/pyodide.asm.js': 'export {};' });
  vi.stubGlobal('location', pathToFileURL(`${site}/assets/worker.js`));
  vi.stubGlobal('fetch', async () => new Response(new ReadableStream({ start: (stream) => streams.push(stream) })));
  const { loadPython } = await import('../../../../../services/web/coursework/program-runner/load-python.ts');
  vi.useFakeTimers();
  const onError = vi.fn();
  loadPython(() => undefined).catch(onError);
  await vi.dynamicImportSettled();
  await vi.advanceTimersByTimeAsync(20_000);
  streams[0].enqueue(new Uint8Array(1));
  await vi.advanceTimersByTimeAsync(20_000);
  expect(onError).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(20_000);
  expect(onError.mock.calls[0][0]).toMatchObject({ cause: 'download', message: expect.stringContaining('30 s') });
});
