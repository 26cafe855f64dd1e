/** `lockstep mutants`: mutation testing. Simulates a cluster with and without each deliberate bug, and reports the invariant that catches the bug. */
import type { Command } from 'commander';
import { exitCodes, Failure } from '../../failure.ts';
import { mutants } from '../../mutants/index.ts';
import { type MutantResult, runMutant } from '../../mutants/mutant.ts';

const examples = `
Examples:
  npx lockstep mutants
  npx lockstep mutants --of ricart-agrawala
  npx lockstep mutants --json
`;

export function registerMutants(program: Command): void {
  const parts = [...new Set(mutants.map(({ name }) => partOf(name)))];
  program
    .command('mutants')
    .description('simulate clusters with deliberate bugs (mutants), and verify that the checkers catch each one')
    .addHelpText('before', examples)
    .option('--of <part>', `run only the mutants of one part: ${parts.join(', ')}`)
    .option('--json', 'print one JSON object')
    .action(({ of, json = false }: { readonly of?: string; readonly json?: boolean }) => {
      if (of !== undefined && !parts.includes(of)) throw new Failure(`there is no part ${of}: use one of ${parts.join(', ')}`, exitCodes.usage);
      const trials = mutants
        .filter(({ name }) => of === undefined || partOf(name) === of)
        .map((mutant) => {
          const result = runMutant(mutant);
          if (!json) console.log(formatTrial(result));
          return result;
        });
      const caught = trials.filter(({ isCaught }) => isCaught).length;
      const alarms = trials.flatMap((result) => result.alarms).length;
      if (json) console.log(JSON.stringify({ planted: trials.length, caught, alarms, mutants: trials }));
      else console.log(`\n${caught} of ${trials.length} mutants were caught by the expected invariant; false alarms without a mutant: ${alarms}`);
      process.exitCode = caught === trials.length ? exitCodes.success : exitCodes.failed;
    });
}

const partOf = (name: string): string => name.split('/')[0] ?? name;

function formatTrial({ name, says: description, rule: invariant, caughtBy, alarms, isCaught }: MutantResult): string {
  const found = caughtBy.find((verdict) => verdict.rule === invariant);
  return [
    `${isCaught ? 'caught' : 'MISSED'}  ${name}: ${description}`,
    ...(found === undefined ? [] : [`        ${invariant}: ${found.detail}`]),
    ...alarms.map((alarm) => `        false alarm without the mutant: ${alarm.rule}: ${alarm.detail}`),
  ].join('\n');
}
