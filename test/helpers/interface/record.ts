/** Describes this checkout's public interface, as a release's `surface.json` has it. */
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

/** These keys depend on the wording, the machine or the moment, so a later version need not show them. */
const unsteadyKeys = {
  state: [
    /\.(?:parts|summaryParts|outlookParts|possibleCauses)\b/,
    /^verdicts\[\]\.(?:outlook|isCutShort|(?:ongoing|cause|ongoing\.cause)\.(?:nodes|amountsUs))/,
    /^elections\.last\.verdict\.(?:atUs|lastUs|summary|cause|evidence|kind|nodes|amountsUs)\b/,
    /^mutex\.obstacle\.(?:coordinator|graceUs|fixedLeader)$/,
    /^mutex\.(?:otherWaits\[\]|waits\[\]\.via|linkFaults\[\])/,
    /^nodes\[\]\.clock\.(?:slew|earlyCorrections|awaitsCorrection|awaitsMember|isRefusing|strobeUs|startErrorUs)\b/,
  ],
  output: [/\b(?:parts|summaryParts|outlookParts)\b/, /^checks\[\]\.error$/],
  consoleLog: [/^(?:delivered|clocks)$/],
};

const without = (keys: readonly string[], patterns: readonly RegExp[]): readonly string[] =>
  keys.filter((key) => !patterns.some((pattern) => pattern.test(key)));

/**
 * Runs the command lines and tries the routes of all earlier records, and the `additions`, such as `search bully --json`
 * or `node GET /path`. Throws if the cluster misses a state or a command prints no JSON, because keys would be missing.
 */
export async function recordSurface(additions: readonly string[]) {
  const routes = additions
    .map((addition) => /^(\w+) ((?:GET|POST|WS) .*)/.exec(addition))
    .filter((match) => match !== null);
  const newRoutes = {};
  for (const [, server, route] of routes) newRoutes[server] = [...(newRoutes[server] ?? []), route];
  const newLines = additions.filter((addition) => !routes.some(([whole]) => whole === addition));
  const { launcher, outputs: _, timeouts, ...live } = await tourCluster(newRoutes);
  if (timeouts.length > 0) throw new Error(timeouts.join('\n'));
  delete live.scrapedSeries.nodejs_active_requests;
  delete live.scrapedLabelValues['lockstep_console_last_event_age_seconds{event}'];
  const jsonKeys = { ...live.jsonKeys, ...(await injectFaults()).jsonKeys };
  for (const line of new Set([...quickCommandLines, ...slowCommandLines, ...newLines, 'sockets clock.py --json'])) {
    const { keys, note } = await runStandalone(line);
    if (keys.length === 0) throw new Error(note);
    jsonKeys[line] = keys;
  }
  const outputs = Object.entries(jsonKeys).map(([line, keys]) => [line, without(keys, unsteadyKeys.output)]);
  const { env, ...sections } = await recordStaticSections();
  return {
    ...sections,
    env: { ...env, launcher },
    scenarios: JSON.parse((await run('scenarios --json')).out).scenarios.map(({ name }) => name),
    exitCodes: Object.assign({}, ...recordsOf('exitCodes').map(({ recorded }) => recorded)),
    ...live,
    apiStateKeys: without(live.apiStateKeys, unsteadyKeys.state),
    logKeys: { ...live.logKeys, console: without(live.logKeys.console, unsteadyKeys.consoleLog) },
    ...(await probeCheckAndGrade()),
    jsonKeys: Object.fromEntries(outputs.filter(([, keys]) => keys.length > 0)),
  };
}
