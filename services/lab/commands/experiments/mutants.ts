/** `lockstep mutants`: every planted bug in a whole cluster, the rule that names it, and the same cluster without it. */
import type { Command } from 'commander';
import { exitCodes, Failure } from '../../failure.ts';
import { mutants } from '../../mutants/index.ts';
import { type Trial, trial } from '../../mutants/mutant.ts';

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
    .description('plant bugs into whole simulated clusters, and see the checkers name each of them')
    .addHelpText('before', examples)
    .option('--of <part>', `only those of one part: ${parts.join(', ')}`)
    .option('--json', 'print one JSON object')
    .action(({ of, json = false }: { readonly of?: string; readonly json?: boolean }) => {
      if (of !== undefined && !parts.includes(of)) throw new Failure(`there is no part ${of}: use one of ${parts.join(', ')}`, exitCodes.usage);
      const trials = mutants
        .filter(({ name }) => of === undefined || partOf(name) === of)
        .map((mutant) => {
          const tried = trial(mutant);
          if (!json) console.log(told(tried));
          return tried;
        });
      const caught = trials.filter(({ isCaught }) => isCaught).length;
      const alarms = trials.flatMap((tried) => tried.alarms).length;
      if (json) console.log(JSON.stringify({ planted: trials.length, caught, alarms, mutants: trials }));
      else console.log(`\n${caught} of ${trials.length} planted bugs are named by their rule; false alarms where nothing is planted: ${alarms}`);
      process.exitCode = caught === trials.length ? exitCodes.held : exitCodes.failed;
    });
}

const partOf = (name: string): string => name.split('/')[0] ?? name;

function told({ name, says, rule, caughtBy, alarms, isCaught }: Trial): string {
  const found = caughtBy.find((verdict) => verdict.rule === rule);
  return [
    `${isCaught ? 'caught' : 'MISSED'}  ${name}: ${says}`,
    ...(found === undefined ? [] : [`        ${rule}: ${found.detail}`]),
    ...alarms.map((alarm) => `        false alarm without it: ${alarm.rule}: ${alarm.detail}`),
  ].join('\n');
}
