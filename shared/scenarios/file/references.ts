/**
 * Resolves the fields of a scenario file that name nodes: the ring, the quorums and the expected leader. Each function
 * reports its mistakes.
 */

import type { QuorumChoice } from '../../algorithms/locks/maekawa/quorums.ts';
import { type NodeId, nodeId } from '../../core/protocol.ts';
import { didYouMean, findNode, listChoices, matchName } from '../../core/text/names.ts';
import type { ScenarioNode } from '../scenario.ts';
import { mismatch, type Path } from './values.ts';

export type ReportMistake = (path: Path, message: string) => void;

const membersOf = (nodes: readonly ScenarioNode[]): readonly ScenarioNode[] =>
  nodes.filter(({ role }) => role === 'member');

function listNodes(nodes: readonly ScenarioNode[]): string {
  const shown = nodes.slice(0, 12).map(({ id, name }) => `${name} (${id})`);
  return nodes.length > shown.length ? `${shown.join(', ')} and ${nodes.length - shown.length} more` : shown.join(', ');
}

export function requireNode(
  text: string,
  nodes: readonly ScenarioNode[],
  path: Path,
  report: ReportMistake,
): ScenarioNode | undefined {
  const node = findNode(nodes, text);
  const names = nodes.map(({ name }) => name);
  if (node === undefined)
    report(path, mismatch(text, `one of these names or ids: ${listNodes(nodes)}`, didYouMean(text, names)));
  return node;
}

/** `null` stands for no leader. */
export function resolveLeader(
  text: string,
  nodes: readonly ScenarioNode[],
  report: ReportMistake,
): ScenarioNode | null | undefined {
  const isNoLeader = findNode(nodes, text) === undefined && matchName(text, ['nobody', 'none']) !== undefined;
  return isNoLeader ? null : requireNode(text, nodes, ['expect', 'leader'], report);
}

export function resolveRing(
  ring: readonly string[],
  nodes: readonly ScenarioNode[],
  report: ReportMistake,
): readonly NodeId[] {
  const members = membersOf(nodes);
  const path = ['election', 'ring'];
  if (ring.length > 2 * members.length) {
    report(path, `found ${ring.length} entries, expected each of the ${members.length} members once`);
    return [];
  }
  const order = new Set<ScenarioNode>();
  for (const [i, text] of ring.entries()) {
    const node = requireNode(text, members, [...path, i], report);
    if (node !== undefined && order.has(node))
      report([...path, i], `found ${node.name} twice, expected each member once`);
    if (node !== undefined) order.add(node);
  }
  const missing = members.filter((member) => !order.has(member));
  if (missing.length > 0 && order.size === ring.length)
    report(path, `found a ring without ${listNodes(missing)}, expected each member once`);
  return [...order].map(({ id }) => id);
}

const planeSizes = [7, 13];

/**
 * Quorums that no lock uses (`isUsed` is false) need not match the members, because version 0.1.0 accepted such files.
 */
export function resolveQuorums(
  quorums: 'grid' | 'plane' | readonly (readonly string[])[],
  nodes: readonly ScenarioNode[],
  isUsed: boolean,
  report: ReportMistake,
): QuorumChoice {
  const members = membersOf(nodes);
  const path = ['mutex', 'quorums'];
  if (quorums === 'plane' && isUsed && !planeSizes.includes(members.length))
    report(
      path,
      `found plane with ${members.length} members, expected ${listChoices(planeSizes.map(String))} members; grid suits any number`,
    );
  if (typeof quorums === 'string') return quorums;
  const idOf = (text: string, at: Path): NodeId | undefined =>
    !isUsed && /^-?\d{1,15}$/.test(text) ? nodeId(Number(text)) : requireNode(text, members, at, report)?.id;
  const ids = quorums.map((quorum, i) => quorum.flatMap((text, j) => idOf(text, [...path, i, j]) ?? []));
  if (!isUsed || ids.flat().length < quorums.flat().length) return ids;
  if (ids.length !== members.length) {
    report(
      path,
      `found ${ids.length} quorums, expected one for each of the ${members.length} members, in the order of their ids`,
    );
    return ids;
  }
  for (const [i, quorum] of ids.entries()) {
    const own = new Set(quorum);
    const disjoint = ids.slice(0, i).find((other) => other.length > 0 && !other.some((id) => own.has(id)));
    if (own.size === 0) report([...path, i], 'found an empty quorum, expected at least one member');
    else if (disjoint !== undefined)
      report(
        [...path, i],
        `found [${disjoint.join(', ')}] and [${quorum.join(', ')}], expected any two quorums to share a member`,
      );
  }
  return ids;
}
