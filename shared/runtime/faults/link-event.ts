/**
 * Describes a link fault as one node records it in its history. Each node applies link faults to its own outgoing
 * messages.
 */
import type { NodeId } from '../../core/protocol.ts';
import type { Duration } from '../../core/time.ts';
import { formatFaultValues, parseLinkFaultArguments } from './link-fault-text.ts';
import { directionsOf, type LinkCommandName, type LinkFault, maxFaultDuration, rulesOfFault } from './types.ts';

export interface LinkFaultRecord {
  readonly verb: LinkCommandName;
  /** The affected receivers. Empty means all nodes. */
  readonly to: readonly NodeId[];
  /**
   * The fault's values, followed by the message kind and `number N` if the fault has them. Histories store this syntax,
   * and `linkFaultOfRecord` reads it, so it must not be reworded.
   */
  readonly how: string;
  readonly lasts: Duration | null;
}

/** Returns `undefined` if the fault affects no message that `self` sends. */
export function linkFaultRecordOf(fault: LinkFault<NodeId>, self: NodeId): LinkFaultRecord | undefined {
  if (fault.verb === 'heal') return { verb: fault.verb, to: [], how: '', lasts: null };
  const affected = fault.verb === 'break' ? directionsOf(fault.links) : rulesOfFault(fault);
  const outgoing = affected.filter(({ from }) => from?.includes(self) ?? true);
  const receivers = outgoing.map(({ to }) => to?.filter((id) => id !== self));
  if (outgoing.length === 0 || receivers.every((to) => to?.length === 0)) return undefined;
  const to = receivers.some((ids) => ids === undefined) ? [] : [...new Set(receivers.flatMap((ids) => ids ?? []))];
  const { message, nth } = 'message' in fault ? fault : {};
  const how = [
    ...formatFaultValues(fault),
    ...(message === undefined ? [] : [message]),
    ...(nth === undefined ? [] : [`number ${nth}`]),
  ].join(' ');
  return { verb: fault.verb, to, how: how.slice(0, 256), lasts: 'lasts' in fault ? (fault.lasts ?? null) : null };
}

/** The fault of the links of `node` that a record describes, without its duration. */
export function linkFaultOfRecord({ verb, to, how, lasts }: LinkFaultRecord, node: NodeId): LinkFault<NodeId> {
  if (verb === 'partition') return { verb, sides: [[node], to], oneWay: true };
  const links = { from: [node], ...(to.length > 0 && { to }) };
  const args = how
    .replace(/number (\d+)$/, 'nth=$1')
    .split(' ')
    .filter((arg) => arg !== '')
    .map((arg) => (/^[a-z][\w-]*\.[\w-]+$/.test(arg) ? `message=${arg}` : arg));
  // `hold` does not parse without a duration, whose value is not used here.
  const parsed = parseLinkFaultArguments(verb, ['all', ...args, ...(verb === 'hold' ? ['1s'] : [])], {
    node: () => undefined,
  });
  // `how` holds at most 256 characters. Only a `trace` delay with many values is longer, and its longest delay is then
  // unknown.
  return parsed.ok
    ? ({ ...parsed.fault, links } as LinkFault<NodeId>)
    : { verb: 'hold', links, lasts: lasts ?? maxFaultDuration };
}
