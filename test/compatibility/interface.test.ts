/**
 * The parts of the public interface that need no process, compared with the record of each release. Additions pass;
 * removals fail.
 */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { Command, Option } from 'commander';
import { afterAll, describe, expect, it } from 'vitest';
import { allowedValues } from '../helpers/interface/allowed-values.ts';
import { packageJson, quickCommandLines, slowCommandLines } from '../helpers/interface/cli.ts';
import { accepts, findCommand, findOption, missingCommands } from '../helpers/interface/commands.ts';
import { keyPaths } from '../helpers/interface/key-paths.ts';
import { missingFromProtocol } from '../helpers/interface/program-protocol.ts';
import { recordStaticSections } from '../helpers/interface/record.ts';
import {
  assertNothingMissing,
  missingFrom,
  recordedCommandLines,
  records,
  recordsOf,
  root,
} from '../helpers/interface/records.ts';
import {
  assignmentInvariants,
  assignments,
  loadProgram,
  metrics,
  parseUrlState,
  readConsoleConfig,
  readNodeConfig,
} from '../helpers/interface/source.ts';
import { baseEnvironments, composeVariables, missingVariables } from '../helpers/interface/variables.ts';
import { releasedFiles } from '../helpers/released-files.ts';
import { releases } from '../helpers/releases.ts';

const program = await loadProgram();
const folder = mkdtempSync(join(tmpdir(), 'lockstep-interface-'));
afterAll(() => rmSync(folder, { recursive: true }));
const environments = baseEnvironments(folder);

/**
 * A label is recorded with its values, or with the name of the list they come from. The scrape of a real cluster covers
 * the latter.
 */
const missingMetrics = (recorded) =>
  Object.entries(recorded).flatMap(([name, old]) => {
    const metric = metrics[name];
    if (metric === undefined) return [name];
    const labels = Object.entries(old.labels).flatMap(([label, values]) => {
      if (metric.labels[label] === undefined) return [`${name}{${label}}`];
      return Array.isArray(values)
        ? missingFrom(metric.labels[label], values).map((value) => `${name}{${label}="${value}"}`)
        : [];
    });
    return [
      ...missingFrom([metric.kind], [old.kind], `${name} as a `),
      ...labels,
      ...missingFrom(metric.on, old.on, `${name} on a `),
      ...missingFrom(metric.buckets, old.buckets ?? [], `${name} with the bucket `),
    ];
  });

/** The number of seeds is a default, on which the scores of a class depend. */
const missingAssignments = (recorded) =>
  Object.entries(recorded).flatMap(([name, { workload, stages }]) => {
    const found = assignments[name];
    if (found?.workload !== workload) return [`${name} with the workload ${workload}`];
    const describeStage = ([stage, seeds]) => `stage ${stage} with ${seeds} seeds`;
    const foundStages = found.stages.map((stage) => describeStage([stage.name, stage.seeds]));
    return missingFrom(foundStages, Object.entries(stages).map(describeStage), `${name}: `);
  });

/** A parameter is read if it changes the state. Every browser test of a live cluster uses `token`. */
const missingUrlParameters = (recorded) =>
  Object.entries(recorded)
    .flatMap(([name, values]) => (name === 'token' ? [] : (values ?? ['2']).map((value) => `#${name}=${value}`)))
    .filter((fragment) => isDeepStrictEqual(parseUrlState(fragment), parseUrlState('')));

/** For each section of a record, a function that lists what this version lacks. */
const checks = {
  globalFlags: (flags) => flags.filter((flag) => findOption(program, flag) === undefined),
  verbs: (commands) => missingCommands(program, commands),
  'env.node': (variables) => missingVariables(readNodeConfig, environments, variables),
  'env.console': (names) =>
    missingVariables(readConsoleConfig, environments, Object.fromEntries(names.map((name) => [name, {}]))),
  'env.consoleValues': (variables) => missingVariables(readConsoleConfig, environments, variables),
  'env.compose': (names) =>
    missingFrom(composeVariables(readFileSync(join(root, 'docker-compose.yml'), 'utf8')), names),
  scenarios: (names) => names.filter((name) => !accepts(findCommand(program, 'run').registeredArguments[0], name)),
  metrics: missingMetrics,
  npmScripts: (names) => missingFrom(Object.keys(packageJson.scripts), names, 'npm run '),
  programProtocol: missingFromProtocol,
  assignments: missingAssignments,
  assignmentInvariants: (names) => missingFrom(Object.keys(assignmentInvariants), names),
  urlParameters: missingUrlParameters,
};

describe.each(Object.keys(checks).filter((section) => recordsOf(section).length > 0))('%s', (section) => {
  it.each(recordsOf(section))('has everything in $file', ({ file, recorded }) =>
    assertNothingMissing(file, checks[section](recorded)),
  );
});

describe('the records', () => {
  it('include every release', () => {
    const files = releases.map(({ commit }) => `${commit}/surface.json`);
    expect(records.map(({ file }) => file)).toEqual(expect.arrayContaining(files));
  });

  it('are in the folders that the table of releases names', () =>
    expect(releasedFiles('*')).toEqual(releases.map(({ commit }) => commit).toSorted()));

  it('have no section that the tests ignore', () => {
    const checkedWithProcesses = [
      ...['env.launcher', 'exitCodes', 'routes', 'routeKeys', 'commandApi', 'apiStateKeys', 'nodeStateKeys'],
      ...['jsonKeys', 'scrapedSeries', 'scrapedLabelValues', 'liveFrameKeys', 'logKeys'],
      ...['starterLibraries', 'programJsonKeys', 'gradeColumns', 'failureFiles'],
    ];
    const checkedInBrowser = ['localStorageKeys'];
    const sections = records.flatMap(({ surface: { commit: _, note: __, env = {}, ...rest } }) => [
      ...Object.keys(rest),
      ...Object.keys(env).map((part) => `env.${part}`),
    ]);
    expect(missingFrom([...Object.keys(checks), ...checkedWithProcesses, ...checkedInBrowser], sections)).toEqual([]);
  });

  it('have the output of every released command that takes --json', () => {
    const commands = recordsOf('verbs').flatMap(({ recorded }) =>
      Object.keys(recorded).filter((path) => '--json' in recorded[path].flags),
    );
    const lines = [
      ...recordedCommandLines,
      ...recordsOf('programJsonKeys').flatMap(({ recorded }) => Object.keys(recorded)),
    ];
    expect(commands.filter((path) => !lines.some((line) => `${line} `.startsWith(`${path} `)))).toEqual([]);
    expect([quickCommandLines.length, slowCommandLines.length]).not.toContain(0);
  });

  it('can be written for this version, which then passes its own checks', async () => {
    const { env, ...sections } = JSON.parse(JSON.stringify(await recordStaticSections()));
    for (const [section, recorded] of Object.entries(sections)) expect(checks[section](recorded), section).toEqual([]);
    for (const [part, recorded] of Object.entries(env)) expect(checks[`env.${part}`](recorded), part).toEqual([]);
  });
});

describe('the comparison', () => {
  it('names what is missing, and says to keep an alias', () => {
    expect(() => assertNothingMissing('a/surface.json', ['lockstep hands'])).toThrow(
      /a\/surface\.json.*\n {2}lockstep hands\n.*as an alias/,
    );
  });

  it('relies on `run` to refuse an unknown scenario', () =>
    expect(checks.scenarios(['no-such-scenario'])).toEqual(['no-such-scenario']));

  it('accepts a renamed command and a renamed flag that keep their old names as aliases', () => {
    const recorded = { hands: { arguments: [], flags: { '--of': { takesValue: true, choices: ['a'] } } } };
    const renamed = new Command();
    const agent = renamed.command('agent');
    expect(missingCommands(renamed, recorded)).toEqual(['lockstep hands']);
    agent.alias('hands');
    expect(missingCommands(renamed, recorded)).toEqual(['lockstep hands --of']);
    agent.addOption(new Option('--of, --scenario <name>').choices(['a', 'b']));
    expect(missingCommands(renamed, recorded)).toEqual([]);
    agent.argument('<host>');
    expect(missingCommands(renamed, recorded)).toEqual(['lockstep hands without the new required argument <host>']);
  });

  it('names a removed stage, a changed number of seeds and a URL that is not read', () => {
    expect(
      checks.assignments({
        bully: { workload: 'election', stages: { gone: 1, start: 99 } },
        paxos: { workload: 'election' },
      }),
    ).toEqual([
      'bully: stage gone with 1 seeds',
      'bully: stage start with 99 seeds',
      'paxos with the workload election',
    ]);
    expect(checks.urlParameters({ gone: null, view: ['clocks', 'gone'] })).toEqual(['#gone=2', '#view=gone']);
  });

  it('lists the keys of every item of an array', () => {
    expect(keyPaths({ a: [{ b: null }, { c: [] }], d: 1 })).toEqual(['a', 'a[]', 'a[].b', 'a[].c', 'd']);
  });

  it.each([
    ['Give a whole number from 1 to 50.', ['1', '50']],
    ['Give a number from 0.5 to 30.', ['0.5', '30']],
    ['Give a time such as 30s, up to 10min.', ['30s', '10min']],
    ['Give a duration such as 250us, 20ms, 10s or 5min.', ['250us', '20ms', '10s', '5min']],
    ['Give ids, such as 5 or 6,7,8.', ['5', '6,7,8']],
    [
      'Give constant:10ms, normal:20ms:5ms (mean, deviation) or exponential:10ms (mean).',
      ['constant:10ms', 'normal:20ms:5ms', 'exponential:10ms'],
    ],
    ['There is no X: use crash, one-way, lie.', ['crash', 'one-way', 'lie']],
    ['milliseconds, -3600000 to 3600000', ['-3600000', '3600000']],
    ['saturated, off, or a mean in milliseconds, 0 to 3600000', ['saturated', 'off', '0', '3600000']],
    ['off, or a port, 1 to 65535', ['off', '1', '65535']],
    ['by-itself or when-told', ['by-itself', 'when-told']],
    ['one of central, off', ['central', 'off']],
    ['grid, plane, or the quorum of each member in turn, such as 1,2/2,3/3,1', ['grid', 'plane', '1,2/2,3/3,1']],
    ['none, constant:10ms or trace:5ms:7ms, with durations of your own', ['none', 'constant:10ms', 'trace:5ms:7ms']],
    ['grid, plane, or one quorum for each member, such as 1,2/2,3/3,1', ['grid', 'plane', '1,2/2,3/3,1']],
    ['a minimum and a maximum in milliseconds, 0 to 3600000, such as 50:200', ['0:3600000', '50:200']],
    ['counter, hosts, or a simulated host as name:offset:error, such as b:3:5', ['counter', 'hosts', 'b:3:5']],
    ['the path of a file of 32 random bytes', []],
  ])('takes its values from "%s"', (description, values) => expect(allowedValues(description)).toEqual(values));
});
