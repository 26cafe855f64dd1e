/**
 * `lockstep scenarios`: lists the built-in scenarios, starting with those of the lab sheet, or prints one as a file.
 */

import { Argument, type Command } from 'commander';
import { formatTable } from '../../../../shared/core/text/table.ts';
import { scenarios } from '../../../../shared/scenarios/catalog/index.ts';
import type { Scenario } from '../../../../shared/scenarios/scenario.ts';
import { adaptCommands } from '../../../common/cli/invocation.ts';
import { oneOf } from '../../../common/cli/options.ts';

const examples = `
Examples:
  npx lockstep scenarios
  npx lockstep scenarios --json
  npx lockstep scenarios bully-10-crashed > mine.yaml
  npx lockstep run cristian-devices --transcript
`;

const parseName = oneOf(
  scenarios.map(({ name }) => name),
  'See npx lockstep scenarios.',
);

export function registerScenarios(program: Command): void {
  program
    .command('scenarios')
    .description('list the built-in scenarios, or print one as YAML to edit')
    .addArgument(new Argument('[name]', 'the scenario to print').argParser(parseName))
    .addHelpText('before', examples)
    .option('--json', 'print one JSON object')
    .action(async (name: string | undefined, { json = false }: { readonly json?: boolean }) => {
      const scenario = scenarios.find((each) => each.name === name);
      console.log(scenario === undefined ? formatList(json) : await formatScenario(scenario, json));
    });
}

function formatList(json: boolean): string {
  const listed = scenarios.map(({ name, title, clock, nodes, span }) => ({
    name,
    title,
    clock,
    nodes: nodes.map((n) => n.name),
    spanUs: span,
  }));
  const rows = listed.map(({ name, title }) => [name, title]);
  return json ? JSON.stringify({ scenarios: listed }) : formatTable(rows, { leftColumns: 2 }).join('\n');
}

const notes = [
  'Save this text as a file, edit it, and run it: npx lockstep run FILE.yaml',
  'docs/reference/scenarios.md explains the fields.',
];

async function formatScenario(scenario: Scenario, json: boolean): Promise<string> {
  // The YAML library is slow to load, and the list does not need it.
  const { toScenarioFile, writeScenario } = await import('../../../../shared/scenarios/file/writer.ts');
  return json ? JSON.stringify(toScenarioFile(scenario)) : writeScenario(scenario, notes.map(adaptCommands)).trimEnd();
}
