/** Runs a class of the JavaScript library in this process, as the browser does. */
import { host, run } from '../../services/starter/javascript/lockstep.mjs';

/** Returns the library's program: `handleLine(line)` gives the answer, and `describe(error)` explains an error. */
export function createProgram(Kind) {
  const { serve } = host;
  let created;
  host.serve = (program) => {
    created = program;
  };
  try {
    run(Kind);
  } finally {
    host.serve = serve;
  }
  return created;
}
