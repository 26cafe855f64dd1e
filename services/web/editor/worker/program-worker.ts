/**
 * The worker that runs the user's program. The console gives it a Content Security Policy of its own, by its file name.
 *
 * A worker cannot read the page's storage, which holds the operator token. It also gives up the network before the program runs.
 */
import type { Launch } from '../../../../shared/program/process.ts';
import { checkProgram } from './check.ts';
import { launchJavaScript } from './javascript.ts';
import { loadPython } from './load-python.ts';
import type { CheckRequest, FromProgramWorker, Program } from './messages.ts';
import { launchPython } from './python.ts';

const send: (message: FromProgramWorker) => void = self.postMessage.bind(self);

/** A node has none of these under `lockstep check` either, or it would not be deterministic. */
const outsideWorld = [
  ...['fetch', 'XMLHttpRequest', 'WebSocket', 'WebSocketStream', 'WebTransport', 'EventSource'],
  ...['Worker', 'BroadcastChannel', 'indexedDB', 'caches', 'postMessage', 'close'],
];
function removeOutsideWorld(): void {
  for (const name of outsideWorld) Object.defineProperty(self, name, { value: undefined, configurable: true });
}

/** Python takes seconds to start, so the worker keeps it for the next check. */
let python: ReturnType<typeof loadPython> | undefined;

async function prepare(program: Program): Promise<Launch> {
  if (program.language === 'javascript') return launchJavaScript(program);
  python ??= loadPython((bytes) => send({ is: 'loading', bytes }));
  return launchPython(await python, program);
}

async function handleRequest({ program, ...request }: CheckRequest): Promise<void> {
  try {
    const launch = await prepare(program);
    removeOutsideWorld();
    checkProgram(request, launch, send);
  } catch (error) {
    send({ is: 'error', message: error instanceof Error ? error.message : String(error) });
  }
}

addEventListener('message', ({ data }: MessageEvent<CheckRequest>) => void handleRequest(data));
