/**
 * Tracks the faults inside a node: a frozen or unsteady clock, false clock readings, a slow process. Each fault lasts
 * until it is undone or expires. The node times the fault itself; the console only records it.
 */

import { later, type TrueTime } from '../../../shared/core/time.ts';
import { formatNodeFault } from '../../../shared/runtime/faults/node-fault-text.ts';
import { overlapOf } from '../../../shared/runtime/faults/overlap.ts';
import { maxFaultDuration, type NodeFault, undoActionOf } from '../../../shared/runtime/faults/types.ts';
import { parseNodeCommand } from '../../common/control/commands.ts';
import { needsRevert } from '../../common/control/local-faults.ts';
import type { Monitor } from '../monitor/monitor.ts';

/**
 * Call this after a node has accepted a command. A lasting fault becomes active, and an undo command ends the fault
 * that it reverts.
 */
export function recordNodeFault(
  { activeFaults, nodes }: Monitor,
  node: string,
  verb: string,
  args: readonly (string | number)[],
  nowUs: number,
): void {
  const parsed = parseNodeCommand(verb, args, nodes);
  if (!parsed.ok || parsed.request.kind !== 'fault') return;
  const parsedFault = parsed.request.fault;
  const nameOf = (id: number): string => nodes.find((one) => one.id === id)?.name ?? `${id}`;
  const fault = {
    ...parsedFault,
    node,
    ...('to' in parsedFault && parsedFault.to !== undefined ? { to: parsedFault.to.map(nameOf) } : {}),
  } as NodeFault<string>;
  const toCommand = (nodeFault: NodeFault<string>) => {
    const [name, ...rest] = formatNodeFault(nodeFault);
    return { verb: name, args: [node, ...rest] };
  };
  const commandJson = JSON.stringify(toCommand(fault));
  activeFaults.end(({ undo }) => JSON.stringify(undo) === commandJson);
  if (!needsRevert(parsedFault)) return;
  const { lasts = maxFaultDuration, ...withoutDuration } = fault as NodeFault<string> & {
    readonly lasts?: typeof maxFaultDuration;
  };
  const undoAction = undoActionOf({ ...withoutDuration, lasts } as NodeFault<string>);
  if (undoAction !== undefined)
    activeFaults.begin(
      {
        ...toCommand(withoutDuration as NodeFault<string>),
        untilUs: later(nowUs as TrueTime, lasts),
        undo: toCommand(undoAction),
      },
      overlapOf(fault),
    );
}
