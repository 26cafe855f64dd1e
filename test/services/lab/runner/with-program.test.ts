/** A scenario or a flag says which part a program fills. Its command comes from `--program` alone. */
import { globSync, readFileSync } from 'node:fs';
import { normalize } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parseCommand } from '../../../../services/console/control/commands.ts';
import { applyProgramFlags } from '../../../../services/lab/runner/with-program.ts';
import { scenarios } from '../../../../shared/scenarios/catalog/index.ts';
import { parseClusterCommand } from '../../../../shared/scenarios/command-parser.ts';
import { readScenario } from '../../../../shared/scenarios/file/reader.ts';

const split = scenarios.find(({ name }) => name === 'split-classic');
const file = { lockstep: 2, name: 'mine', nodes: 3, election: 'program', span: '5s', expect: { leader: 'tapmi' } };

test('a flag replaces one algorithm, and drops what the scenario expected of it', () => {
  const scenario = applyProgramFlags(split, { election: 'program', program: 'x' });
  expect(scenario).toEqual({
    ...split,
    election: { ...split.election, algorithm: 'program' },
    expectations: [],
    expectedVerdicts: undefined,
  });
  expect(applyProgramFlags(split, {})).toBe(split);
});

test('a scenario that is written for a program keeps its expectations', () => {
  const { scenario } = readScenario(file);
  expect(applyProgramFlags(scenario, { election: 'program', program: 'x' })).toBe(scenario);
  expect(() => applyProgramFlags(scenario, {})).toThrow('the election of mine is your own program: give its command');
});

test.each([
  [{ program: 'x' }, 'does not say which algorithm'],
  [{ clock: 'program' }, 'give its command'],
  [{ clock: 'program', mutex: 'program', program: 'x' }, 'a program replaces one algorithm'],
  [{ timeout: 5 }, '--timeout applies only to a program'],
])('%j is a usage error', (flags, message) => {
  expect(() => applyProgramFlags(split, flags)).toThrow(
    expect.objectContaining({ exitCode: 2, message: expect.stringContaining(message) }),
  );
});

describe('a command never comes from', () => {
  const command = 'touch marker';

  test.each([
    { program: command },
    { command },
    { election: { algorithm: 'program', program: command } },
    { election: { algorithm: 'program', command } },
    { election: `program ${command}` },
    { timeline: [`1s switch --election program --program '${command}'`] },
  ])('a scenario file: %j', (fields) => {
    expect(readScenario({ ...file, ...fields }).ok).toBe(false);
  });

  test('the HTTP API or the edits in a URL, which share one parser', () => {
    const cluster = { nodes: split.nodes, seed: 1 };
    expect(parseCommand({ id: 'a', verb: 'restart', args: ['kmc'], program: command }).ok).toBe(false);
    expect(parseClusterCommand(['switch', '--election', 'ring'], cluster).ok).toBe(true);
    for (const words of [
      ['switch', '--election', 'program'],
      ['switch', '--election', 'ring', '--program', command],
      ['restart', 'kmc', '--program', command],
      ['check', 'bully', '--', command],
    ])
      expect(parseClusterCommand(words, cluster).ok).toBe(false);
  });

  test('the code that reads files, URLs and requests, because it cannot start a process', () => {
    const sources = globSync(['shared/**/*.ts', 'services/{console,web}/**/*.{ts,tsx}'], {
      exclude: ['**/vite.config.ts'],
    });
    expect(sources).toContain(normalize('services/console/server/http.ts'));
    expect(
      sources.filter((path) =>
        /from '(?:node:child_process|.*\/common\/program\/.*)'/.test(readFileSync(path, 'utf8')),
      ),
    ).toEqual([]);
  });
});
