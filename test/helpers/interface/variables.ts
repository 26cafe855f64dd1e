/**
 * Compares the configuration of a node, of the console and of Compose with the recorded environment variables. The
 * checks set a variable and read the resulting configuration, so an alias counts as present.
 */
import { randomBytes } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { parse } from 'yaml';
import { allowedValues } from './allowed-values.ts';

/**
 * Valid environments in which nothing is random. The clock settings leave room for the limits of each other. There are
 * several, because the recorded example of quorums needs three members, `plane` needs seven, and a user's program needs
 * both a command and a part.
 */
export function baseEnvironments(folder) {
  const KEY_FILE = join(folder, 'cluster.key');
  writeFileSync(KEY_FILE, randomBytes(32), { mode: 0o600 });
  const names = ['kmc', 'mit', 'master', 'p4', 'p5', 'p6', 'p7'];
  const plain = [3, 7].map((size) => ({
    CLUSTER: names
      .slice(0, size)
      .map((name, index) => `${index + 1}=${name}@127.0.0.1:${4101 + index}`)
      .join(),
    NODE_ID: '1',
    KEY_FILE,
    STATE_DIR: folder,
    SEED: '1',
    OPERATOR_TOKEN: 'token-token-token',
    CLOCK_PERIOD_MS: '3600000',
    BERKELEY_GATHER_MS: '10',
  }));
  const withCommand = { ...plain[0], PROGRAM_COMMAND: 'true' };
  return [...plain, withCommand, { ...withCommand, ELECTION: 'program' }];
}

/** A record holds the parsed default. This is the text that parses to it. */
function defaultAsText(value) {
  if (typeof value === 'boolean' || value === null) return value ? 'on' : 'off';
  if (typeof value !== 'object') return String(value);
  const { distribution, ...durations } = value;
  return [distribution, ...Object.values(durations).map((us) => `${us}us`)].join(':');
}

/** `recorded` maps each name to its `allowed` text and its `default`. Both are optional. */
export function missingVariables(readConfig, environments, recorded) {
  const [base] = environments;
  const read = (name, value) => readConfig({ ...base, [name]: value });
  if (!readConfig(base).ok) throw new Error(`The base environment is refused: ${readConfig(base).errors.join('; ')}`);
  return Object.entries(recorded).flatMap(([name, old]) => {
    // A variable that is read either refuses this value or puts it into the configuration. With the slash,
    // STATE_DIR creates no folder.
    if (
      environments.every((env) => isDeepStrictEqual(readConfig({ ...env, [name]: 'no such/value' }), readConfig(env)))
    )
      return [name];
    const values = old.allowed === undefined ? [] : allowedValues(old.allowed);
    const refused = values.filter((value) => !environments.some((env) => readConfig({ ...env, [name]: value }).ok));
    const lostDefault =
      old.default !== undefined && !isDeepStrictEqual(read(name, undefined), read(name, defaultAsText(old.default)));
    return [
      ...refused.map((value) => `${name}=${value}`),
      ...(lostDefault ? [`${name} with the default ${defaultAsText(old.default)}`] : []),
    ];
  });
}

/**
 * The variables that a Compose file takes from the shell: those it substitutes, and those it passes on without a value.
 */
export function composeVariables(text) {
  const { services } = parse(text, { merge: true });
  const substituted = [...JSON.stringify(services).matchAll(/\$\{(\w+)/g)].map(([, name]) => name);
  const passedOn = Object.values(services).flatMap(({ environment = {} }) =>
    Object.keys(environment).filter((name) => environment[name] === null),
  );
  return [...new Set([...substituted, ...passedOn])].toSorted();
}
