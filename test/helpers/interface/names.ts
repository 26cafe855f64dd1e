/**
 * The names that users' programs can rely on. Each is its place followed by its own word, such as
 * `lockstep up --nodes` or `json state nodes.clock.errorUs`.
 */

import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from 'commander';
import * as javascript from '../../../services/starter/javascript/lockstep.mjs';
import { metrics } from '../../../shared/runtime/metrics/metrics.ts';
import { scenarios } from '../../../shared/scenarios/catalog/index.ts';
import { assignments } from '../built-in-assignments.ts';
import { generators } from '../docs/tables.ts';
import { packageJson, root } from './cli.ts';
import { keyPaths } from './key-paths.ts';
import { collectOutputs } from './outputs.ts';
import { describeProtocol, playConversations } from './program-protocol.ts';
import { loadProgram } from './source.ts';

const read = (path: string): string => readFileSync(join(root, path), 'utf8');
const readAll = (patterns: readonly string[]): string => globSync(patterns, { cwd: root }).map(read).join('\n');
const under = (place: string, words: readonly string[]): readonly string[] => words.map((word) => `${place} ${word}`);

/** Throws if nothing matches, because the source must then have changed its form. */
function findAll(text: string, pattern: RegExp): RegExpMatchArray {
  const found = text.match(pattern);
  if (found === null) throw new Error(`nothing matches ${pattern}`);
  return found;
}

/** Commander keeps the first of two long flags in `short`. */
function listCommand(command: Command, path: string): readonly string[] {
  const options = command.options.flatMap(({ long, short, argChoices = [] }) => [
    ...[long, short].filter((flag) => flag !== undefined),
    ...under(`${long}`, argChoices),
  ]);
  const subcommands = command.commands.flatMap((child) => [
    ...listCommand(child, `${path} ${child.name()}`),
    ...under(path, child.aliases()),
  ]);
  return [path, ...under(path, options), ...subcommands];
}

const listMetrics = (): readonly string[] =>
  Object.entries(metrics).flatMap(([name, { labels }]) => [
    name,
    ...Object.entries(labels).flatMap(([label, values]) => [
      `${name} ${label}`,
      ...under(`${name} ${label}`, Array.isArray(values) ? values : []),
    ]),
  ]);

const listFirstColumn = (tables: string): readonly string[] =>
  (tables.match(/^\|[^|]*/gm) ?? []).flatMap((cell) => cell.match(/(?<=`)[\w.:-]+(?=`)/g) ?? []);

/** The tables of the reference, generated from the source. */
const listGenerated = (ending: string): readonly string[] =>
  Object.entries(generators)
    .filter(([name]) => name.endsWith(ending))
    .flatMap(([, generate]) => listFirstColumn(generate('')));

/** The generated tables lack the variables of the command line and of Swarm, and some of the console's. */
const listVariables = (): readonly string[] => [
  ...listGenerated('variables'),
  ...findAll(
    readAll(['services/{lab,launcher,grader,sockets,common/cli,common/user-files}/**/*.ts', 'docker-stack.yml']),
    /\bLOCKSTEP_\w+/g,
  ),
  ...findAll(readAll(['services/console/{config,server/token-file}.ts']), /\b[A-Z_]{4,}\b/g),
];

const listRoutes = (): readonly string[] =>
  findAll(readAll(['services/{console,node,common/net}/**/*.ts']), /(?<=')\/[a-z/]+(?=')/g);

function listProtocol(): readonly string[] {
  const { inputs, actions } = describeProtocol(playConversations());
  const fieldsOf = (keys: readonly string[]) => keys.filter((key) => /^\w+$/.test(key));
  return [
    ...Object.entries(inputs).flatMap(([input, keys]) => [input, ...under(input, fieldsOf(keys))]),
    ...Object.values(actions)
      .flat()
      .map((text) => JSON.parse(text))
      .flatMap(({ type, ...fields }) => [`action ${type}`, ...under(`action ${type}`, Object.keys(fields))]),
  ];
}

function listLibraries(): readonly string[] {
  const [pythonNode] = findAll(read('services/starter/python/lockstep.py'), /^class Node:.*?^def run/ms);
  const types = read('services/starter/typescript/lockstep.d.mts');
  const declared = findAll(types, /(?<=^export \w+ )\w+|(?<=^ {2}(?:\w+ )*)\w+(?=[<(?:])/gm);
  const defined = [...Object.keys(javascript), ...Object.getOwnPropertyNames(javascript.Node.prototype)];
  return [
    ...under('python', findAll(pythonNode, /(?<=^ {4}(?:def )?|^def )[a-z]\w*(?=[:(]|$)/gm)),
    ...under(
      'javascript',
      defined.filter((name) => declared.includes(name)),
    ),
    ...under('typescript', declared),
  ];
}

const listKeys = (outputs: Readonly<Record<string, readonly unknown[]>>): readonly string[] =>
  Object.entries(outputs).flatMap(([name, samples]) =>
    under(
      name,
      samples.flatMap((sample) => keyPaths(sample)).map((path) => path.replaceAll('[]', '')),
    ),
  );

/** The names of this checkout, whether or not the docs show them. It writes into `folder`. */
export async function listNames(folder: string): Promise<readonly string[]> {
  const stages = Object.values(assignments).flatMap(({ name, stages }) => [
    name,
    ...stages.map((stage) => `${name} ${stage.name}`),
  ]);
  const names = [
    ...listCommand(await loadProgram(), 'lockstep'),
    ...under('npm run', Object.keys(packageJson.scripts)),
    ...under('variable', listVariables()),
    ...under('route', listRoutes()),
    ...under('json', listKeys(await collectOutputs(folder))),
    ...under('metric', [...listMetrics(), ...listGenerated('recording-rules'), ...listGenerated('alerts')]),
    ...under('invariant', listGenerated('invariants')),
    ...under('assignment', stages),
    ...scenarios.map(({ name }) => `scenario ${name}`),
    ...under('protocol', listProtocol()),
    ...under('library', listLibraries()),
    // Log entries, frames and some keys appear only by chance, so the checkout's own tables stand in for them.
    ...['http-api.md', 'logs.md'].flatMap((page) => under(page, listFirstColumn(read(`docs/reference/${page}`)))),
  ];
  return [...new Set(names)].toSorted();
}
