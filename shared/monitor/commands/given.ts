import type { GivenCommand } from '../facts/records.ts';
import type { Monitor } from '../monitor.ts';

/**
 * Records a command that is given at `nowUs`. A crash counts from the node's last report, which can be before the
 * command. So the note has the time of the last snapshot, and is before all of the command's effects.
 */
export function recordCommand(
  monitor: Monitor,
  command: GivenCommand,
  nowUs: number,
  noteUs: number = monitor.snapshot.atUs,
): void {
  const node = monitor.nodes.find(({ id }) => id === command.nodes[0]) ?? monitor.nodes[0];
  if (node !== undefined) monitor.recordNote(node, 'command.given', { ...command, afterUs: nowUs - noteUs }, noteUs);
}
