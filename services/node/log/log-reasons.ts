/**
 * Translates the reason in an event into text for the log.
 *
 * Events name nodes by id, and the log shows their names. A reason that is not listed is printed unchanged.
 */

export type NameOf = (id: number) => string;

/** The reasons why a clock runs without corrections for a moment after an election. */
const leaderChanges: ReadonlySet<string> = new Set([
  'the leader has changed or restarted',
  'this node stepped down and knows no other leader',
  "this node is the new leader, and first reads the group's time",
]);

export const isLeaderChange = (reason: string): boolean => leaderChanges.has(reason);

/**
 * Maps the text in an event to the text in the log. In both columns, `#` stands for a node: an id on the left and its
 * name on the right.
 */
const wordings: ReadonlyMap<string, string> = new Map([
  // Why an election starts.
  ['# is suspected', 'the leader, #, seems to be down'],
  ['# asked', 'it received ELECTION from #'],
  ['# passed on #', '# forwarded the candidate #, which has a lower id'],
  ['# leads, which is lower', 'the leader, #, has a lower id'],
  // Why a leader steps down.
  ['# leads by now', '# is the leader of a newer term'],
  ['# claims to lead', '# claims to be the leader'],
  ['# asks for a later term', '# is a candidate for a newer term'],
]);

export function describeReason(reason: string, nameOf: NameOf): string {
  const ids = (reason.match(/\d+/g) ?? []).map(Number);
  return wordings.get(reason.replace(/\d+/g, '#'))?.replace(/#/g, () => nameOf(ids.shift() ?? 0)) ?? reason;
}
