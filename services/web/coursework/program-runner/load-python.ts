/** Downloads and starts Pyodide, from the folder that services/web/vite-plugins/pyodide-files.ts adds to the build. */
import type { loadPyodide, PyodideAPI } from 'pyodide';

/** The worker's script is in `assets/`. */
const folder = new URL('../pyodide/', location.href).href;

/** A download has failed if nothing arrives for this long. A browser would wait for minutes. */
const maxSilenceMs = 30_000;

/** `onProgress` gets the number of bytes that have arrived. */
export async function loadPython(onProgress: (bytes: number) => void): Promise<PyodideAPI> {
  let bytes = 0;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let giveUp: (error: Error) => void;
  const silence = new Promise<never>((_, reject) => {
    giveUp = reject;
  });
  const reportProgress = (): void => {
    clearTimeout(timer);
    timer = setTimeout(() => giveUp(new Error(`nothing arrived for ${maxSilenceMs / 1_000} s`)), maxSilenceMs);
    onProgress(bytes);
  };
  const download = async (name: string): Promise<ArrayBuffer> => {
    const { ok, status, body } = await fetch(folder + name);
    if (!ok) throw new Error(`${name}: HTTP status ${status}`);
    const counter = new TransformStream<Uint8Array, Uint8Array>({
      transform(chunk, output) {
        bytes += chunk.length;
        reportProgress();
        output.enqueue(chunk);
      },
    });
    return new Response(body?.pipeThrough(counter)).arrayBuffer();
  };

  // Pyodide can download its own files. But it reports no progress, and it waits for ever if a download fails or has
  // the wrong media type.
  reportProgress();
  const files = Promise.all([
    download('pyodide.asm.wasm'),
    download('python_stdlib.zip'),
    download('pyodide-lock.json'),
    import(/* @vite-ignore */ `${folder}pyodide.js`) as Promise<{ loadPyodide: typeof loadPyodide }>,
    import(/* @vite-ignore */ `${folder}pyodide.asm.js`),
  ]);
  const [wasm, standardLibrary, lockFile, loader, runtime] = await Promise.race([files, silence])
    .finally(() => clearTimeout(timer))
    .catch((error: Error) => {
      throw new Error(`Python could not be downloaded (${error.message}).`, { cause: 'download' });
    });
  if (!WebAssembly.validate(wasm))
    throw new Error('This browser cannot run Python. Update it, or choose JavaScript.', { cause: 'browser' });
  self.fetch = async (url) =>
    new Response(String(url).endsWith('.wasm') ? wasm : standardLibrary, {
      headers: { 'content-type': 'application/wasm' },
    });

  return loader.loadPyodide({
    indexURL: folder,
    packageBaseUrl: folder,
    lockFileContents: new TextDecoder().decode(lockFile),
    createPyodideModule: runtime.default,
    env: { PYTHONHASHSEED: '0' },
    // The module `js` would give the program the worker's global variables.
    jsglobals: {},
  });
}
