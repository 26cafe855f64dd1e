/**
 * The swarm of scenario files must draw everything that a file can state. The lists come from the JSON Schema and from
 * the parsers.
 */
import { expect, it } from 'vitest';
import { delayExamples } from '../../../shared/runtime/faults/delay.ts';
import { nemesisKinds } from '../../../shared/runtime/faults/nemesis.ts';
import { profiles } from '../../../shared/runtime/faults/profiles.ts';
import { switchable } from '../../../shared/runtime/node/switch-arguments.ts';
import { commandNames, optionsOf } from '../../../shared/scenarios/command-names.ts';
import { scenarioFileSchema } from '../../../shared/scenarios/file/fields.ts';
import { jsonSchemaOf } from '../../../shared/scenarios/file/json-schema.ts';
import { readScenario } from '../../../shared/scenarios/file/reader.ts';
import { parseLinkLine } from '../../../shared/scenarios/timeline.ts';
import { maxSlowdown, randomScenarioFile, timeSettings } from '../../helpers/swarm/scenario-generator.ts';

const files = Array.from({ length: 1_500 }, (_, i) => randomScenarioFile(i + 1).value);

/**
 * The settings of a schema that none of `values` has. `program` is left out, because the simulator cannot run it
 * without a user's program.
 */
function undrawn(schema, values: readonly unknown[], path: string): readonly string[] {
  const mappings = values.filter((value) => typeof value === 'object' && !Array.isArray(value)) as Record<
    string,
    unknown
  >[];
  const { enum: names = [], anyOf = [], properties = {}, items, additionalProperties } = schema;
  if (values.length === 0) return names.join() === 'program' ? [] : [path];
  const valuesOf = (key: string) => mappings.flatMap((mapping) => (key in mapping ? [mapping[key]] : []));
  return [
    ...names.filter((name) => name !== 'program' && !values.includes(name)).map((name) => `${path}: ${name}`),
    ...anyOf.flatMap((form) => undrawn(form, values, path)),
    ...Object.entries(properties).flatMap(([key, field]) => undrawn(field, valuesOf(key), `${path}.${key}`)),
    ...(items ? undrawn(items, values.filter(Array.isArray).flat(), `${path}[]`) : []),
    ...(additionalProperties ? undrawn(additionalProperties, mappings.flatMap(Object.values), `${path}.*`) : []),
  ];
}

const linesOf = (key: string): readonly string[] => files.flatMap((file) => (file[key] ?? []) as string[]);
const commands = linesOf('timeline').map((line) => line.slice(line.indexOf(' ') + 1));
const unmatched = (patterns: readonly string[], lines: readonly string[]): readonly string[] =>
  patterns.filter((pattern) => !lines.some(RegExp.prototype.test, new RegExp(pattern)));

it('draws every field and every value of an enumeration', () => {
  expect(undrawn(jsonSchemaOf(scenarioFileSchema), files, 'file')).toEqual([]);
});

it('notices a field or a value that is never drawn', () => {
  const schema = {
    properties: { colour: {}, election: { anyOf: [{ properties: { mode: { enum: ['safe', 'fast'] } } }] } },
  };
  expect(undrawn(schema, files, 'file')).toEqual(['file.colour', 'file.election.mode: fast']);
});

it('draws every command with each of its options and choices', () => {
  const patterns = [
    ...commandNames.flatMap((name) => [`^${name}\\b`, ...optionsOf(name).map((option) => `^${name} .*--${option}\\b`)]),
    ...Object.entries(switchable).flatMap(([part, names]) => names.map((name) => `^switch .*${part}[ =]${name}( |$)`)),
    ...nemesisKinds.map((kind) => `^nemesis .*--kinds (\\S+,)?${kind}(,|$)`),
    ...profiles.map((profile) => `^profile ${profile} `),
  ];
  expect(unmatched(patterns, commands)).toEqual([]);
});

it('draws every fault without a duration too', () => {
  const timed = commandNames.filter((name) => optionsOf(name).includes('for'));
  const endless = commands.filter(
    (command) => !/ \d+(us|ms|s|min)( --|$| seed)/.test(command.replace(/^((?:strobe|lie|sine \S+) \S+) \S+/, '$1')),
  );
  expect(
    unmatched(
      timed.map((name) => `^${name}\\b`),
      endless,
    ),
  ).toEqual([]);
});

it('draws every distribution of delays, and every command that describes a link', () => {
  const distributions = delayExamples.match(/[a-z]+(?=:\d)(?<=(?:^| )[a-z]+)/g) ?? [];
  expect(distributions.length).toBeGreaterThan(6);
  expect(
    unmatched(
      distributions.map((name) => `^${name}:`),
      files.map(({ delay }) => String(delay)),
    ),
  ).toEqual([]);
  const nodes = ['kmc', 'mit', 'tapmi', 'sols', 'master', 'p6', 'p7', 'mobile', 'laptop', 'ledger'].map((name, id) => ({
    name,
    id,
  }));
  const linkCommands = commandNames.filter(
    (name) => parseLinkLine(commands.find((line) => line.startsWith(name)) ?? '', { nodes, seed: 1 }).ok,
  );
  expect(linkCommands).toContain('partition');
  expect(
    unmatched(
      linkCommands.map((name) => `^${name} `),
      linesOf('links'),
    ),
  ).toEqual([]);
});

it('draws each time setting at 20 times its default', () => {
  const isDrawn = ([path, [defaultUs]]) =>
    files.some(
      (file) => path.split('.').reduce((at, key) => at?.[key], file) === `${(maxSlowdown * defaultUs) / 1e3}ms`,
    );
  expect(Object.entries(timeSettings).filter((setting) => !isDrawn(setting))).toEqual([]);
});

it('draws only files that the reader accepts', () => {
  expect(files.slice(0, 50).flatMap((file) => readScenario(file).errors ?? [])).toEqual([]);
});
