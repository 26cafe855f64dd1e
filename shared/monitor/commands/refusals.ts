/**
 * When a command is refused before it reaches a node. The console and the cluster that is simulated in a browser both
 * ask here, so that they give the same answers.
 */

import { programPartsOf } from '../../core/program.ts';
import type { Choice } from '../../runtime/node/node.ts';
import { isVariant, whichIsSafe } from '../../runtime/node/switch-arguments.ts';
import type { StateView } from '../frames/live-frames.ts';
import type { CommandOutcome } from './results.ts';

/** The leader's term as the operator saw it. The command is not executed in any other term. */
export interface TermGuard {
  readonly term: string | null;
}

export const invalidCommand = (error: string): CommandOutcome => ({ ok: false, error, understood: false });

export function checkTerm(
  when: TermGuard | undefined,
  { leader, term }: Pick<StateView, 'leader' | 'term'>,
): CommandOutcome | undefined {
  if (when === undefined || when.term === term) return undefined;
  const error = `${leader === null ? 'there is no leader any more' : `${leader} is now the leader, in a new term`}: check the cluster, then repeat the command`;
  return { ok: false, error, understood: true, outdated: true };
}

/** Returns an error message if a cluster that runs `setup` cannot switch to the algorithms in `choice`. */
export function switchConflict(setup: StateView['setup'], choice: Partial<Choice>): string | undefined {
  const [part] = programPartsOf(setup);
  if (part !== undefined && (choice[part] !== undefined || (part === 'election' && choice.mode === 'safe')))
    return `your own program is the ${part} algorithm, so that part cannot be switched: start the cluster again without the program`;
  const { election, mode } = { ...setup, ...choice };
  if (election === undefined || mode === undefined || isVariant(election, mode)) return undefined;
  return `there is no safe variant of ${election}: ${whichIsSafe}`;
}

export const noMemberUp = (verb: string): string => `${verb} needs a node: no member is up`;
export const noSuchFault = (number: string | number): string => `there is no active fault with the number ${number}`;
