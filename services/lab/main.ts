/** What the entry runs once it has found the Node that this needs: one command line, from the arguments to the exit code. */
import { exitCodes, reasonOf } from './failure.ts';
import { runLab } from './program.ts';

// The program that reads the output may stop reading: `lockstep up | head` is no fault.
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code === 'EPIPE') process.exit();
  process.stderr.write(`the output cannot be written: ${reasonOf(error)}\n`);
  process.exit(exitCodes.failed);
});

void runLab(process.argv.slice(2), {
  out: (text) => void process.stdout.write(text),
  err: (text) => void process.stderr.write(text),
}).then((code) => {
  if (code !== undefined) process.exitCode = code;
});
