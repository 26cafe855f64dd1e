/** Finds Docker, and builds the image of the stage `grader` in the Dockerfile, unless it is up to date. */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { printableLines } from '../../../../shared/core/text/printable.ts';
import { dockerFolder } from '../../../common/package.ts';
import { pagePython } from '../../../starter/languages.ts';
import { type DockerResult, runDocker } from '../../client/docker.ts';
import { exitCodes, Failure } from '../../failure.ts';

const label = 'lockstep.sources';
const defaultBase = `python:${pagePython}-slim-trixie`;
const compilers = 'default-jdk-headless g++ make';

export class CannotIsolate extends Failure {
  constructor(cause: string) {
    const lines = [
      ...printableLines(cause),
      'Nothing was graded, because grade runs each submission in a Docker container. Do one of these:',
      '  Start Docker, and try again.',
      '  Add --trust, for programs that you trust. They can then use your files and your network.',
    ];
    super(lines.join('\n'), exitCodes.cannotStart);
  }
}

/** Docker Desktop may have fewer cores than the computer. Throws unless Docker runs Linux containers. */
export function countDockerCores(): number {
  const { ok, output, code } = runDocker(['info', '--format', '{{.OSType}} {{.NCPU}}']);
  if (code === 'ENOENT') throw new CannotIsolate('Docker is not installed.');
  const [system, cores] = output.trim().split(' ');
  if (ok && system === 'linux') return Number(cores);
  throw new CannotIsolate(
    system === 'windows'
      ? 'Docker is set to Windows containers. Switch it to Linux containers.'
      : `Docker does not answer. Its message: ${output.split('\n').at(-1)}`,
  );
}

/** A clone can change without a new version, and an old checker would give other marks. */
function hashInputs(settings: readonly string[]): string {
  const patterns = ['Dockerfile', 'package-lock.json', 'shared/**/*.ts', 'services/{lab,common}/**/*.{ts,sh}'];
  const hash = createHash('sha256').update(settings.join('\n'));
  for (const path of globSync(patterns, { cwd: dockerFolder }).toSorted())
    hash.update(readFileSync(join(dockerFolder, path)));
  return hash.digest('hex');
}

/** Shows the progress of a slow command. Standard output may have the scores. */
function runVisibly(args: readonly string[], image: string): void {
  const { status } = spawnSync('docker', args, { cwd: dockerFolder, stdio: ['ignore', 2, 2] });
  if (status !== 0) throw new CannotIsolate(`Docker could not ${args[0]} ${image}. Its message is above.`);
}

/** Returns the id of an image, which `create` must provide if it is missing. */
function provideImage(name: string, create: () => void): string {
  const inspect = (): DockerResult => runDocker(['image', 'inspect', '--format={{.Id}}', name]);
  if (!inspect().ok) create();
  const { ok, output } = inspect();
  if (!ok) throw new CannotIsolate(output);
  return output.trim();
}

export interface ImageNeeds {
  readonly needsCompilers: boolean;
  /** The lecturer's own image, which must have the languages. */
  readonly base?: string | undefined;
}

/** Returns the id of the image, which changes with its content. */
export function prepareImage({ needsCompilers, base }: ImageNeeds): string {
  countDockerCores();
  const from = base ?? defaultBase;
  const packages = needsCompilers && base === undefined ? compilers : '';
  // The same name can stand for another image tomorrow.
  const baseId = provideImage(from, () => runVisibly(['pull', from], from));
  const inputs = `${label}=${hashInputs([baseId, packages])}`;
  const findImage = (): string | undefined =>
    /^sha256:\w+/.exec(runDocker(['images', '--quiet', '--no-trunc', `--filter=label=${inputs}`]).output)?.[0];
  const existing = findImage();
  if (existing !== undefined) return existing;

  const name = `lockstep/grader:${base === undefined ? (needsCompilers ? 'compilers' : 'python') : 'own'}`;
  console.error(`Building the Docker image ${name}. This takes a few minutes the first time.`);
  const settings = [`--build-arg=GRADER_IMAGE=${from}`, `--build-arg=LANGUAGES=${packages}`];
  runVisibly(['build', '--target=grader', ...settings, `--label=${inputs}`, `--tag=${name}`, '.'], name);
  return findImage() ?? '';
}
