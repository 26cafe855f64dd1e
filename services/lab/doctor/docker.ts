/** Checks what `docker compose up` needs. Each failure is only a warning, because Lockstep also runs without Docker. */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { parseEnv } from 'node:util';
import { decodeText } from '../../../shared/formats/text.ts';
import { type DockerResult, runDocker } from '../../common/docker/docker.ts';
import { type Engine, errorOf, findEngine } from '../../common/docker/engine.ts';
import { describeFileError } from '../../common/files.ts';
import { dockerFolder } from '../../common/package.ts';
import { findComposePortProblems, readComposePort } from '../../launcher/ports.ts';
import { codespaceUrl } from '../../launcher/public-url.ts';
import { check, type DoctorCheck } from './check.ts';

/** Compose 2.3 is the first to accept the keys `name`, `pids` and `selinux` of the Compose files. */
const minVersions = { Engine: '20.10', Compose: '2.3' } as const;

const isOlder = (version: string, other: string): boolean =>
  version.replace(/^v/, '').localeCompare(other, 'en', { numeric: true }) < 0;

export async function checkDocker(): Promise<readonly DoctorCheck[]> {
  const engine = findEngine();
  if (engine.status === 'not-installed')
    return [
      check('Engine', 'warning', 'the command docker is not found: install Docker, or run npx lockstep up without it'),
      check('Compose', 'warning', 'not found: it comes with Docker'),
    ];
  if (engine.status === 'broken-command')
    return [
      check('Engine', 'warning', engine.advice, engine.error),
      check('Compose', 'warning', 'cannot be checked until the command docker works'),
    ];
  const { variables, checks: fileChecks } = readEnvFile();
  // For Compose too, a variable of the shell overrides the file.
  const env = { ...variables, ...process.env };
  const compose = runDocker(['compose', 'version', '--short']);
  const isRunning = engine.status === 'running';
  return [
    ...checkEngineAndCompose(engine, compose),
    ...(fileChecks.length === 0 && compose.ok ? checkEnvSyntax() : fileChecks),
    ...checkOneDrive(dockerFolder),
    ...checkNpmMirror(),
    ...checkCodespace(env),
    ...(isRunning && compose.ok ? await checkComposePorts(env) : []),
  ];
}

function checkEngineAndCompose(
  engine: Exclude<Engine, { status: 'not-installed' }>,
  compose: DockerResult,
): readonly DoctorCheck[] {
  const isRunning = engine.status === 'running';
  if (isRunning && engine.isPodman) return [check('Engine', 'ok', `Podman ${engine.version}`), checkProvider(compose)];
  const engineCheck = isRunning
    ? checkVersion('Engine', engine.version)
    : check('Engine', 'warning', engine.advice, engine.error);
  if (!compose.ok) return [engineCheck, explainMissingCompose()];
  return [engineCheck, ...checkCompose(compose.output.trim(), isRunning)];
}

export function checkVersion(requirement: keyof typeof minVersions, version: string): DoctorCheck {
  const min = minVersions[requirement];
  return isOlder(version, min)
    ? check(requirement, 'warning', `${version} is older than ${min}, which the Compose file needs: update Docker`)
    : check(requirement, 'ok', version);
}

/** `podman compose` runs another program, its provider. podman-compose has a version below 2, and cannot run the cluster. */
function checkProvider(compose: DockerResult): DoctorCheck {
  const version = compose.output.trim();
  const remedy = `install Docker's Compose ${minVersions.Compose} or newer, which Podman then uses`;
  if (!compose.ok) return check('Compose', 'warning', `not found: ${remedy}`, errorOf(compose));
  return isOlder(version, minVersions.Compose)
    ? check('Compose', 'warning', `${version} cannot run the cluster: ${remedy}`)
    : check('Compose', 'ok', version);
}

/** Without the plugin, Docker would complain about the option `--short`, and not about the command. */
function explainMissingCompose(): DoctorCheck {
  const message = 'not found: install the Compose plugin (https://docs.docker.com/compose/install/)';
  return check('Compose', 'warning', message, errorOf(runDocker(['compose', 'version'])));
}

const checkCompose = (version: string, hasEngine: boolean): readonly DoctorCheck[] => [
  checkVersion('Compose', version),
  ...checkBuildx(version),
  ...(hasEngine ? checkSecondUp(version, runDocker(['info', '--format', '{{.DriverStatus}}']).output) : []),
];

/** Without any buildx, Compose uses the classic builder. */
function checkBuildx(composeVersion: string): readonly DoctorCheck[] {
  if (isOlder(composeVersion, '2.40.2')) return [];
  const { ok, output } = runDocker(['buildx', 'version']);
  const [version] = /\d+\.\d+\.\d+/.exec(output) ?? [];
  return ok && version !== undefined && isOlder(version, '0.17')
    ? [
        check(
          'buildx',
          'warning',
          `${version} is older than 0.17, so Compose builds no image: update the buildx plugin`,
        ),
      ]
    : [];
}

/** docker-compose.yml explains the cause, at `pull_policy: build`. */
export function checkSecondUp(composeVersion: string, imageStore: string): readonly DoctorCheck[] {
  const message =
    'before version 5.4, a second docker compose up restarts the whole cluster: bring a node back with docker compose restart NODE';
  return isOlder(composeVersion, '5.4') && imageStore.includes('containerd')
    ? [check('Compose', 'warning', message)]
    : [];
}

function readEnvFile(): { readonly variables?: NodeJS.ProcessEnv; readonly checks: readonly DoctorCheck[] } {
  if (!existsSync('.env')) return { checks: [] };
  try {
    const bytes = readFileSync('.env');
    // PowerShell's `>>` can add UTF-16 to a UTF-8 file, so the byte order mark is not enough.
    if (bytes.includes(0))
      return { checks: [check('.env', 'warning', 'has UTF-16 text, which Compose cannot read: save it as UTF-8')] };
    return { variables: parseEnv(decodeText(bytes)), checks: [] };
  } catch (error) {
    return { checks: [check('.env', 'warning', `${describeFileError(error)}: replace it with a text file`)] };
  }
}

function checkEnvSyntax(): readonly DoctorCheck[] {
  if (!existsSync('.env')) return [];
  const result = runDocker(['compose', '--env-file', resolve('.env'), 'config', '--quiet']);
  const message = 'Compose rejects the settings: correct the line or the value that it names';
  return result.ok ? [] : [check('.env', 'warning', message, errorOf(result))];
}

/** OneDrive's folder has a name such as `OneDrive` or `OneDrive - University`. */
export function checkOneDrive(folder: string): readonly DoctorCheck[] {
  // A file that is moved out can keep OneDrive's mark.
  const message = 'is in OneDrive, where Docker may fail to build: clone or unzip Lockstep again, outside OneDrive';
  return /[\\/]OneDrive(?: ?-[^\\/]*)?[\\/]/i.test(folder) ? [check('folder', 'warning', message)] : [];
}

/** npm lists a default that the user has changed as a comment. The URL is not printed, because it may have a password. */
function checkNpmMirror(): readonly DoctorCheck[] {
  // On Windows, only a shell can start npm.
  const { stdout } = spawnSync('npm config ls --long', { encoding: 'utf8', shell: true });
  const urls = [...(stdout ?? '').matchAll(/^(?:; )?registry = "(.*?)\/?"/gm)].map(([, url]) => url);
  const message =
    "your npm uses a mirror, but Docker's build does not: if npm fails there, use the docker-compose.yml of a release";
  return new Set(urls).size > 1 ? [check('image', 'warning', message)] : [];
}

const urlVariables = [
  ['PUBLIC_URL', 'CONSOLE_PORT'],
  ['GRAFANA_URL', 'GRAFANA_PORT'],
  ['PROMETHEUS_URL', 'PROMETHEUS_PORT'],
] as const;

const checkCodespace = (env: NodeJS.ProcessEnv): readonly DoctorCheck[] =>
  urlVariables.flatMap(([name, port]) => {
    const url = env[name] ? undefined : codespaceUrl(readComposePort(env, port), env);
    const message = `Compose does not know this codespace's URL: write ${name}=${url} into the file .env`;
    return url === undefined ? [] : [check('.env', 'warning', message)];
  });

async function checkComposePorts(env: NodeJS.ProcessEnv): Promise<readonly DoctorCheck[]> {
  const project = `label=com.docker.compose.project=${env.COMPOSE_PROJECT_NAME || 'lockstep'}`;
  const { output } = runDocker(['ps', '--filter', project, '--format', '{{.Ports}}']);
  const published = [...output.matchAll(/:(\d+)->/g)].map(([, port]) => Number(port));
  return (await findComposePortProblems(env, published)).map((message) => check('ports', 'warning', message));
}
