/** `npm run mutants --` */
import { runScript } from '../npm-script.ts';
import { registerMutants } from './command.ts';

await runScript('mutants', registerMutants);
