/**
 * Records link faults, and the faults inside a node (a frozen or unsteady clock, false clock readings, a slow process),
 * in the list of active faults. The console and the cluster that is simulated in a browser both use it. `untilUs` is the
 * time at which a fault expires, or `null` if it lasts until it is undone.
 */

import { formatLinkFaultArguments } from '../../runtime/faults/link-fault-text.ts';
import { isLasting, overlapOf } from '../../runtime/faults/overlap.ts';
import {
  isLinkCommandName,
  type LastingLinkFault,
  maxFaultDuration,
  type NodeFault,
  undoActionOf,
  withoutDuration,
} from '../../runtime/faults/types.ts';
import { commandOf } from '../../scenarios/text.ts';
import { isNth } from '../frames/fault-view.ts';
import type { Monitor } from '../monitor.ts';

/** Call this after a node has accepted a fault. A lasting fault becomes active, and an undo command ends one. */
export function recordNodeFault({ activeFaults }: Monitor, fault: NodeFault<string>, untilUs: number | null): void {
  activeFaults.endBy(fault);
  const undo = isLasting(fault) ? undoActionOf({ lasts: maxFaultDuration, ...fault } as NodeFault<string>) : undefined;
  if (undo !== undefined)
    activeFaults.begin({ ...commandOf(withoutDuration(fault)), untilUs, undo: commandOf(undo) }, overlapOf(fault));
}

/** Returns the fault's number. */
export function recordLinkFault(
  { activeFaults }: Monitor,
  fault: LastingLinkFault<string>,
  untilUs: number | null,
): number {
  const { lasts: _, ...untimed } = fault;
  const args = formatLinkFaultArguments(untimed as LastingLinkFault<string>);
  return activeFaults.begin({ verb: fault.verb, args, untilUs }, overlapOf(fault));
}

/**
 * Ends the link fault with the number `id`, or all of them. To end one, the nodes heal all their links and then receive
 * the remaining faults again.
 */
export function recordHeal({ activeFaults }: Monitor, id?: number): void {
  activeFaults.end((fault) => isLinkCommandName(fault.verb) && (id === undefined || fault.id === id || isNth(fault)));
}
