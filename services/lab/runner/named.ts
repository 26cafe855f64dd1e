/** Finds the scenario that an argument means: a built-in one by its name, or a file. */
import { existsSync } from 'node:fs';
import { matchName } from '../../../shared/names.ts';
import { scenarios } from '../../../shared/scenario/catalog/index.ts';
import type { Scenario } from '../../../shared/scenario/scenario.ts';
import { oneOf } from '../options.ts';
import { readScenarioFile } from './scenario-source.ts';

const names = scenarios.map(({ name }) => name);
const builtInName = oneOf(names, 'See npx lockstep scenarios.');

/** Parses the argument of a command line, without reading a file. A file may be named without its ending, unless a built-in scenario has that name. */
export function scenarioArgument(text: string): string {
  if (/[./\\]/.test(text)) return text;
  const files = matchName(text, names) === undefined ? ['.yaml', '.yml', '.json'].map((ending) => text + ending) : [];
  return files.find((file) => existsSync(file)) ?? builtInName(text);
}

export const scenarioNamed = (text: string): Scenario => scenarios.find(({ name }) => name === text) ?? readScenarioFile(text);
