/**
 * Generates the tables of docs/reference/ from the registries. A page marks each table with `<!-- generated: NAME -->`
 * and `<!-- end -->`.
 *
 * The registries do not have a text for everything. A cell that is `written` is therefore copied from the page, and is
 * edited there.
 */

import assert from 'node:assert';
import { readFileSync } from 'node:fs';
import { type Command, Help } from 'commander';
import { parse } from 'yaml';
import { z } from 'zod';
import { variables as nodeVariables } from '../../../services/common/config/variables.ts';
import { readConfig as readConsoleConfig } from '../../../services/console/config.ts';
import { isFault, subcommandTerm } from '../../../services/lab/help/help.ts';
import { invariantDescriptions } from '../../../services/web/text/invariants.ts';
import { disciplines } from '../../../shared/algorithms/clocks/disciplines/index.ts';
import { clockAlgorithms } from '../../../shared/algorithms/clocks/index.ts';
import { elections } from '../../../shared/algorithms/elections/index.ts';
import { locks } from '../../../shared/algorithms/locks/index.ts';
import { invariants } from '../../../shared/checkers/invariants.ts';
import { assumptions } from '../../../shared/core/assumptions.ts';
import type { Purpose } from '../../../shared/core/descriptor.ts';
import { capitalise } from '../../../shared/core/text/capitalise.ts';
import { type Metric, metrics } from '../../../shared/runtime/metrics/metrics.ts';
import { catalogue } from '../../../shared/runtime/node/catalogue.ts';
import { events } from '../../../shared/runtime/wire/events.ts';
import { messages } from '../../../shared/runtime/wire/messages.ts';
import { scenarioFileSchema } from '../../../shared/scenarios/file/fields.ts';
import { jsonSchemaOf } from '../../../shared/scenarios/file/json-schema.ts';
import { assignmentFileSchema } from '../../../shared/teaching/assignments/folder/fields.ts';
import { assignmentInvariants } from '../../../shared/teaching/assignments/invariants.ts';
import { allFlags } from '../../../shared/teaching/exercises/fields.ts';
import { assignments } from '../built-in-assignments.ts';
import { loadProgram } from '../interface/source.ts';
import { composeVariables } from '../interface/variables.ts';
import { type Audience, audienceOfField, audienceOfVariable } from './audiences.ts';

const written = Symbol('a cell that is written in the page');
/** The text of a `written` cell in a new row. */
export const unwritten = '(to be written)';

type Cell = string | typeof written;
type JsonSchema = z.core.JSONSchema.JSONSchema;

interface Variable {
  readonly type?: z.ZodType;
  readonly allowed: string;
}

interface PrometheusRule {
  readonly record?: string;
  readonly alert?: string;
  readonly for?: string;
  readonly labels?: { readonly severity: string };
}

const read = (path: string) => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');
const code = (text: unknown) => `\`${text}\``;
const codes = (names: readonly unknown[]) => names.map(code).join(', ');
const firstOf = <T>(group: readonly T[]): T => group[0] ?? assert.fail('the group is empty');
/** Escapes `<` and `*` outside code spans, where Markdown would read them as a tag or as emphasis. */
const prose = (text: string) => text.replace(/`[^`]*`|[<*]/g, (found) => (found.length === 1 ? `\\${found}` : found));

/**
 * `before` is the present text of the table. Its rows are matched by their first cell. `draftOf` may give the
 * first text of a `written` cell.
 */
function table(
  headings: readonly string[],
  rows: readonly (readonly Cell[])[],
  before = '',
  draftOf = (_key: string, _column: number): string | undefined => undefined,
) {
  const oldRows = before.split('\n').map((line) => line.split(/(?<!\\)\|/).slice(1));
  const oldCell = (key: string, column: number) =>
    oldRows.find(([first]) => first?.trim() === key)?.[column]?.trim() || draftOf(key, column) || unwritten;
  const line = (cells: readonly Cell[]) =>
    `| ${cells.map((cell, i) => (cell === written ? oldCell(String(cells[0]), i) : cell.replaceAll('|', '\\|'))).join(' | ')} |`;
  return [line(headings), `|${'---|'.repeat(headings.length)}`, ...rows.map(line)].join('\n');
}

const help = new Help();
const program = await loadProgram();

const faults = program.commands.filter(isFault);
/** The page on the command line explains these once. */
const clusterOptions = ['--project', '--kubernetes'];
const ownOptionsOf = ({ options }: Command) =>
  options.filter(({ long = '' }) => !['--json', ...clusterOptions].includes(long));

/** A code block does not wrap by itself. */
function wrapSynopsis([first, ...words]: string[]) {
  const lines = [first];
  for (const word of words) {
    if (`${lines.at(-1)} ${word}`.length > 80) lines.push(`  ${word}`);
    else lines.push(`${lines.pop()} ${word}`);
  }
  return lines.join('\n');
}

function commandSection(command: Command, prefix = ''): string {
  const name = `${prefix}${command.name()}`;
  const subcommands = command.commands.map((subcommand) => commandSection(subcommand, `${name} `));
  if (subcommands.length > 0) return subcommands.join('\n\n');
  const options = command.options.filter(({ hidden, long = '' }) => !hidden && !clusterOptions.includes(long));
  // The inputs of an exercise are also the parameters of its URL, and a reader with only a browser has no `--help`.
  const inputs = options.filter((option) => name === 'exercise' && allFlags.some((flag) => flag === option.name()));
  // Options must come before `--`.
  const [usage = '', ...program] = command
    .usage()
    .replace('[options]', '')
    .trim()
    .split(/ *(?=\[-- |(?<!\[)-- )/);
  const others = options.filter((option) => !inputs.includes(option)).map(({ flags }) => `[${flags}]`);
  const named = inputs.length > 0 ? ['[inputs]', ...others] : others;
  const synopsis = wrapSynopsis(['lockstep', name, usage, ...named, ...program].filter(Boolean));
  const parts = [`### ${name}`, `${prose(capitalise(command.description()))}.`, `\`\`\`text\n${synopsis}\n\`\`\``];
  const rows = inputs.map((each) => [code(each.flags), prose(help.optionDescription(each))]);
  if (rows.length > 0) parts.push(table(['Input', 'Meaning'], rows));
  return parts.join('\n\n');
}

/**
 * The console's variables, found by giving an invalid value to each one that it reads. Its error messages name the
 * allowed values.
 */
function findConsoleVariables(): Readonly<Record<string, Variable>> {
  const names = new Set<string>();
  const result = readConsoleConfig(new Proxy({}, { get: (_, name: string) => names.add(name) && 'no such value' }));
  assert(!result.ok);
  const allowedOf = (name: string) =>
    result.errors.find((error) => error.startsWith(`${name}=`))?.split('is invalid: expected ')[1] ?? unwritten;
  return Object.fromEntries([...names].map((name) => [name, { allowed: allowedOf(name) }]));
}
const consoleVariables = findConsoleVariables();

/** The default in a variable's schema, as a user would type it. */
const defaultOf = ({ type }: Variable): string | undefined =>
  type !== undefined && 'defaultValue' in type.def ? type.def.defaultValue?.toString() : undefined;

const compose = read('docker-compose.yml');
const allVariables: Readonly<Record<string, Variable>> = { ...consoleVariables, ...nodeVariables };

/** The default that Compose gives to a variable that it takes from the shell. */
const composeDefaultOf = (name: string): string | undefined =>
  new RegExp(`\\$\\{${name}:-((?:[^{}]|\\{[^}]*\\})*)\\}`).exec(compose)?.[1];

/** A default is written in the page, unless the schema has one that Compose leaves as it is. */
function defaultCell(name: string, variable: Variable): Cell {
  const own = defaultOf(variable);
  return own && (composeDefaultOf(name) ?? own) === own ? code(own) : written;
}

const variableTable = (entries: readonly (readonly [string, Variable])[], before: string) =>
  table(
    ['Variable', 'Meaning', 'Default', 'Allowed'],
    entries.map(([name, variable]) => [code(name), written, defaultCell(name, variable), prose(variable.allowed)]),
    before,
  );

const nodeVariableTable = (audience: Audience, before: string) =>
  variableTable(
    Object.entries(nodeVariables).filter(([name]) => audienceOfVariable(name) === audience),
    before,
  );

function listIgnoredByCompose(): readonly string[] {
  const taken = [compose, read('docker-compose.program.yml')].flatMap(composeVariables);
  return Object.keys(allVariables).filter((name) => !taken.includes(name));
}

/** The keys of an event, except those that the page explains once. A union has the keys of all its forms. */
function keysOf(schema: z.core.$ZodType, common: readonly string[]): string {
  const forms = schema instanceof z.ZodUnion ? schema.options : [schema];
  const keys = forms.flatMap((form) =>
    form instanceof z.ZodObject ? Object.keys(form.shape) : assert.fail('an event is an object'),
  );
  return codes([...new Set(keys)].filter((key) => !common.includes(key)));
}
const eventHeader = ['kind', 'seq', 'node', 'incarnation', 'trueUs', 'clockUs', 'lamport', 'vector', 'hybrid'];

const purposeMeanings: Readonly<Record<Purpose, string>> = {
  request: 'asks for an answer, a permission or a vote',
  reply: 'answers a request',
  refusal: 'rejects or defers a request',
  announcement: 'announces the result',
  grant: 'gives a permission',
  lease: 'gives a permission that expires',
  renewal: 'asks to extend a lease',
  inquiry: 'asks the holder to return a grant',
  release: 'returns a grant, or withdraws a request',
  token: 'passes the token',
};

/** The route (column 1) or the meaning of a new message, as far as the descriptor of its algorithm tells them. */
function draftMessageCell(key: string, column: number): string | undefined {
  const kind = key.replaceAll('`', '');
  const algorithm = Object.values(catalogue).find(({ purposes }) => kind in purposes);
  if (algorithm === undefined) return undefined;
  if (column === 1) return algorithm.topology === 'ring' ? 'to the next node on the ring' : 'node to node';
  const purpose = algorithm.purposes[kind];
  return purpose && purposeMeanings[purpose];
}

function messageTable(family: string, before: string) {
  const familyOf = (kind: string) =>
    Object.values(catalogue).find(({ purposes }) => kind in purposes)?.family ?? 'other';
  const kinds = Object.keys(messages).filter((kind) => familyOf(kind) === family);
  const rows = kinds.map((kind): Cell[] => [code(kind), written, written]);
  return table(['Message', 'From, to', 'Meaning'], rows, before, draftMessageCell);
}

function invariantTable(topics: readonly string[], before: string) {
  const names = invariants.filter((name) => topics.some((topic) => name.startsWith(`${topic}.`)));
  const rows = names.map((name): Cell[] => {
    const { statement } = invariantDescriptions[name] ?? assert.fail(`${name} has no description`);
    return [code(name), statement, written];
  });
  return table(['Invariant', 'Property', 'Assumptions'], rows, before);
}

/** A stage that several assignments share takes one row. */
function stageTable(workload: string) {
  const family = Object.values(assignments).filter((assignment) => assignment.workload === workload);
  const stages = family.flatMap(({ name, stages: own }) => own.map((stage) => ({ ...stage, assignment: name })));
  const rows = [...Map.groupBy(stages, ({ description }) => description).values()].map((same) => {
    const { name, description, seeds } = firstOf(same);
    return [
      code(name),
      description,
      `${seeds}`,
      same.length === family.length ? 'all' : codes(same.map(({ assignment }) => assignment)),
    ];
  });
  return table(['Stage', 'What happens', 'Seeds', 'Assignments'], rows);
}

function metricRow([name, { kind, help: meaning, labels, buckets }]: readonly [string, Metric]) {
  const labelTexts = Object.entries(labels).map(
    ([label, values]) => code(label) + (Array.isArray(values) ? ` (${values.join(', ')})` : ''),
  );
  assert.equal(name.endsWith('_total'), kind === 'counter', 'metrics.md says that only a counter ends in _total');
  const range = buckets === undefined ? '' : ` A histogram, ${buckets[0]} to ${buckets.at(-1)} s.`;
  return [code(name), prose(meaning) + range, labelTexts.join(', ')];
}

const exporterHeadings: Readonly<Record<string, string>> = {
  'member,device,ledger,console': 'Every node and the console',
  'member,device,ledger': 'Every node',
  'member,device': 'Members and devices',
  member: 'Members',
  ledger: 'The ledger',
  console: 'The console',
};

/** One table for each set of programs that export metrics. */
function metricTables(): string {
  const groups = Map.groupBy(Object.entries<Metric>(metrics), ([, { on }]) => on.join());
  assert.deepEqual([...groups.keys()].toSorted(), Object.keys(exporterHeadings).toSorted());
  const sections = Object.entries(exporterHeadings).map(([exporters, heading]) => {
    const rows = groups.get(exporters)?.map(metricRow) ?? [];
    return `### ${heading}\n\n${table(['Metric', 'Meaning', 'Labels'], rows)}`;
  });
  return sections.join('\n\n');
}

/** In a JSON Schema, `true` and `false` are schemas too. */
const isSchemaObject = (schema: JsonSchema | boolean): schema is JsonSchema => typeof schema === 'object';

function formsOf(schema: JsonSchema): readonly JsonSchema[] {
  const parts = [...(schema.anyOf ?? []), schema.items ?? []].flat();
  return [schema, ...parts.filter(isSchemaObject).flatMap(formsOf)];
}

/** The table would repeat a long list of choices that the page has elsewhere. */
const maxChoices = 12;

/** One row for each field of a JSON Schema. The fields of a mapping or of a list's items follow that of their parent. */
function fieldRows(schema: JsonSchema, parent = ''): readonly (readonly string[])[] {
  const fields = formsOf(schema).flatMap(({ properties = {}, required = [] }) =>
    Object.entries(properties).map(([key, field]) => [key, { field, isRequired: required.includes(key) }] as const),
  );
  return [...new Map(fields)].flatMap(([key, { field, isRequired }]) => {
    assert(isSchemaObject(field));
    const [, meaning = '', stated] = /^(.*?)(?: ?Default: (.*)\.)?$/s.exec(field.description ?? '') ?? [];
    const choices = [...new Set(formsOf(field).flatMap((form) => form.enum ?? []))].filter(
      (each) => typeof each === 'string',
    );
    const { minimum, maximum = Number.MAX_SAFE_INTEGER } = field;
    const range = maximum < Number.MAX_SAFE_INTEGER ? `${minimum} to ${maximum}` : '';
    const given = typeof field.default === 'object' ? undefined : field.default;
    const fallback = isRequired ? 'required' : (stated ?? (given === undefined ? '' : code(given)));
    const row = [
      code(parent + key),
      prose(meaning),
      fallback,
      choices.length > maxChoices ? '' : codes(choices) || range,
    ];
    const children = fieldRows(field, `${parent}${key}.`);
    return [...(children.length > 0 && row.slice(1).join('') === '' ? [] : [row]), ...children];
  });
}

/** Fields that differ only in their parent, such as the `period` of both clock algorithms, take one row. */
function fieldTable(schema: z.ZodType, isListed = (_path: string): boolean => true) {
  const listed = fieldRows(jsonSchemaOf(schema)).filter(([path = '']) => isListed(path.replaceAll('`', '')));
  const groups = Map.groupBy(listed, ([path = '', ...cells]) => [path.split('.').at(-1), ...cells].join('|'));
  const rows = [...groups.values()].map((same) => [same.map(([path]) => path).join(', '), ...firstOf(same).slice(1)]);
  return table(['Field', 'Meaning', 'Default', 'Values'], rows);
}

function prometheusRules(file: string): readonly PrometheusRule[] {
  const groups: readonly { readonly rules: readonly PrometheusRule[] }[] = parse(
    read(`grafana/prometheus/${file}`),
  ).groups;
  return groups.flatMap(({ rules }) => rules);
}

/** Each generator gets the present text between its markers. */
export const generators: Readonly<Record<string, (before: string) => string>> = {
  commands: () =>
    [
      ...Map.groupBy(
        program.commands.filter((command) => !isFault(command)),
        (command) => command.helpGroup(),
      ),
    ]
      .map(([heading, commands]) =>
        [`## ${heading.slice(0, -1)}`, ...commands.map((command) => commandSection(command))].join('\n\n'),
      )
      .join('\n\n'),

  faults: () =>
    table(
      ['Command', 'Effect', 'Options'],
      faults.map((command) => [
        code(subcommandTerm(command)),
        prose(command.description()),
        codes(ownOptionsOf(command).map(({ long }) => long)),
      ]),
    ),

  'student-variables': (before) => nodeVariableTable('student', before),
  'deployment-variables': (before) => nodeVariableTable('deployment', before),
  'research-variables': (before) => nodeVariableTable('research', before),
  'console-variables': (before) =>
    variableTable(
      Object.entries(consoleVariables).filter(([name]) => !(name in nodeVariables)),
      before,
    ),
  'compose-variables': (before) =>
    table(
      ['Variable', 'Meaning', 'Default'],
      composeVariables(compose)
        .filter((name) => !(name in allVariables))
        .map((name) => [code(name), written, code(composeDefaultOf(name))]),
      before,
    ),
  'ignored-variables': () => `${codes(listIgnoredByCompose().toSorted())}.`,
  algorithms: () =>
    table(
      ['Algorithm', 'Source'],
      [clockAlgorithms, elections, locks]
        .flatMap((family) => Object.values(family))
        .filter(({ name }) => name !== 'program')
        .map(({ name, source }) => [code(name), [source].flat().join(', ')]),
    ),
  disciplines: () =>
    table(
      ['Discipline', 'Method', 'Source'],
      Object.values(disciplines).map(({ name, title, source }) => [code(name), title, [source].flat().join(', ')]),
    ),

  'clock-invariants': (before) => invariantTable(['clock', 'berkeley'], before),
  'election-invariants': (before) => invariantTable(['election', 'ring', 'detector', 'switch'], before),
  'lock-invariants': (before) => invariantTable(['mutex', 'ledger'], before),
  'lock-assumptions': () =>
    table(
      ['Lock', 'Assumptions of `mutex.exclusion`'],
      Object.values(locks).map(({ name, safety }) => [code(name), codes(safety) || 'none']),
    ),
  assumptions: () =>
    table(
      ['Assumption', 'Meaning'],
      Object.entries(assumptions).map(([name, meaning]) => [code(name), meaning]),
    ),

  assignments: () =>
    table(
      ['Assignment', 'What the program must do'],
      Object.values(assignments).map(({ name, description }) => [code(name), description]),
    ),
  'clock-stages': () => stageTable('clock'),
  'election-stages': () => stageTable('election'),
  'logical-stages': () => stageTable('logical'),
  'lock-stages': () => stageTable('mutex'),
  'assignment-invariants': (before) =>
    table(
      ['Invariant', 'Property', 'Checked in'],
      Object.entries(assignmentInvariants).map(([name, property]) => [code(name), property, written]),
      before,
    ),

  'clock-messages': (before) => messageTable('clock', before),
  'election-messages': (before) => messageTable('election', before),
  'lock-messages': (before) => messageTable('lock', before),
  'other-messages': (before) => messageTable('other', before),
  events: (before) =>
    table(
      ['Kind', 'Meaning', 'Keys'],
      Object.entries(events).map(([kind, schema]) => [code(kind), written, keysOf(schema, eventHeader)]),
      before,
    ),

  metrics: metricTables,
  'recording-rules': (before) =>
    table(
      ['Series', 'Meaning'],
      prometheusRules('recording.yml').map(({ record }) => [code(record), written]),
      before,
    ),
  alerts: (before) =>
    table(
      ['Alert', 'Condition', 'For', 'Severity'],
      prometheusRules('alerts.yml').map((rule) => [
        code(rule.alert),
        written,
        rule.for ?? 'at once',
        rule.labels?.severity ?? assert.fail(`${rule.alert} has no severity`),
      ]),
      before,
    ),

  'assignment-fields': () => fieldTable(assignmentFileSchema),
  'scenario-fields': () => fieldTable(scenarioFileSchema, (path) => audienceOfField(path) === 'student'),
  'research-fields': () => fieldTable(scenarioFileSchema, (path) => audienceOfField(path) === 'research'),
};

const generatedBlock = /^<!-- generated: ([\w-]+) -->\n(.*?)^<!-- end -->$/gms;

export const tableNamesIn = (page: string) => [...page.matchAll(generatedBlock)].map(([, name]) => name);

/** Returns the page with current tables. */
export const updateTables = (page: string): string =>
  page.replace(generatedBlock, (_, name: string, before: string) => {
    const generate = generators[name] ?? assert.fail(`there is no table ${name}`);
    return `<!-- generated: ${name} -->\n\n${generate(before)}\n\n<!-- end -->`;
  });
