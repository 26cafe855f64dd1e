/** `npm run bench --` */
import { runAsProcess } from '../../services/lab/program.ts';
import { registerBench } from './commands/bench.ts';

await runAsProcess(['bench', ...process.argv.slice(2)], registerBench);
