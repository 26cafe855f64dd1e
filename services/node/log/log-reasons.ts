/**
 * Translates the reason in an event into text for the log.
 *
 * Events name nodes by id, and stored histories fix their wording, so the log translates them. A reason that is not listed is printed unchanged.
 */

export type NameOf = (id: number) => string;

/** Why a clock is free-running for a moment after an election. */
const leaderChanges: ReadonlyMap<string, string> = new Map([
  ['a new leader was named, or the same one started anew', 'the leader has changed or restarted'],
  ['it leads no more, and knows no other leader', 'this node stepped down and knows no other leader'],
]);

export const isLeaderChange = (reason: string): boolean => leaderChanges.has(reason);

/** Maps the text in an event to the text in the log. In both columns, `#` stands for a node: an id on the left and its name on the right. */
const wordings: ReadonlyMap<string, string> = new Map([
  // Why an election starts.
  ['# is suspected', 'the leader, #, seems to be down'],
  ['# asked', 'it received ELECTION from #'],
  ['# passed on #', '# forwarded the candidate #, which has a lower id'],
  ['# leads, which is lower', 'the leader, #, has a lower id'],
  ['no leader was heard of', 'it knows no leader'],
  ['it was told to', 'the operator asked for one'],
  ['the leader has started anew', 'the leader has restarted'],
  ['an earlier start of it was elected', 'it was elected, but has restarted since'],
  ['a majority is there again', 'it can reach a majority again'],
  ['nobody announced itself', 'no COORDINATOR message arrived in time'],
  ['nobody was elected', 'the last election had no winner'],
  ['nobody who stood came to lead', 'the last election had no winner'],
  ['its list did not come back', 'its ELECTION message did not come back around the ring'],
  ['it waited to ask again', 'its last request for votes failed'],
  // Why a leader steps down.
  ['# leads by now', '# is the leader of a newer term'],
  ['another leads', 'another node won an election'],
  ['# claims to lead', '# claims to be the leader'],
  ['# asks for a later term', '# is a candidate for a newer term'],
  ['it asks for another term', 'it is a candidate for a new term'],
  ['it stood still', 'it was paused'],
  ['its lease ran out', 'its lease as leader expired'],
  // Why a clock is not synchronised.
  ...leaderChanges,
  ['no sample was accepted for three intervals', 'it was not corrected for three periods'],
  ['no sample was accepted for too long', 'it was not corrected for a long time'],
]);

export function describeReason(reason: string, nameOf: NameOf): string {
  const ids = (reason.match(/\d+/g) ?? []).map(Number);
  return wordings.get(reason.replace(/\d+/g, '#'))?.replace(/#/g, () => nameOf(ids.shift() ?? 0)) ?? reason;
}
