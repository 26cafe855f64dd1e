/** `npm run bench --` */
import { runScript } from '../npm-script.ts';
import { registerBench } from './commands/bench.ts';

await runScript('bench', registerBench);
