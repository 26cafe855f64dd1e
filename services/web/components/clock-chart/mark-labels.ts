/** The labels of the chart's marks. Several must fit side by side, so each has only a few words. */

import type { NameOf } from '../../../../shared/core/text/names.ts';
import type { Change } from '../../../../shared/monitor/facts/episodes.ts';
import { titleOf } from '../../../../shared/monitor/sentences/algorithms.ts';
import { describeChange } from '../../../../shared/monitor/sentences/changes.ts';
import { formatTimeSpan } from '../../../../shared/monitor/sentences/format.ts';

function labelSwitch({ events: [event], before }: Change): string | undefined {
  if (event?.kind !== 'node.switched') return undefined;
  if (before == null) return 'switch';
  const labels = {
    clock: titleOf(event.clock),
    period: event.period === undefined ? 'period' : `period ${formatTimeSpan(event.period)}`,
    sync: event.sync === 'off' ? 'sync stopped' : 'sync resumed',
    discipline: event.discipline === 'offset' ? 'rate correction off' : 'rate correction on',
    election: titleOf(event.election),
    mode: `${event.mode} mode`,
    mutex: event.mutex === null ? 'lock off' : titleOf(event.mutex),
  };
  const changed = (Object.keys(labels) as (keyof typeof labels)[]).filter((part) => event[part] !== before[part]);
  // The cluster restarts its lock by itself, with a switch that changes nothing.
  return changed.length === 0 ? undefined : changed.map((part) => labels[part]).join(', ');
}

function labelClockFault({ nodes, events, commands }: Change, nameOf: NameOf): string {
  if (commands?.[0]?.verb === 'scramble') return 'scramble';
  const verbs = [...new Set(events.map((event) => (event.kind === 'clock.fault' ? event.fault : 'lie')))].join(', ');
  if (nodes.length === 1) return `${verbs} ${nodes.map(nameOf).join()}`;
  return `${verbs} ${nodes.length} clocks`;
}

/** Returns `undefined` for a change that gets no mark. */
export function labelChange(change: Change, nameOf: NameOf): string | undefined {
  switch (change.kind) {
    case 'started':
      return change.nodes.length > 1 ? 'start' : describeChange(change, nameOf);
    case 'partitioned':
      return 'partition';
    case 'healed':
      return 'heal';
    case 'link-fault':
      return change.events.find((event) => event.kind === 'link.shaped')?.verb;
    case 'clock-fault':
      return labelClockFault(change, nameOf);
    case 'switched':
      return labelSwitch(change);
    case 'command': {
      const verb = change.commands?.[0]?.verb;
      return verb === 'calm' ? 'undo all' : verb;
    }
    default:
      return describeChange(change, nameOf);
  }
}
