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
import { type Metric, metrics } from '../../../shared/runtime/metrics/metrics.ts';
import { catalogue } from '../../../shared/runtime/node/catalogue.ts';
import { events } from '../../../shared/runtime/wire/events.ts';
import { messages } from '../../../shared/runtime/wire/messages.ts';
import { scenarioFileSchema } from '../../../shared/scenarios/file/fields.ts';
import { jsonSchemaOf } from '../../../shared/scenarios/file/json-schema.ts';
import { assignmentFileSchema } from '../../../shared/teaching/assignments/folder/fields.ts';
import { assignmentInvariants } from '../../../shared/teaching/assignments/invariants.ts';
import { describeSpecialCases } from '../../../shared/teaching/assignments/stages/special-cases.ts';
import { assignments } from '../built-in-assignments.ts';
import { loadProgram } from '../interface/source.ts';
import { composeVariables } from '../interface/variables.ts';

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
const capitalise = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);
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
const ownOptionsOf = ({ options }: Command) =>
  options.filter(({ long = '' }) => !['--json', '--project', '--kubernetes'].includes(long));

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
  const options = command.options.filter(({ hidden }) => !hidden);
  // The options of an exercise are also the parameters of its URL, and a reader with only a browser has no `--help`.
  const hasTable = name === 'exercise';
  // Options must come before `--`.
  const [usage = '', ...program] = command
    .usage()
    .replace('[options]', '')
    .trim()
    .split(/ *(?=\[-- |(?<!\[)-- )/);
  const named = hasTable ? ['[options]'] : options.map(({ flags }) => `[${flags}]`);
  const synopsis = wrapSynopsis(['lockstep', name, usage, ...named, ...program].filter(Boolean));
  const parts = [`### ${name}`, `${prose(capitalise(command.description()))}.`, `\`\`\`text\n${synopsis}\n\`\`\``];
  if (hasTable) {
    const rows = [
      ...command.registeredArguments.map((each) => [code(each.name()), prose(help.argumentDescription(each))]),
      ...options.map((each) => [code(each.flags), prose(help.optionDescription(each))]),
    ];
    parts.push(table(['Argument', 'Meaning'], rows));
  }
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

const variableTable = (entries: readonly (readonly [string, Variable])[], before: string) =>
  table(
    ['Variable', 'Meaning', 'Default', 'Allowed'],
    entries.map(([name, variable]) => [
      code(name),
      written,
      defaultOf(variable) ? code(defaultOf(variable)) : written,
      prose(variable.allowed),
    ]),
    before,
  );

/**
 * The variables that Compose takes from the shell. `isPlain`: a program reads the variable, and Compose leaves its
 * default as it is.
 */
const compose = read('docker-compose.yml');
const allVariables: Readonly<Record<string, Variable>> = { ...consoleVariables, ...nodeVariables };
const composeSettings = composeVariables(compose).map((name) => {
  const fallback = new RegExp(`\\$\\{${name}:-((?:[^{}]|\\{[^}]*\\})*)\\}`).exec(compose)?.[1];
  const variable = allVariables[name];
  return { name, fallback, isPlain: variable !== undefined && [undefined, defaultOf(variable)].includes(fallback) };
});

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
    const { statement, source } = invariantDescriptions[name] ?? assert.fail(`${name} has no description`);
    return [code(name), statement, source, written];
  });
  return table(['Invariant', 'Property', 'Source', 'Assumptions'], rows, before);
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

function specialCaseTable() {
  const cases = Object.values(assignments).flatMap(({ name: assignment, stages }) =>
    stages.flatMap(({ name, rules }) => describeSpecialCases(rules).map((text) => ({ assignment, name, text }))),
  );
  const rows = [...Map.groupBy(cases, ({ text }) => text)].map(([text, same]) => [
    code(firstOf(same).name),
    text,
    codes(same.map(({ assignment }) => assignment)),
  ]);
  return table(['Stage', 'What happens', 'Assignments'], rows);
}

function metricRow([name, { kind, help: meaning, labels, on, buckets }]: readonly [string, Metric]) {
  const labelTexts = Object.entries(labels).map(
    ([label, values]) => code(label) + (Array.isArray(values) ? ` (${values.join(', ')})` : ''),
  );
  const type = buckets === undefined ? kind : `${kind}, ${buckets[0]} to ${buckets.at(-1)} s`;
  return [code(name), prose(meaning), type, labelTexts.join(', '), on.length === 4 ? 'all' : on.join(', ')];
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
function fieldTable(schema: z.ZodType) {
  const groups = Map.groupBy(fieldRows(jsonSchemaOf(schema)), ([path = '', ...cells]) =>
    [path.split('.').at(-1), ...cells].join('|'),
  );
  const rows = [...groups.values()].map((same) => [same.map(([path]) => path).join(', '), ...firstOf(same).slice(1)]);
  return table(['Field', 'Meaning', 'Default', 'Values'], rows);
}

function prometheusRules(file: string): readonly PrometheusRule[] {
  const groups: readonly { readonly rules: readonly PrometheusRule[] }[] = parse(
    read(`grafana/prometheus/${file}`),
  ).groups;
  return groups.flatMap(({ rules }) => rules);
}

const algorithmFamilies = { CLOCK: clockAlgorithms, DISCIPLINE: disciplines, ELECTION: elections, MUTEX: locks };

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

  'node-variables': (before) => variableTable(Object.entries(nodeVariables), before),
  'console-variables': (before) =>
    variableTable(
      Object.entries(consoleVariables).filter(([name]) => !(name in nodeVariables)),
      before,
    ),
  'shared-variables': () => `${codes(Object.keys(consoleVariables).filter((name) => name in nodeVariables))}.`,
  'compose-variables': (before) =>
    table(
      ['Variable', 'Meaning', 'Default in Compose'],
      composeSettings
        .filter(({ isPlain }) => !isPlain)
        .map(({ name, fallback }) => [code(name), written, /^[^$,]+$/.test(fallback ?? '') ? code(fallback) : written]),
      before,
    ),
  'passed-variables': () => `${codes(composeSettings.filter(({ isPlain }) => isPlain).map(({ name }) => name))}.`,
  algorithms: () =>
    table(
      ['Setting', 'Algorithm', 'Source'],
      Object.entries(algorithmFamilies).flatMap(([variable, family]) =>
        Object.values(family)
          .filter(({ name }) => name !== 'program')
          .map(({ name, title, source }) => [
            code(name === 'marzullo' ? 'SERVERS=all' : `${variable}=${name}`),
            title,
            [source].flat().join(', '),
          ]),
      ),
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
  'special-cases': specialCaseTable,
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

  metrics: () => table(['Metric', 'Meaning', 'Type', 'Labels', 'Exported by'], Object.entries(metrics).map(metricRow)),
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
  'scenario-fields': () => fieldTable(scenarioFileSchema),
};

const generatedBlock = /^<!-- generated: ([\w-]+) -->\n(.*?)^<!-- end -->$/gms;

export const tableNamesIn = (page: string) => [...page.matchAll(generatedBlock)].map(([, name]) => name);

/** Returns the page with current tables. */
export const updateTables = (page: string): string =>
  page.replace(generatedBlock, (_, name: string, before: string) => {
    const generate = generators[name] ?? assert.fail(`there is no table ${name}`);
    return `<!-- generated: ${name} -->\n\n${generate(before)}\n\n<!-- end -->`;
  });
