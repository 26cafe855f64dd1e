/**
 * The correct programs for each assignment. The prototype's were written before the tasks; the others from the tasks
 * and the textbooks alone.
 */
import { fileURLToPath } from 'node:url';
import { planSpawn } from '../../services/common/program/command.ts';
import type { AssignmentName } from '../../shared/teaching/assignments/types.ts';

export interface Solution {
  /** The path in this folder. */
  readonly name: string;
  readonly command: readonly string[];
  readonly cwd: string;
  readonly env?: NodeJS.ProcessEnv;
}

const cwd = fileURLToPath(new URL('.', import.meta.url));
const library = fileURLToPath(new URL('../../services/starter/python', import.meta.url));
/** The interpreter behind any version manager. */
export const python = planSpawn(['python3'], { cwd }).file;

/** Python prefers a module beside the script, so the prototype's programs use their own library. */
export const toSolution = (name: string): Solution => ({
  name,
  command: [name.endsWith('.py') ? python : process.execPath, name],
  cwd,
  env: { ...process.env, PYTHONPATH: library },
});

const files: Readonly<Record<AssignmentName, readonly string[]>> = {
  cristian: ['prototype/cristian.py', 'solutions/cristian.mjs'],
  berkeley: ['prototype/berkeley.py', 'solutions/berkeley.mjs'],
  bully: ['prototype/bully.py', 'solutions/bully.mjs'],
  ring: ['prototype/ring.py', 'solutions/ring.mjs'],
  'ricart-agrawala': ['prototype/ricart_agrawala.py', 'solutions/ricart-agrawala.mts'],
  'lamport-clock': ['solutions/lamport_clock.py'],
  'vector-clock': ['solutions/vector_clock.py'],
  clock: ['prototype/berkeley.py', 'solutions/midpoint.py', 'solutions/clock_filter.py'],
  election: ['prototype/bully.py', 'solutions/chang_roberts.py', 'solutions/votes.py'],
  mutex: ['prototype/ricart_agrawala.py', 'solutions/lamport.py', 'solutions/suzuki_kasami.py'],
};

export const solutions = Object.fromEntries(
  Object.entries(files).map(([assignment, names]) => [assignment, names.map(toSolution)]),
) as Readonly<Record<AssignmentName, readonly Solution[]>>;
