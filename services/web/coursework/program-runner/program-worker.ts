/**
 * The worker that runs the user's program. The console recognises this file by its name, and gives it its own Content
 * Security Policy.
 *
 * A worker cannot read the page's storage, which holds the operator token. This worker also removes its network APIs
 * before the program runs.
 */
import type { Launch } from '../../../../shared/runtime/program/process.ts';
import { checkProgram } from './check.ts';
import { launchJavaScript } from './javascript.ts';
import { importForLineNumbers } from './javascript-module.ts';
import { loadPython } from './load-python.ts';
import type { CheckRequest, FromProgramWorker, Program } from './messages.ts';
import { launchPython } from './python.ts';

const send: (message: FromProgramWorker) => void = self.postMessage.bind(self);

/**
 * The APIs that are removed. A program must not use such APIs under `lockstep check` either, because it would then not
 * be deterministic.
 */
const outsideWorld = [
  ...['fetch', 'XMLHttpRequest', 'WebSocket', 'WebSocketStream', 'WebTransport', 'EventSource'],
  ...['Worker', 'importScripts', 'BroadcastChannel', 'indexedDB', 'caches', 'postMessage', 'close'],
];
function removeOutsideWorld(): void {
  // Some of them are inherited, and could still be reached through the prototypes.
  for (let scope: object = self; scope !== Object.prototype; scope = Object.getPrototypeOf(scope))
    for (const name of outsideWorld)
      if (scope === self || Object.hasOwn(scope, name))
        Object.defineProperty(scope, name, { value: undefined, configurable: true });
}

/** Python takes seconds to start, so the worker keeps it for the next check. */
let python: ReturnType<typeof loadPython> | undefined;

async function prepare(program: Program): Promise<Launch> {
  if (program.language === 'javascript') {
    removeOutsideWorld();
    return launchJavaScript(program, await importForLineNumbers(program.main));
  }
  python ??= loadPython((bytes) => send({ is: 'loading', bytes }));
  const launch = launchPython(await python, program);
  removeOutsideWorld();
  return launch;
}

async function handleRequest(request: CheckRequest): Promise<void> {
  try {
    checkProgram(request, await prepare(request.program), send);
  } catch (error) {
    const { message, cause } = error instanceof Error ? error : new Error(String(error));
    send({ is: 'error', message, ...((cause === 'download' || cause === 'browser') && { cause }) });
  }
}

addEventListener('message', ({ data }: MessageEvent<CheckRequest>) => void handleRequest(data));
