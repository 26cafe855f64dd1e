/**
 * Prints the record of this checkout's public interface. At a release:
 *
 *     npx -c "node test/helpers/interface/record.ts COMMIT" > surface.json
 *
 * Then move the file to `test/fixtures/released/COMMIT/`. The script runs the command lines and tries the routes of all
 * earlier records. Name new ones as further arguments: `'search bully --json'` for a command that needs no cluster,
 * `'node GET /path'` for a route. Add a new command that needs a cluster to `cluster-tour.ts`, and make the tour wait
 * for each new key that appears only in some states.
 *
 * The script does not write the sections `starterLibraries`, `urlParameters` and `localStorageKeys`. Add them if they
 * have changed.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { probeCheckAndGrade } from './check-and-grade.ts';
import { inTemporaryFolder, packageJson, quickCommandLines, run, runStandalone, slowCommandLines } from './cli.ts';
import { injectFaults, tourCluster } from './cluster-tour.ts';
import { describeProtocol, playConversations } from './program-protocol.ts';
import { recordsOf, root } from './records.ts';
import { assignmentInvariants, assignments, loadProgram, metrics, nodeVariables, readConsoleConfig } from './source.ts';
import { baseEnvironments, composeVariables } from './variables.ts';

/** The error message for a bad value says which values are allowed. */
function allowedBy(option) {
  try {
    if (option.argChoices === undefined) option.parseArg?.('X', undefined);
    return undefined;
  } catch (error) {
    return error.message;
  }
}

function describeCommands(parent, prefix = '') {
  return parent.commands.flatMap((command) => {
    const args = command.registeredArguments.map((argument) => ({
      name: argument.name(),
      required: argument.required,
      variadic: argument.variadic || undefined,
      choices: argument.argChoices,
    }));
    const flags = command.options.map((option) => [
      option.long,
      {
        takesValue: option.required || option.optional,
        choices: option.argChoices,
        default: option.defaultValue,
        allowed: allowedBy(option),
      },
    ]);
    const path = prefix + command.name();
    return [[path, { arguments: args, flags: Object.fromEntries(flags) }], ...describeCommands(command, `${path} `)];
  });
}

/**
 * The console does not export its table. A proxy sees which variables it reads, and its errors say which values it
 * allows.
 */
function describeConsoleVariables(base) {
  const names = new Set();
  readConsoleConfig(new Proxy(base, { get: (env, name) => names.add(name) && env[name] }));
  const values = [...names].flatMap((name) => {
    const allowed = /is invalid: expected (.*)/.exec(
      readConsoleConfig({ ...base, [name]: 'no such value' }).errors?.[0] ?? '',
    )?.[1];
    return allowed === undefined ? [] : [[name, { allowed }]];
  });
  return { console: [...names], consoleValues: Object.fromEntries(values) };
}

const describeAssignment = ({ name, workload, stages }) => [
  name,
  { workload, stages: Object.fromEntries(stages.map((stage) => [stage.name, stage.seeds])) },
];

/** The sections that need no process. */
export async function recordStaticSections() {
  const program = await loadProgram();
  const node = Object.entries(nodeVariables).map(([name, { type, allowed }]) => [
    name,
    { allowed, default: type.safeParse(undefined).data },
  ]);
  return {
    globalFlags: program.options.map(({ long }) => long),
    verbs: Object.fromEntries(describeCommands(program)),
    env: {
      node: Object.fromEntries(node),
      ...(await inTemporaryFolder((folder) => describeConsoleVariables(baseEnvironments(folder)[0]))),
      compose: composeVariables(readFileSync(join(root, 'docker-compose.yml'), 'utf8')),
    },
    metrics: Object.fromEntries(
      Object.entries(metrics).map(([name, { kind, labels, on, buckets }]) => [name, { kind, labels, on, buckets }]),
    ),
    npmScripts: Object.keys(packageJson.scripts),
    programProtocol: describeProtocol(playConversations()),
    assignments: Object.fromEntries(Object.values(assignments).map(describeAssignment)),
    assignmentInvariants: Object.keys(assignmentInvariants),
  };
}

async function record(commit, additions) {
  const routes = additions
    .map((addition) => /^(\w+) ((?:GET|POST|WS) .*)/.exec(addition))
    .filter((match) => match !== null);
  const newRoutes = {};
  for (const [, server, route] of routes) newRoutes[server] = [...(newRoutes[server] ?? []), route];
  const newLines = additions.filter((addition) => !routes.some(([whole]) => whole === addition));
  const { launcher, outputs: _, requestedFrameKeys: __, timeouts, ...live } = await tourCluster(newRoutes);
  for (const timeout of timeouts) console.error(timeout);
  const jsonKeys = { ...live.jsonKeys, ...(await injectFaults()).jsonKeys };
  for (const line of new Set([...quickCommandLines, ...slowCommandLines, ...newLines]))
    jsonKeys[line] = (await runStandalone(line)).keys;
  const { env, ...sections } = await recordStaticSections();
  return {
    commit,
    ...sections,
    env: { ...env, launcher },
    scenarios: JSON.parse((await run('scenarios --json')).out).scenarios.map(({ name }) => name),
    exitCodes: Object.assign({}, ...recordsOf('exitCodes').map(({ recorded }) => recorded)),
    ...live,
    ...(await probeCheckAndGrade()),
    jsonKeys: Object.fromEntries(Object.entries(jsonKeys).filter(([, keys]) => keys.length > 0)),
  };
}

// Node has import.meta.main only since 24.2.
if (process.argv[1]?.endsWith('record.ts')) {
  const [commit, ...additions] = process.argv.slice(2);
  if (commit === undefined)
    throw new Error('Usage: node test/helpers/interface/record.ts COMMIT [COMMAND LINE | SERVER METHOD PATH]...');
  console.log(JSON.stringify(await record(commit, additions), null, 1));
}
