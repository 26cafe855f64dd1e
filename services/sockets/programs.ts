/** Reads the programs on the command line, and finds the Python that runs them. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { basename, delimiter, join } from 'node:path';
import { pluralise } from '../../shared/core/text/plural.ts';
import { printable } from '../../shared/core/text/printable.ts';
import { type Duration, seconds } from '../../shared/core/time.ts';
import { usageFailure } from '../common/cli/failure.ts';
import { isFolder } from '../common/files.ts';
import { dockerFolder } from '../common/package.ts';
import { planSpawn } from '../common/program/command.ts';
import { isSourceName } from '../common/program/start-failure.ts';
import { splitWords } from '../common/program/words.ts';

export interface Program {
  readonly name: string;
  readonly file: string;
  readonly args: readonly string[];
  /** Added to its environment. */
  readonly variables: Readonly<Record<string, string>>;
  /** Its clock minus this computer's. */
  readonly clockErrorUs: Duration;
}

export interface Python {
  readonly path: string;
  readonly version: string;
  readonly env: NodeJS.ProcessEnv;
}

/** 1 s, 4 s, 10 s, 19 s and so on. Offsets that are symmetric around the first would hide a wrong sign. */
const defaultOffset = (index: number): Duration => seconds(1 + 1.5 * index * (index + 1));

const leadingVariables = /\s*([a-z_]\w*)=("[^"]*"|'[^']*'|\S*)\s+/giy;

function splitCommand(text: string): Pick<Program, 'file' | 'args' | 'variables'> {
  const assignments = existsSync(text) ? [] : [...text.matchAll(leadingVariables)];
  const variables = Object.fromEntries(assignments.map(([, name, value = '']) => [name, splitWords(value).join('')]));
  const [file, args] = splitProgram(assignments.length === 0 ? text : text.replace(leadingVariables, ''));
  return { file, args, variables };
}

function splitProgram(text: string): readonly [file: string, args: readonly string[]] {
  // The name of the file may have spaces.
  const [, path = '', rest = ''] = /^(.*?\.py)(\s.*)?$/is.exec(text) ?? [];
  const [file = '', ...args] = existsSync(path) ? [path, ...splitWords(rest)] : splitWords(text);
  const shown = printable(text);
  if (/^(?:python[\d.]*|py)$/i.test(file))
    throw usageFailure(
      `Leave out ${file}, and give only the file, as in "client.py KMC". --python chooses the Python.`,
    );
  if (/\.py$/i.test(file)) {
    if (existsSync(file) && !isFolder(file)) return [file, args];
    throw usageFailure(printable(`There is no file ${file} in ${process.cwd()}. Give its whole path.`), 'file');
  }
  if (args.some((word) => /\.py$/i.test(word)))
    throw usageFailure(`In "${shown}", only variables may come before the file, as in "ID=1 node.py".`);
  throw usageFailure(
    [file, ...args].some(isSourceName) || /^(?:java|node|go|mpirun|mpiexec)$|\.(?:exe|class|out)$/.test(file)
      ? `"${shown}" is not Python, and this command runs only .py files. For other languages, see npx lockstep help new.`
      : `"${shown}" is not a .py file. Put a file and its arguments in one pair of quotes, as in "client.py KMC".`,
  );
}

/** Each process has a list in `words`. Its name gets only those that tell it from another process of that name. */
function addDifferingWords(given: readonly string[], words: readonly (readonly string[])[]): readonly string[] {
  let names = given;
  for (let at = 0; words.some(({ length }) => at < length); at++) {
    const parts = words.map((own) => own[at]?.slice(0, 20) ?? '');
    names = names.map((name, i, all) =>
      all.some((other, j) => other === name && parts[j] !== parts[i]) ? `${name} ${parts[i]}`.trim() : name,
    );
  }
  return names;
}

export function readPrograms(texts: readonly string[], offsets: readonly Duration[] | undefined): readonly Program[] {
  const commands = texts.map(splitCommand);
  if (offsets !== undefined && offsets.length !== texts.length)
    throw usageFailure(
      `--offsets has ${pluralise(offsets.length, 'value')} for ${pluralise(texts.length, 'process', 'processes')}. Give one for each process, in the same order.`,
    );
  const stems = commands.map(({ file }) => basename(file).slice(0, -3));
  const names = [
    commands.map(({ args }) => args),
    commands.map(({ variables }) => Object.entries(variables).map((pair) => pair.join('='))),
    commands.map((_, i) => [`#${i + 1}`]),
  ].reduce(addDifferingWords, stems);
  return commands.map((command, i) => ({
    name: printable(names[i] ?? command.file),
    ...command,
    clockErrorUs: offsets?.[i] ?? defaultOffset(i),
  }));
}

const pythonFolder = join(dockerFolder, 'services', 'sockets', 'python');
/** Python 2 can run this too. */
const probe = `import sys; print('%d.%d.%d %s' % (sys.version_info[:3] + (hasattr(sys.modules.get('sitecustomize'), 'run_hidden_sitecustomize'),)))`;

/** Without Lockstep's folder on PYTHONPATH, a program would use the real network. */
export const prepareEnvironment = (env: NodeJS.ProcessEnv): NodeJS.ProcessEnv => ({
  ...env,
  PYTHONPATH: [pythonFolder, env.PYTHONPATH || []].flat().join(delimiter),
  PYTHONDONTWRITEBYTECODE: '1',
  PYTHONUNBUFFERED: '1',
});

export function findPython(command: string): Python {
  const { file, env } = planSpawn([command], { cwd: process.cwd(), env: process.env });
  const stdout =
    file && spawnSync(file, ['-c', probe], { env: prepareEnvironment(env), encoding: 'utf8', timeout: 60_000 }).stdout;
  const [, version, major, minor, isPrepared] = /^((\d+)\.(\d+)\.\d+) (\w+)/m.exec(stdout ?? '') ?? [];
  const refuse = (cause: string): never => {
    const remedy = 'Install Python 3.9 or newer from python.org, or give its path with --python.';
    throw usageFailure(`${printable(command)} ${cause}. ${remedy}`, 'python');
  };
  if (version === undefined) return refuse('does not start a Python');
  if (Number(major) === 2 || (Number(major) === 3 && Number(minor) < 9)) return refuse(`is Python ${version}`);
  if (isPrepared !== 'True') return refuse('ignores PYTHONPATH, so Lockstep cannot give it a clock');
  return { path: file, version, env };
}
