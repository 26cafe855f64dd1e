/** Resolves a command-line argument to a scenario: a built-in one, or a file. */
import { existsSync } from 'node:fs';
import { matchName } from '../../../shared/core/text/names.ts';
import { scenarios } from '../../../shared/scenarios/catalog/index.ts';
import type { Scenario } from '../../../shared/scenarios/scenario.ts';
import { oneOf } from '../../common/cli/options.ts';
import { readScenarioFile } from './scenario-source.ts';

const names = scenarios.map(({ name }) => name);
const builtInName = oneOf(names, 'See npx lockstep scenarios.');

/**
 * Parses the argument without reading a file. A file's extension may be omitted, unless a built-in scenario has that
 * name.
 */
export function parseScenarioArgument(text: string): string {
  if (/[./\\]/.test(text)) return text;
  const files =
    matchName(text, names) === undefined ? ['.yaml', '.yml', '.json'].map((extension) => text + extension) : [];
  return files.find((file) => existsSync(file)) ?? builtInName(text);
}

export const loadScenario = (text: string): Scenario =>
  scenarios.find(({ name }) => name === text) ?? readScenarioFile(text);
