/** Turns a command into its record in the history. The console, a simulation and a scenario's timeline all use this. */

import type { NodeId } from '../../core/protocol.ts';
import { linkFaultRecordOf } from '../../runtime/faults/link-event.ts';
import { isLinkFault, type LinkFault, mapFaultNodes } from '../../runtime/faults/types.ts';
import type { Action } from '../../scenarios/scenario.ts';
import { commandOf, shortenDurations } from '../../scenarios/text.ts';
import type { GivenCommand } from '../facts/records.ts';

type Nodes = readonly { readonly id: NodeId; readonly name: string }[];

export function linksOf(fault: LinkFault<string>, nodes: Nodes): NonNullable<GivenCommand['links']> {
  const idOf = (name: string): NodeId => nodes.find((node) => node.name === name)?.id as NodeId;
  const byId = mapFaultNodes(fault, idOf);
  return nodes.flatMap(({ id }) => {
    const record = linkFaultRecordOf(byId, id);
    return record === undefined ? [] : { node: id, ...record };
  });
}

export function toGivenCommand(action: Action, nodes: Nodes): GivenCommand {
  const { verb, args } = commandOf(action);
  const command = {
    verb,
    args: args.map(shortenDurations),
    ...('lasts' in action && action.lasts !== undefined && { lasts: action.lasts }),
  };
  if (!isLinkFault<string>(action))
    return { ...command, nodes: nodes.filter(({ name }) => name === action.node).map(({ id }) => id) };
  return { ...command, nodes: [], ...(action.verb !== 'heal' && { links: linksOf(action, nodes) }) };
}

/** The commands of a simulation that have one name and one time act together. */
export const groupAt = (atUs: number): string => `at ${atUs}`;
