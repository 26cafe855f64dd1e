/** Finds Docker, and builds the image of the stage `grader` in the Dockerfile, unless it is up to date. */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { printableLines } from '../../../../shared/core/text/printable.ts';
import { dockerFolder } from '../../../common/package.ts';
import { runDocker } from '../../client/docker.ts';
import { exitCodes, Failure } from '../../failure.ts';
import { type Commands, isPythonOrNode } from '../commands.ts';

const label = 'lockstep.sources';
const interpreters = 'python3 python-is-python3';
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
function hashSources(buildArgument: string): string {
  const patterns = ['Dockerfile', 'package-lock.json', 'shared/**/*.ts', 'services/{lab,common}/**/*.ts'];
  const hash = createHash('sha256').update(buildArgument);
  for (const path of globSync(patterns, { cwd: dockerFolder }).toSorted())
    hash.update(readFileSync(join(dockerFolder, path)));
  return hash.digest('hex');
}

function chooseImage(commands: Commands, base: string | undefined): readonly [tag: string, buildArgument: string] {
  if (base !== undefined) return ['own', `GRADER_IMAGE=${base}`];
  return isPythonOrNode(commands)
    ? ['python', `LANGUAGES=${interpreters}`]
    : ['compilers', `LANGUAGES=${interpreters} ${compilers}`];
}

/** Returns the id of the image. `base` is the lecturer's own image, which has the language. */
export function prepareImage(commands: Commands, base: string | undefined): string {
  const [tag, buildArgument] = chooseImage(commands, base);
  const name = `lockstep/grader:${tag}`;
  const sources = hashSources(buildArgument);
  const findImage = (): string =>
    /^sha256:\w+/.exec(
      runDocker(['images', '--quiet', '--no-trunc', `--filter=label=${label}=${sources}`]).output,
    )?.[0] ?? '';
  const existing = findImage();
  if (existing !== '') return existing;

  console.error(`Building the Docker image ${name}. This takes a few minutes the first time.`);
  const options = ['--target=grader', `--build-arg=${buildArgument}`, `--label=${label}=${sources}`, `--tag=${name}`];
  const { status } = spawnSync('docker', ['build', ...options, '.'], { cwd: dockerFolder, stdio: ['ignore', 2, 2] });
  if (status !== 0) throw new CannotIsolate(`Docker could not build ${name}. Its message is above.`);
  return findImage();
}
