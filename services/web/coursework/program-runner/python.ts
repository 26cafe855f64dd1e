/** Runs a Python program in Pyodide, through services/web/coursework/program-runner/python-host.py. */
import type { PyodideAPI } from 'pyodide';
import type { Launch } from '../../../../shared/runtime/program/process.ts';
import { crashed, neverRan, toReply } from './in-process.ts';
import type { Program } from './messages.ts';
import host from './python-host.py?raw';

export function launchPython(pyodide: PyodideAPI, { library, main }: Program): Launch {
  const globals = pyodide.toPy({});
  pyodide.runPython(host, { globals, filename: 'python-host.py' });
  const start = globals.get('launcher')(library.name, library.text, main.name, main.text);
  return () => {
    let ask = start();
    return {
      ask(line) {
        const result = ask(line);
        const [outcome, answer, output]: [string, string, string] = result.toJs();
        result.destroy();
        if (outcome === 'answer') return toReply(answer, output);
        throw outcome === 'crashed' ? crashed(output) : neverRan(output);
      },
      end() {
        ask?.destroy();
        ask = undefined;
      },
    };
  };
}
