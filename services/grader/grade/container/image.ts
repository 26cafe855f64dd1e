/** Builds the image of the stage `grader` in the Dockerfile, unless it is up to date. */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runDocker } from '../../../common/docker/docker.ts';
import { dockerFolder } from '../../../common/package.ts';
import { pagePython } from '../../../starter/languages.ts';
import { CannotIsolate, requireEngine } from './engine.ts';

export const defaultBase = `python:${pagePython}-slim-trixie`;
const compilers = 'default-jdk-headless g++ make';

/** A clone can change without a new version, and an old checker would give other marks. */
function hashInputs(settings: readonly string[]): string {
  const patterns = ['Dockerfile', 'package-lock.json', 'shared/**/*.ts', 'services/{grader,common}/**/*.{ts,sh}'];
  const hash = createHash('sha256').update(settings.join('\n'));
  for (const path of globSync(patterns, { cwd: dockerFolder }).toSorted())
    hash.update(readFileSync(join(dockerFolder, path)));
  return hash.digest('hex');
}

function findId(image: string): string | undefined {
  const { ok, output } = runDocker(['image', 'inspect', '--format={{.Id}}', image]);
  return ok ? output.trim() : undefined;
}

/** Runs `docker pull` or `docker build`, and returns the image's id. Standard output may have the scores. */
function createImage(image: string, args: readonly string[], env: NodeJS.ProcessEnv = process.env): string {
  const { status } = spawnSync('docker', args, { cwd: dockerFolder, env, stdio: ['ignore', 2, 2] });
  const id = status === 0 ? findId(image) : undefined;
  if (id === undefined) throw new CannotIsolate(`Docker could not ${args[0]} ${image}. Its message is above.`);
  return id;
}

interface ImageNeeds {
  readonly needsCompilers: boolean;
  /** The lecturer's own image, which must have the languages. */
  readonly base?: string | undefined;
}

/** Returns the id of the image, which changes with its content. */
export function prepareImage({ needsCompilers, base }: ImageNeeds): string {
  const { isPodman } = requireEngine();
  const from = base ?? defaultBase;
  const packages = needsCompilers && base === undefined ? compilers : '';
  // A name can come to stand for another image.
  const baseId = findId(from) ?? createImage(from, ['pull', from]);
  const label = `lockstep.sources=${hashInputs([baseId, packages])}`;
  const [existing] = runDocker(['images', '--quiet', `--filter=label=${label}`]).output.match(/^\w+$/m) ?? [];
  const id = existing && findId(existing);
  if (id) return id;

  const name = `lockstep/grader:${base === undefined ? (needsCompilers ? 'compilers' : 'python') : 'own'}`;
  console.error(`Building the Docker image ${name}. This takes a few minutes the first time.`);
  const settings = [`--build-arg=GRADER_IMAGE=${from}`, `--build-arg=LANGUAGES=${packages}`];
  // With Podman as its engine, buildx builds in a container, which neither sees Podman's images nor adds to them.
  const env = isPodman ? { ...process.env, DOCKER_BUILDKIT: '0' } : process.env;
  return createImage(name, ['build', '--target=grader', ...settings, `--label=${label}`, `--tag=${name}`, '.'], env);
}
