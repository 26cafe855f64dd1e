/** The titles of the Verdicts view: one for the whole view, and one for each violation. */

import type { Standings } from '../../../shared/checkers/standing.ts';
import { pluralise } from '../../../shared/plural.ts';
import type { Tone } from '../text/event-sentences.ts';

/** What a violation of each invariant looks like. The titles have no tense, so they fit the present and the past. */
export const violationTitles: Readonly<Record<string, string>> = {
  'clock.bound': 'A clock outside its error bound',
  'clock.steady': 'A clock outside its bound for steady rates',
  'clock.monotonic': 'A clock going backwards',
  'clock.progress': 'A clock without corrections',
  'clock.convergence': 'Clocks that stay apart',
  'berkeley.average': 'An average outside the range of the correct clocks',
  'detector.suspicions': 'A wrong belief about which nodes have crashed',
  'election.one-leader': 'More than one leader',
  'election.one-lease': 'Two leaders with a lease at the same time',
  'election.one-per-term': 'Two leaders in one term',
  'election.term-order': 'A return to an older term',
  'election.no-stale-command': 'An old leader’s command carried out',
  'election.agreement': 'No agreement on the right leader',
  'election.calm': 'One election after another',
  'election.counts': 'An election with an unexpected number of messages',
  'ring.winner': 'The wrong winner of a ring election',
  'ring.hops': 'A message that keeps going round the ring',
  'switch.agreement': 'Members that run different algorithms',
  'mutex.exclusion': 'Two nodes in the critical section at the same time',
  'mutex.progress': 'A request for the lock that is not granted',
  'mutex.entries': 'An entry without a request, or an exit without an entry',
  'mutex.order': 'Entries out of the order of their requests',
  'mutex.bypass': 'A waiting node overtaken too often',
  'mutex.votes': 'A double vote, or a deadlock',
  'mutex.census': 'A lost or duplicated token',
  'mutex.counts': 'An entry with an unexpected number of messages',
  'mutex.fencing': 'A write with an old fencing token',
  'ledger.value': 'A lost update',
};

export const violationTitleOf = (rule: string): string => violationTitles[rule] ?? 'A violation';

/** The answer to "Is anything wrong?". A bug is named even if it is over. Only a recorded violation is called
 * one: an invariant such as agreement does not hold during each election, and is not violated by that. */
export function headlineOf(standings: Standings<unknown>): { readonly text: string; readonly tone: Tone } {
  const { wrongNow, wrongEarlier, undecided, atRisk, held, bugs } = standings;
  const subjectOf = ({ length }: readonly unknown[], singular: string, plural: string): string =>
    `${pluralise(length, 'invariant')} ${length === 1 ? singular : plural}`;
  const bug =
    bugs.length === 0 ? '' : `. ${bugs.length === 1 ? 'One violation is a bug' : `${bugs.length} violations are bugs`}`;
  if (wrongNow.length > 0) return { text: `${subjectOf(wrongNow, 'does', 'do')} not hold now${bug}`, tone: 'bad' };
  if (wrongEarlier.length > 0)
    return {
      text: `No invariant is violated now. ${subjectOf(wrongEarlier, 'was', 'were')} violated earlier${bug}`,
      tone: bug !== '' ? 'bad' : atRisk.length > 0 ? 'warn' : 'good',
    };
  if (undecided.length > 0)
    return { text: `No violation was seen, but ${subjectOf(undecided, 'is', 'are')} undecided`, tone: 'plain' };
  if (atRisk.length + held.length === 0) return { text: 'No invariant has been checked yet', tone: 'plain' };
  return { text: 'No invariant is violated', tone: 'good' };
}
