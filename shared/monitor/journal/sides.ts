import type { Cut } from '../facts/entries.ts';

export const isCutOff = (cuts: readonly Cut[], sender: number, receiver: number): boolean =>
  cuts.some(({ from, to }) => from === sender && (to.length === 0 || to.includes(receiver)));

/**
 * The sides of a partition, in order of their lowest ids. There are none if the cuts do not divide their nodes, as a cut
 * in one direction does not. A node that was down has recorded no cut, so only the cuts of the others name it.
 */
export function sidesOf(cuts: readonly Cut[]): readonly (readonly number[])[] {
  const nodes = [...new Set(cuts.flatMap(({ from, to }) => [from, ...to]))].sort((a, b) => a - b);
  const senders = nodes.filter((node) => cuts.some(({ from }) => from === node));
  const sides = [...Map.groupBy(nodes, (node) => `${senders.filter((one) => isCutOff(cuts, one, node))}`).values()];
  const isClosed = (side: readonly number[], sender: number): boolean =>
    nodes.every((node) => isCutOff(cuts, sender, node) !== side.includes(node));
  const isDivided = sides.every((side) => side.every((node) => !senders.includes(node) || isClosed(side, node)));
  return isDivided && sides.filter((side) => side.some((node) => senders.includes(node))).length > 1 ? sides : [];
}
