import { assignHues, ledgerHue } from './hues.ts';
import type { NodeLabels } from './story.ts';

export function labelNodes(
  cluster: readonly { readonly id: number; readonly name: string; readonly role: string }[],
): NodeLabels {
  const hues = new Map(assignHues(cluster).map(({ id, hue }) => [id, hue]));
  const nodes = cluster.map(({ id, name, role }) => {
    return { id, name, role, label: role === 'member' ? `${id} ${name}` : name, hue: hues.get(id) ?? ledgerHue };
  });
  return { nodes, nameOf: (id) => cluster.find((node) => node.id === id)?.name ?? `node ${String(id)}` };
}
