/** The commands that act on a node's process, and the faults that they begin and end. */
import { overlapOf } from '../../runtime/faults/overlap.ts';
import type { NodeFault } from '../../runtime/faults/types.ts';
import type { Monitor } from '../monitor.ts';

export const processCommands = ['kill', 'wipe', 'stop', 'restart', 'pause', 'resume'] as const;
export type ProcessCommandName = (typeof processCommands)[number];
export const isProcessCommand = (verb: string): verb is ProcessCommandName =>
  (processCommands as readonly string[]).includes(verb);

/** For each command that can have a duration, the command that undoes it. */
export const undoCommands: Readonly<Partial<Record<ProcessCommandName, ProcessCommandName>>> = {
  kill: 'restart',
  wipe: 'restart',
  pause: 'resume',
};

/** Records a process command in the active faults. The fault stays active until it is undone or expires. */
export function recordProcessFault(
  { activeFaults }: Monitor,
  verb: ProcessCommandName,
  node: string,
  untilUs: number | null,
): void {
  const inverse = undoCommands[verb];
  const command = { verb, node } as NodeFault<string>;
  activeFaults.endBy(command);
  if (inverse !== undefined)
    activeFaults.begin({ verb, args: [node], untilUs, undo: { verb: inverse, args: [node] } }, overlapOf(command));
}
