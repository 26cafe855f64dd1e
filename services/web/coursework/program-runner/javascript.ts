/**
 * Runs a JavaScript program in this thread. Each start of a node gets its own copy of the program, of the library and
 * of the global variables.
 */
import type { Launch, ProgramProcess } from '../../../../shared/runtime/program/process.ts';
import { crashed, neverRan, toReply } from './in-process.ts';
import { compileModule, type Exports, type ImportedModule, type Module } from './javascript-module.ts';
import type { Program } from './messages.ts';

/** The library's object for one node. */
interface Served {
  handleLine(line: string): string;
  describe(error: unknown): string;
}

/** `imported` is the user's file, if the caller has already loaded it. */
export function launchJavaScript({ library, main }: Program, imported?: ImportedModule): Launch {
  const createLibrary = compileModule(library);
  let createMain: Module | undefined = imported?.module;

  /**
   * Returns the error and the lines of its stack that are in the user's file, in the format of Node.js. Browsers differ
   * in whether the stack starts with the message.
   */
  function describeError(error: unknown): string {
    const stack = error instanceof Error ? (error.stack ?? '') : '';
    const calls = stack
      .replaceAll(imported?.url ?? main.name, main.name)
      .split('\n')
      .filter((line) => line.includes(`${main.name}:`));
    return [String(error), ...calls.slice(0, 10).map(formatCall)].join('\n');
  }

  function start(): Served | undefined {
    createMain ??= compileModule(main);
    let served: Served | undefined;
    const exports = createLibrary(() => ({}));
    Object.assign(exports.host as object, { serve: (program: Served) => (served ??= program) });
    createMain((specifier, names) => importLibrary(library.name, exports, specifier, names));
    return served;
  }

  return (): ProgramProcess => {
    const withGlobals = separateGlobals();
    let served: Served | undefined;
    return {
      ask(line) {
        const printed: string[] = [];
        let answer: string | undefined;
        try {
          answer = withGlobals(() => {
            served ??= withConsole(printed, start);
            return served?.handleLine(line);
          });
        } catch (error) {
          throw crashed([...printed, served?.describe(describeError(error)) ?? describeError(error)].join('\n'));
        }
        if (answer === undefined) throw neverRan(printed.join('\n'));
        return toReply(answer, printed.join('\n'));
      },
      end: () => undefined,
    };
  };
}

/** Firefox and WebKit write a call as `onInit@bully.mjs:4:9`. */
const formatCall = (line: string): string =>
  line.replace(/^([^@]*)@(.*)/, (_, name, place) => (name === '' ? `    at ${place}` : `    at ${name} (${place})`));

function importLibrary(libraryName: string, exports: Exports, specifier: string, names: readonly string[]): Exports {
  if (specifier !== `./${libraryName}`)
    throw new Error(`In the browser, a program can import only './${libraryName}', not '${specifier}'.`);
  const missing = names.find((name) => !(name in exports));
  if (missing !== undefined)
    throw new SyntaxError(
      `'${specifier}' has no export named '${missing}'. Write: import { Node, run } from '${specifier}'`,
    );
  return exports;
}

/**
 * Gives one node its own global variables. The returned function restores the properties that earlier actions added to
 * `globalThis`, runs the action, and then removes all added properties again.
 */
function separateGlobals(): <T>(action: () => T) => T {
  const scope: Record<string, unknown> = globalThis;
  const builtIn = new Set(Object.keys(scope));
  let own: Record<string, unknown> = {};
  return (action) => {
    Object.assign(scope, own);
    try {
      return action();
    } finally {
      own = Object.fromEntries(Object.keys(scope).flatMap((name) => (builtIn.has(name) ? [] : [[name, scope[name]]])));
      for (const name of Object.keys(own)) delete scope[name];
    }
  };
}

/** Collects what the top-level code of a file prints. The library collects output only while a handler runs. */
function withConsole<T>(printed: string[], action: () => T): T {
  const { log, info, debug, warn, error } = console;
  const collect = (...values: readonly unknown[]): number =>
    printed.push(values.map((value) => (typeof value === 'object' ? JSON.stringify(value) : String(value))).join(' '));
  Object.assign(console, { log: collect, info: collect, debug: collect, warn: collect, error: collect });
  try {
    return action();
  } finally {
    Object.assign(console, { log, info, debug, warn, error });
  }
}
