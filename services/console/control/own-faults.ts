/**
 * What is wrong with a node from inside: a clock that stands still or wobbles, a lie about it, a process that is slow. Each lasts until it
 * is undone, or its time is over, which the node counts itself; here it is only remembered.
 */
import { endOf, longestSpell, type NodeDeed } from '../../../shared/faults/deeds.ts';
import { nodeDeedText } from '../../../shared/faults/node-deed-text.ts';
import { overlapOf } from '../../../shared/faults/overlap.ts';
import { later, type TrueTime } from '../../../shared/time.ts';
import { parseNodeCommand } from '../../common/control/commands.ts';
import { lingers } from '../../common/control/own-deeds.ts';
import type { ControlRoom } from '../monitor/control-room.ts';

/** A node has taken a command: what lasts is in force from now on, and what undoes something ends that. */
export function rememberOwn({ inForce, nodes }: ControlRoom, node: string, verb: string, args: readonly (string | number)[], nowUs: number): void {
  const parsed = parseNodeCommand(verb, args, nodes);
  if (!parsed.ok || parsed.order.kind !== 'deed') return;
  const own = parsed.order.deed;
  const nameOf = (id: number): string => nodes.find((one) => one.id === id)?.name ?? `${id}`;
  const deed = { ...own, node, ...('to' in own && own.to !== undefined ? { to: own.to.map(nameOf) } : {}) } as NodeDeed<string>;
  const text = (done: NodeDeed<string>) => {
    const [name, ...rest] = nodeDeedText(done);
    return { verb: name, args: [node, ...rest] };
  };
  const said = JSON.stringify(text(deed));
  inForce.end(({ undo }) => JSON.stringify(undo) === said);
  if (!lingers(own)) return;
  const { lasts = longestSpell, ...lasting } = deed as NodeDeed<string> & { readonly lasts?: typeof longestSpell };
  const end = endOf({ ...lasting, lasts } as NodeDeed<string>);
  if (end !== undefined)
    inForce.begin({ ...text(lasting as NodeDeed<string>), untilUs: later(nowUs as TrueTime, lasts), undo: text(end) }, overlapOf(deed));
}
