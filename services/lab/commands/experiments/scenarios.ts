/** `lockstep scenarios`: lists the built-in scenarios, starting with those of the lab sheet. */
import type { Command } from 'commander';
import { scenarios } from '../../../../shared/scenario/catalog/index.ts';
import { formatTable } from '../../../../shared/table.ts';

const examples = `
Examples:
  npx lockstep scenarios
  npx lockstep scenarios --json
  npx lockstep run cristian-devices --transcript
`;

export function registerScenarios(program: Command): void {
  program
    .command('scenarios')
    .description('list the built-in scenarios')
    .addHelpText('before', examples)
    .option('--json', 'print one JSON object')
    .action(({ json }: { readonly json?: boolean }) => {
      const listed = scenarios.map(({ name, title, clock, nodes, span }) => ({ name, title, clock, nodes: nodes.map((n) => n.name), spanUs: span }));
      const rows = listed.map(({ name, title }) => [name, title]);
      console.log(json === true ? JSON.stringify({ scenarios: listed }) : formatTable(rows, { leftColumns: 2 }).join('\n'));
    });
}
