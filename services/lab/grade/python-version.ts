/** A program that passes in the web UI can end with an error under the lecturer's older Python. */
import { spawnSync } from 'node:child_process';
import { type ProgramCommand, type ProgramContext, planSpawn } from '../../common/program/command.ts';
import { pagePython } from '../../starter/languages.ts';

export interface OlderPythonError {
  /** Such as `3.11`. */
  readonly version: string;
  /** The last line of the error. The program chooses it, so a report with secret seeds must not quote it. */
  readonly line: string;
  readonly mayBeVersion: boolean;
}

/** A syntax error, or a missing name of the standard library. Single names are those that came after Python 3.9. */
const versionErrors = [
  /^(?:SyntaxError|ImportError|ModuleNotFoundError)\b/,
  /^AttributeError: (?:module '|type object '\w+\.|'\w+\.[\w.]+' object)/,
  /^AttributeError: .* attribute '(?:add_note|binomialvariate|bit_count|from_number|is_integer)'/,
  /^AttributeError: 'Counter' object has no attribute 'total'/,
  /^NameError: name '(?:aiter|anext|(?:Base)?ExceptionGroup)'/,
  /^TypeError: (?:zip|map)\(\) takes no keyword arguments/,
];

export const mayComeFromVersion = (line: string): boolean => versionErrors.some((pattern) => pattern.test(line));

export const describeVersions = (version: string): string =>
  `the command has Python ${version}, but the web UI has Python ${pagePython}`;

/** Runs the command with `--version` in place of the program, so that it chooses its Python in the same way. */
function askVersion(command: ProgramCommand, context: ProgramContext): string | undefined {
  const words = typeof command === 'string' ? command.split(' ') : command;
  const index = words.findLastIndex((word) => /\.py['"]?$/.test(word));
  if (index < 1) return undefined;
  const query = words.with(index, '--version');
  const { file, args, ...options } = planSpawn(typeof command === 'string' ? query.join(' ') : query, context);
  const { stdout } = spawnSync(file, args, {
    ...options,
    encoding: 'utf8',
    timeout: 10_000,
    killSignal: 'SIGKILL',
    windowsHide: true,
  });
  return /^Python (\d+\.\d+)/m.exec(stdout ?? '')?.[1];
}

/** `outputs` has what the program printed before each of its failures. */
export function findOlderPythonError(
  outputs: readonly string[],
  command: ProgramCommand,
  context: ProgramContext,
): OlderPythonError | undefined {
  const lines = outputs.flatMap((output) => output.match(/^[\w.]*(?:Error|Exception)\b.{0,300}/gm)?.at(-1) ?? []);
  const line = lines.find(mayComeFromVersion) ?? lines[0];
  if (line === undefined) return undefined;
  const version = askVersion(command, context);
  if (version === undefined || version.localeCompare(pagePython, 'en', { numeric: true }) >= 0) return undefined;
  return { version, line, mayBeVersion: mayComeFromVersion(line) };
}
