import { expect, it, onTestFinished, vi } from 'vitest';

it('gives up a download of Python when nothing arrives for 30 s, but not while it is only slow', async () => {
  onTestFinished(() => {
    vi.useRealTimers();
    vi.unstubAllGlobals();
  });
  const streams = [];
  vi.stubGlobal('location', { href: 'file:///site/assets/worker.js' });
  vi.stubGlobal('fetch', async () => new Response(new ReadableStream({ start: (stream) => streams.push(stream) })));
  for (const name of ['pyodide.js', 'pyodide.asm.js']) vi.doMock(`/site/pyodide/${name}`, () => ({}));
  const { loadPython } = await import('../../../../../services/web/views/editor/worker/load-python.ts');
  vi.useFakeTimers();
  const onError = vi.fn();
  loadPython(() => undefined).catch(onError);
  await vi.advanceTimersByTimeAsync(20_000);
  streams[0].enqueue(new Uint8Array(1));
  await vi.advanceTimersByTimeAsync(20_000);
  expect(onError).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(20_000);
  expect(onError.mock.calls[0][0]).toMatchObject({ cause: 'download', message: expect.stringContaining('30 s') });
});
