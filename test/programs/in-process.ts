/** Runs a class of the JavaScript library in this process, as the browser does. */
import { host, run } from '../../services/starter/javascript/lockstep.mjs';

interface Program {
  handleLine(line: string): string;
  describe(error: unknown): unknown;
}

/** Returns the library's program: `handleLine(line)` gives the answer, and `describe(error)` explains an error. */
export function createProgram(Kind: new (...args: never[]) => object): Program {
  const { serve } = host;
  let created: Program | undefined;
  host.serve = (program: Program) => {
    created = program;
  };
  try {
    run(Kind);
  } finally {
    host.serve = serve;
  }
  if (created === undefined) throw new Error('the library did not start the program');
  return created;
}
