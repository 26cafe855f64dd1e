/** Words the last change of the cluster, for the web UI and the dashboards. */
import { formatAll } from '../../core/text/plural.ts';
import type { ChangeView } from './highlights.ts';
import type { NodeView } from './live-frames.ts';

const maxNames = 3;

/** A clause in the past tense, such as `master crashed`. */
export function describeChange({ kind, nodes }: ChangeView, all: readonly NodeView[]): string {
  if (kind === 'partitioned') return 'The network was split';
  if (kind === 'healed') return 'The network was healed';
  if (kind === 'started' && nodes.length > 1) return 'The cluster started';
  const changed = nodes.flatMap((node) => all.filter(({ id }) => id === node));
  const subject = nodes.length > maxNames ? `${nodes.length} nodes` : formatAll(changed.map(({ name }) => name));
  if (kind !== 'silent') return `${subject} ${kind}`;
  const isPause = changed.every(({ state }) => state === 'paused');
  return `${subject} ${isPause ? `${nodes.length === 1 ? 'was' : 'were'} paused` : 'became unreachable'}`;
}
