/** The two sides of a partition. */
interface Named {
  readonly name: string;
  readonly role: string;
}

/** Whom a connection joins: members everybody, devices and the ledger only members. */
const areLinked = (a: Named, b: Named): boolean => a.role === 'member' || b.role === 'member';

export const linksBetween = (one: readonly Named[], other: readonly Named[]): number =>
  one.reduce((sum, a) => sum + other.filter((b) => areLinked(a, b)).length, 0);

/** Who stands beyond at first: the leader, and one more member of many, so that both sides have somebody to elect. */
export function firstSplit(nodes: readonly Named[], leader: string | null): readonly string[] {
  const members = nodes.filter(({ role }) => role === 'member').map(({ name }) => name);
  const led = leader ?? members.at(-1);
  const beside = members.filter((name) => name !== led).at(-1);
  return [led, members.length > 3 ? beside : undefined].flatMap((name) => name ?? []);
}
