/** `npm run mutants --` */
import { runAsProcess } from '../../services/lab/program.ts';
import { registerMutants } from './command.ts';

await runAsProcess(['mutants', ...process.argv.slice(2)], registerMutants);
