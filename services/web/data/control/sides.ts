/** Helpers for the two sides of a partition. */
interface NamedNode {
  readonly name: string;
  readonly role: string;
}

/** Members connect to all nodes. Devices and the ledger connect only to members. */
const areLinked = (a: NamedNode, b: NamedNode): boolean => a.role === 'member' || b.role === 'member';

export const countLinksBetween = (one: readonly NamedNode[], other: readonly NamedNode[]): number =>
  one.reduce((sum, a) => sum + other.filter((b) => areLinked(a, b)).length, 0);

/**
 * Returns the default second side: the leader, plus one more member if there are more than three, so that both sides
 * can hold an election.
 */
export function defaultSecondSide(nodes: readonly NamedNode[], leader: string | null): readonly string[] {
  const members = nodes.filter(({ role }) => role === 'member').map(({ name }) => name);
  const first = leader ?? members.at(-1);
  const companion = members.filter((name) => name !== first).at(-1);
  return [first, members.length > 3 ? companion : undefined].flatMap((name) => name ?? []);
}
