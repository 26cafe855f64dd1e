/** The command `lockstep`. services/lab/lockstep.cjs loads this file once it has found a suitable Node. */
import { runAsProcess } from './program.ts';

void runAsProcess(process.argv.slice(2));
