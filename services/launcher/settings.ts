/** Reads the settings that `lockstep up` takes from `--set NAME=value` and from a file in the format of `.env`. */
import { didYouMean } from '../../shared/core/text/names.ts';
import { decodeText, notUtf8, replacementCharacter } from '../../shared/formats/text.ts';
import { readElectionStart } from '../../shared/scenarios/file/election-start.ts';
import { reasonOf, usageFailure } from '../common/cli/failure.ts';
import { variables as nodeVariables } from '../common/config/variables.ts';
import { sanitise } from '../common/log.ts';
import { readStart } from '../common/user-files/input.ts';
import { variables as consoleVariables } from '../console/config.ts';

const maxFileBytes = 1e6;

interface Variable {
  readonly type: { safeParse(value: string): { readonly success: boolean } };
  readonly allowed: string;
}

const port: Variable = {
  type: { safeParse: (value) => ({ success: /^\d{1,5}$/.test(value) && Number(value) <= 65_535 }) },
  allowed: 'a port from 0 to 65535',
};

const variables: ReadonlyMap<string, Variable> = new Map(
  Object.entries({ ...consoleVariables, ...nodeVariables, CONSOLE_PORT: port, LOCKSTEP_PORT_BASE: port }),
);

/** `environment.ts` gives each process its own value of these, so a value from the user would have no effect. */
export const launcherVariables: readonly string[] = [
  ...['CLUSTER', 'NODE_ID', 'NODE_NAME', 'KEY_FILE', 'STATE_DIR', 'LISTEN_HOST', 'OFFSET_MS', 'DRIFT_PPM', 'NTP_PORT'],
  ...['RUNTIME', 'METRICS_PORT', 'OPERATOR_TOKEN'],
];

/** Only docker-compose.yml reads these. */
const composeVariables: readonly string[] = [
  ...['GRAFANA_PORT', 'PROMETHEUS_PORT', 'PROMETHEUS_CONFIG', 'LOCKSTEP_BIND', 'LOCKSTEP_VERSION', 'LOCKSTEP_IMAGE'],
  ...['NO_NEW_PRIVILEGES', 'RESTART_POLICY'],
];

interface Assignment {
  /** The option or the line of the file, for an error message. */
  readonly source: string;
  readonly text: string;
  readonly isInFile: boolean;
}

export interface Settings {
  readonly values: Readonly<Record<string, string>>;
  /** Names the settings that have no effect on local processes. The file may also serve Compose. */
  readonly notices: readonly string[];
}

/** A later value replaces an earlier one, and `--set` replaces the file. Throws a `Failure` that lists all errors. */
export function readSettings(file: string | undefined, options: readonly string[]): Settings {
  const assignments = [
    ...(file === undefined ? [] : readAssignments(file)),
    ...options.map((text) => ({ source: '--set', text, isInFile: false })),
  ];
  const values: Record<string, string> = {};
  const errors: string[] = [];
  const notices: string[] = [];
  for (const { source, text, isInFile } of assignments) {
    const [, typed, rest = ''] = /^\s*(?:export\s+)?([\w-]+)\s*=(.*)$/s.exec(text) ?? [];
    const name = typed?.toUpperCase().replaceAll('-', '_');
    const value = isInFile ? migrate(name, unquote(rest)) : rest.trim();
    const unused = name === undefined ? undefined : explainUnused(name);
    const variable = variables.get(name ?? '');
    if (name === undefined)
      errors.push(`${source}: expected NAME=value, such as CLOCK=cristian, but got ${show(text)}`);
    else if (name === 'WAIT_FOR_PROMETHEUS') notices.push(`${source}: ${name} has no effect, so you can remove it`);
    else if (unused !== undefined) (isInFile ? notices : errors).push(`${source}: ${name} has no effect, ${unused}`);
    else if (variable === undefined)
      errors.push(`${source}: there is no setting ${show(name)}${didYouMean(name, [...variables.keys()])}`);
    else if (value === undefined) errors.push(`${source}: the quotes in the value of ${name} do not match`);
    else if (isInFile && value.includes(replacementCharacter)) errors.push(`${source}: ${notUtf8}`);
    else if (value !== '' && !variable.type.safeParse(value).success) {
      const shown = name.endsWith('_TOKEN') ? name : `${name}=${show(value)}`;
      errors.push(`${source}: ${shown} is invalid: expected ${variable.allowed}`);
    } else values[name] = value;
  }
  if (errors.length > 0) throw usageFailure(errors.slice(0, 20).join('\n'));
  return { values, notices };
}

/** A saved file may have the former name of a value. */
const migrate = (name: string | undefined, value: string | undefined): string | undefined =>
  (name === 'ELECTION_BEGINS' && readElectionStart(value ?? '')) || value;

const show = (text: string): string => sanitise(text.trim()).slice(0, 80) || 'nothing';

function explainUnused(name: string): string | undefined {
  if (name === 'CLUSTER') return 'because up chooses the nodes: use --nodes';
  // WORLD is the old name of RUNTIME.
  if (launcherVariables.includes(name) || name === 'WORLD') return 'because up sets it for each process';
  return composeVariables.includes(name) || name.startsWith('COMPOSE_') ? 'because only Compose reads it' : undefined;
}

function readAssignments(file: string): readonly Assignment[] {
  let bytes: Buffer;
  try {
    bytes = readStart(file, maxFileBytes + 1);
    if (bytes.length > maxFileBytes) throw new Error(`it has more than ${maxFileBytes / 1e6} MB`);
  } catch (error) {
    throw usageFailure(`cannot read the settings in ${file}: ${reasonOf(error)}`);
  }
  const content = decodeText(bytes);
  if (content.includes('\0')) throw usageFailure(`${file}: ${notUtf8}`);
  return content
    .split(/\r\n?|\n/)
    .map((text, index) => ({ source: `${file}, line ${index + 1}`, text, isInFile: true }))
    .filter(({ text }) => !/^\s*(?:#|$)/.test(text));
}

/** Removes the quotes around a value and the comment after it. Returns `undefined` if a quote is not closed. */
function unquote(text: string): string | undefined {
  if (!/^\s*["']/.test(text)) return text.replace(/\s#.*/, '').trim();
  const [, single, double] = /^\s*(?:'([^']*)'|"((?:\\.|[^"\\])*)")\s*(?:#.*)?$/.exec(text) ?? [];
  return (single ?? double?.replaceAll(/\\(["\\])/g, '$1'))?.trim();
}
